package io.trefoil.cli.backup.file;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/// The frame of an entry in a file: its length, and a CRC32C of the length and the entry, are
/// written before it.
public final class Frames {

  /// The version of the format that this program writes. It can read this version and older ones.
  /// In format 1, the files are not compressed.
  static final int FORMAT = 2;

  /// The size of the head before an entry.
  public static final int HEAD_BYTES = 2 * Integer.BYTES;

  /// The maximum size of an entry: a value of 1 MiB, and enough for the other fields. A larger
  /// length means damage, and is not read into memory.
  static final int MAX_BYTES = 2 << 20;

  private Frames() {}

  /// The checksum of an entry and its length.
  static int crc(ByteBuffer entry) {
    CRC32C crc = new CRC32C();
    crc.update(ByteBuffer.allocate(Integer.BYTES).putInt(entry.remaining()).flip());
    crc.update(entry);
    return (int) crc.getValue();
  }
}
