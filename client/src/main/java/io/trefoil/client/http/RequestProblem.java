package io.trefoil.client.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Why a request failed, as a node reported it or as the client noticed.
 *
 * @param name the last part of the type {@code urn:trefoil:problem:NAME} (see "Errors" in
 *     docs/reference/http.md). The client itself uses {@code unreachable}, {@code no-answer},
 *     {@code not-understood}, {@code not-ready}, {@code timeout}, {@code contended}, {@code
 *     lock-lost}, {@code interrupted}, {@code closed} and {@code client-error}
 * @param status the HTTP status; 0 if there was no answer
 * @param outcome whether the operation was done
 * @param detail a message for people
 * @param retryAfter how long to wait before the request is repeated; zero if the node did not say
 * @param endpoint the node that was asked
 * @param document the problem document (RFC 9457) as received; Jackson's {@code MissingNode} if
 *     there was none
 */
public record RequestProblem(
    String name,
    int status,
    OutcomeKind outcome,
    String detail,
    Duration retryAfter,
    URI endpoint,
    JsonNode document) {

  /** A problem that the client noticed, after which nothing was done. */
  public static RequestProblem notDone(String name, String detail, URI endpoint) {
    return new RequestProblem(
        name, 0, OutcomeKind.NONE, detail, Duration.ZERO, endpoint, MissingNode.getInstance());
  }

  /** A refusal that the client concluded from what it has read. */
  public static RequestProblem refused(String name, String detail, URI endpoint) {
    return notDone(name, detail, endpoint).with(OutcomeKind.REFUSED, detail);
  }

  /** Reads the problem of one operation in the answer to a transaction. */
  public static RequestProblem ofRefusedOperation(URI endpoint, JsonNode document) {
    RequestProblem problem = ProblemReader.ofPart(endpoint, false, document);
    return problem.with(OutcomeKind.REFUSED, problem.detail);
  }

  /**
   * Whether the same request may succeed later or at another node: nothing was done, the request
   * itself is valid, and its caller has not stopped it.
   */
  public boolean isWorthRepeating() {
    return outcome == OutcomeKind.NONE && isPassing();
  }

  /**
   * Whether the cause may be temporary: the status is 408, 429 or 5xx, or there was no answer for a
   * reason other than an interrupt, a closed client or an error in the client. This does not say
   * that a retry is safe; see {@link #isWorthRepeating}.
   */
  public boolean isPassing() {
    return status == 0
        ? outcome != OutcomeKind.REFUSED && !isOfClient()
        : status == 408 || status == 429 || status >= 500;
  }

  /**
   * Whether the cluster was too busy: a node refused the work with 429, or the time ended although
   * enough replicas were alive.
   */
  boolean isOverload() {
    return status == 429 || status == 503 && name.equals("timeout");
  }

  /**
   * The detail, the cause of a transaction's first failure, the replicas that did not answer, and
   * the version of the key.
   */
  public String message() {
    List<String> missing = new ArrayList<>();
    document.path("missing").forEach(node -> missing.add(node.asText()));
    return detail
        + (document.has("failed") ? " " + document.at("/failed/0/detail").asText() : "")
        + (missing.isEmpty() ? "" : " Missing: " + String.join(" ", missing) + ".")
        + (document.has("version")
            ? " The key's ETag is " + document.get("version").asText() + "."
            : "");
  }

  boolean isOfClient() {
    return List.of("interrupted", "closed", "client-error").contains(name);
  }

  RequestProblem withRetryAfter(Duration pause) {
    return new RequestProblem(name, status, outcome, detail, pause, endpoint, document);
  }

  RequestProblem with(OutcomeKind newOutcome, String newDetail) {
    return new RequestProblem(name, status, newOutcome, newDetail, retryAfter, endpoint, document);
  }

  /**
   * This problem, given that another attempt may have executed the write. "Not done" would then be
   * false, so it becomes the other attempt's unknown outcome, with both messages.
   */
  RequestProblem after(RequestProblem doubt) {
    return outcome != OutcomeKind.NONE
        ? this
        : doubt.with(OutcomeKind.UNKNOWN, doubt.detail + " (another attempt: " + message() + ")");
  }

  /**
   * Picks the problem to show to the caller. Best is a node's answer about the cluster, such as a
   * missing quorum; then a node's answer that it is not ready; then the answer of another server.
   * If nobody answered, the message lists the failures of all nodes.
   */
  static RequestProblem mostTelling(Collection<RequestProblem> problems) {
    RequestProblem best =
        Collections.max(problems, Comparator.comparingInt(RequestProblem::weight));
    return best.status != 0
        ? best
        : best.with(
            best.outcome,
            problems.stream().map(RequestProblem::detail).collect(Collectors.joining("; ")));
  }

  int weight() {
    if (document.isMissingNode()) {
      return status == 0 ? 0 : 1;
    }
    if (name.equals("not-ready")) {
      return 2;
    }
    return document.has("missing") ? 4 : 3;
  }
}
