package io.trefoil.cli.backup.file;

import com.google.protobuf.InvalidProtocolBufferException;
import io.trefoil.cli.backup.proto.BackupProto.Entry;
import io.trefoil.cli.backup.proto.BackupProto.Head;
import io.trefoil.cli.backup.proto.BackupProto.Saved;
import io.trefoil.cli.backup.proto.BackupProto.Tail;
import io.trefoil.core.model.Key;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Optional;
import org.apache.commons.codec.digest.DigestUtils;

/// Reads one file of a backup, and verifies all checksums.
public final class RecordsReader implements AutoCloseable {

  private static final int BUFFER = 1 << 16;

  private final Path file;
  private final MessageDigest digest = DigestUtils.getSha256Digest();
  private final InputStream in;
  private final Head head;
  private long position;
  private long records;
  private long bytes;
  private boolean ended;

  /// Opens a file and reads its head.
  ///
  /// @throws DamagedBackupException if the head is missing or damaged
  public RecordsReader(Path file) throws IOException {
    this.file = file;
    this.in =
        new DigestInputStream(new BufferedInputStream(Files.newInputStream(file), BUFFER), digest);
    try {
      this.head = readHead();
    } catch (IOException e) {
      in.close();
      throw e;
    }
  }

  /// The next record; empty at the end of the file.
  ///
  /// @throws DamagedBackupException if the data at this position is not a valid record
  public Optional<SavedRecord> next() throws IOException {
    if (ended) {
      return Optional.empty();
    }
    long at = position;
    Entry entry = readEntry();
    return switch (entry.getBodyCase()) {
      case SAVED -> Optional.of(saved(entry.getSaved(), at));
      case TAIL -> {
        end(entry.getTail(), at);
        yield Optional.empty();
      }
      case HEAD, BODY_NOT_SET -> throw damage(at, "this is not a record");
    };
  }

  /// The partitions in the file, by its head.
  public PartitionRange range() {
    return new PartitionRange(head.getFrom(), head.getTo());
  }

  /// Whether the file belongs to a cluster, by the name and id in its head.
  public boolean isOf(SourceCluster origin) {
    return head.getCluster().equals(origin.cluster())
        && head.getClusterId().equals(origin.clusterId());
  }

  /// The summary of the file. Call it after the last record was read.
  public FileSummary summary() {
    return new FileSummary(
        file.getFileName().toString(), records, bytes, HexFormat.of().formatHex(digest.digest()));
  }

  @Override
  public void close() throws IOException {
    in.close();
  }

  private Head readHead() throws IOException {
    Entry entry = readEntry();
    if (!entry.hasHead()) {
      throw damage(0, "this is not the start of a backup file");
    }
    if (entry.getHead().getFormat() > Frames.FORMAT) {
      throw new NewerFormatException(file, entry.getHead().getFormat());
    }
    return entry.getHead();
  }

  private Entry readEntry() throws IOException {
    long at = position;
    ByteBuffer head = ByteBuffer.wrap(read(Frames.HEAD_BYTES, at));
    int length = head.getInt();
    if (length < 0 || length > Frames.MAX_BYTES) {
      throw damage(at, "a record cannot have " + length + " bytes");
    }
    byte[] encoded = read(length, at);
    if (Frames.crc(encoded) != head.getInt()) {
      throw damage(at, "the checksum is wrong");
    }
    try {
      return Entry.parseFrom(encoded);
    } catch (InvalidProtocolBufferException e) {
      throw damage(at, e.getMessage());
    }
  }

  private byte[] read(int length, long at) throws IOException {
    byte[] read = in.readNBytes(length);
    position += read.length;
    if (read.length < length) {
      throw damage(at, "the file ends in the middle of a record");
    }
    return read;
  }

  private SavedRecord saved(Saved saved, long at) throws DamagedBackupException {
    try {
      SavedRecord record =
          new SavedRecord(
              new Key(saved.getKey()),
              saved.getContentType(),
              saved.getValue().toByteArray(),
              saved.getEtag(),
              saved.getExpiresAtMillis());
      records++;
      bytes += record.bytes();
      return record;
    } catch (IllegalArgumentException e) {
      throw damage(at, e.getMessage());
    }
  }

  private void end(Tail tail, long at) throws IOException {
    if (tail.getRecords() != records || tail.getBytes() != bytes) {
      throw damage(
          at,
          "the file has %,d records, but should have %,d".formatted(records, tail.getRecords()));
    }
    if (in.read() >= 0) {
      throw damage(position, "there is data after the last record");
    }
    ended = true;
  }

  private DamagedBackupException damage(long at, String what) {
    return new DamagedBackupException(file, at, what);
  }
}
