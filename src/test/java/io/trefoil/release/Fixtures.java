package io.trefoil.release;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What each release has written: one folder for each in `src/test/releases`. The folder of a
/// published release is never changed. `-Dtrefoil.fixtures=NAME` lets the tests add the folder of
/// this build.
final class Fixtures {

  private static final Path ROOT = Path.of("src/test/releases").toAbsolutePath();

  private Fixtures() {}

  /// All folders.
  static List<Path> all() throws IOException {
    try (Stream<Path> folders = Files.list(ROOT)) {
      return folders.sorted().toList();
    }
  }

  /// The file of this name that is to be written; empty if none is asked for, or if it exists.
  static Optional<Path> wanted(String file) throws IOException {
    String name = System.getProperty("trefoil.fixtures", "");
    return name.isEmpty()
        ? Optional.empty()
        : Optional.of(Files.createDirectories(ROOT.resolve(name)).resolve(file))
            .filter(Files::notExists);
  }
}
