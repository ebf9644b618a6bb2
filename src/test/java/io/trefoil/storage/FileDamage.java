package io.trefoil.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// What a bad disk does to a file of a store.
public enum FileDamage {
  FIRST_BIT,
  BIT_IN_THE_MIDDLE,
  /// A table has its filter, its index and its properties there.
  BIT_NEAR_THE_END,
  /// A table has its footer there.
  LAST_BIT,
  HALF_CUT_OFF,
  LAST_BYTE_CUT_OFF,
  DELETED;

  private static final int NEAR = 200;

  public void applyTo(Path file) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    switch (this) {
      case FIRST_BIT -> flip(file, bytes, 0);
      case BIT_IN_THE_MIDDLE -> flip(file, bytes, bytes.length / 2);
      case BIT_NEAR_THE_END -> flip(file, bytes, Math.max(0, bytes.length - NEAR));
      case LAST_BIT -> flip(file, bytes, bytes.length - 1);
      case HALF_CUT_OFF -> Files.write(file, Arrays.copyOf(bytes, bytes.length / 2));
      case LAST_BYTE_CUT_OFF -> Files.write(file, Arrays.copyOf(bytes, bytes.length - 1));
      case DELETED -> Files.delete(file);
    }
  }

  private static void flip(Path file, byte[] bytes, int place) throws IOException {
    bytes[place] ^= 1;
    Files.write(file, bytes);
  }

  /// The files of a data directory's database whose names contain `part`, in the order of names.
  public static List<Path> files(Path directory, String part) throws IOException {
    try (Stream<Path> files = Files.list(directory.resolve("store"))) {
      return files.filter(file -> file.getFileName().toString().contains(part)).sorted().toList();
    }
  }

  /// The largest of the [#files].
  public static Path largest(Path directory, String part) throws IOException {
    return files(directory, part).stream()
        .max(Comparator.comparingLong(file -> file.toFile().length()))
        .orElseThrow();
  }
}
