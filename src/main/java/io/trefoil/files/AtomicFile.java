package io.trefoil.files;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Set;

/// Writes files atomically. A file is written under a temporary name, synced, and renamed; then the
/// folder is synced. So a file with its final name is always complete, even after a power loss.
/// Only its owner can read it.
public final class AtomicFile {

  private AtomicFile() {}

  /// The temporary name of a file.
  public static Path temporary(Path file) {
    return file.resolveSibling(file.getFileName() + ".part");
  }

  /// Begins a file under its temporary name. What an earlier attempt left there is replaced.
  public static FileChannel create(Path file) throws IOException {
    return FileChannel.open(
        temporary(file),
        Set.of(
            StandardOpenOption.CREATE,
            StandardOpenOption.WRITE,
            StandardOpenOption.TRUNCATE_EXISTING),
        OwnerOnly.FILE);
  }

  /// Gives a complete file its final name, durably.
  public static void rename(Path file) throws IOException {
    Files.move(
        temporary(file), file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    Folders.syncParent(file);
  }

  /// Writes a small file atomically.
  public static void write(Path file, byte[] content) throws IOException {
    try (FileChannel channel = create(file)) {
      ByteBuffer buffer = ByteBuffer.wrap(content);
      while (buffer.hasRemaining()) {
        channel.write(buffer);
      }
      channel.force(true);
    }
    rename(file);
  }
}
