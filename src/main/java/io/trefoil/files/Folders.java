package io.trefoil.files;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.stream.Stream;

/// Moves and deletes files and folders durably: after a power loss, the change is still there.
public final class Folders {

  private Folders() {}

  /// Renames a file or a folder atomically, within one file system. A file at `to` is replaced.
  public static void move(Path from, Path to) throws IOException {
    Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
    syncParent(to);
    syncParent(from);
  }

  /// Deletes a file, or a folder with all its content. Does nothing if there is none.
  public static void delete(Path path) throws IOException {
    if (Files.notExists(path)) {
      return;
    }
    try (Stream<Path> all = Files.walk(path)) {
      for (Path each : all.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(each);
      }
    }
    syncParent(path);
  }

  /// Whether a folder has no entries.
  public static boolean isEmpty(Path folder) throws IOException {
    try (Stream<Path> entries = Files.list(folder)) {
      return entries.findAny().isEmpty();
    }
  }

  /// The first of the names `1`, `2` and so on that a folder does not have.
  public static Path unusedIn(Path folder) {
    return Stream.iterate(1, number -> number + 1)
        .map(number -> folder.resolve(number.toString()))
        .filter(path -> !Files.exists(path))
        .findFirst()
        .orElseThrow();
  }

  /// Makes the entries of the folder that holds `path` durable.
  public static void syncParent(Path path) throws IOException {
    try (FileChannel folder =
        FileChannel.open(path.toAbsolutePath().getParent(), StandardOpenOption.READ)) {
      folder.force(true);
    }
  }
}
