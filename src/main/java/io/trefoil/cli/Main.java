package io.trefoil.cli;

import io.quarkus.runtime.ImageMode;
import io.quarkus.runtime.annotations.QuarkusMain;
import io.trefoil.cli.console.ArgumentCheck;
import io.trefoil.cli.console.Console;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.console.ProcessExit;

/// The entry point of the program. It runs one command and ends with its exit code ([ExitCode]).
/// Only `serve` starts Quarkus.
@QuarkusMain
public final class Main {

  Main() {}

  /// Runs the command line and exits with its code.
  ///
  /// @param arguments the command line, without the program's name
  public static void main(String... arguments) {
    Console console = Console.ofThisProcess();
    try {
      String[] command =
          ImageMode.current() == ImageMode.NATIVE_RUN
              ? NativeRuntime.start(arguments).toArray(String[]::new)
              : arguments;
      ArgumentCheck.problem().ifPresent(Main::refuse);
      ProcessExit.with(CommandRunner.run(console, command));
    } catch (IllegalArgumentException e) {
      console.message(e.getMessage());
      ProcessExit.with(ExitCode.USAGE.code());
    }
  }

  private static void refuse(String problem) {
    throw new IllegalArgumentException(problem);
  }
}
