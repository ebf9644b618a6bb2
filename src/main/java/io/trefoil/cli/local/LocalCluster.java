package io.trefoil.cli.local;

import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.IntConsumer;

/// The processes of a cluster on this machine. They all end when this process ends. If they do not
/// stop in time, they are killed. They also watch this process, in case it is killed itself.
public final class LocalCluster implements AutoCloseable {

  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
  private static final Executor DELAYED =
      CompletableFuture.delayedExecutor(500, TimeUnit.MILLISECONDS);

  private final ReadinessPoll readinessPoll = new ReadinessPoll();
  private final List<ChildProcess> children = new ArrayList<>();
  private final Duration stopTimeout;
  private volatile boolean stopping;

  /// A cluster whose nodes are not started yet.
  ///
  /// @param stopTimeout how long to wait for all nodes to end before they are killed
  public LocalCluster(Duration stopTimeout) {
    this.stopTimeout = stopTimeout;
  }

  /// Starts all nodes, without waiting until they are ready.
  ///
  /// @throws IOException if a node cannot be started; those started before it keep running
  public void start(LocalPlan plan, NodeCommandLine program) throws IOException {
    List<String> watchThisProcess =
        List.of("--stop-with", Long.toString(ProcessHandle.current().pid()));
    for (LocalNode node : plan.nodes()) {
      add(
          ChildProcess.start(
              node, program.serve(plan.settings(node, program.hasFastAes())), watchThisProcess));
    }
  }

  /// The nodes' processes.
  public synchronized List<ChildProcess> children() {
    return List.copyOf(children);
  }

  /// Waits until every node is ready.
  ///
  /// @param timeout the longest time to wait
  /// @param progress takes the number of ready nodes, repeatedly
  /// @throws CommandFailedException if a node ends or the time is over; the message has the last
  ///   lines of its log
  public void awaitReady(Duration timeout, IntConsumer progress) throws InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    List<ChildProcess> waiting = new ArrayList<>(children());
    while (!waiting.isEmpty()) {
      children().stream()
          .filter(childProcess -> !childProcess.isAlive())
          .findFirst()
          .ifPresent(this::endedEarly);
      waiting.removeIf(childProcess -> readinessPoll.isReady(childProcess.node()));
      progress.accept(children().size() - waiting.size());
      if (!waiting.isEmpty() && System.nanoTime() > deadline) {
        throw tooLate(waiting.getFirst(), timeout);
      }
      Thread.sleep(waiting.isEmpty() ? Duration.ZERO : POLL_INTERVAL);
    }
  }

  /// Waits until all processes have ended, and reports each one that ends by itself. The report is
  /// delayed by half a second, and left out if this process is stopped meanwhile, because Ctrl-C
  /// reaches all processes at the same time.
  ///
  /// @param ended takes the process and its exit code
  public void watch(BiConsumer<ChildProcess, Integer> ended) {
    CompletableFuture<?>[] ends =
        children().stream()
            .map(
                childProcess ->
                    childProcess
                        .ended()
                        .thenAcceptAsync(code -> reportEnd(childProcess, code, ended), DELAYED))
            .toArray(CompletableFuture[]::new);
    CompletableFuture.allOf(ends).join();
  }

  /// Whether the cluster is being stopped.
  public boolean isStopping() {
    return stopping;
  }

  /// Stops all processes and waits until they have ended. Can be called again, and from any thread.
  @Override
  public void close() {
    stopping = true;
    List<ChildProcess> running = children();
    running.forEach(ChildProcess::terminate);
    long deadline = System.nanoTime() + stopTimeout.toNanos();
    try {
      for (ChildProcess childProcess : running) {
        childProcess.awaitEnd(Duration.ofNanos(Math.max(0, deadline - System.nanoTime())));
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    readinessPoll.close();
  }

  /// If the cluster is being stopped, a new process is stopped immediately.
  private void add(ChildProcess childProcess) {
    synchronized (this) {
      children.add(childProcess);
    }
    if (stopping) {
      childProcess.terminate();
    }
  }

  private void reportEnd(
      ChildProcess childProcess, int code, BiConsumer<ChildProcess, Integer> ended) {
    if (!stopping) {
      ended.accept(childProcess, code);
    }
  }

  private void endedEarly(ChildProcess childProcess) {
    String what = childProcess.node().name() + " ended before it was ready (exit code ";
    throw new CommandFailedException(
        ExitCode.REFUSED, what + childProcess.ended().join() + ")" + log(childProcess));
  }

  private static CommandFailedException tooLate(ChildProcess childProcess, Duration timeout) {
    String what = childProcess.node().name() + " is not ready after " + timeout.toSeconds() + " s";
    return new CommandFailedException(ExitCode.REFUSED, what + log(childProcess));
  }

  private static String log(ChildProcess childProcess) {
    return "; the last lines of "
        + childProcess.node().log()
        + ":\n  "
        + String.join("\n  ", childProcess.lastLines());
  }
}
