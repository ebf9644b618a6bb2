package io.trefoil.cli.backup.file;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import io.trefoil.service.proto.BackupProto.Entry;
import io.trefoil.service.proto.BackupProto.Head;
import io.trefoil.service.proto.BackupProto.Tail;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.codec.digest.DigestUtils;

/// Builds files of a backup in memory, one after the other in the same buffers. For one thread at a
/// time.
final class RecordsWriter {

  /// The end of a file's name.
  static final String SUFFIX = ".records.gz";

  /// A file is full when it has this many bytes before compression.
  private static final int FULL_BYTES = 8 << 20;

  private static final int SAMPLE_BYTES = 1 << 16;

  private final ByteBuffer frames = ByteBuffer.allocate(FULL_BYTES + Frames.MAX_BYTES);
  private final ByteArrayOutputStream compressed = new ByteArrayOutputStream();
  private final Head head;
  private long records;
  private long bytes;

  RecordsWriter(SourceCluster origin) throws IOException {
    this.head =
        Head.newBuilder()
            .setFormat(Frames.FORMAT)
            .setCluster(origin.cluster())
            .setClusterId(origin.clusterId())
            .build();
    begin();
  }

  private void begin() throws IOException {
    frames.clear();
    records = 0;
    bytes = 0;
    write(Entry.HEAD_FIELD_NUMBER, head.toByteString());
  }

  boolean isFull() {
    return frames.position() >= FULL_BYTES;
  }

  /// Adds a record to a file that is not full.
  void add(EncodedRecord saved) throws IOException {
    records++;
    bytes += saved.bytes();
    write(Entry.SAVED_FIELD_NUMBER, saved.message());
  }

  /// Completes the file, stores it, and begins the next one.
  ///
  /// @param folder the folder of the backup in the target, with a slash at its end
  FileSummary store(BackupTarget target, String folder, String name) throws IOException {
    Tail tail = Tail.newBuilder().setRecords(records).setBytes(bytes).build();
    write(Entry.TAIL_FIELD_NUMBER, tail.toByteString());
    byte[] content =
        gzip(
            frames.position(),
            isWorthCompressing() ? Deflater.BEST_SPEED : Deflater.NO_COMPRESSION);
    target.put(folder + name, content);
    var summary = new FileSummary(name, records, bytes, DigestUtils.sha256Hex(content));
    begin();
    return summary;
  }

  /// Data that hardly shrinks is also the slowest to compress.
  private boolean isWorthCompressing() throws IOException {
    int sample = Math.min(frames.position(), SAMPLE_BYTES);
    return gzip(sample, Deflater.BEST_SPEED).length < sample * 2 / 3;
  }

  private byte[] gzip(int length, int level) throws IOException {
    compressed.reset();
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

  /// Writes the frame of an [Entry] that has this message in this field.
  private void write(int field, ByteString message) throws IOException {
    int length = CodedOutputStream.computeBytesSize(field, message);
    int at = frames.position() + Frames.HEAD_BYTES;
    CodedOutputStream.newInstance(frames.array(), at, length).writeBytes(field, message);
    frames.putInt(length).putInt(Frames.crc(frames.slice(at, length))).position(at + length);
  }
}
