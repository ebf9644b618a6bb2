package io.trefoil.api.cluster;

import static io.trefoil.api.RealNode.request;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.startsWith;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.restassured.RestAssured;
import io.restassured.response.ValidatableResponse;
import io.trefoil.WaitLimit;
import io.trefoil.api.RealNode;
import io.trefoil.cli.TestConsole;
import io.trefoil.client.Trefoil;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What an operator learns about the clients of a real node.
@QuarkusTest
@TestProfile(RealNode.class)
class TrafficTest {

  private final TestConsole console = new TestConsole();

  @BeforeEach
  void theNodeIsReady() {
    await()
        .atMost(WaitLimit.MAX_WAIT)
        .until(() -> request().get("/q/health/ready").statusCode() == 200);
  }

  @Test
  void aKeyWithManyBytesIsRanked() {
    request().body(new byte[1 << 20]).put("/v1/kv/traffic/large");
    try {
      await()
          .atMost(WaitLimit.MAX_WAIT)
          .untilAsserted(
              () -> {
                request().get("/v1/kv/traffic/large");
                traffic()
                    .body("keys.name", hasItem("traffic/large"))
                    .body("clients.name", hasItem("127.0.0.1"));
              });

      trefoil("top", "--by", "bytes");
      assertTrue(console.out().contains("  127.0.0.1"), console.out());
    } finally {
      request().delete("/v1/kv/traffic/large");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "2,    600000, traffic/0, A transaction may use",
    "1001, 1,      ,          The list 'operations' has more than 1000"
  })
  void aTransactionThatIsTooLargeIsListed(int operations, int bytes, String key, String cause) {
    String puts =
        IntStream.range(0, operations)
            .mapToObj(
                i ->
                    "{\"method\":\"PUT\",\"key\":\"traffic/%d\",\"value\":\"%s\"}"
                        .formatted(i, "v".repeat(bytes)))
            .collect(Collectors.joining(",", "{\"operations\":[", "]}"));
    request().body(puts).post("/v1/kv:transaction");

    await()
        .atMost(WaitLimit.MAX_WAIT)
        .untilAsserted(
            () ->
                traffic()
                    .rootPath("refused[0]")
                    .body("cause", startsWith(cause))
                    .body("request", equalTo("POST /v1/kv:transaction"))
                    .body("client", equalTo("127.0.0.1"))
                    .body("key", equalTo(key)));
  }

  @ParameterizedTest
  @CsvSource({
    "/v1/watch?prefix=polled/&wait=30s, polled/*",
    "/v1/kv?prefix=listed/,             listed/*",
    "/v1/cluster/routes,                /v1/cluster/routes",
    "/v1/kv/refused?consistency=none,   refused"
  })
  void everyKindOfRequestCountsForWhatItAsksFor(String path, String name) {
    await()
        .atMost(WaitLimit.MAX_WAIT)
        .untilAsserted(
            () -> {
              IntStream.range(0, 50).forEach(_ -> request().get(path));
              traffic().body("keys.name", hasItem(name));
            });
  }

  @ParameterizedTest
  @CsvSource({"GET, shared/read", "PATCH, shared/refused"})
  void anOperationOfAnUnorderedBatchCountsForItsKey(String method, String key) {
    String body = "{\"operations\":[{\"method\":\"%s\",\"key\":\"%s\"}]}".formatted(method, key);
    await()
        .atMost(WaitLimit.MAX_WAIT)
        .untilAsserted(
            () -> {
              IntStream.range(0, 50).forEach(_ -> request().body(body).post("/v1/kv:unordered"));
              traffic().body("keys.name", hasItem(key));
            });
  }

  @Test
  void aCountHasTheBytesOfKeysAndValues() {
    request().body("12345").put("/v1/kv/sized/a");
    request().body("123").put("/v1/kv/sized/b/c");

    request().get("/v1/kv?prefix=sized/&count=true").then().body("bytes", equalTo(7 + 5 + 9 + 3));
    request()
        .get("/v1/kv?prefix=sized/&delimiter=/&count=true")
        .then()
        .body("bytes", equalTo(7 + 5));
    trefoil("count", "sized/", "--long");
    assertEquals("2 keys, 24 B", console.out().strip());
  }

  @Test
  void thePollsOfTheConsoleAreNoTraffic() {
    await()
        .atMost(WaitLimit.MAX_WAIT)
        .untilAsserted(
            () -> {
              for (String path : List.of("cluster", "cluster/stats", "whoami", "kv/beside-polls")) {
                IntStream.range(0, 50).forEach(_ -> request().get("/v1/" + path));
              }
              traffic().body("keys.name", hasItem("beside-polls"));
            });
    String polls = "['/v1/cluster', '/v1/cluster/stats', '/v1/whoami']";
    traffic().body("keys.name.intersect(" + polls + ")", equalTo(List.of()));
  }

  @Test
  void theDeletionOfAPrefixIsOnTheTimelineAndADryRunIsNot() {
    long last = request().get("/v1/cluster/timeline").jsonPath().getLong("last");

    trefoil("delete", "--prefix", "dry/", "--dry-run");
    trefoil("delete", "--prefix", "by-command/");
    try (var store = Trefoil.connect("localhost:" + RestAssured.port)) {
      store.deletePrefix("by-client/");
    }

    request()
        .get("/v1/cluster/timeline?after=" + last)
        .then()
        .rootPath("events.findAll { it.kind == 'bulk-operation' }")
        .body("prefix", equalTo(List.of("by-command/", "by-client/")))
        .body("address", hasItem("127.0.0.1"));
  }

  private static ValidatableResponse traffic() {
    return request().get("/v1/cluster/traffic").then().statusCode(200);
  }

  private void trefoil(String... arguments) {
    console.run(
        Stream.concat(Stream.of(arguments), Stream.of("-e", "localhost:" + RestAssured.port))
            .toArray(String[]::new));
  }
}
