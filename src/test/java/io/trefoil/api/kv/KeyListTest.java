package io.trefoil.api.kv;

import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.nullValue;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.trefoil.api.ApiTest;
import io.trefoil.api.FakeNode;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Value;
import io.trefoil.core.model.table.Unavailable;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.core.operation.Source;
import io.trefoil.runtime.view.KeysView;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What docs/reference/http.md says of listing keys.
@QuarkusTest
@TestProfile(FakeNode.class)
class KeyListTest extends ApiTest {

  @Test
  void keysAreListedInOrderWithTheirVersions() {
    put("b", "2");
    String tag = put("a", "1");
    request()
        .get("/v1/kv")
        .then()
        .statusCode(200)
        .header("Content-Type", "application/json")
        .header("Trefoil-Coordinator", "node-a")
        .body("keys.key", contains("a", "b"))
        .body("keys[0].version", equalTo(tag.replace("\"", "")))
        .body("keys[0].value", nullValue())
        .body("next", nullValue());
  }

  @Test
  void aPageEndsAtItsLimitAndTheNextOneGoesOnBehindIt() {
    for (int i = 0; i < 5; i++) {
      put("k" + i, "v");
    }
    put("other", "v");
    List<String> listed = new ArrayList<>();
    String after = "";
    while (after != null) {
      var page = request().get("/v1/kv?prefix=k&limit=2" + after);
      listed.addAll(page.path("keys.key"));
      String next = page.path("next");
      after = next == null ? null : "&after=" + next;
    }
    assertEquals(List.of("k0", "k1", "k2", "k3", "k4"), listed);
  }

  @Test
  void valuesComeAsTextOrInBase64() {
    put("text", "grün");
    request().contentType("image/x").body(new byte[] {(byte) 0xff}).put("/v1/kv/bytes");
    request()
        .get("/v1/kv?values=true")
        .then()
        .body("keys[0].base64", equalTo("/w=="))
        .body("keys[0].contentType", equalTo("image/x"))
        .body("keys[0].value", nullValue())
        .body("keys[1].value", equalTo("grün"));
  }

  @Test
  @Tag("slow")
  void aStreamHasOneKeyALineAndSaysWhereItEnds() {
    for (int i = 1_000; i < 2_200; i++) {
      put("k" + i, "v");
    }
    var answer = request().header("Accept", "application/x-ndjson").get("/v1/kv");
    assertEquals("application/x-ndjson", answer.header("Content-Type"));
    List<String> lines = answer.asString().lines().toList();
    assertEquals(1_201, lines.size());
    assertEquals("k1000", new JsonObject(lines.getFirst()).getString("key"));
    assertEquals(new JsonObject("{\"next\": null}"), new JsonObject(lines.getLast()));
  }

  @ParameterizedTest
  @CsvSource({
    "'application/json, application/x-ndjson', application/json",
    "'application/x-ndjson, application/json', application/x-ndjson",
    "'application/json;q=0.5, application/x-ndjson', application/x-ndjson"
  })
  void aClientThatAcceptsBothFormsGetsTheOneThatItPrefers(String accepted, String answered) {
    request().header("Accept", accepted).get("/v1/kv").then().header("Content-Type", answered);
  }

  @Test
  void keysAreCounted() {
    put("a/1", "v");
    put("a/2", "v");
    put("b", "v");
    request().get("/v1/kv?count=true&limit=9").then().body("count", equalTo(3));
    request().get("/v1/kv?count=true&prefix=a/").then().body("count", equalTo(2));
    request().get("/v1/kv?prefix=nothing").then().body("keys", empty());
  }

  @Test
  void eachFormOfAPartialListSaysWhatItLacks() {
    put("a", "1");
    request().get("/v1/kv?partial=true").then().statusCode(200).body("unavailable", nullValue());
    var lacking = new Unavailable(BitSet.valueOf(new long[] {5}), 4, List.of(new NodeId(7)));
    node.show(new KeysView(4, Optional.empty(), List.of(), Optional.empty(), lacking));
    for (String form : List.of("", "&values=true", "&count=true", "&count=true&limit=9")) {
      request()
          .get("/v1/kv?partial=true" + form)
          .then()
          .body("unavailable.partitions", equalTo(2))
          .body("unavailable.of", equalTo(4))
          .body("unavailable.missing", hasSize(1));
    }
    String lines = request().accept(ListQuery.LINES_TYPE).get("/v1/kv?partial=true").asString();
    var end = new JsonObject(lines.lines().toList().getLast());
    assertEquals(2, end.getJsonObject("unavailable").getInteger("partitions"));
    request().get("/v1/kv").then().body("unavailable", nullValue());
  }

  @Test
  void withoutAQuorumThereIsNoListButTheNamesOfTheMissing() {
    for (String form : List.of("", "?count=true&limit=9")) {
      node.next(new Outcome.NotDone(new Outcome.Reason.NoQuorum(List.of(new NodeId(7)))));
      assertProblem(request().get("/v1/kv" + form).then(), 503, "quorum-unavailable", "none")
          .body("missing", hasSize(1));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "limit=0, trefoil.limits.list-keys",
    "limit=10001, trefoil.limits.list-keys",
    "limit=ten, limit",
    "values=yes, values",
    "count=1, count",
    "prefix=a&prefix=b, twice",
    "order=desc, order",
    "reverse=1, reverse",
    "start=b&end=a, start is greater than end",
    "start=b&end=a&reverse=true, start is the lower bound",
  })
  void aWrongParameterIsNamed(String query, String message) {
    assertProblem(request().get("/v1/kv?" + query).then(), 400, "bad-request", "none")
        .body("detail", containsString(message));
  }

  @ParameterizedTest
  @CsvSource({"after=", "after=%ff", "prefix=%ff", "start=", "end=", "end=%ff"})
  void whatIsNoKeyIsRefused(String query) {
    assertProblem(request().get("/v1/kv?" + query).then(), 400, "bad-key", "none");
  }

  @Test
  void aValueThatCannotBeReadFailsTheListingInsteadOfBeingLeftOut() {
    put("large", "v".repeat(100_000));
    failSecondStep();

    assertEquals(503, request().get("/v1/kv?values=true").statusCode());
  }

  @Test
  void aStreamThatBreaksOffEndsWithItsProblemAndNotLikeACompleteOne() {
    for (int i = 0; i < 5_000; i++) {
      var put = new Operation.Put(new Key("k" + i), Value.of(new byte[1]), new Condition.Always());
      node.execute(Request.of(put), Source.HOST).await().indefinitely();
    }
    failSecondStep();

    var lines = request().accept(ListQuery.LINES_TYPE).get("/v1/kv").asString().lines().toList();

    assertEquals("k0", new JsonObject(lines.getFirst()).getString("key"));
    var end = new JsonObject(lines.getLast());
    assertEquals(Set.of("problem"), end.fieldNames());
    assertEquals(503, end.getJsonObject("problem").getInteger("status"));
  }

  /// The node lists the first page, and fails whatever comes next.
  private void failSecondStep() {
    node.next(new Outcome.Found(Optional.empty(), 0));
    node.next(new Outcome.NotDone(new Outcome.Reason.NoQuorum(List.of(new NodeId(7)))));
  }
}
