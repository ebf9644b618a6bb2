package io.trefoil.cli.backup.file;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.google.protobuf.UnsafeByteOperations;
import io.trefoil.cli.backup.proto.BackupProto.Entry;
import io.trefoil.cli.backup.proto.BackupProto.Head;
import io.trefoil.cli.backup.proto.BackupProto.Saved;
import io.trefoil.cli.backup.proto.BackupProto.Tail;
import io.trefoil.files.AtomicFile;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import org.apache.commons.codec.digest.DigestUtils;

/// Writes one file of a backup. The file gets its final name only when it is complete and synced.
public final class RecordsWriter implements AutoCloseable {

  private static final int BUFFER = 1 << 16;

  private final Path file;
  private final FileChannel channel;
  private final MessageDigest digest = DigestUtils.getSha256Digest();
  private final OutputStream out;

  @GuardedBy("this")
  private long records;

  @GuardedBy("this")
  private long bytes;

  private RecordsWriter(Path file, FileChannel channel) {
    this.file = file;
    this.channel = channel;
    this.out =
        new DigestOutputStream(
            new BufferedOutputStream(Channels.newOutputStream(channel), BUFFER), digest);
  }

  /// Starts a file. An incomplete one from an interrupted backup is replaced.
  public static RecordsWriter create(Path file, SourceCluster origin, PartitionRange partitionRange)
      throws IOException {
    FileChannel channel = AtomicFile.create(file);
    RecordsWriter writer = new RecordsWriter(file, channel);
    Head head =
        Head.newBuilder()
            .setFormat(Frames.FORMAT)
            .setCluster(origin.cluster())
            .setClusterId(origin.clusterId())
            .setFrom(partitionRange.from())
            .setTo(partitionRange.to())
            .build();
    writer.write(Entry.newBuilder().setHead(head).build());
    return writer;
  }

  /// Adds a record. Safe for many threads.
  public synchronized void add(SavedRecord saved) throws IOException {
    records++;
    bytes += saved.bytes();
    Saved entry =
        Saved.newBuilder()
            .setKey(saved.key().text())
            .setContentType(saved.contentType())
            .setValue(UnsafeByteOperations.unsafeWrap(saved.value()))
            .setEtag(saved.etag())
            .setExpiresAtMillis(saved.expiresAtMillis())
            .build();
    write(Entry.newBuilder().setSaved(entry).build());
  }

  /// Completes the file and gives it its final name.
  public synchronized FileSummary finish() throws IOException {
    Tail tail = Tail.newBuilder().setRecords(records).setBytes(bytes).build();
    write(Entry.newBuilder().setTail(tail).build());
    out.flush();
    channel.force(true);
    channel.close();
    AtomicFile.rename(file);
    String sha256 = HexFormat.of().formatHex(digest.digest());
    return new FileSummary(file.getFileName().toString(), records, bytes, sha256);
  }

  /// Deletes the file, unless it was completed.
  @Override
  public void close() throws IOException {
    channel.close();
    Files.deleteIfExists(AtomicFile.temporary(file));
  }

  private void write(Entry entry) throws IOException {
    byte[] encoded = entry.toByteArray();
    out.write(Frames.head(encoded));
    out.write(encoded);
  }
}
