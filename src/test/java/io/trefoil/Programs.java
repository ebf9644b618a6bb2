package io.trefoil;

import java.io.File;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Assumptions;

/// Programs that some tests need, and that the build does not bring.
public final class Programs {

  /// Maven's console, for the reason why a test is skipped. Maven itself prints only how many tests
  /// were skipped, and sends `System.err` to a file.
  public static final PrintStream CONSOLE =
      new PrintStream(new FileOutputStream(FileDescriptor.err), true);

  private Programs() {}

  /// Skips a test whose program is missing. With `CI=true`, the test fails instead.
  public static void require(String program, boolean isInstalled) {
    if (!isInstalled) {
      missing(program, Boolean.parseBoolean(System.getenv("CI")), CONSOLE);
    }
  }

  /// Finds a program on the PATH, and [requires][#require] it.
  public static Path onPath(String name) {
    Optional<Path> program =
        Stream.of(System.getenv("PATH").split(File.pathSeparator))
            .map(folder -> Path.of(folder, name))
            .filter(Files::isExecutable)
            .findFirst();
    require(name, program.isPresent());
    return program.orElseThrow();
  }

  static void missing(String program, boolean isBuildServer, PrintStream console) {
    if (isBuildServer) {
      Assertions.fail(program + " is not installed. With CI=true, its tests must run.");
    }
    String message = program + " is not installed, so a test that needs it is skipped.";
    console.println(message);
    Assumptions.abort(message);
  }
}
