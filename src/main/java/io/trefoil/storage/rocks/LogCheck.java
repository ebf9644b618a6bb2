package io.trefoil.storage.rocks;

import io.trefoil.files.AtomicFile;
import io.trefoil.files.OwnerOnly;
import io.trefoil.storage.rocks.LogFile.TornEnd;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import org.rocksdb.RocksDBException;

/// Verifies the logs of a database before RocksDB reads them, and finds their torn end.
///
/// RocksDB's own check is not enough. One wrong bit in the type of a record makes it loop for ever.
/// The option that lets it open a database with a missing table also lets it skip damaged records
/// silently. And it cannot tell a hole in what was never synced from a hole in acknowledged data.
///
/// The [SyncWatermark] tells them apart, but after a loss of power it may be behind by many
/// seconds. So each entry ends with a *sync note*: the sequence number up to which the log was
/// synced when the entry was written. A note behind a hole can prove that the hole is in
/// acknowledged data. Record boundaries are unknown there, so a note is found by the *salt* on both
/// its sides: a random number, which no client can know and put into a value. The salt has a synced
/// file of its own, because the hole may be in the first entry.
///
/// The log is cut off at a bad record only if:
///
/// - the record looks torn: the file ends in it, or one of its sectors is all zeros;
/// - the entries before it reach the watermark; and
/// - no later note says that it was synced.
final class LogCheck {

  private static final String SALT_FILE = "salt";
  private static final int NOTE_BYTES = 3 * Long.BYTES;

  /// An entry begins with its first sequence number, and the count of its numbers.
  private static final int HEAD_BYTES = Long.BYTES + Integer.BYTES;

  private final List<TornEnd> torn = new ArrayList<>();
  private long whole;
  private long noted;

  /// The salt of the last note before the torn end, or else that of the file; 0 without both.
  private long salt;

  private LogCheck(long salt) {
    this.salt = salt;
  }

  /// The salt of a database. If it has none, one is drawn and made durable.
  static long keepSalt(Path folder) throws IOException {
    long salt = saltOf(folder);
    if (salt == 0) {
      salt = new SecureRandom().nextLong() | 1;
      Path file = Files.createDirectories(folder, OwnerOnly.FOLDER).resolve(SALT_FILE);
      AtomicFile.write(file, ByteBuffer.allocate(Long.BYTES).putLong(salt).array());
    }
    return salt;
  }

  private static long saltOf(Path folder) throws IOException {
    Path file = folder.resolve(SALT_FILE);
    byte[] bytes = Files.exists(file) ? Files.readAllBytes(file) : new byte[0];
    return bytes.length == Long.BYTES ? ByteBuffer.wrap(bytes).getLong() : 0;
  }

  /// The bytes of a sync note.
  static byte[] note(long salt, long synced) {
    ByteBuffer note = ByteBuffer.allocate(NOTE_BYTES).order(ByteOrder.LITTLE_ENDIAN);
    return note.putLong(salt).putLong(synced).putLong(salt).array();
  }

  /// @param logs the oldest first
  /// @throws RocksDBException if one is damaged in a way that a loss of power cannot cause
  static LogCheck of(Path folder, List<Path> logs) throws RocksDBException, IOException {
    var check = new LogCheck(saltOf(folder));
    for (Path log : logs) {
      if (check.torn.isEmpty()) {
        LogFile.read(log, check::read).ifPresent(check.torn::add);
      } else {
        check.torn.add(new TornEnd(log, 0, 0));
      }
    }
    for (TornEnd end : check.torn) {
      check.searchNotes(end);
    }
    return check;
  }

  /// The torn end of a log, and all later logs, whose entries build on the torn one.
  List<TornEnd> torn() {
    return torn;
  }

  /// The last sequence number before the torn end; 0 if the logs have none.
  long whole() {
    return whole;
  }

  /// The highest sequence number that a note in the torn end calls synced; 0 without such a note.
  long noted() {
    return noted;
  }

  private void read(ByteBuffer entry) {
    if (entry.limit() >= HEAD_BYTES) {
      whole = entry.getLong(0) + entry.getInt(Long.BYTES) - 1;
    }
    int at = entry.limit() - NOTE_BYTES;
    if (at >= HEAD_BYTES && isNote(entry, at, entry.getLong(at))) {
      salt = entry.getLong(at);
    }
  }

  private void searchNotes(TornEnd end) throws IOException {
    try (InputStream in = Files.newInputStream(end.file())) {
      in.skipNBytes(end.offset() - end.offset() % LogFile.BLOCK_BYTES);
      byte[] bytes = new byte[LogFile.BLOCK_BYTES];
      for (int read; (read = in.readNBytes(bytes, 0, bytes.length)) > 0; ) {
        ByteBuffer block = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        for (int at = 0; at + NOTE_BYTES <= read; at++) {
          if (isNote(block, at, salt)) {
            noted = Math.max(noted, block.getLong(at + Long.BYTES));
          }
        }
      }
    }
  }

  private static boolean isNote(ByteBuffer bytes, int at, long salt) {
    return salt != 0 && bytes.getLong(at) == salt && bytes.getLong(at + 2 * Long.BYTES) == salt;
  }
}
