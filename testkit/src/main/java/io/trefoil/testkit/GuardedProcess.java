package io.trefoil.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/**
 * A process that does not outlive this JVM. A paused process cannot notice that its parent is gone,
 * and a killed JVM runs no hooks. So a shell waits on a pipe from this JVM, and kills the process
 * when the pipe closes. Until then it sends the signals that Java has no method for.
 */
record GuardedProcess(Process process, Process guard) {
  private static final String GUARD =
      """
      trap '' HUP INT QUIT TERM PIPE
      while read -r signal; do kill -s "$signal" "$1" && printf y || printf n; done
      kill -s KILL "$1"
      """;

  static GuardedProcess start(ProcessBuilder builder) throws IOException {
    Process process = builder.start();
    try {
      Process guard =
          new ProcessBuilder("/bin/sh", "-c", GUARD, "trefoil-guard", Long.toString(process.pid()))
              .start();
      // The id may be given to another process, which the guard must not kill.
      process.onExit().thenRun(guard::destroyForcibly);
      return new GuardedProcess(process, guard);
    } catch (IOException e) {
      process.destroyForcibly();
      throw e;
    }
  }

  /** Sends a signal, named without "SIG". */
  synchronized void signal(String name) {
    try {
      guard.getOutputStream().write((name + "\n").getBytes(StandardCharsets.US_ASCII));
      guard.getOutputStream().flush();
      if (guard.getInputStream().read() != 'y') {
        throw new IOException("the process has ended");
      }
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot send SIG" + name + " to " + process.pid(), e);
    }
  }

  /** Returns when the process has ended. */
  void kill() {
    guard.destroyForcibly();
    process.destroyForcibly().onExit().join();
  }
}
