package io.trefoil.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * One node of a {@link TrefoilCluster}. It keeps its address and its data through restarts.
 *
 * <p>The methods that change its state throw {@link IllegalStateException} if the node is in the
 * wrong state, if it exits unexpectedly, or if it takes longer than the cluster's timeout. In the
 * last two cases, the message includes the end of the node's log.
 */
public final class TrefoilNode {
  private static final int POLL_MILLIS = 100;
  private static final int PROBE_MILLIS = 5_000;
  private static final int LAST_LINES = 30;

  private final TrefoilCluster cluster;
  private final String name;
  private final NodePorts ports;
  private final ProcessBuilder command;
  private volatile GuardedProcess running;
  private volatile boolean isPaused;

  TrefoilNode(TrefoilCluster cluster, String name, NodePorts ports, ProcessBuilder command) {
    this.cluster = cluster;
    this.name = name;
    this.ports = ports;
    this.command = command;
  }

  /** Its name in the cluster: {@code node-1} and so on. */
  public String name() {
    return name;
  }

  /** The address of its HTTP API, such as {@code http://127.0.0.1:14001}. */
  public String endpoint() {
    return "http://" + NodePorts.HOST + ":" + ports.http();
  }

  /** Its address for Redis clients, such as {@code redis://127.0.0.1:14003}. */
  public String redisUrl() {
    return "redis://" + NodePorts.HOST + ":" + ports.resp();
  }

  /** The log file, with the standard output and error of all runs of this node. */
  public Path log() {
    return command.redirectOutput().file().toPath();
  }

  /** Whether the node's process exists, even if it is paused. */
  public boolean isAlive() {
    return running != null && running.process().isAlive();
  }

  /** Whether it is frozen by {@link #pause}. */
  public boolean isPaused() {
    return isPaused && isAlive();
  }

  /**
   * Kills the node with SIGKILL, like a crash, and waits until the process has exited.
   *
   * @throws IllegalStateException if the node is not running
   */
  public void kill() {
    require(isAlive(), "is not running");
    discard();
  }

  /**
   * Stops the node gracefully with SIGTERM, and waits until the process has exited. A paused node
   * is resumed first.
   *
   * @throws IllegalStateException if the node is not running, or does not stop in time
   */
  public void stop() {
    require(isAlive(), "is not running");
    if (isPaused) {
      thaw();
    }
    running.process().destroy();
    waitUntil(() -> !isAlive(), "stopped");
  }

  /**
   * Freezes the node with SIGSTOP. Its connections stay open, but it answers nothing.
   *
   * @throws IllegalStateException if the node is not running, or is already paused
   */
  public void pause() {
    require(isAlive(), "is not running");
    require(!isPaused, "is paused already");
    running.signal("STOP");
    isPaused = true;
  }

  /**
   * Resumes the node after {@link #pause}, and waits as {@link #restart} does.
   *
   * @throws IllegalStateException if the node is not paused, or does not come back in time
   */
  public void resume() {
    require(isPaused(), "is not paused");
    thaw();
    awaitReturn();
  }

  /**
   * Starts the node again, after a {@link #stop} if it is still running, and waits until all nodes
   * are ready. If other nodes are down or paused, there may be no quorum, so it waits only until
   * this node has started and answers HTTP.
   *
   * @throws IllegalStateException if the cluster is closed, or if the node exits or does not come
   *     back in time
   */
  public void restart() {
    if (isAlive()) {
      stop();
    }
    revive();
    awaitReturn();
  }

  @Override
  public String toString() {
    return name + " at " + endpoint();
  }

  boolean isWorking() {
    return isAlive() && !isPaused;
  }

  /** Resumes or starts the node as needed, without waiting for it. */
  void revive() {
    require(cluster.nodes().contains(this), "belongs to a cluster that was closed");
    if (isPaused()) {
      thaw();
    } else if (!isAlive()) {
      try {
        running = GuardedProcess.start(command);
        isPaused = false;
      } catch (IOException e) {
        throw new UncheckedIOException("Cannot start " + name + ": " + e.getMessage(), e);
      }
    }
  }

  void discard() {
    if (running != null) {
      running.kill();
    }
  }

  /** Waits until a probe of this node is up. Fails as soon as a needed node has ended. */
  void awaitProbe(String probe, List<TrefoilNode> needed) {
    waitUntil(
        () -> {
          needed.forEach(TrefoilNode::checkAlive);
          return isUp(probe);
        },
        probe);
  }

  String endOfLog() {
    try {
      List<String> lines =
          new String(Files.readAllBytes(log()), StandardCharsets.UTF_8).lines().toList();
      List<String> last = lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size());
      return "The end of " + log() + ":\n  " + String.join("\n  ", last);
    } catch (IOException e) {
      return "The log cannot be read: " + e;
    }
  }

  private void thaw() {
    running.signal("CONT");
    isPaused = false;
  }

  private void awaitReturn() {
    awaitProbe("started", List.of(this));
    if (cluster.nodes().stream().allMatch(TrefoilNode::isWorking)) {
      cluster.awaitReady();
    }
  }

  private void checkAlive() {
    if (!isAlive()) {
      throw failure("ended with exit code " + running.process().exitValue());
    }
  }

  private boolean isUp(String probe) {
    try {
      URL url = URI.create(endpoint() + "/q/health/" + probe).toURL();
      HttpURLConnection http = (HttpURLConnection) url.openConnection(Proxy.NO_PROXY);
      http.setConnectTimeout(PROBE_MILLIS);
      http.setReadTimeout(PROBE_MILLIS);
      try {
        return http.getResponseCode() == HttpURLConnection.HTTP_OK;
      } finally {
        http.disconnect();
      }
    } catch (IOException notYet) {
      return false;
    }
  }

  private void waitUntil(BooleanSupplier condition, String state) {
    long start = System.nanoTime();
    while (!condition.getAsBoolean()) {
      if (cluster.timeout().minusNanos(System.nanoTime() - start).isNegative()) {
        throw failure("is not " + state + " after " + cluster.timeout().toMillis() + " ms");
      }
      try {
        Thread.sleep(POLL_MILLIS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw failure("was not yet " + state + " when this thread was interrupted");
      }
    }
  }

  private IllegalStateException failure(String what) {
    cluster.keepLogs();
    return new IllegalStateException(name + " " + what + ". " + endOfLog());
  }

  private void require(boolean condition, String otherwise) {
    if (!condition) {
      throw new IllegalStateException(name + " " + otherwise);
    }
  }
}
