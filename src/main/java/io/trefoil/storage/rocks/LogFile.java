package io.trefoil.storage.rocks;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import org.jboss.logging.Logger;
import org.rocksdb.RocksDBException;

/// Reads one of RocksDB's logs, or its MANIFEST, and verifies the checksums.
///
/// Such a file consists of blocks of 32 KiB, which hold whole records. A record has four bytes of
/// checksum, two of length, one of type, and its content. An entry is one record or several.
///
/// A disk stores the sectors of a write in any order until they are synced. After a loss of power
/// the missing ones read as zeros, or the file ends early. So a bad record looks *torn* if the file
/// ends in it, or if it has nothing but zeros in one of its sectors. Any other bad record is
/// damage.
final class LogFile {

  private static final Logger LOG = Logger.getLogger(LogFile.class);

  static final int BLOCK_BYTES = 32 << 10;

  private static final int SECTOR_BYTES = 512;
  private static final int LENGTH_AT = 4;
  private static final int TYPE_AT = 6;
  private static final int HEADER_BYTES = 7;

  /// Types 1 to 4 are a whole entry, and its first, middle and last part. The other types belong to
  /// options that the store does not use.
  private static final int WHOLE = 1;

  private static final int LAST_PART = 4;

  /// RocksDB rotates each checksum, and adds a constant.
  private static final int MASK_ROTATION = 15;

  private static final int MASK_DELTA = 0xa282ead8;

  /// The part of a file from its first torn entry on.
  ///
  /// @param offset where that entry begins
  /// @param holeOffset where its first zeros begin, or the file ends
  record TornEnd(Path file, long offset, long holeOffset) {

    /// Whether the file has only zeros from the hole on.
    boolean isBlank() throws IOException {
      try (InputStream in = Files.newInputStream(file)) {
        in.skipNBytes(holeOffset);
        byte[] rest = in.readAllBytes();
        return areZeros(ByteBuffer.wrap(rest), 0, rest.length);
      }
    }

    /// Cuts it off, durably.
    void drop() throws IOException {
      try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
        if (channel.size() > offset) {
          LOG.warnf(
              "The end of %s is cut off, because a crash or a loss of power has torn it: %d of %d bytes.",
              file, channel.size() - offset, channel.size());
        }
        channel.truncate(offset).force(true);
      }
    }
  }

  private final Path file;
  private final Consumer<ByteBuffer> entries;
  private final ByteArrayOutputStream entry = new ByteArrayOutputStream();
  private long blockOffset;
  private long entryOffset;

  private LogFile(Path file, Consumer<ByteBuffer> entries) {
    this.file = file;
    this.entries = entries;
  }

  /// Passes on the entries up to the first torn one.
  ///
  /// @return empty if the file ends with a whole entry
  /// @throws RocksDBException if the first bad record does not look torn
  static Optional<TornEnd> read(Path file, Consumer<ByteBuffer> entries)
      throws RocksDBException, IOException {
    var log = new LogFile(file, entries);
    byte[] block = new byte[BLOCK_BYTES];
    try (InputStream in = Files.newInputStream(file)) {
      for (int read; (read = in.readNBytes(block, 0, BLOCK_BYTES)) > 0; log.blockOffset += read) {
        var torn = log.readBlock(ByteBuffer.wrap(block, 0, read).order(ByteOrder.LITTLE_ENDIAN));
        if (torn.isPresent()) {
          return torn;
        }
      }
    }
    return log.entryOffset < log.blockOffset ? log.tornAt(0) : Optional.empty();
  }

  private Optional<TornEnd> readBlock(ByteBuffer block) throws RocksDBException {
    for (int at = 0, end; at + HEADER_BYTES <= block.limit(); at = end) {
      int type = block.get(at + TYPE_AT);
      end = at + HEADER_BYTES + Short.toUnsignedInt(block.getShort(at + LENGTH_AT));
      if (type < WHOLE || type > LAST_PART || end > BLOCK_BYTES) {
        return tornAt(hole(block, at, at + HEADER_BYTES, "an invalid record"));
      }
      if (end > block.limit()) {
        return tornAt(block.limit());
      }
      if (block.getInt(at) != checksum(block, at + TYPE_AT, end)) {
        return tornAt(hole(block, at, end, "a checksum mismatch"));
      }
      entry.write(block.array(), block.arrayOffset() + at + HEADER_BYTES, end - at - HEADER_BYTES);
      if (type == WHOLE || type == LAST_PART) {
        entries.accept(ByteBuffer.wrap(entry.toByteArray()).order(ByteOrder.LITTLE_ENDIAN));
        entry.reset();
        entryOffset = blockOffset + end;
      }
    }
    return Optional.empty();
  }

  /// Where a bad record has its first zeros that reach to the end of a sector or of the file. They
  /// may begin within a sector, which has then reached the disk before the record was complete.
  private int hole(ByteBuffer block, int at, int end, String fault) throws RocksDBException {
    for (int from = at, to; from < end; from = to) {
      to = Math.min(block.limit(), (from / SECTOR_BYTES + 1) * SECTOR_BYTES);
      int zeros = to == block.limit() ? Math.max(from, to - Long.BYTES) : from;
      if (areZeros(block, zeros, to)) {
        return zeros;
      }
    }
    throw DamageMark.damage("the file " + file.getFileName() + " has " + fault);
  }

  private static boolean areZeros(ByteBuffer bytes, int from, int to) {
    return bytes.slice(from, to - from).mismatch(ByteBuffer.allocate(to - from)) < 0;
  }

  private Optional<TornEnd> tornAt(int hole) {
    return Optional.of(new TornEnd(file, entryOffset, blockOffset + hole));
  }

  private static int checksum(ByteBuffer block, int from, int end) {
    CRC32C sum = new CRC32C();
    sum.update(block.slice(from, end - from));
    return Integer.rotateRight((int) sum.getValue(), MASK_ROTATION) + MASK_DELTA;
  }
}
