package io.trefoil.processes.cluster;

import io.trefoil.WaitLimit;
import io.trefoil.cli.TestConsole;
import io.trefoil.cli.console.ExitCode;
import java.time.Duration;
import org.awaitility.Awaitility;

/// Runs commands like a user who tries again. On a busy machine any one request may be late.
public final class Retrying {

  /// The option for commands that repeat their requests themselves.
  public static final String OPTION = "--retry-timeout=" + WaitLimit.MAX_WAIT.toSeconds();

  private Retrying() {}

  /// Repeats a command while it is not done or its outcome is unknown. It must be safe to repeat.
  ///
  /// @return the first other exit code
  public static int run(TestConsole console, String... arguments) {
    return Awaitility.await()
        .alias(String.join(" ", arguments))
        .pollDelay(Duration.ZERO)
        .atMost(WaitLimit.MAX_WAIT)
        .until(
            () -> console.run(arguments),
            code -> code != ExitCode.NOT_DONE.code() && code != ExitCode.UNKNOWN.code());
  }

  /// Repeats a command with `--json` that is expected to fail, until the node has tried it and
  /// knows the outcome. A node that has just stalled answers `not-ready` without trying. While dead
  /// nodes count as alive, a request times out, and a write has an unknown outcome.
  ///
  /// @return the exit code of the last run
  public static int runUntilKnown(TestConsole console, String... arguments) {
    return Awaitility.await()
        .alias(String.join(" ", arguments))
        .pollDelay(Duration.ZERO)
        .until(
            () -> console.run(arguments),
            code ->
                code != ExitCode.UNKNOWN.code()
                    && !console.out().contains("not-ready")
                    && !console.out().contains("\"timeout\""));
  }
}
