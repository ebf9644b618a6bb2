package io.trefoil.client.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trefoil.client.http.HttpCall.Repeat;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Many operations in one request. Those that were not done are sent again, unless that would change
 * the order of a key.
 */
final class Batch {
  private static final Duration NODE_TIME = Duration.ofSeconds(8);

  private final List<ObjectNode> operations;
  private final Failover failover;
  private final Repeat repeat;
  private final KeyResult[] results;
  private final List<Integer> open = new ArrayList<>();

  Batch(List<ObjectNode> operations, boolean repeatsUnknown, Failover failover) {
    this.operations = operations;
    this.failover = failover;
    this.repeat = repeatsUnknown ? Repeat.ALWAYS : safeRepeat(operations);
    this.results = new KeyResult[operations.size()];
    IntStream.range(0, results.length).forEach(open::add);
  }

  /**
   * Idempotency-Keys do not keep the order within a key: a repeated read would see a later write.
   */
  private static Repeat safeRepeat(List<ObjectNode> operations) {
    Set<JsonNode> keys = new HashSet<>();
    boolean isSafe =
        operations.stream()
            .allMatch(
                each -> keys.add(each.path("key")) && (isRead(each) || each.has("idempotencyKey")));
    return isSafe ? Repeat.WHILE_KNOWN : Repeat.NEVER;
  }

  static boolean isRead(JsonNode operation) {
    return operation.path("method").asText().equals("GET");
  }

  List<KeyResult> run() {
    while (!open.isEmpty()) {
      HttpCall call = call();
      Answer answer = failover.send(call);
      if (answer instanceof Answer.Failed failed) {
        failAll(failed.problem());
      } else if (answer instanceof Answer.Done done) {
        if (done.json().path("outcomes").size() == open.size()) {
          take(done);
        } else {
          failAll(ProblemReader.foreign(done.endpoint(), call, done.status()));
        }
      }
    }
    return List.of(results);
  }

  private HttpCall call() {
    ObjectNode document = JsonNodeFactory.instance.objectNode();
    document.putArray("operations").addAll(open.stream().map(operations::get).toList());
    return HttpCall.of("POST", "/v1/kv:batch", Json.bytes(document))
        .with("Content-Type", "application/json")
        .taking(NODE_TIME)
        .repeated(areReadsLeft() ? Repeat.READ : repeat);
  }

  private boolean areReadsLeft() {
    return open.stream().map(operations::get).allMatch(Batch::isRead);
  }

  /** What a node has said about an operation itself tells more, as long as it is still true. */
  private void failAll(RequestProblem problem) {
    for (int i : open) {
      fail(
          i, results[i] == null || problem.outcome() == OutcomeKind.UNKNOWN ? problem : problem(i));
    }
    open.clear();
  }

  private void take(Answer.Done done) {
    Iterator<JsonNode> outcomes = done.json().path("outcomes").iterator();
    List<Integer> sent = List.copyOf(open);
    open.clear();
    for (int i : sent) {
      JsonNode outcome = outcomes.next();
      if (!outcome.has("type")) {
        results[i] = new KeyResult.Done(done, outcome, failover.attempts() - 1);
        continue;
      }
      boolean isRead = isRead(operations.get(i));
      RequestProblem problem = ProblemReader.of(done.endpoint(), isRead, outcome, Duration.ZERO);
      fail(i, isRead ? problem : failover.withDoubt(problem));
      if (repeat == Repeat.NEVER ? problem.isWorthRepeating() : problem.isPassing()) {
        open.add(i);
      }
    }
    open.removeIf(this::isOvertaken);
    // A node reads only as many values as fit into one answer.
    if (open.size() < sent.size() && areReadsLeft()) {
      failover.stay();
    }
    open.forEach(i -> failover.partFailed(problem(i)));
  }

  /** Whether a later operation of the same key may have been executed. Two reads have no order. */
  private boolean isOvertaken(int i) {
    ObjectNode operation = operations.get(i);
    return IntStream.range(i + 1, results.length)
        .filter(later -> !has(later, OutcomeKind.NONE))
        .mapToObj(operations::get)
        .anyMatch(
            later ->
                later.path("key").equals(operation.path("key"))
                    && !(isRead(operation) && isRead(later)));
  }

  /** If an earlier attempt may have done a write, that is still so when this one did not. */
  private void fail(int i, RequestProblem problem) {
    RequestProblem known = problem;
    if (problem.outcome() == OutcomeKind.NONE && has(i, OutcomeKind.UNKNOWN)) {
      known = problem(i);
    } else if (problem.outcome() == OutcomeKind.UNKNOWN && isRead(operations.get(i))) {
      known = problem.with(OutcomeKind.NONE, problem.detail());
    }
    results[i] = new KeyResult.Failed(known, Math.max(0, failover.attempts() - 1));
  }

  private boolean has(int i, OutcomeKind outcome) {
    return results[i] instanceof KeyResult.Failed && problem(i).outcome() == outcome;
  }

  private RequestProblem problem(int i) {
    return ((KeyResult.Failed) results[i]).problem();
  }
}
