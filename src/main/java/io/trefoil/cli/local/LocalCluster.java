package io.trefoil.cli.local;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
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

  @GuardedBy("this")
  private final List<ChildProcess> children = new ArrayList<>();

  private final Duration stopTimeout;
  private final CountDownLatch closed = new CountDownLatch(1);
  private volatile BiConsumer<ChildProcess, Integer> ended = (_, _) -> {};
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

  /// The latest process of each node.
  public synchronized List<ChildProcess> children() {
    return List.copyOf(children);
  }

  /// Waits until every node is ready.
  ///
  /// @param timeout how long to wait without [progress][StartDeadline]
  /// @param progress takes the number of ready nodes, repeatedly
  /// @throws CommandFailedException if a node ends or the time is over; the message has the last
  ///   lines of its log
  public void awaitReady(Duration timeout, IntConsumer progress) throws InterruptedException {
    var deadline = new StartDeadline(timeout, readinessPoll::hasStarted, System::nanoTime);
    List<ChildProcess> waiting = new ArrayList<>(children());
    while (!waiting.isEmpty()) {
      children().stream()
          .filter(childProcess -> !childProcess.isAlive())
          .findFirst()
          .ifPresent(this::endedEarly);
      waiting.removeIf(childProcess -> readinessPoll.isReady(childProcess.node()));
      progress.accept(children().size() - waiting.size());
      if (!waiting.isEmpty() && deadline.isOver(waiting)) {
        throw tooLate(waiting.getFirst(), timeout);
      }
      Thread.sleep(waiting.isEmpty() ? Duration.ZERO : POLL_INTERVAL);
    }
  }

  /// From now on, reports each process that has ended. The report is delayed by half a second, and
  /// left out if this process is stopped meanwhile, because Ctrl-C reaches all processes at the
  /// same time.
  ///
  /// @param ended takes the process and its exit code
  /// @return completes when the present processes have ended and are reported
  public synchronized CompletableFuture<Void> watch(BiConsumer<ChildProcess, Integer> ended) {
    this.ended = ended;
    return CompletableFuture.allOf(
        children.stream().map(this::reportEnd).toArray(CompletableFuture[]::new));
  }

  /// Kills a node, and waits until its process has ended.
  ///
  /// @return a message that says so
  /// @throws CommandFailedException if there is no such node, or it does not run
  synchronized String kill(String name) throws InterruptedException {
    ChildProcess child = named(name);
    if (!child.isAlive()) {
      throw new CommandFailedException(ExitCode.REFUSED, name + " is not running");
    }
    child.kill();
    return name + " was killed";
  }

  /// Starts a node again, and waits until it is ready. While others are down it may not get ready;
  /// then it is enough that it has started.
  ///
  /// @return a message that says how far it got
  /// @throws CommandFailedException if there is no such node, if it runs already, or as
  ///   [#awaitReady]
  String startAgain(String name, Duration timeout) throws IOException, InterruptedException {
    ChildProcess child = replace(name);
    var deadline = new StartDeadline(timeout, readinessPoll::hasStarted, System::nanoTime);
    while (!readinessPoll.isReady(child.node())) {
      List<String> down =
          children().stream().filter(each -> !each.isAlive()).map(LocalCluster::name).toList();
      if (!child.isAlive()) {
        endedEarly(child);
      }
      if (!down.isEmpty() && readinessPoll.hasStarted(child.node())) {
        return name + " has started; still down: " + String.join(", ", down);
      }
      if (deadline.isOver(List.of(child))) {
        throw tooLate(child, timeout);
      }
      Thread.sleep(POLL_INTERVAL);
    }
    return name + " is ready";
  }

  private synchronized ChildProcess replace(String name) throws IOException {
    ChildProcess old = named(name);
    if (stopping) {
      throw new CommandFailedException(ExitCode.REFUSED, "the cluster is being stopped");
    }
    if (old.isAlive()) {
      throw new CommandFailedException(ExitCode.REFUSED, name + " is already running");
    }
    PortCheck.checkAgain(old.node());
    ChildProcess child = old.startAgain();
    children.set(children.indexOf(old), child);
    reportEnd(child);
    return child;
  }

  @GuardedBy("this")
  private ChildProcess named(String name) {
    List<String> names = children.stream().map(LocalCluster::name).toList();
    if (!names.contains(name)) {
      throw new CommandFailedException(
          ExitCode.REFUSED,
          "no node is named '" + name + "'; the nodes are " + String.join(", ", names));
    }
    return children.get(names.indexOf(name));
  }

  private static String name(ChildProcess child) {
    return child.node().name();
  }

  /// Waits until another thread has closed the cluster.
  void awaitClosed() throws InterruptedException {
    closed.await();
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
    closed.countDown();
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

  private CompletableFuture<Void> reportEnd(ChildProcess child) {
    return child
        .ended()
        .thenAcceptAsync(
            code -> {
              if (!stopping) {
                ended.accept(child, code);
              }
            },
            DELAYED);
  }

  private void endedEarly(ChildProcess childProcess) {
    String what = childProcess.node().name() + " ended before it was ready (exit code ";
    throw new CommandFailedException(
        ExitCode.REFUSED, what + childProcess.ended().join() + ")" + log(childProcess));
  }

  private static CommandFailedException tooLate(ChildProcess childProcess, Duration timeout) {
    String what =
        childProcess.node().name()
            + " is not ready after "
            + timeout.toSeconds()
            + " s without progress (--start-timeout)";
    return new CommandFailedException(ExitCode.REFUSED, what + log(childProcess));
  }

  private static String log(ChildProcess childProcess) {
    return "; the last lines of "
        + childProcess.node().log()
        + ":\n  "
        + String.join("\n  ", childProcess.lastLines());
  }
}
