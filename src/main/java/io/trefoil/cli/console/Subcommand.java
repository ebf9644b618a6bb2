package io.trefoil.cli.console;

import java.io.IOException;
import java.util.concurrent.Callable;

/// A command of `trefoil`. picocli sets its options, and then calls it once.
public abstract class Subcommand implements Callable<Integer> {

  /// Its streams, from before [#run] on.
  protected Console console;

  private int exitCode = ExitCode.OK.code();

  /// Gives the command its streams.
  public final void connect(Console streams) {
    console = streams;
  }

  @Override
  public final Integer call() throws IOException, InterruptedException {
    run();
    return exitCode;
  }

  /// Does the work, and prints the result.
  ///
  /// @throws CommandFailedException to end with a message instead
  protected abstract void run() throws IOException, InterruptedException;

  /// Sets the exit code for when [#run] returns. It is 0 otherwise.
  protected final void setExitCode(int code) {
    exitCode = code;
  }
}
