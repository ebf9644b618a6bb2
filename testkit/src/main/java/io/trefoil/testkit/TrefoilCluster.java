package io.trefoil.testkit;

import io.trefoil.client.Trefoil;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.opentest4j.TestAbortedException;

/**
 * A cluster of real nodes, each in a process of its own, on free ports of the loopback address. It
 * runs on Linux and macOS. No node outlives this JVM, however that ends.
 *
 * <pre>
 * &#64;RegisterExtension static TrefoilCluster cluster = TrefoilCluster.of(3);
 *
 * &#64;Test
 * void anOrderOutlivesANode() {
 *   cluster.client().put("order-17", "paid");
 *   cluster.node(1).kill();
 *   assertEquals("paid", cluster.client().get("order-17").orElseThrow().text());
 * }
 * </pre>
 *
 * <p>In a static field, the tests of a class share the cluster and its keys, and it is {@linkplain
 * #heal healed} before each of them. In an instance field, each test gets a new cluster. After a
 * failed test, the ends of the logs are printed, and the files stay. You can also call {@link
 * #start} and {@link #close} yourself. A Quarkus application gets its nodes from the extension
 * {@code quarkus-trefoil} instead.
 */
public final class TrefoilCluster
    implements AutoCloseable,
        BeforeAllCallback,
        BeforeEachCallback,
        AfterEachCallback,
        AfterAllCallback {
  private static final int MAX_NODES = 20;

  private final int size;
  private final Map<String, String> settings = new LinkedHashMap<>();
  private Duration timeout = Duration.ofMinutes(5);
  private volatile List<TrefoilNode> nodes = List.of();
  private volatile boolean keepsLogs;
  private ClusterSite site;
  private Trefoil client;

  /** The id of the class or test for which JUnit started the cluster. */
  private String owner;

  private TrefoilCluster(int size) {
    this.size = size;
  }

  /**
   * Creates a cluster, without starting it. With three or more nodes, it keeps serving while one is
   * down.
   *
   * @throws IllegalArgumentException unless there are 1 to 20 nodes
   */
  public static TrefoilCluster of(int nodes) {
    if (nodes < 1 || nodes > MAX_NODES) {
      throw new IllegalArgumentException(
          "A cluster has 1 to " + MAX_NODES + " nodes, not " + nodes);
    }
    return new TrefoilCluster(nodes);
  }

  /**
   * Gives every node a setting, and returns this cluster.
   *
   * @param name the full name, such as {@code trefoil.limits.value-bytes}
   * @param value paths must be absolute, because the nodes run in a temporary folder
   * @throws IllegalArgumentException if the name has no dot, or if the test kit sets it itself, as
   *     it does for node names, addresses and data folders
   * @throws IllegalStateException if the cluster is running
   */
  public synchronized TrefoilCluster withSetting(String name, String value) {
    if (!name.contains(".")) {
      throw new IllegalArgumentException("'" + name + "' is no setting; give its full name");
    }
    if (ClusterSite.RESERVED.contains(name)) {
      throw new IllegalArgumentException("The test kit chooses " + name + " itself");
    }
    requireNotStarted();
    settings.put(name, Objects.requireNonNull(value, name));
    return this;
  }

  /**
   * Sets how long a node may take to start or stop, and the timeout of {@link #client}. The default
   * is five minutes, to allow for busy build servers. Returns this cluster.
   *
   * @throws IllegalArgumentException if the timeout is not positive
   * @throws IllegalStateException if the cluster is running
   */
  public synchronized TrefoilCluster withTimeout(Duration timeout) {
    if (timeout.isNegative() || timeout.isZero()) {
      throw new IllegalArgumentException("The timeout must be positive, not " + timeout);
    }
    requireNotStarted();
    this.timeout = timeout;
    return this;
  }

  /**
   * Starts the nodes with empty data folders, waits until all are ready, and returns this cluster.
   *
   * @throws IllegalStateException if the cluster is already running, or if a node does not become
   *     ready in time. A failed start leaves only the logs behind
   */
  public synchronized TrefoilCluster start() {
    requireNotStarted();
    keepsLogs = false;
    try {
      site = new ClusterSite();
      site.prepare(size);
      nodes =
          IntStream.range(0, size)
              .mapToObj(
                  i ->
                      new TrefoilNode(this, site.name(i), site.ports(i), site.command(i, settings)))
              .toList();
      heal();
      return this;
    } catch (IOException e) {
      close();
      throw new IllegalStateException("The cluster cannot start: " + e, e);
    } catch (RuntimeException e) {
      close();
      throw e;
    }
  }

  /**
   * All nodes in the order of their numbers, including those that are down.
   *
   * @throws IllegalStateException if the cluster is not running
   */
  public List<TrefoilNode> nodes() {
    if (nodes.isEmpty()) {
      throw new IllegalStateException(
          "The cluster does not run. Give its field @RegisterExtension, or call start()."
              + " A @QuarkusTest injects the DevCluster of quarkus-trefoil instead.");
    }
    return nodes;
  }

  /**
   * The node with this number, which counts from 1: {@code node(1)} is {@code node-1}.
   *
   * @throws IllegalArgumentException if there is no such node
   * @throws IllegalStateException if the cluster is not running
   */
  public TrefoilNode node(int number) {
    if (number < 1 || number > size) {
      throw new IllegalArgumentException("The nodes are 1 to " + size + ", not " + number);
    }
    return nodes().get(number - 1);
  }

  /**
   * The {@linkplain TrefoilNode#endpoint addresses} of all nodes, in order.
   *
   * @throws IllegalStateException if the cluster is not running
   */
  public List<String> endpoints() {
    return nodes().stream().map(TrefoilNode::endpoint).toList();
  }

  /**
   * A client for all nodes, without a token. Every call returns the same client. Do not close it;
   * the cluster does.
   *
   * @throws IllegalStateException if the cluster is not running
   */
  public synchronized Trefoil client() {
    if (client == null) {
      client = Trefoil.builder().endpoints(endpoints()).timeout(timeout).build();
    }
    return client;
  }

  /**
   * Resumes paused nodes, starts those that are down, and waits until all are ready.
   *
   * @throws IllegalStateException if the cluster is not running, or if a node exits or does not
   *     become ready in time
   */
  public void heal() {
    nodes().forEach(TrefoilNode::revive);
    awaitReady(nodes());
  }

  /**
   * Waits until all nodes that are neither down nor paused are ready. They need a quorum for that.
   *
   * @throws IllegalStateException if the cluster is not running, or if a node exits or does not
   *     become ready in time
   */
  public void awaitReady() {
    awaitReady(nodes().stream().filter(TrefoilNode::isWorking).toList());
  }

  private static void awaitReady(List<TrefoilNode> needed) {
    needed.forEach(node -> node.awaitProbe("ready", needed));
  }

  /**
   * Kills the nodes and deletes their data. The logs are kept after a failure. Does nothing if the
   * cluster is not running.
   */
  @Override
  public synchronized void close() {
    try {
      if (client != null) {
        client.close();
      }
    } finally {
      nodes.forEach(TrefoilNode::discard);
      nodes = List.of();
      client = null;
      owner = null;
      if (site != null) {
        site.release(keepsLogs);
        site = null;
      }
    }
  }

  @Override
  public void beforeAll(ExtensionContext context) {
    enter(context);
  }

  @Override
  public void beforeEach(ExtensionContext context) {
    enter(context);
  }

  @Override
  public void afterEach(ExtensionContext context) {
    leave(context);
  }

  @Override
  public void afterAll(ExtensionContext context) {
    leave(context);
  }

  Duration timeout() {
    return timeout;
  }

  void keepLogs() {
    keepsLogs = true;
  }

  /**
   * Prints the ends of the logs and keeps the files, unless the test was only aborted by an
   * assumption.
   */
  private void testThrew(Throwable thrown) {
    if (!(thrown instanceof TestAbortedException)) {
      keepLogs();
      nodes.forEach(node -> System.err.println(node.endOfLog()));
    }
  }

  private synchronized void enter(ExtensionContext context) {
    if (site == null) {
      start();
      owner = context.getUniqueId();
    } else {
      heal();
    }
  }

  private synchronized void leave(ExtensionContext context) {
    context.getExecutionException().ifPresent(this::testThrew);
    if (context.getUniqueId().equals(owner)) {
      close();
    }
  }

  private void requireNotStarted() {
    if (site != null) {
      throw new IllegalStateException("The cluster runs already");
    }
  }
}
