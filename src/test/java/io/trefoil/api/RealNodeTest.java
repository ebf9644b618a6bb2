package io.trefoil.api;

import static io.trefoil.api.ApiTest.put;
import static io.trefoil.api.RealNode.request;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.endsWith;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.everyItem;
import static org.hamcrest.Matchers.startsWith;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.restassured.RestAssured;
import io.restassured.response.Response;
import io.restassured.specification.RequestSpecification;
import io.trefoil.core.memory.Allowance;
import io.trefoil.service.Budget;
import io.trefoil.service.problem.ProblemException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The same interface in front of a real node, from HTTP down to its store and back.
@QuarkusTest
@TestProfile(RealNode.class)
class RealNodeTest {

  @BeforeEach
  void theNodeIsReady() {
    await().until(() -> request().get("/q/health/ready").statusCode() == 200);
  }

  @Test
  void aKeyLivesFromItsCreationToItsDeletion() {
    String created =
        request().body("1").post("/v1/kv/life").then().statusCode(201).extract().header("ETag");
    request().body("x").post("/v1/kv/life").then().statusCode(409).header("ETag", created);
    request().get("/v1/kv/life").then().statusCode(200).header("ETag", created).body(equalTo("1"));
    String updated =
        request().header("If-Match", created).body("2").put("/v1/kv/life").header("ETag");
    request().header("If-Match", created).body("3").put("/v1/kv/life").then().statusCode(412);
    request().header("If-None-Match", updated).get("/v1/kv/life").then().statusCode(304);
    request().header("If-Match", updated).delete("/v1/kv/life").then().statusCode(204);
    request().get("/v1/kv/life").then().statusCode(404);
    request().delete("/v1/kv/life").then().statusCode(404);
    request().header("If-None-Match", "*").body("4").put("/v1/kv/life").then().statusCode(201);
    request().get("/v1/kv/life?consistency=one").then().statusCode(200).body(equalTo("4"));
  }

  @Test
  void aRefusedAdminCommandIsOnTheTimelineAndADryRunIsNot() {
    String name = request().get("/v1/cluster").path("members[0].name");
    long last = request().get("/v1/cluster/timeline").jsonPath().getLong("last");
    String member = "/v1/cluster/members/" + name;
    request().urlEncodingEnabled(false).post(member + ":prepare-stop?dry-run=true");
    request()
        .urlEncodingEnabled(false)
        .post(member + ":decommission?timeout=25s")
        .then()
        .statusCode(409);

    request()
        .get("/v1/cluster/timeline?after=" + last)
        .then()
        .rootPath("events.findAll { it.kind == 'admin-command' }")
        .body("command", equalTo(List.of("decommission")))
        .body("member", equalTo(List.of(name)))
        .body("outcome", equalTo(List.of("refused")));
  }

  /// Most of these requests wait unread for their turn. A busy machine may refuse some.
  @Test
  void largeValuesThatAreUploadedTogetherAreStoredWhole() throws Exception {
    byte[] value = new byte[1_000_000];
    new SplittableRandom(1).nextBytes(value);
    List<CompletableFuture<HttpResponse<Void>>> uploads = new ArrayList<>();
    try (HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      for (int i = 0; i < 16; i++) {
        URI key = URI.create("http://127.0.0.1:" + RestAssured.port + "/v1/kv/together-" + i);
        var put = HttpRequest.newBuilder(key).PUT(BodyPublishers.ofByteArray(value)).build();
        uploads.add(http.sendAsync(put, BodyHandlers.discarding()));
      }
    }

    int stored = 0;
    for (var upload : uploads) {
      if (upload.get().statusCode() != 429) {
        assertEquals(204, upload.get().statusCode());
        assertArrayEquals(value, request().get(upload.get().uri().getPath()).asByteArray());
        stored++;
      }
    }
    assertTrue(stored > 0);
  }

  @Test
  @Tag("slow")
  void manyClientsAddToOneNumber() throws Exception {
    List<Callable<Integer>> clients =
        IntStream.range(0, 24)
            .<Callable<Integer>>mapToObj(
                _ ->
                    () -> Integer.parseInt(request().post("/v1/kv/clicks?add=1").body().asString()))
            .toList();
    Set<Integer> sums = new TreeSet<>();
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Future<Integer> sum : threads.invokeAll(clients)) {
        sums.add(sum.get());
      }
    }
    assertEquals(IntStream.rangeClosed(1, 24).boxed().toList(), List.copyOf(sums));
    request().post("/v1/kv/clicks?add=-4").then().statusCode(200).body(equalTo("20"));
    request().get("/v1/kv/clicks").then().body(equalTo("20")).contentType("text/plain");
    request().post("/v1/kv/clicks?add=one").then().statusCode(400);
    request().body("x").put("/v1/kv/clicks").then().statusCode(204);
    request().post("/v1/kv/clicks?add=1").then().statusCode(409);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 1_200, 65_536, 1 << 20})
  void aValueIsStoredByteByByte(int length) {
    byte[] value = new byte[length];
    new Random(length).nextBytes(value);
    request().contentType("image/x").body(value).put("/v1/kv/value").then().statusCode(204);
    Response back = request().get("/v1/kv/value");
    assertArrayEquals(value, back.asByteArray());
    assertEquals("image/x", back.header("Content-Type"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"::", ":", "%25", "%00", "%F0%9F%92%A9", "a/b", "a%2F%2Fb"})
  void aHostileKeyIsAKeyOfItsOwn(String key) throws IOException {
    put(request(), key, "of " + key);
    assertEquals("of " + key, RawHttp.exchange("GET", "/v1/kv/" + key).text());
    RawHttp.exchange("DELETE", "/v1/kv/" + key);
    assertEquals("not-found", RawHttp.exchange("GET", "/v1/kv/" + key).problem());
  }

  @Test
  void aRepeatedOperationIsDoneOnce() {
    List<Response> answers = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      answers.add(request().header("Idempotency-Key", "pay-17").body("v").post("/v1/kv/once"));
    }
    answers.forEach(answer -> answer.then().statusCode(201));
    assertEquals(1, answers.stream().map(answer -> answer.header("ETag")).distinct().count());
    request().body("v").post("/v1/kv/once").then().statusCode(409);
  }

  @Test
  void concurrentComparedSetsCountEverySuccessOnce() throws Exception {
    put(request(), "counter", "0");
    List<Callable<Integer>> clients = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      clients.add(() -> increments(25));
    }
    int successes = 0;
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Future<Integer> client : threads.invokeAll(clients)) {
        successes += client.get();
      }
    }
    assertTrue(successes > 0);
    assertEquals(String.valueOf(successes), request().get("/v1/kv/counter").asString());
  }

  @Test
  void aRequestThatTheServiceRefusesForMemoryIsInTheNodesLoad() {
    Budget budget = Budget.ofBytes("uploads", new Allowance(1));
    await()
        .until(
            () -> {
              assertThrows(ProblemException.class, () -> budget.take("ann", 2));
              return request().get("/v1/cluster").<Integer>path("members[0].load.refused") > 0;
            });
  }

  @Test
  void theClusterIsThisNodeAlone() {
    String id =
        request()
            .get("/v1/cluster")
            .then()
            .statusCode(200)
            .body("epoch", equalTo(1))
            .body("members.name", contains("node-a"))
            .body("members.state", contains("alive"))
            .extract()
            .path("members[0].id");
    String tag = put(request(), "explained", "v");
    // An explanation has no version if the replica answers late.
    await()
        .until(
            () -> request().get("/v1/cluster/keys/explained"),
            answer -> answer.path("replicas[0].version") != null)
        .then()
        .statusCode(200)
        .body("replicas.id", contains(id))
        .body("replicas.version", contains(tag.replace("\"", "")))
        .body("replicas[0].accepted", startsWith("1/"));
  }

  @Test
  void aValueIsGoneWhenItsTimeIsOver() {
    request().header("Trefoil-TTL", "1h").body("1").put("/v1/kv/gone-soon").then().statusCode(204);
    String expires =
        request()
            .get("/v1/kv/gone-soon")
            .then()
            .statusCode(200)
            .extract()
            .header("Trefoil-Expires");
    assertTrue(Instant.parse(expires).isAfter(Instant.now()));
    assertEquals(expires, request().get("/v1/kv?prefix=gone-soon").path("keys[0].expires"));
    request().header("Trefoil-TTL", "1s").body("1").put("/v1/kv/gone-soon").then().statusCode(204);
    await().until(() -> request().get("/v1/kv/gone-soon").statusCode() == 404);
    request().get("/v1/kv?prefix=gone-soon").then().body("keys.size()", equalTo(0));
    request().body("2").post("/v1/kv/gone-soon").then().statusCode(201);
    assertNull(request().get("/v1/kv/gone-soon").header("Trefoil-Expires"));
  }

  @Test
  void manyKeysAreCounted() {
    for (int first = 0; first < 3_000; first += 500) {
      var operations = new JsonArray();
      for (int i = first; i < first + 500; i++) {
        operations.add(JsonObject.of("method", "PUT", "key", "counted/" + i, "value", ""));
      }
      String batch = JsonObject.of("operations", operations).encode();
      await().until(() -> !request().body(batch).post("/v1/kv:batch").asString().contains("type"));
    }
    request().body("x").put("/v1/kv/counted0").then().statusCode(204);

    request().get("/v1/kv?count=true&prefix=counted/").then().body("count", equalTo(3_000));
  }

  @Test
  void aBatchIsWrittenAndListed() {
    var operations = new JsonArray();
    for (int i = 100; i < 200; i++) {
      operations.add(
          new JsonObject().put("method", "PUT").put("key", "batch/" + i).put("value", "" + i));
    }
    request()
        .body(new JsonObject().put("operations", operations).encode())
        .post("/v1/kv:batch")
        .then()
        .statusCode(200)
        .body("outcomes.status", everyItem(equalTo(204)));
    List<String> values = request().get("/v1/kv?prefix=batch/&values=true").path("keys.value");
    assertEquals(IntStream.range(100, 200).mapToObj(String::valueOf).toList(), values);
  }

  @Test
  void aListingHasSmallAndLargeValuesInTheOrderOfTheirKeys() {
    List<String> values =
        IntStream.range(10, 50)
            .mapToObj(i -> String.valueOf(i).repeat(i % 13 == 0 ? 2_000 : 1))
            .toList();
    values.forEach(value -> put(request(), "sizes/" + value.substring(0, 2), value));
    String path = "/v1/kv?prefix=sizes/&values=true";
    assertEquals(values, request().get(path).path("keys.value"));
    String stream = request().accept("application/x-ndjson").get(path).asString();
    assertEquals(
        values,
        stream
            .lines()
            .map(JsonObject::new)
            .filter(line -> line.containsKey("key"))
            .map(line -> line.getString("value"))
            .toList());
  }

  @Test
  void aSnapshotKeepsItsValuesUntilItIsFreed() {
    put(request(), "frozen/a", "old");
    String snapshot = "/v1/snapshots/" + request().post("/v1/snapshots").path("id");
    put(request(), "frozen/a", "new");
    put(request(), "frozen/b", "new");
    int partition = request().get("/v1/cluster/keys/frozen/a").path("partition");

    String page = snapshot + "?prefix=frozen/&from=" + partition;
    assertEquals(List.of("old"), request().get(page).path("records.value"));
    assertEquals(List.of(), request().get(page + "&after=frozen/a").path("records"));
    request().get(snapshot + "?from=-1").then().statusCode(400);
    request().get(snapshot + "0").then().statusCode(400);
    request().delete(snapshot).then().statusCode(204);
    request().get(page).then().statusCode(410);
  }

  /// Reads and writes one more, so often; tells how often that was done.
  private static int increments(int times) {
    int done = 0;
    for (int i = 0; i < times; i++) {
      Response read = request().get("/v1/kv/counter");
      String next = String.valueOf(Integer.parseInt(read.asString()) + 1);
      Response write =
          request().header("If-Match", read.header("ETag")).body(next).put("/v1/kv/counter");
      done += write.statusCode() == 204 ? 1 : 0;
    }
    return done;
  }

  @Test
  void theOutcomesOfALargeBatchAreInTheOrderOfItsOperations() {
    String large = "x".repeat(1_000_000);
    for (int i = 0; i < 10; i++) {
      request().body(large).put("/v1/kv/batch/" + 10 * i).then().statusCode(204);
    }
    JsonArray deletes = new JsonArray();
    for (int i = 0; i < 100; i++) {
      deletes.add(new JsonObject().put("method", "DELETE").put("key", "batch/" + i));
    }
    List<Integer> statuses =
        request()
            .body(new JsonObject().put("operations", deletes).encode())
            .post("/v1/kv:batch")
            .then()
            .statusCode(200)
            .extract()
            .jsonPath()
            .getList("outcomes.status");
    for (int i = 0; i < 100; i++) {
      assertEquals(i % 10 == 0 ? 204 : 404, statuses.get(i), "operation " + i);
    }
  }

  @Test
  void anAdditionSetsTheExpiryOnlyWhenItCreatesTheKey() {
    request().header("Trefoil-TTL", "1h").post("/v1/kv/window?add=1").then().body(equalTo("1"));
    String expires = request().get("/v1/kv/window").header("Trefoil-Expires");
    assertTrue(Instant.parse(expires).isAfter(Instant.now()));

    request().header("Trefoil-TTL", "2h").post("/v1/kv/window?add=1");
    request().post("/v1/kv/window?add=1");

    request().get("/v1/kv/window").then().body(equalTo("3")).header("Trefoil-Expires", expires);
  }

  @Test
  void aWriteKeepsTheExpiryIfItAsksForThat() {
    Supplier<RequestSpecification> keep = () -> request().header("Trefoil-TTL", "keep").body("2");
    keep.get().put("/v1/kv/kept").then().statusCode(204);
    assertNull(request().get("/v1/kv/kept").header("Trefoil-Expires"));
    String tag = request().post("/v1/kv/kept?expire=1h").header("ETag");
    String expires = request().get("/v1/kv/kept").header("Trefoil-Expires");

    Supplier<Response> once =
        () -> keep.get().header("If-Match", tag).header("Idempotency-Key", "k").put("/v1/kv/kept");
    String next = once.get().then().statusCode(204).extract().header("ETag");

    once.get().then().statusCode(204).header("ETag", next);
    keep.get().header("If-Match", tag).put("/v1/kv/kept").then().statusCode(412);
    keep.get().header("Trefoil-Ack", "all").put("/v1/kv/kept").then().statusCode(400);
    request().get("/v1/kv/kept").then().header("ETag", next).header("Trefoil-Expires", expires);
  }

  @Test
  void aBatchCannotKeepAnExpiry() {
    request()
        .contentType("application/json")
        .body(
            "{\"operations\":[{\"method\":\"PUT\",\"key\":\"a\",\"value\":\"\",\"ttl\":\"keep\"}]}")
        .post("/v1/kv:batch")
        .then()
        .body("outcomes[0].status", equalTo(400));
  }

  @Test
  void anIdempotencyKeyIsRefusedForAnotherRequest() {
    Supplier<RequestSpecification> named = () -> request().header("Idempotency-Key", "one");
    named.get().body("1").put("/v1/kv/reused").then().statusCode(204);

    for (Response other :
        List.of(
            named.get().delete("/v1/kv/reused"),
            named.get().body("2").put("/v1/kv/reused"),
            named.get().header("If-Match", "*").body("1").put("/v1/kv/reused"),
            named.get().header("Trefoil-TTL", "1h").body("1").put("/v1/kv/reused"),
            named.get().post("/v1/kv/reused?add=1"))) {
      other.then().statusCode(422).body("type", endsWith(":idempotency-key-reused"));
    }
    request().get("/v1/kv/reused").then().body(equalTo("1"));
  }

  @Test
  void anIdempotencyKeyIsRefusedForAnotherWordingOfTheSameChange() {
    Supplier<RequestSpecification> one = () -> request().header("Idempotency-Key", "one").body("1");
    one.get().post("/v1/kv/worded").then().statusCode(201);
    one.get().header("If-None-Match", "*").put("/v1/kv/worded").then().statusCode(422);
    one.get().post("/v1/kv/worded").then().statusCode(201);

    Supplier<RequestSpecification> two = () -> request().header("Idempotency-Key", "two");
    two.get().delete("/v1/kv/worded").then().statusCode(204);
    two.get().header("If-Match", "*").delete("/v1/kv/worded").then().statusCode(422);
  }

  @Test
  void anAdditionDecodesItsAmountAndRefusesABodyOfUnknownLength() {
    request()
        .body(new ByteArrayInputStream(new byte[1]))
        .post("/v1/kv/plus?add=1")
        .then()
        .statusCode(400);
    request().urlEncodingEnabled(false).post("/v1/kv/plus?add=%2B2").then().body(equalTo("2"));
  }

  @Test
  void aBatchKeepsTheOrderOfAKeyAndBadInputFailsAlone() {
    String lines =
        """
        {"method": "GET", "key": "ordered"}
        {"method": "PUT", "key": "ordered", "value": "word"}
        {"method": "POST", "key": "ordered", "add": 1}
        {"method": "DELETE", "key": "ordered"}
        {"method": "POST", "key": "ordered", "expire": "1h"}
        {"method": "POST", "key": "ordered", "add": 5}
        {"method": "POST", "key": "ordered", "add": 9223372036854775807}
        {"method": "POST", "key": "ordered", "add": 1.5}
        {"method": "POST", "key": "ordered", "expire": "1h"}
        {"method": "GET", "key": "ordered"}
        {"method": "POST", "key": "ordered", "add": -1}
        {"method": "PUT", "key": "trefoil/outcomes/a", "value": "1"}
        """;

    request()
        .body(JsonObject.of("operations", lines.lines().map(JsonObject::new).toList()).encode())
        .post("/v1/kv:batch")
        .then()
        .body(
            "outcomes.status", contains(404, 204, 409, 204, 404, 200, 409, 400, 204, 200, 200, 400))
        .body("outcomes[2].type", endsWith(":not-a-number"))
        .body("outcomes[6].type", endsWith(":number-overflow"))
        .body("outcomes[9].value", equalTo("5"))
        .body("outcomes[9].expires", endsWith("Z"))
        .body("outcomes[10].value", equalTo("4"))
        .body("outcomes[11].type", endsWith(":bad-key"));
  }
}
