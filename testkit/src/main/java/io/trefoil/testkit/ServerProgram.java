package io.trefoil.testkit;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** The program that nodes run: the server that is packed into this kit, or one that is named. */
final class ServerProgram {
  static final String PROPERTY = "trefoil.testkit.server";
  private static final String JAVA_HOME = "trefoil.testkit.java-home";
  private static final String JAR = "quarkus-run.jar";

  private ServerProgram() {}

  /**
   * The command line before the program's arguments.
   *
   * @param given a folder {@code quarkus-app} or a native executable; empty for the kit's own
   *     server
   * @param folder where to unpack the kit's own
   */
  static List<String> command(String given, Path folder) throws IOException {
    if (given.isEmpty()) {
      return jar(unpack(folder));
    }
    Path server = Path.of(given);
    if (Files.isRegularFile(server.resolve(JAR))) {
      return jar(server.toRealPath());
    }
    if (Files.isRegularFile(server) && Files.isExecutable(server)) {
      return List.of(server.toAbsolutePath().toString());
    }
    throw new IllegalStateException(
        "%s names %s, which is neither a native executable nor a folder with %s"
            .formatted(PROPERTY, given, JAR));
  }

  /** The program {@code java} of the given home or, if that is empty, of the tests. */
  static Path java(String home) {
    Path java = Path.of(home.isEmpty() ? System.getProperty("java.home") : home, "bin", "java");
    if (!Files.isExecutable(java)) {
      throw new IllegalStateException(JAVA_HOME + " names " + home + ", which has no bin/java");
    }
    return java.toAbsolutePath();
  }

  /**
   * The command that runs the jar. It uses only the quick compiler, because a test ends before the
   * optimizing one pays off. The AOT cache may be missing.
   */
  private static List<String> jar(Path app) {
    return List.of(
        java(System.getProperty(JAVA_HOME, "")).toString(),
        "-XX:TieredStopAtLevel=1",
        "-XX:+UseSerialGC",
        "-XX:Flags=" + app.resolve("java.flags"),
        "-XX:AOTCache=" + app.resolve("app.aot"),
        "-Xlog:aot=off,cds=off",
        "--enable-native-access=ALL-UNNAMED",
        "--sun-misc-unsafe-memory-access=allow",
        "-jar",
        app.resolve(JAR).toString());
  }

  private static Path unpack(Path folder) throws IOException {
    InputStream packed = ServerProgram.class.getResourceAsStream("server.zip");
    if (packed == null) {
      throw new IllegalStateException("This kit was built without a server: set " + PROPERTY);
    }
    try (ZipInputStream zip = new ZipInputStream(packed)) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        Path file = folder.resolve(entry.getName());
        Files.createDirectories(file.getParent());
        Files.copy(zip, file);
      }
    }
    return folder;
  }
}
