package io.trefoil.client.http;

import io.trefoil.client.OutcomeKind;
import io.trefoil.client.RequestProblem;
import io.trefoil.client.http.WriteDoubt.Unknown;
import java.util.LinkedHashMap;
import java.util.Map;

/** What the failed attempts of a request have shown, and the problem that its caller is told. */
final class Failures {
  private final Nodes nodes;

  /** For each node, the most informative failure after which it had certainly done nothing. */
  private final Map<Node, RequestProblem> problems = new LinkedHashMap<>();

  private WriteDoubt doubt = WriteDoubt.None.INSTANCE;
  private long notDoneNanos;

  Failures(Nodes nodes) {
    this.nodes = nodes;
  }

  /** The doubt that the ended attempts have left. */
  WriteDoubt doubt() {
    return doubt;
  }

  /** Begins a request. In a batch, the doubt of the earlier requests stays. */
  void carryOver() {
    doubt = doubt.carriedOver();
  }

  /** No remaining operation of the batch may have been executed. */
  void endDoubt() {
    doubt = WriteDoubt.None.INSTANCE;
  }

  /** Whether a node has rejected the credentials, and no node has shown that it accepts them. */
  boolean areCredentialsRejected() {
    return Problems.areCredentialsRejected(problems.values());
  }

  /** Whether an attempt has got an HTTP error other than 401 with the outcome "not done". */
  boolean hasNotDone() {
    return notDoneNanos > 0;
  }

  /** How long the last such attempt took, or 0. The next one is expected to take as long. */
  long notDoneNanos() {
    return notDoneNanos;
  }

  /**
   * Records a failed attempt: as doubt if its outcome is unknown, and otherwise for the message.
   *
   * @param now a {@link System#nanoTime}
   */
  void add(Attempt attempt, RequestProblem problem, long now) {
    if (problem.outcome() == OutcomeKind.UNKNOWN) {
      doubt = doubt.afterUnknown(attempt.startedAt, problem);
      return;
    }
    problems.merge(
        attempt.node,
        problem,
        (earlier, later) -> Problems.weight(earlier) > Problems.weight(later) ? earlier : later);
    if (problem.status() != 0 && !Problems.isUnauthenticated(problem)) {
      notDoneNanos = now - attempt.startedAt;
    }
  }

  /** Records why a node was not sent the request, unless more is known about it. */
  void skipped(Node node, RequestProblem problem) {
    problems.putIfAbsent(node, problem);
  }

  /** Forgets what an address has answered, because that came from another node. */
  void forget(Node node) {
    problems.remove(node);
  }

  boolean hasNoNodeAnswered() {
    return problems.values().stream().allMatch(problem -> problem.status() == 0);
  }

  /**
   * The problem of a request that no answer has settled. The caller turns it into "unknown" if
   * there is a {@link #doubt}.
   *
   * @param cluster the one that its last attempt has named
   */
  RequestProblem summary(ClusterBinding.Cluster cluster) {
    if (doubt instanceof Unknown unknown && nodes.binding.hasLeft(cluster)) {
      String detail = "it was not repeated, because cluster %s has replaced cluster %s";
      return Problems.notDone(
          ClusterBinding.WRONG_CLUSTER,
          detail.formatted(nodes.binding.id(), cluster.id()),
          unknown.problem().endpoint());
    }
    if (!problems.isEmpty()) {
      return nodes.binding.explained(Problems.mostTelling(problems.values()));
    }
    return doubt instanceof Unknown unknown
        ? unknown.problem()
        : Problems.notDone(
            "timeout",
            "the time was over before a node could take the request",
            nodes.all.get(0).endpoint);
  }
}
