package io.trefoil.cli.local;

import io.quarkus.runtime.ImageMode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// The command that starts another process of this program: the same native executable, or the same
/// jar with the same Java.
///
/// @param command the command line before the program's arguments
/// @param hasFastAes whether that process uses the processor's instructions for AES
public record NodeCommandLine(List<String> command, boolean hasFastAes) {

  /// Options for Java, in addition to those in [#FLAGS]. RocksDB needs native access, and protobuf
  /// needs memory access.
  private static final List<String> JVM_FLAGS =
      List.of("--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow");

  /// The file next to the jar that has the options of Java for every node.
  private static final String FLAGS = "java.flags";

  private static final String AOT_CACHE = "app.aot";

  /// The command for the program that is running now.
  ///
  /// @throws IllegalStateException if this program runs neither as a native executable nor from its
  ///   jar
  public static NodeCommandLine ofThisProcess() {
    List<String> command = new ArrayList<>();
    boolean isNative = ImageMode.current() == ImageMode.NATIVE_RUN;
    if (isNative) {
      command.add(ProcessHandle.current().info().command().orElseThrow());
    } else {
      Path jar = jar(System.getProperty("java.class.path"));
      command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
      command.add("-XX:Flags=" + jar.resolveSibling(FLAGS));
      command.addAll(JVM_FLAGS);
      Path cache = jar.resolveSibling(AOT_CACHE);
      if (Files.exists(cache)) {
        command.add("-XX:AOTCache=" + cache);
        command.add("-Xlog:aot=off,cds=off");
      }
      command.add("-jar");
      command.add(jar.toString());
    }
    boolean hasFastAes = !isNative || System.getProperty("os.arch").equals("amd64");
    return new NodeCommandLine(List.copyOf(command), hasFastAes);
  }

  /// The command that runs one node.
  ///
  /// @param settings the node's settings by name
  public List<String> serve(Map<String, String> settings) {
    List<String> all = new ArrayList<>(command);
    all.add("serve");
    settings.forEach((name, value) -> all.add("-D" + name + "=" + value));
    return all;
  }

  /// A command as a user types it into a shell.
  public static String shellText(List<String> command) {
    return command.stream().map(NodeCommandLine::quoted).collect(Collectors.joining(" "));
  }

  /// The jar of this program: with `java -jar X`, the class path is X. Links are followed, because
  /// other files lie next to the jar.
  static Path jar(String classPath) {
    Path jar = Path.of(classPath);
    if (!classPath.endsWith(".jar") || !Files.isRegularFile(jar)) {
      throw new IllegalStateException(
          "only the packaged jar or the native executable can start nodes; build it with './mvnw package'"
              + " and run that");
    }
    try {
      return jar.toRealPath();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String quoted(String word) {
    return word.matches("[A-Za-z0-9_@%+=:,./-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
  }
}
