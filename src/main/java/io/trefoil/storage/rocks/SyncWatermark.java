package io.trefoil.storage.rocks;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.zip.CRC32C;

/// How far the database's log was synced, as a sequence number, in a file of its own.
///
/// The log alone cannot show that its end is missing. A damaged length makes everything after it
/// look like an incomplete last entry, and a truncated log looks complete. So the sequence number
/// is written here after each sync, and a start that finds less in the log is refused. This file
/// itself is never synced: it may be behind, which only weakens the check, but it is never ahead.
///
/// The file is memory-mapped. So an update needs no system call, and still survives the end of the
/// process.
final class SyncWatermark {

  private static final int BYTES = 2 * Long.BYTES;

  private final ByteBuffer file;

  private SyncWatermark(ByteBuffer file) {
    this.file = file;
  }

  /// Opens the file; creates it if it is missing.
  static SyncWatermark open(Path path) throws IOException {
    try (FileChannel channel =
        FileChannel.open(
            path, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      return new SyncWatermark(channel.map(MapMode.READ_WRITE, 0, BYTES));
    }
  }

  /// Reads the file, if there is one, and does not change it.
  static SyncWatermark readOnly(Path path) throws IOException {
    byte[] bytes = Files.exists(path) ? Files.readAllBytes(path) : new byte[0];
    return new SyncWatermark(ByteBuffer.wrap(Arrays.copyOf(bytes, BYTES)));
  }

  /// A watermark that demands nothing, and has no file.
  static SyncWatermark unknown() {
    return new SyncWatermark(ByteBuffer.allocate(BYTES));
  }

  /// The sequence number up to which the log was synced; 0 if unknown, for example because a loss
  /// of power left the file incomplete.
  long read() {
    long sequence = file.getLong(0);
    return file.getLong(Long.BYTES) == checksum(sequence) ? sequence : 0;
  }

  /// Notes that the log is synced up to this sequence number.
  void raise(long sequence) {
    file.putLong(0, sequence);
    file.putLong(Long.BYTES, checksum(sequence));
  }

  private static long checksum(long sequence) {
    CRC32C sum = new CRC32C();
    for (int shift = 0; shift < Long.SIZE; shift += Byte.SIZE) {
      sum.update((int) (sequence >>> shift));
    }
    return sum.getValue();
  }
}
