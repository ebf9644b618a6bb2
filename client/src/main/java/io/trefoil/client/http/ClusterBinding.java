package io.trefoil.client.http;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.trefoil.client.OutcomeKind;
import io.trefoil.client.RequestProblem;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The cluster to which a client belongs, and the rules for moving to another one. Every request
 * names this cluster, and the nodes of other clusters refuse it. Thread-safe.
 */
public final class ClusterBinding {

  /** The header that names a cluster, in requests and in answers. */
  public static final String HEADER = "Trefoil-Cluster";

  /** The name of the problem that a node is in another cluster. */
  public static final String WRONG_CLUSTER = "wrong-cluster";

  /**
   * The client's cluster at one time.
   *
   * @param id empty text until it is learned
   * @param moves how many clusters the client has left before
   */
  record Cluster(String id, int moves) {}

  final boolean mayMove;
  private volatile Cluster current = new Cluster("", 0);

  @GuardedBy("this")
  private final Set<String> left = new HashSet<>();

  /** The clusters that the current one has replaced, directly or through others. */
  @GuardedBy("this")
  private final Set<String> predecessors = new HashSet<>();

  private ClusterBinding(boolean mayMove) {
    this.mayMove = mayMove;
  }

  /** For one client, which moves to a cluster that replaces its own. */
  public static ClusterBinding movable() {
    return new ClusterBinding(true);
  }

  /** For any number of clients, which all stay with the first cluster that one of them finds. */
  public static ClusterBinding permanent() {
    return new ClusterBinding(false);
  }

  /** The cluster's id; empty text until it is learned. */
  public String id() {
    return current.id;
  }

  Cluster current() {
    return current;
  }

  /** Whether the client has moved since it was in this cluster. */
  boolean hasLeft(Cluster earlier) {
    return earlier.moves != current.moves;
  }

  /** Keeps the first id. Of that cluster, it also records from which ones it descends. */
  synchronized void learn(String id, List<String> ancestors) {
    if (current.id.isEmpty() && !id.isEmpty()) {
      current = new Cluster(id, 0);
    }
    if (current.id.equals(id)) {
      predecessors.addAll(ancestors);
    }
  }

  /**
   * Whether another cluster was never left, and descends from the current one, or from a
   * predecessor without being one itself.
   */
  synchronized boolean isCandidate(String id, List<String> ancestors) {
    return mayMove
        && !id.equals(current.id)
        && !left.contains(id)
        && (ancestors.contains(current.id)
            || (!predecessors.contains(id) && !Collections.disjoint(predecessors, ancestors)));
  }

  /** Moves to a candidate. Returns false if another thread has moved the client meanwhile. */
  synchronized boolean move(Cluster from, String id) {
    if (!current.equals(from)) {
      return false;
    }
    left.add(from.id);
    predecessors.add(from.id);
    current = new Cluster(id, from.moves + 1);
    return true;
  }

  /**
   * Adds advice to the problem with which the client gives up, if only other clusters have
   * answered. For a client that cannot move, the problem also becomes final.
   */
  RequestProblem explained(RequestProblem problem) {
    if (!problem.name().equals(WRONG_CLUSTER)) {
      return problem;
    }
    if (!mayMove) {
      String advice = ". To use the other cluster, start the command again";
      return Problems.misdirected(problem.detail() + advice, problem.endpoint());
    }
    String advice =
        ". The client moves by itself when a restored cluster is opened. To use any other cluster,"
            + " restart the application, or run 'trefoil open --replaces %s' at that cluster";
    return Problems.with(
        problem, OutcomeKind.NONE, problem.detail() + advice.formatted(current.id));
  }
}
