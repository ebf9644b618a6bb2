package io.trefoil.client.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trefoil.client.Operation;
import io.trefoil.client.Outcome;
import io.trefoil.client.StandIn;
import io.trefoil.client.StandIn.Reply;
import io.trefoil.client.StandIns;
import io.trefoil.client.Trefoil;
import io.trefoil.client.Value;
import io.trefoil.client.WriteOptions;
import io.trefoil.client.Written;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BatchTest extends StandIns {
  private static final String DONE = "{\"status\":204,\"version\":\"v1\"}";
  private static final String NONE = StandIn.document(429, "overloaded", "none");
  private static final String UNKNOWN = StandIn.document(503, "outcome-unknown", "unknown");
  private static final String WRONG = StandIn.document(400, "bad-request", "none");

  @Test
  void onlyWhatWasNotDoneIsSentAgain() {
    StandIn node = node(outcomes(DONE, NONE), outcomes(DONE));
    List<KeyResult> results =
        client(node)
            .unwrap(Transport.class)
            .batch(List.of(put("a").json(), put("b").json()), false);
    assertEquals(List.of(0, 1), results.stream().map(KeyResult::repetitions).toList());
    assertEquals(List.of("ab", "b"), keys(node));
  }

  @Test
  void anOperationIsNotSentAgainAfterALaterOneOfItsKey() {
    StandIn node = node(outcomes(NONE, DONE, NONE, NONE), outcomes(DONE, DONE));
    assertEquals("none done done done", run(client(node), put("a"), put("a"), put("b"), put("b")));
    assertEquals(List.of("aabb", "bb"), keys(node));
  }

  @Test
  void readsThatDoNotFitIntoOneAnswerAreSentAgain() {
    StandIn node = node(outcomes(DONE, NONE, NONE), outcomes(DONE, NONE), outcomes(DONE));
    assertEquals(
        "done done done",
        run(withoutRetries(node), Operation.get("a"), Operation.get("b"), Operation.get("c")));
  }

  @Test
  void whatIsRefusedOrMayHaveBeenDoneIsNotSentAgain() {
    StandIn node = node(outcomes(StandIn.document(412, "precondition-failed", "refused"), UNKNOWN));
    assertEquals("refused unknown", run(client(node), put("a"), put("b")));
    assertEquals(1, node.seen.size());
  }

  @Test
  void withoutAnAnswerWritesAreUnknownAndReadsAreSentAgain() {
    assertEquals("unknown", run(client(node(Reply.BROKEN, outcomes(DONE))), put("a")));
    assertEquals("done", run(client(node(Reply.BROKEN, outcomes(DONE))), Operation.get("a")));
  }

  @Test
  void whatMayHaveBeenDoneIsNotSentAgainLater() {
    StandIn node = node(outcomes(NONE, UNKNOWN));
    node.probeReply = Reply.done("").with("Trefoil-Idempotency-Time", "1ms");
    assertEquals("none unknown", run(client(node), named("a"), named("b")));
    assertEquals(1, node.seen.size());
  }

  @Test
  void whatMayHaveBeenDoneIsUnknownAlthoughTheLastAttemptDidNothing() {
    for (Reply first : List.of(outcomes(UNKNOWN), Reply.BROKEN)) {
      StandIn node = node(first, outcomes(WRONG));
      assertEquals("unknown", run(client(node), named("a")));
      assertEquals(2, node.seen.size());
    }
  }

  @Test
  void aRepeatedReadCannotSeeALaterWriteOfItsBatch() {
    assertEquals(
        "none unknown",
        run(client(node(Reply.BROKEN, outcomes(DONE, DONE))), Operation.get("a"), named("a")));

    StandIn node = node(Reply.BROKEN, outcomes(DONE, DONE), outcomes(DONE));
    client(node).batch(List.of(Operation.get("a"), put("a"), put("b"))).forEach(Outcome::orThrow);
    assertEquals(List.of("ab", "ab", "a"), keys(node));
    assertEquals(node.seen.get(0).body(), node.seen.get(1).body());
  }

  @Test
  void valuesAreTextOrBase64() {
    assertEquals("a\tb\n", Operation.put("a", "a\tb\n").json().path("value").asText());
    assertEquals("AA==", Operation.put("a", Value.of(new byte[1])).json().path("base64").asText());
    assertEquals(
        "/w==", Operation.put("a", Value.of(new byte[] {-1})).json().path("base64").asText());
  }

  private static String run(Trefoil store, Operation<?>... operations) {
    return store
        .unwrap(Transport.class)
        .batch(Stream.of(operations).map(Operation::json).toList(), false)
        .stream()
        .map(
            result ->
                result instanceof KeyResult.Failed failed
                    ? failed.problem().outcome().word()
                    : "done")
        .collect(Collectors.joining(" "));
  }

  private static List<String> keys(StandIn node) {
    return node.seen.stream()
        .map(each -> String.join("", Json.parse(KeyPath.utf8(each.body())).findValuesAsText("key")))
        .toList();
  }

  private static Operation<Written> put(String key) {
    return Operation.put(key, "1");
  }

  private static Operation<Written> named(String key) {
    return put(key).with(WriteOptions.defaults().idempotencyKey(key));
  }

  private static Reply outcomes(String... outcomes) {
    return Reply.done("{\"outcomes\":[" + String.join(",", outcomes) + "]}");
  }
}
