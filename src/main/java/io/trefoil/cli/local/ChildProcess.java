package io.trefoil.cli.local;

import io.trefoil.files.OwnerOnly;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// The process of one node.
public final class ChildProcess {

  private static final int LAST_LINES = 15;

  private final LocalNode node;
  private final List<String> command;
  private final List<String> extra;
  private final Process process;

  private ChildProcess(LocalNode node, List<String> command, List<String> extra, Redirect log)
      throws IOException {
    this.node = node;
    this.command = List.copyOf(command);
    this.extra = List.copyOf(extra);
    Files.createDirectories(node.data(), OwnerOnly.FOLDER);
    List<String> all = new ArrayList<>(command);
    all.addAll(extra);
    process = new ProcessBuilder(all).redirectErrorStream(true).redirectOutput(log).start();
    process.getOutputStream().close();
  }

  /// Starts a node's process. Its output goes to its log file, which replaces the log of an earlier
  /// run.
  ///
  /// @param command the command line, as a user could type it
  /// @param extra more arguments, which a user would not type
  /// @throws IOException if it cannot be started
  public static ChildProcess start(LocalNode node, List<String> command, List<String> extra)
      throws IOException {
    return new ChildProcess(node, command, extra, Redirect.to(node.log().toFile()));
  }

  /// Starts another process of the same node, which continues its log.
  ChildProcess startAgain() throws IOException {
    return new ChildProcess(node, command, extra, Redirect.appendTo(node.log().toFile()));
  }

  /// The node.
  public LocalNode node() {
    return node;
  }

  /// Its process id.
  public long pid() {
    return process.pid();
  }

  /// The command line with which a user can start this node again.
  public List<String> command() {
    return command;
  }

  /// The CPU time that it has used; zero if the system does not tell.
  Duration cpuTime() {
    return process.info().totalCpuDuration().orElse(Duration.ZERO);
  }

  /// Whether the process is running.
  public boolean isAlive() {
    return process.isAlive();
  }

  /// Completes with the exit code when the process ends.
  public CompletableFuture<Integer> ended() {
    return process.onExit().thenApply(Process::exitValue);
  }

  /// Asks the process to end (SIGTERM).
  public void terminate() {
    process.destroy();
  }

  /// Kills the process (SIGKILL), and waits until it has ended.
  void kill() throws InterruptedException {
    process.destroyForcibly().waitFor();
  }

  /// Waits until the process has ended. After the timeout it is killed.
  public void awaitEnd(Duration timeout) throws InterruptedException {
    if (!process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
      kill();
    }
  }

  /// The last lines of its log.
  public List<String> lastLines() {
    try {
      List<String> lines = Files.readAllLines(node.log());
      return lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size());
    } catch (IOException _) {
      return List.of("(its log " + node.log() + " cannot be read)");
    }
  }
}
