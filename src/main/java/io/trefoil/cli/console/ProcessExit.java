package io.trefoil.cli.console;

import io.quarkus.runtime.LaunchMode;

/// Ends the process when its command is over.
public final class ProcessExit {

  private ProcessExit() {}

  /// Exits with a code. Under `quarkus:dev` it returns, because a live reload runs the command
  /// again in the same process.
  public static void with(int code) {
    if (LaunchMode.current() != LaunchMode.DEVELOPMENT) {
      System.exit(code);
    }
  }
}
