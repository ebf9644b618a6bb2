package io.trefoil.cli.lock;

import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Starts Bash scripts in a new session (`setsid(2)`), which Java cannot do by itself. The id of
/// the started [Process] is also the id of its session and of its process group.
///
/// @param launcher the words of a command that runs the rest of its arguments in a new session
/// @param bash the path of Bash. Other shells drop environment variables with names such as `a.b`.
record Sessions(List<String> launcher, String bash) {

  /// macOS has no program `setsid`, but it has Perl.
  private static final String PERL_SETSID = "use POSIX; setsid; exec @ARGV";

  /// Finds the programs on this machine.
  ///
  /// @throws LockFailure if one is missing
  static Sessions find() throws LockFailure {
    Optional<List<String>> launcher =
        program("setsid")
            .map(List::of)
            .or(() -> program("perl").map(perl -> List.of(perl, "-e", PERL_SETSID)));
    Optional<String> bash = program("bash");
    if (launcher.isEmpty() || bash.isEmpty()) {
      throw new LockFailure(
          LockFailure.CANNOT_RUN, "'lock' needs the programs bash and setsid (or perl)");
    }
    return new Sessions(launcher.get(), bash.get());
  }

  /// Where helper programs are searched: the caller's `PATH`, then the system's folders.
  static String searchPath() {
    return System.getenv().getOrDefault("PATH", "/usr/bin") + ":/usr/bin:/bin";
  }

  /// Prepares a script. The option `-p` keeps Bash from running code that the environment names.
  ///
  /// @param arguments the script's `$0`, `$1` and so on
  ProcessBuilder bash(String script, String... arguments) {
    List<String> words = new ArrayList<>(launcher);
    words.addAll(List.of(bash, "--norc", "-p", "-c", script));
    words.addAll(List.of(arguments));
    return new ProcessBuilder(words);
  }

  /// Reports the common mistakes with a command, for which Bash would print a confusing message.
  ///
  /// @param command a path, or the name of a program in the [#searchPath]
  /// @throws LockFailure if there is no such program, or if it is not an executable file
  static void requireRunnable(String command) throws LockFailure {
    var file = new File(command);
    boolean isPath = command.contains("/");
    if (isPath ? !file.exists() : program(command).isEmpty()) {
      throw new LockFailure(LockFailure.NOT_FOUND, "the command '" + command + "' was not found");
    }
    if (isPath && !(file.isFile() && file.canExecute())) {
      throw new LockFailure(LockFailure.CANNOT_RUN, "'" + command + "' is not an executable file");
    }
  }

  private static Optional<String> program(String name) {
    return Stream.of(searchPath().split(":"))
        .map(folder -> new File(folder.isEmpty() ? "." : folder, name))
        .filter(file -> file.isFile() && file.canExecute())
        .map(File::getPath)
        .findFirst();
  }
}
