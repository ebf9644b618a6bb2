package io.trefoil.client.http;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;

/**
 * Keeps a client's {@link Routes} and its list of nodes current, for as long as the client is used.
 * No request waits for it. Without routing it only probes the nodes, so that the client notices a
 * cluster that replaces its own.
 *
 * <p>The addresses that members advertise are <i>learned</i> only if the application has configured
 * one of them. Otherwise there is a proxy or a tunnel in between, which the client must not bypass.
 */
final class Discovery {
  private static final long PERIOD_NANOS = Duration.ofSeconds(2).toNanos();

  /**
   * The pause after a request that will probably fail again: an advertised address has not
   * answered, or the routes were refused.
   */
  private static final long BACKOFF_NANOS = Duration.ofSeconds(20).toNanos();

  private final Nodes nodes;
  private final Executor threads;
  private final AtomicBoolean isRunning = new AtomicBoolean();

  /** When an advertised address last gave no answer. */
  private final Map<URI, Long> failedAt = new ConcurrentHashMap<>();

  private volatile long dueAt = System.nanoTime();
  private volatile Routes routes = Routes.NONE;

  /**
   * The scheme under which the application reaches a member directly; empty text if it reaches
   * none.
   */
  private volatile String directScheme = "";

  Discovery(Nodes nodes, Executor threads) {
    this.nodes = nodes;
    this.threads = threads;
  }

  /** The routes of the client's cluster; those of a cluster that it has left do not count. */
  Routes routes() {
    Routes known = routes;
    return known.cluster().equals(nodes.binding.id()) ? known : Routes.NONE;
  }

  /** Lets the next answer of a node start a refresh. */
  void restart() {
    dueAt = System.nanoTime();
  }

  /** Probes all nodes and fetches the routes in the background, unless that was done recently. */
  void refreshIfDue() {
    if (System.nanoTime() - dueAt >= 0 && !isRunning.getAndSet(true)) {
      threads.execute(this::refresh);
    }
  }

  private void refresh() {
    Node source =
        Collections.min(
            nodes.all,
            Comparator.comparing(Node::isAvoided)
                .thenComparing(Node::isLearned)
                .thenComparing(node -> !node.isLively()));
    long pause = PERIOD_NANOS;
    try {
      nodes.all.forEach(Node::probe);
      if (!nodes.isRouting) {
        return;
      }
      HttpReply response =
          nodes.inquire(source, Routes.REQUEST.with("If-None-Match", routes().tag()));
      if (response.isSuccess()) {
        adopt(Routes.read(response.header("ETag"), Json.parse(response.body())));
      } else if (response.status() / 100 == 4 && response.status() != 421 && !source.isLearned()) {
        pause = BACKOFF_NANOS;
      }
      followMembers();
    } catch (IOException | InterruptedException | RuntimeException e) {
      source.suspect();
    } finally {
      dueAt = System.nanoTime() + pause;
      isRunning.set(false);
    }
  }

  private void adopt(Routes next) {
    // If a proxy answers the probes itself, only the routes name the cluster.
    nodes.binding.learn(next.cluster(), List.of());
    if (next.areKnown()) {
      directScheme = next.cluster().equals(routes.cluster()) ? directScheme : "";
      routes = next;
    }
  }

  /**
   * A learned node stays while it answers, because the routes may come from a node that is cut off.
   */
  private void followMembers() {
    Routes routes = routes();
    Collection<URI> advertised = routes.addresses().values();
    failedAt
        .entrySet()
        .removeIf(
            each ->
                !advertised.contains(each.getKey())
                    || System.nanoTime() - each.getValue() > BACKOFF_NANOS);
    nodes.removeIf(
        node ->
            node.isLearned()
                && (!node.cluster.equals(routes.cluster())
                    || node.isSuspect() && !advertised.contains(node.endpoint)));
    Set<String> known = new HashSet<>();
    Map<String, URI> unknown = new HashMap<>(routes.addresses());
    Map<URI, Set<URI>> resolved = new HashMap<>();
    for (Node node : nodes.all) {
      Set<URI> own = resolved.computeIfAbsent(node.endpoint, Endpoint::resolved);
      known.add(node.isSuspect() ? "" : node.name);
      Predicate<URI> isOwn =
          address ->
              !Collections.disjoint(own, resolved.computeIfAbsent(address, Endpoint::resolved));
      if (unknown.values().removeIf(isOwn)) {
        directScheme = node.endpoint.getScheme();
      }
      setDirect(node, advertised.stream().anyMatch(isOwn));
    }
    unknown.keySet().removeAll(known);
    unknown.values().stream()
        .filter(
            address -> address.getScheme().equals(directScheme) && !failedAt.containsKey(address))
        .forEach(address -> learn(address, routes.cluster()));
  }

  private void setDirect(Node node, boolean isDirect) {
    if (isDirect) {
      node.share(nodes, Sharing.Rules.DEFAULT);
    } else {
      node.sharing = Optional.empty();
    }
  }

  /**
   * The node gets requests only after it has shown that it can be reached, is in this cluster, and
   * is ready.
   */
  private void learn(URI address, String cluster) {
    Node node = nodes.newNode(address, address, cluster);
    if (!node.mayGet(nodes.credentials.current())) {
      return;
    }
    node.probe()
        .thenAccept(
            sign -> {
              if (sign == Node.Sign.READY) {
                setDirect(node, true);
                nodes.add(node);
              } else if (node.name.isEmpty()) {
                failedAt.put(address, System.nanoTime());
              }
            });
  }
}
