package io.trefoil.storage.rocks;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import org.rocksdb.RocksDBException;

/// Verifies the checksums of one of RocksDB's logs, before RocksDB reads it.
///
/// RocksDB's own check is not enough. One wrong bit in the type of a record makes it loop for ever.
/// And the option that lets it open a database with a missing table also lets it skip damaged
/// records silently.
///
/// A log consists of blocks of 32 KiB, which hold whole records. A record has four bytes of
/// checksum, two of length, one of type, and its content. The last record may be incomplete, or
/// followed by zeros; the [SyncWatermark] tells whether something that was synced is missing then.
final class LogCheck {

  private static final int BLOCK_BYTES = 32 << 10;
  private static final int LENGTH_AT = 4;
  private static final int TYPE_AT = 6;
  private static final int HEADER_BYTES = 7;

  /// Types 1 to 4 are a whole entry, and its first, middle and last part. The other types belong to
  /// options that the store does not use.
  private static final int LAST_TYPE = 4;

  /// RocksDB rotates each checksum, and adds a constant.
  private static final int MASK_ROTATION = 15;

  private static final int MASK_DELTA = 0xa282ead8;

  private final Path file;
  private boolean hasEnded;

  private LogCheck(Path file) {
    this.file = file;
  }

  /// @throws RocksDBException if the log is damaged
  static void verify(Path file) throws RocksDBException, IOException {
    var check = new LogCheck(file);
    byte[] block = new byte[BLOCK_BYTES];
    try (InputStream in = Files.newInputStream(file)) {
      for (int read; (read = in.readNBytes(block, 0, BLOCK_BYTES)) > 0; ) {
        check.verifyBlock(ByteBuffer.wrap(block, 0, read).order(ByteOrder.LITTLE_ENDIAN));
      }
    }
  }

  private void verifyBlock(ByteBuffer block) throws RocksDBException {
    int at = 0;
    while (at + HEADER_BYTES <= block.limit()) {
      int length = Short.toUnsignedInt(block.getShort(at + LENGTH_AT));
      int type = block.get(at + TYPE_AT);
      int end = at + HEADER_BYTES + length;
      if (type == 0 && length == 0) {
        hasEnded = true;
        return;
      }
      if (hasEnded || type < 1 || type > LAST_TYPE || end > BLOCK_BYTES) {
        throw damage("an invalid record");
      }
      if (end <= block.limit() && block.getInt(at) != checksum(block, at + TYPE_AT, end)) {
        throw damage("a checksum mismatch");
      }
      at = end;
    }
  }

  private static int checksum(ByteBuffer block, int from, int end) {
    CRC32C sum = new CRC32C();
    sum.update(block.slice(from, end - from));
    return Integer.rotateRight((int) sum.getValue(), MASK_ROTATION) + MASK_DELTA;
  }

  private RocksDBException damage(String what) {
    return DamageMark.damage("the log " + file.getFileName() + " has " + what);
  }
}
