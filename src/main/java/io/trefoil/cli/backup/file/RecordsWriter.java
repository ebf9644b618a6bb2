package io.trefoil.cli.backup.file;

import io.trefoil.service.proto.BackupProto.Entry;
import io.trefoil.service.proto.BackupProto.Head;
import io.trefoil.service.proto.BackupProto.Tail;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.codec.digest.DigestUtils;

/// Builds one file of a backup in memory. For one thread at a time.
final class RecordsWriter {

  /// The end of a file's name.
  static final String SUFFIX = ".records.gz";

  /// A file is full when it has this many bytes before compression.
  private static final int FULL_BYTES = 8 << 20;

  private static final int SAMPLE_BYTES = 1 << 16;

  private final ByteBuffer frames = ByteBuffer.allocate(FULL_BYTES + Frames.MAX_BYTES);
  private long records;
  private long bytes;

  RecordsWriter(SourceCluster origin) {
    Head head =
        Head.newBuilder()
            .setFormat(Frames.FORMAT)
            .setCluster(origin.cluster())
            .setClusterId(origin.clusterId())
            .build();
    write(Entry.newBuilder().setHead(head).build());
  }

  boolean isFull() {
    return frames.position() >= FULL_BYTES;
  }

  /// Adds a record to a file that is not full.
  void add(SavedRecord saved) {
    records++;
    bytes += saved.bytes();
    write(Entry.newBuilder().setSaved(saved.message()).build());
  }

  /// Completes the file, and stores it.
  ///
  /// @param folder the folder of the backup in the target, with a slash at its end
  FileSummary store(BackupTarget target, String folder, String name) throws IOException {
    write(
        Entry.newBuilder().setTail(Tail.newBuilder().setRecords(records).setBytes(bytes)).build());
    byte[] content =
        gzip(
            frames.position(),
            isWorthCompressing() ? Deflater.BEST_SPEED : Deflater.NO_COMPRESSION);
    target.put(folder + name, content);
    return new FileSummary(name, records, bytes, DigestUtils.sha256Hex(content));
  }

  /// Data that hardly shrinks is also the slowest to compress.
  private boolean isWorthCompressing() throws IOException {
    int sample = Math.min(frames.position(), SAMPLE_BYTES);
    return gzip(sample, Deflater.BEST_SPEED).length < sample * 2 / 3;
  }

  private byte[] gzip(int length, int level) throws IOException {
    var compressed = new ByteArrayOutputStream(length + SAMPLE_BYTES);
    try (var out =
        new GZIPOutputStream(compressed, SAMPLE_BYTES) {
          {
            def.setLevel(level);
          }
        }) {
      out.write(frames.array(), 0, length);
    }
    return compressed.toByteArray();
  }

  private void write(Entry entry) {
    byte[] encoded = entry.toByteArray();
    frames.put(Frames.head(encoded)).put(encoded);
  }
}
