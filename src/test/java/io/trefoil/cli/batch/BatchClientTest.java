package io.trefoil.cli.batch;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trefoil.WaitLimit;
import io.trefoil.cli.FakeStore;
import io.trefoil.cli.FakeStore.Reply;
import io.trefoil.cli.client.OutcomeKind;
import io.trefoil.cli.client.StoreClient;
import io.trefoil.core.model.Key;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class BatchClientTest {

  private static final String DONE = "{\"status\":204,\"version\":\"v1\"}";

  private FakeStore store;
  private StoreClient client;

  @BeforeEach
  void start() throws IOException {
    store = new FakeStore();
    client = new StoreClient(List.of(URI.create(store.endpoint())), WaitLimit.LONGEST);
  }

  @AfterEach
  void stop() {
    client.close();
    store.close();
  }

  @Test
  void onlyWhatWasNotDoneIsSentAgain() throws InterruptedException {
    store.next(outcomes(DONE, problem(503, "quorum-unavailable", "none")));
    List<KeyResult> results = batches(Duration.ZERO).run(List.of(put("a"), put("b")), 0);

    assertEquals(0, assertInstanceOf(KeyResult.Done.class, results.get(0)).repetitions());
    assertEquals(1, assertInstanceOf(KeyResult.Done.class, results.get(1)).repetitions());
    assertEquals(List.of("/v1/kv/b"), List.copyOf(store.values().keySet()));
  }

  @Test
  void anOperationIsNotSentAgainAfterALaterOneOfItsKey() throws InterruptedException {
    String notDone = problem(429, "overloaded", "none");
    store.next(outcomes(notDone, DONE, notDone, notDone));

    List<KeyResult> results =
        batches(Duration.ZERO).run(List.of(put("a"), put("a"), put("b"), put("b")), 0);

    assertEquals(OutcomeKind.NONE, failure(results.get(0)));
    assertInstanceOf(KeyResult.Done.class, results.get(2));
    assertEquals(List.of("/v1/kv/b"), List.copyOf(store.values().keySet()));
  }

  @Test
  void readsThatDoNotFitIntoOneAnswerAreSentAgain() throws InterruptedException {
    String full = problem(429, "overloaded", "none");
    store.next(outcomes(DONE, full, full));
    store.next(outcomes(DONE, full));
    store.next(outcomes(DONE));
    List<ObjectNode> reads =
        Stream.of("a", "b", "c").map(key -> KeyOperation.get(new Key(key))).toList();
    new BatchClient(client, RetryPolicy.of(Duration.ZERO, Duration.ZERO))
        .run(reads, 0)
        .forEach(result -> assertInstanceOf(KeyResult.Done.class, result));
  }

  @Test
  void whatIsRefusedOrMayHaveBeenDoneIsNotSentAgain() throws InterruptedException {
    store.next(
        outcomes(
            problem(412, "precondition-failed", "refused"),
            problem(503, "outcome-unknown", "unknown")));
    List<KeyResult> results = batches(Duration.ZERO).run(List.of(put("a"), put("b")), 0);

    assertEquals(OutcomeKind.REFUSED, failure(results.get(0)));
    assertEquals(OutcomeKind.UNKNOWN, failure(results.get(1)));
    assertEquals(1, store.requests().size());
  }

  @Test
  void withoutAnAnswerWritesAreUnknownAndReadsAreSentAgain() throws InterruptedException {
    store.next(Reply.none());
    assertEquals(
        OutcomeKind.UNKNOWN, failure(batches(Duration.ZERO).run(List.of(put("a")), 0).getFirst()));

    assertInstanceOf(
        KeyResult.Done.class, batches(Duration.ZERO).run(List.of(put("a")), 0).getFirst());
    store.next(Reply.none());
    KeyResult read =
        batches(Duration.ZERO).run(List.of(KeyOperation.get(new Key("a"))), 0).getFirst();
    assertEquals(1, assertInstanceOf(KeyResult.Done.class, read).repetitions());
  }

  /// After some time the nodes no longer know its Idempotency-Key.
  @Test
  void whatMayHaveBeenDoneIsNotSentAgainLater() throws InterruptedException {
    String unknown = problem(503, "outcome-unknown", "unknown");
    store.next(outcomes(problem(503, "quorum-unavailable", "none"), unknown));
    List<ObjectNode> writes = List.of(put("a"), put("b"));
    List<KeyResult> results = batches(Duration.ofNanos(1)).run(writes, 0);

    assertEquals(OutcomeKind.NONE, failure(results.get(0)));
    assertEquals(OutcomeKind.UNKNOWN, failure(results.get(1)));
    assertEquals(1, store.requests().size());
  }

  @Test
  void whatMayHaveBeenDoneIsUnknownAlthoughTheLastAttemptDidNothing() throws InterruptedException {
    store.next(outcomes(problem(503, "outcome-unknown", "unknown")));
    store.next(outcomes(problem(400, "bad-request", "none")));
    List<KeyResult> results = batches(WaitLimit.LONGEST).run(List.of(put("a")), 0);
    assertEquals(OutcomeKind.UNKNOWN, failure(results.getFirst()));
    assertEquals(2, store.requests().size());
  }

  @Test
  void valuesAreTextOrBase64() {
    assertEquals("a\tb\n", KeyOperation.put(new Key("a"), bytes("a\tb\n")).path("value").asText());
    assertEquals("AA==", KeyOperation.put(new Key("a"), new byte[1]).path("base64").asText());
    assertEquals("/w==", KeyOperation.put(new Key("a"), new byte[] {-1}).path("base64").asText());
  }

  @Test
  void aValueIsReadAsItWasWritten() throws InterruptedException {
    batches(Duration.ZERO).run(List.of(put("a")), 0);
    KeyResult read =
        batches(Duration.ZERO).run(List.of(KeyOperation.get(new Key("a"))), 0).getFirst();
    assertArrayEquals(bytes("1"), assertInstanceOf(KeyResult.Done.class, read).value());
  }

  private BatchClient batches(Duration unknownLimit) {
    return new BatchClient(client, RetryPolicy.of(WaitLimit.LONGEST, unknownLimit));
  }

  private static ObjectNode put(String key) {
    return KeyOperation.put(new Key(key), bytes("1"));
  }

  private static OutcomeKind failure(KeyResult result) {
    return assertInstanceOf(KeyResult.Failed.class, result).problem().outcome();
  }

  private static Reply outcomes(String... outcomes) {
    String body = "{\"outcomes\":[" + String.join(",", outcomes) + "]}";
    return new Reply(200, "application/json", body);
  }

  private static String problem(int status, String name, String outcome) {
    return Reply.problem(status, name, outcome, "-").body();
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
