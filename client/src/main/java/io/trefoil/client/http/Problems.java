package io.trefoil.client.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.trefoil.client.OutcomeKind;
import io.trefoil.client.RequestProblem;
import java.net.URI;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.stream.Collectors;

/** Makes and combines the problems of requests. */
public final class Problems {
  private Problems() {}

  /** A problem that the client noticed, after which nothing was done. */
  public static RequestProblem notDone(String name, String detail, URI endpoint) {
    return noticed(name, OutcomeKind.NONE, detail, endpoint);
  }

  /** A problem that the client noticed. */
  public static RequestProblem noticed(
      String name, OutcomeKind outcome, String detail, URI endpoint) {
    return new RequestProblem(
        name, 0, outcome, detail, Duration.ZERO, endpoint, MissingNode.getInstance());
  }

  /** A problem with the client's cluster that no retry can fix. */
  static RequestProblem misdirected(String detail, URI endpoint) {
    return new RequestProblem(
        ClusterBinding.WRONG_CLUSTER,
        421,
        OutcomeKind.NONE,
        detail,
        Duration.ZERO,
        endpoint,
        MissingNode.getInstance());
  }

  /** Reads the problem of one operation in the answer to a transaction. */
  public static RequestProblem ofRefusedOperation(URI endpoint, JsonNode document) {
    RequestProblem problem = ProblemReader.ofPart(endpoint, false, document);
    return with(problem, OutcomeKind.REFUSED, problem.detail());
  }

  /**
   * Whether the cluster was too busy: a node refused the work with 429, or the time ended although
   * enough replicas were alive.
   */
  static boolean isOverload(RequestProblem problem) {
    return problem.status() == 429 || problem.status() == 503 && problem.name().equals("timeout");
  }

  static RequestProblem withRetryAfter(RequestProblem of, Duration pause) {
    return new RequestProblem(
        of.name(), of.status(), of.outcome(), of.detail(), pause, of.endpoint(), of.document());
  }

  static RequestProblem with(RequestProblem of, OutcomeKind outcome, String detail) {
    return new RequestProblem(
        of.name(), of.status(), outcome, detail, of.retryAfter(), of.endpoint(), of.document());
  }

  /**
   * A problem, given that another attempt may have executed the write. "Not done" would then be
   * false, so it becomes the other attempt's unknown outcome, with both messages.
   */
  static RequestProblem after(RequestProblem doubt, RequestProblem problem) {
    return problem.outcome() != OutcomeKind.NONE
        ? problem
        : with(
            doubt,
            OutcomeKind.UNKNOWN,
            doubt.detail() + " (another attempt: " + problem.message() + ")");
  }

  /**
   * Picks the problem to show to the caller. Best is a node's answer about the cluster, such as a
   * missing quorum; then a node's answer that it is not ready; then that of another cluster, and of
   * another server. If nobody answered, the message lists the failures of all nodes.
   */
  static RequestProblem mostTelling(Collection<RequestProblem> problems) {
    RequestProblem best = Collections.max(problems, Comparator.comparingInt(Problems::weight));
    return best.status() != 0
        ? best
        : with(
            best,
            best.outcome(),
            problems.stream().map(RequestProblem::detail).collect(Collectors.joining("; ")));
  }

  static boolean isUnauthenticated(RequestProblem problem) {
    return problem.status() == 401;
  }

  /** Whether some nodes have answered, and all of them with 401. */
  static boolean areCredentialsRejected(Collection<RequestProblem> problems) {
    return problems.stream().anyMatch(Problems::isUnauthenticated)
        && problems.stream().allMatch(each -> each.status() == 0 || isUnauthenticated(each));
  }

  static int weight(RequestProblem problem) {
    if (problem.name().equals(ClusterBinding.WRONG_CLUSTER)) {
      return 2;
    }
    // Any other answer shows that a node accepts the credentials.
    if (problem.document().isMissingNode() || isUnauthenticated(problem)) {
      return problem.status() == 0 ? 0 : 1;
    }
    if (problem.name().equals("not-ready")) {
      return 3;
    }
    return problem.document().has("missing") ? 5 : 4;
  }
}
