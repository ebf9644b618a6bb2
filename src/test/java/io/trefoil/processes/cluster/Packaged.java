package io.trefoil.processes.cluster;

import io.trefoil.runtime.settings.MemoryPlan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// The packaged program: the native executable if the build made one, else the jar.
public final class Packaged {

  private static final Path JAR = Path.of("target/quarkus-app/quarkus-run.jar").toAbsolutePath();

  /// The AOT cache. The build may have been told not to make it; then nodes start without it.
  private static final Path CACHE = JAR.resolveSibling("app.aot");

  /// A test ends before the optimizing compiler has paid for the CPU time that it takes from the
  /// other nodes. The profiles in the AOT cache serve only that compiler.
  static final List<String> QUICK_COMPILER =
      List.of(
          "-XX:TieredStopAtLevel=1", "-XX:+UnlockDiagnosticVMOptions", "-XX:-AOTReplayTraining");

  private Packaged() {}

  /// Starts the program. Its standard output and standard error go to two files.
  public static Process start(Path out, Path err, List<String> arguments) throws IOException {
    List<String> command = new ArrayList<>(command());
    command.addAll(arguments);
    return new ProcessBuilder(command)
        .redirectOutput(out.toFile())
        .redirectError(err.toFile())
        .start();
  }

  /// The same, but nobody reads its standard output.
  public static Process startUnread(Path err, List<String> arguments) throws IOException {
    List<String> command = new ArrayList<>(command());
    command.addAll(arguments);
    return new ProcessBuilder(command).redirectError(err.toFile()).start();
  }

  /// The same by a command of the shell, such as one that sets a limit.
  ///
  /// @param shell runs the program as `"$@"`
  public static Process startIn(String shell, Path out, Path err, List<String> arguments)
      throws IOException {
    List<String> command = new ArrayList<>(List.of("bash", "-c", shell, "bash"));
    command.addAll(command());
    command.addAll(arguments);
    return new ProcessBuilder(command)
        .redirectOutput(out.toFile())
        .redirectError(err.toFile())
        .start();
  }

  /// Starts one of several nodes on this machine, with the default heap. All output goes to one
  /// file.
  ///
  /// @param prefix words before the command, such as those that run it in another network namespace
  static Process startNode(List<String> prefix, Path log, List<String> arguments)
      throws IOException {
    List<String> command = new ArrayList<>(prefix);
    List<String> program = command();
    command.add(program.getFirst());
    command.add("-Xmx" + MemoryPlan.of(512 << 20, false, false).heap());
    command.addAll(program.subList(1, program.size()));
    command.addAll(arguments);
    return new ProcessBuilder(command)
        .redirectErrorStream(true)
        .redirectOutput(log.toFile())
        .start();
  }

  private static List<String> cache() {
    return Files.exists(CACHE)
        ? List.of("-XX:+UseCompactObjectHeaders", "-XX:AOTCache=" + CACHE, "-Xlog:aot=off,cds=off")
        : List.of();
  }

  /// The native executable, or Java with the flags of the launcher `trefoil`.
  private static List<String> command() {
    Path executable = Path.of(System.getProperty("native.image.path", ""));
    if (Files.isRegularFile(executable) && Files.isExecutable(executable)) {
      return List.of(executable.toString());
    }
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.add("--enable-native-access=ALL-UNNAMED");
    command.add("--sun-misc-unsafe-memory-access=allow");
    command.add("-XX:+UseSerialGC");
    command.addAll(QUICK_COMPILER);
    command.addAll(cache());
    command.addAll(List.of("-jar", JAR.toString()));
    return List.copyOf(command);
  }
}
