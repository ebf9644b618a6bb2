package io.trefoil.client.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trefoil.client.OutcomeKind;
import io.trefoil.client.RequestProblem;
import io.trefoil.client.http.HttpCall.Repeat;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Sends many operations as one request, {@code POST /v1/kv:batch}. {@link Failover} retries the
 * request as a whole. This class handles answers in which only some operations failed, by sending
 * those again.
 *
 * <p>A retry must not change the order of the operations on a key. So an operation is not sent
 * again if a later one on its key may have been executed.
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
   * The rule for retrying the whole request after an unknown outcome. That is safe only if every
   * write has an Idempotency-Key and no key occurs twice. Idempotency-Keys do not preserve order:
   * in a retry of "read a, write a", the read would see the write of the first attempt.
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
      Answer answer = failover.sendParts(call);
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
    return post("/v1/kv:batch", open.stream().map(operations::get).toList())
        .repeated(areReadsLeft() ? Repeat.READ : repeat);
  }

  /** A request whose body is a list of operations. */
  static HttpCall post(String path, List<? extends JsonNode> operations) {
    ObjectNode document = JsonNodeFactory.instance.objectNode();
    document.putArray("operations").addAll(operations);
    return HttpCall.of("POST", path, Json.bytes(document))
        .with("Content-Type", "application/json")
        .on(keysOf(operations))
        .taking(NODE_TIME);
  }

  /**
   * The keys, sorted so that transactions on the same keys go to the same node, which can group
   * them.
   */
  static List<String> keysOf(List<? extends JsonNode> operations) {
    return operations.stream().map(each -> each.path("key").asText()).sorted().toList();
  }

  private boolean areReadsLeft() {
    return open.stream().map(operations::get).allMatch(Batch::isRead);
  }

  /**
   * Ends all open operations after the request as a whole has failed. An operation keeps the error
   * from an earlier answer, which is more specific, unless the last request may have executed it.
   */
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
    Map<Integer, RequestProblem> reported = new HashMap<>();
    open.clear();
    for (int i : sent) {
      JsonNode outcome = outcomes.next();
      if (!outcome.has("type")) {
        results[i] = new KeyResult.Done(done, outcome, failover.attempts() - 1);
        continue;
      }
      boolean isRead = isRead(operations.get(i));
      RequestProblem problem = ProblemReader.ofPart(done.endpoint(), isRead, outcome);
      reported.put(i, problem);
      fail(i, isRead ? problem : failover.withDoubt(problem));
      if (repeat == Repeat.NEVER ? problem.isWorthRepeating() : problem.isPassing()) {
        open.add(i);
      }
    }
    open.removeIf(this::isOvertaken);
    int completed = sent.size() - open.size();
    List<RequestProblem> failures = open.stream().map(reported::get).toList();
    // A node refuses the reads that no longer fit into its answer. If it has made progress and only
    // reads are left, it is healthy, so ask it again. After a large answer the refusal does not
    // mean overload, and needs no pause.
    if (completed > 0 && areReadsLeft()) {
      failover.stay();
      if (done.body().length >= Transport.MAX_BYTES) {
        failures = failures.stream().filter(problem -> problem.status() != 429).toList();
      }
    }
    failover.partsAnswered(completed, failures);
    if (open.stream().noneMatch(i -> has(i, OutcomeKind.UNKNOWN))) {
      failover.endDoubt();
    }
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

  /**
   * Records the failure of an operation. A write that an earlier attempt may have executed stays
   * unknown, even if this attempt did nothing. A read is never unknown.
   */
  private void fail(int i, RequestProblem problem) {
    RequestProblem known = problem;
    if (problem.outcome() == OutcomeKind.NONE && has(i, OutcomeKind.UNKNOWN)) {
      known = problem(i);
    } else if (problem.outcome() == OutcomeKind.UNKNOWN && isRead(operations.get(i))) {
      known = Problems.with(problem, OutcomeKind.NONE, problem.detail());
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
