package io.trefoil.testkit;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds a Java for the nodes. The tests themselves may run on an older one. */
final class ServerJava {
  static final String PROPERTY = "trefoil.testkit.java-home";
  private static final int NEEDED = 25;
  private static final Pattern VERSION = Pattern.compile("(?m)^JAVA_VERSION=\"(\\d+)");

  private ServerJava() {}

  /** The program {@code java}. */
  static Path find() {
    return choose(System.getProperty(PROPERTY, ""), candidates());
  }

  /**
   * The {@code java} program of the given home, or, if that is empty, of the oldest of {@code
   * homes} that is new enough.
   */
  static Path choose(String given, Stream<Path> homes) {
    String problem =
        given.isEmpty()
            ? "none was found. Install one, or name its folder with -D" + PROPERTY
            : PROPERTY + " names " + given + ", which is not the folder of one";
    return (given.isEmpty() ? homes : Stream.of(Path.of(given)))
        .filter(home -> version(home) >= NEEDED)
        .min(Comparator.comparingInt(ServerJava::version))
        .map(home -> home.resolve("bin/java").toAbsolutePath())
        .orElseThrow(
            () ->
                new IllegalStateException(
                    "Trefoil's nodes need Java " + NEEDED + " or newer, but " + problem));
  }

  private static Stream<Path> candidates() {
    String user = System.getProperty("user.home");
    Path own = Path.of(System.getProperty("java.home"));
    // Build servers have variables such as JAVA_HOME_25_X64.
    Stream<Path> named =
        System.getenv().keySet().stream()
            .filter(name -> name.startsWith("JAVA_HOME"))
            .map(name -> Path.of(System.getenv(name)));
    Stream<Path> onPath =
        Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
            .map(bin -> Path.of(bin, ".."));
    Stream<Path> installed =
        Stream.of(
                own + "/..",
                "/usr/lib/jvm",
                "/usr/java",
                "/opt",
                "/opt/java",
                "/usr/local",
                user + "/.sdkman/candidates/java",
                user + "/.jdks",
                "/Library/Java/JavaVirtualMachines",
                user + "/Library/Java/JavaVirtualMachines")
            .map(place -> new File(place).listFiles())
            .filter(Objects::nonNull)
            .flatMap(Stream::of)
            .map(File::toPath)
            .flatMap(home -> Stream.of(home, home.resolve("Contents/Home")));
    return Stream.of(Stream.of(own), named, onPath, installed).flatMap(homes -> homes);
  }

  /** The major version; 0 if the folder has no Java. */
  private static int version(Path home) {
    try {
      Matcher line = VERSION.matcher(Files.readString(home.resolve("release")));
      return line.find() && Files.isExecutable(home.resolve("bin/java"))
          ? Integer.parseInt(line.group(1))
          : 0;
    } catch (IOException noJava) {
      return 0;
    }
  }
}
