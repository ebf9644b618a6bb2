package io.trefoil.cli.backup.file;

import com.google.protobuf.InvalidProtocolBufferException;
import io.trefoil.files.FileErrors;
import io.trefoil.service.proto.BackupProto.Entry;
import io.trefoil.service.proto.BackupProto.Head;
import io.trefoil.service.proto.BackupProto.Saved;
import io.trefoil.service.proto.BackupProto.Tail;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import org.apache.commons.codec.digest.DigestUtils;

/// Reads one file of a backup, and verifies all checksums.
public final class RecordsReader implements AutoCloseable {

  private static final int BUFFER = 1 << 16;

  private final String file;
  private final FileSummary expected;
  private final MessageDigest digest = DigestUtils.getSha256Digest();
  private final InputStream stored;
  private InputStream in;
  private long position;
  private long records;
  private long bytes;
  private boolean ended;

  /// Reads the head of a file.
  ///
  /// @param file its address, for messages
  /// @param content is closed with this reader
  /// @throws DamagedBackupException if the head is missing, damaged, or of another cluster
  RecordsReader(String file, InputStream content, FileSummary expected, SourceCluster origin)
      throws IOException {
    this.file = file;
    this.expected = expected;
    this.stored = new DigestInputStream(content, digest);
    this.in = stored;
    try {
      in =
          new BufferedInputStream(
              file.endsWith(RecordsWriter.SUFFIX) ? unzipped() : stored, BUFFER);
      Head head = readHead();
      if (!head.getCluster().equals(origin.cluster())
          || !head.getClusterId().equals(origin.clusterId())) {
        throw mismatch();
      }
    } catch (IOException e) {
      close();
      throw e;
    }
  }

  private InputStream unzipped() throws IOException {
    try {
      return new GZIPInputStream(stored, BUFFER);
    } catch (ZipException | EOFException _) {
      throw damage(0, "this is not the start of a backup file");
    }
  }

  /// The next record; empty at the end of the file.
  ///
  /// @throws DamagedBackupException if the data at this position is not a valid record, or if the
  ///   whole file is not the one that the manifest describes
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
    if (Frames.crc(ByteBuffer.wrap(encoded)) != head.getInt()) {
      throw damage(at, "the checksum is wrong");
    }
    try {
      return Entry.parseFrom(encoded);
    } catch (InvalidProtocolBufferException e) {
      throw damage(at, e.getMessage());
    }
  }

  private byte[] read(int length, long at) throws IOException {
    byte[] read = readAtMost(length, at);
    position += read.length;
    if (read.length < length) {
      throw damage(at, "the file ends in the middle of a record");
    }
    return read;
  }

  private byte[] readAtMost(int length, long at) throws IOException {
    try {
      return in.readNBytes(length);
    } catch (ZipException | EOFException e) {
      throw damage(at, "it cannot be decompressed (" + FileErrors.reason(e) + ")");
    }
  }

  private SavedRecord saved(Saved saved, long at) throws DamagedBackupException {
    try {
      SavedRecord record = SavedRecord.of(saved);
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
    if (readAtMost(1, at).length > 0) {
      throw damage(position, "there is data after the last record");
    }
    stored.transferTo(OutputStream.nullOutputStream());
    String sha256 = HexFormat.of().formatHex(digest.digest());
    if (!expected.equals(new FileSummary(expected.name(), records, bytes, sha256))) {
      throw mismatch();
    }
    ended = true;
  }

  private DamagedBackupException mismatch() {
    return new DamagedBackupException(file + " does not match the manifest");
  }

  private DamagedBackupException damage(long at, String what) {
    return new DamagedBackupException(file, at, what);
  }
}
