package io.trefoil.cli.local;

import io.quarkus.runtime.ImageMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// The command that starts another process of this program: the same executable, or the same jar
/// with the same Java.
///
/// @param command the command line before the program's arguments
/// @param hasFastAes whether that process uses the processor's instructions for AES
public record NodeCommandLine(List<String> command, boolean hasFastAes) {

  /// Options for Java. RocksDB needs native access, and protobuf needs memory access. The serial
  /// collector uses the least memory with a small heap. A process without memory ends at once, so
  /// that others can take over its work. Encryption is compiled early (docs/decisions/0042).
  private static final List<String> JVM_FLAGS =
      List.of(
          "-XX:+UseSerialGC",
          "-XX:+ExitOnOutOfMemoryError",
          "-XX:CompileCommand=quiet",
          "-XX:CompileCommand=CompileThresholdScaling,com.sun.crypto.provider.*::*,0.01",
          "--enable-native-access=ALL-UNNAMED",
          "--sun-misc-unsafe-memory-access=allow");

  /// With fewer than two processors per node, only Java's quick compiler is used. The other
  /// compiler would take half of the CPU time in the first minutes. In exchange, the code is a
  /// sixth slower later (docs/decisions/0015).
  private static final String ONLY_QUICK_COMPILER = "-XX:TieredStopAtLevel=1";

  private static final String AOT_CACHE = "app.aot";

  /// The command for the program that is running now.
  ///
  /// @param heap the maximum heap size of each node, as for `-Xmx`
  /// @param nodes how many nodes will run on this machine
  /// @throws IllegalStateException if this program runs neither as an executable nor from its jar
  public static NodeCommandLine ofThisProcess(String heap, int nodes) {
    List<String> command = new ArrayList<>();
    boolean hasFastAes;
    if (ImageMode.current() == ImageMode.NATIVE_RUN) {
      hasFastAes = System.getProperty("os.arch").equals("amd64");
      command.add(ProcessHandle.current().info().command().orElseThrow());
      command.add("-Xmx" + heap);
    } else {
      Path jar = jar(System.getProperty("java.class.path"));
      command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
      command.add("-Xmx" + heap);
      command.addAll(JVM_FLAGS);
      hasFastAes = Runtime.getRuntime().availableProcessors() >= 2 * nodes;
      if (!hasFastAes) {
        command.add(ONLY_QUICK_COMPILER);
      }
      Path cache = jar.resolveSibling(AOT_CACHE);
      if (Files.exists(cache)) {
        command.add("-XX:AOTCache=" + cache);
        command.add("-Xlog:aot=off,cds=off");
      }
      command.add("-jar");
      command.add(jar.toString());
    }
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

  /// The jar of this program: with `java -jar X`, the class path is X.
  static Path jar(String classPath) {
    Path jar = Path.of(classPath.isEmpty() ? "." : classPath).toAbsolutePath().normalize();
    if (!classPath.endsWith(".jar") || !Files.isRegularFile(jar)) {
      throw new IllegalStateException(
          "only the packaged jar or the executable can start nodes; build it with './mvnw package'"
              + " and run that");
    }
    return jar;
  }

  private static String quoted(String word) {
    return word.matches("[A-Za-z0-9_@%+=:,./-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
  }
}
