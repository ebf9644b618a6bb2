package io.trefoil.cli.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.trefoil.cli.FakeStore;
import io.trefoil.cli.TestConsole;
import java.io.IOException;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class BenchCommandTest {

  private final TestConsole captured = new TestConsole();

  /// On a busy machine the second can be over before a read and a write were sent.
  @Test
  void readsAndWritesOfAStoreAreTimed() {
    JsonNode result =
        Awaitility.await()
            .pollInSameThread()
            .until(
                this::benchForASecond, run -> count(run, "reads") > 0 && count(run, "writes") > 0);

    assertTrue(result.path("operationsPerSecond").asDouble() > 0, captured.out());
    assertTrue(count(result, "reads") > 0, captured.out());
    assertTrue(result.path("writes").path("p50Micros").asLong() > 0, captured.out());
  }

  private JsonNode benchForASecond() throws IOException {
    try (FakeStore store = new FakeStore()) {
      assertEquals(
          0,
          captured.run(
              "bench",
              "--json",
              "--seconds=1",
              "--warm-up=0",
              "--clients=4",
              "--keys=10",
              "--endpoint=" + store.endpoint()),
          captured.err());
    }
    JsonNode result = json().path(0);
    assertEquals(4, result.path("clients").asInt());
    assertEquals(0, result.path("failed").asLong(), captured.out());
    return result;
  }

  private static long count(JsonNode result, String kind) {
    return result.path(kind).path("count").asLong();
  }

  @Test
  void everyKeyIsWrittenOnce() throws IOException {
    try (FakeStore store = new FakeStore()) {
      String endpoint = "--endpoint=" + store.endpoint();
      assertEquals(0, captured.run("bench", "--json", "--fill", "--keys=50", endpoint));
    }
    JsonNode result = json().path(0);
    assertEquals(50, result.path("writes").path("count").asInt());
    assertEquals(0, result.path("reads").path("count").asInt());
  }

  @Test
  void aKeyThatWasNotWrittenIsNoSuccess() throws IOException {
    try (FakeStore store = new FakeStore()) {
      store.next(FakeStore.Reply.problem(503, "quorum-unavailable", "none", "No quorum."));
      String endpoint = "--endpoint=" + store.endpoint();
      assertEquals(3, captured.run("bench", "--json", "--fill", "--keys=50", endpoint));
    }
    assertEquals(49, json().path(0).path("writes").path("count").asInt());
    assertEquals("status 503: No quorum.", json().path(0).path("firstFailure").asText());
  }

  @Test
  void requestsAreSentAtTheGivenRate() throws IOException {
    try (FakeStore store = new FakeStore()) {
      String endpoint = "--endpoint=" + store.endpoint();
      assertEquals(
          0,
          captured.run("bench", "--json", "--rate=50", "--seconds=1", "--warm-up=0", endpoint),
          captured.err());
    }
    JsonNode result = json().path(0);
    int answered =
        result.path("reads").path("count").asInt() + result.path("writes").path("count").asInt();
    assertEquals(50, answered);
  }

  @Test
  void aClusterThatIsNotThereIsNotMeasured() {
    assertEquals(
        3, captured.run("bench", "--seconds=1", "--warm-up=0", "--clients=1", "-e", "localhost:1"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"--mix 101", "--clients 0", "--keys 0", "--seconds 0", "--rate 2000000000"})
  void whatCannotBeMeasuredIsSaid(String options) {
    assertEquals(2, captured.run(("bench " + options).split(" ")));
    assertTrue(captured.err().startsWith("trefoil: --"), captured.err());
  }

  private JsonNode json() throws IOException {
    return new ObjectMapper().readTree(captured.out());
  }
}
