package io.trefoil.client.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trefoil.client.OutcomeKind;
import io.trefoil.client.RequestProblem;
import io.trefoil.client.http.HttpCall.Repeat;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Sends the first attempts of several calls as one unordered batch (docs/reference/http.md), and
 * gives each its answer as soon as that arrives. One thread runs it.
 *
 * <p>It knows no rule for retries. An attempt gets the answer that it would have got alone, and its
 * {@link Failover} goes on from there. If the form of the batch has kept a call from being done,
 * the same attempt is sent alone.
 */
final class SharedRequest {

  /** A call with a larger value goes alone: its HTTP request is a small part of its cost. */
  static final int MAX_VALUE_BYTES = 4 << 10;

  private static final String PATH = "/v1/kv:unordered";

  /** The limit of the nodes. */
  private static final int MAX_BYTES = 128 << 10;

  /** More than {@link #mostBytes} of any call. */
  private static final int MAX_CALL_BYTES = 16 << 10;

  private static final int TOO_LARGE = 413;

  /**
   * After these statuses nothing was done, and a request of its own could end differently: it names
   * headers instead of fields, is repeated with a new token, or has room for a large value.
   */
  private static final Set<Integer> SEND_ALONE = Set.of(400, 401, TOO_LARGE);

  private final Nodes nodes;
  private final Sharing sharing;
  private final List<Attempt> queued;

  /** The attempts in the order of their lines. */
  private final List<Attempt> sent = new ArrayList<>();

  private final BitSet answered = new BitSet();

  private int tooLarge;

  /** Completes when no caller waits for the rest of the response, whose connection then closes. */
  private final CompletableFuture<Void> unwanted = new CompletableFuture<>();

  /** The attempts that have neither been answered nor abandoned. */
  private final Set<Attempt> awaited = ConcurrentHashMap.newKeySet();

  SharedRequest(Nodes nodes, Sharing sharing, List<Attempt> queued) {
    this.nodes = nodes;
    this.sharing = sharing;
    this.queued = queued;
  }

  /**
   * The most bytes that a call takes in the request. In JSON, a byte of the value takes up to 3, a
   * character of the key up to 6, and the other fields fewer than 500.
   */
  static int mostBytes(HttpCall call) {
    return 3 * call.body().length + 6 * call.keys().get(0).length() + 500;
  }

  /** Whether a request with so many bytes can take any further call. */
  static boolean hasRoom(int bytes) {
    return bytes + MAX_CALL_BYTES <= MAX_BYTES;
  }

  /** Returns when each attempt has its answer, or has been passed on. */
  void send() {
    Attempt first = queued.get(0);
    awaited.addAll(queued);
    for (Attempt attempt : queued) {
      if (!attempt.exchange.cluster.equals(first.exchange.cluster)) {
        nodes.start(attempt, /* mayWait= */ false);
        release(attempt);
      } else if (attempt.begin(() -> release(attempt))) {
        sent.add(attempt);
      } else {
        release(attempt);
      }
    }
    if (sent.isEmpty()) {
      return;
    }
    HttpCall batch = batch();
    var own = new Exchange(nodes, first.node, batch, first.exchange.cluster);
    var _ = unwanted.thenRun(own::close);
    Answer whole = nodes.ask(first.node, batch, own, line -> take(line, own));
    if (answered.cardinality() < sent.size() && !unwanted.isDone()) {
      endTheRest(
          whole instanceof Answer.Failed failed
              ? failed.problem()
              : ProblemReader.noAnswer(first.node.endpoint, batch, "left out the answer"));
    }
  }

  private HttpCall batch() {
    byte[] lines = Json.lines(sent.stream().map(each -> each.call.asOperation()).toList());
    boolean isRead = sent.stream().allMatch(each -> each.call.isRead());
    return HttpCall.of("POST", PATH, lines)
        .with("Content-Type", "application/x-ndjson")
        .repeated(isRead ? Repeat.READ : Repeat.NEVER);
  }

  private void take(String line, Exchange from) {
    JsonNode outcome = Json.parse(line.getBytes(StandardCharsets.UTF_8));
    int index = outcome.path("index").asInt(-1);
    if (index < 0 || index >= sent.size() || answered.get(index)) {
      return;
    }
    Attempt attempt = sent.get(index);
    ((ObjectNode) outcome).remove("index");
    int status = outcome.path("status").asInt();
    if (!outcome.has("type")) {
      attempt.end(new Answer.Done(attempt.node.endpoint, new SharedReply(from.head(), outcome)));
    } else if (SEND_ALONE.contains(status)) {
      noteIfTooLarge(attempt, status);
      sendAlone(attempt);
    } else {
      attempt.end(
          new Answer.Failed(
              ProblemReader.ofPart(attempt.node.endpoint, attempt.call.isRead(), outcome)));
    }
    answered.set(index);
    // The last attempt is not released: that would close a connection that can be used again.
    if (answered.cardinality() < sent.size()) {
      release(attempt);
    }
  }

  private void release(Attempt attempt) {
    if (awaited.remove(attempt) && awaited.isEmpty()) {
      unwanted.complete(null);
    }
  }

  /**
   * Stops sharing reads if more than a quarter of them must be repeated alone, which costs more
   * than sharing saves.
   */
  private void noteIfTooLarge(Attempt attempt, int status) {
    if (status == TOO_LARGE && attempt.call.isRead() && 4 * ++tooLarge > sent.size()) {
      sharing.pauseReads();
    }
  }

  /** Only a write that the node may have begun is in doubt. */
  private void endTheRest(RequestProblem problem) {
    sharing.pause(problem);
    for (int i = answered.nextClearBit(0); i < sent.size(); i = answered.nextClearBit(i + 1)) {
      Attempt attempt = sent.get(i);
      if (attempt.call.isRead() || problem.outcome() != OutcomeKind.UNKNOWN) {
        sendAlone(attempt);
      } else {
        attempt.end(new Answer.Failed(problem));
      }
    }
  }

  private void sendAlone(Attempt attempt) {
    attempt.unsend();
    nodes.start(attempt, /* mayWait= */ false);
  }
}
