package io.trefoil.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.SplittableRandom;

/// A file whose only purpose is to reserve disk space. When other programs fill the disk, the store
/// truncates it, and can then still write deletes and votes. An empty file shows that the space has
/// been given up.
final class SpareFile {

  private static final int PIECE_BYTES = 1 << 20;
  private static final int BLOCK_BYTES = 4 << 10;

  private final Path path;
  private final long bytes;
  private volatile boolean isGivenUp;

  /// @param folder the store's
  /// @param bytes the size of the file
  SpareFile(Path folder, long bytes) throws IOException {
    this.path = folder.resolve("spare");
    this.bytes = bytes;
    this.isGivenUp = Files.exists(path) && Files.size(path) < bytes;
  }

  /// Whether the space was given up, and not taken again.
  boolean isGivenUp() {
    return isGivenUp;
  }

  /// Gives the space up.
  ///
  /// @return whether there was any
  synchronized boolean giveUp() throws IOException {
    if (isGivenUp || Files.notExists(path)) {
      return false;
    }
    Files.write(path, new byte[0], StandardOpenOption.TRUNCATE_EXISTING);
    isGivenUp = true;
    return true;
  }

  /// Takes the space, unless it is taken. Takes as long as writing the file. If that fails, a part
  /// may be taken, which can be given up.
  synchronized void fill() throws IOException {
    if (!isGivenUp && Files.exists(path)) {
      return;
    }
    isGivenUp = false;
    // Some file systems compress, and some store equal blocks once. So the bytes are random, and
    // each block begins with its position.
    byte[] piece = new byte[PIECE_BYTES];
    new SplittableRandom().nextBytes(piece);
    try (FileChannel file =
        FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      for (long at = 0; at < bytes; at += PIECE_BYTES) {
        for (int block = 0; block < PIECE_BYTES; block += BLOCK_BYTES) {
          ByteBuffer.wrap(piece).putLong(block, at + block);
        }
        int length = (int) Math.min(PIECE_BYTES, bytes - at);
        file.write(ByteBuffer.wrap(piece, 0, length), at);
      }
    }
  }
}
