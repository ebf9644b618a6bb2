package io.trefoil.api.kv;

import static io.trefoil.api.RealNode.request;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.trefoil.api.RealNode;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Listings with a delimiter, from HTTP down to the store.
@QuarkusTest
@TestProfile(RealNode.class)
class FolderListTest {

  private static final String LEVEL = "/v1/kv?prefix=tree/&delimiter=/";
  private static final List<String> ENTRIES =
      List.of("tree//", "tree/a", "tree/a/", "tree/b/", "tree/c/", "tree/z");

  @Test
  @Tag("slow")
  void everyFormShowsEachFolderWithAValueOnce() throws InterruptedException {
    await().until(() -> request().get("/q/health/ready").statusCode() == 200);
    for (String key : List.of("/x", "a", "a/1", "a/2/3", "b/", "b/1", "c/2", "deleted/1", "z")) {
      request()
          .contentType("text/x")
          .body("four")
          .put("/v1/kv?key=tree/" + key)
          .then()
          .statusCode(204);
    }
    request().delete("/v1/kv/tree/deleted/1").then().statusCode(204);
    for (String form : List.of("&limit=1", "&limit=2&values=true", "&limit=4&partial=true", "")) {
      expire("c/", "c/1", "expired/", "expired/1");
      assertEquals(ENTRIES, pages(form), form);
      expire("c/3", "expired/", "expired/1");
      assertEquals(ENTRIES, pages(form + "&reverse=true"), form);
    }
    request().get(LEVEL + "&count=true").then().body("count", equalTo(ENTRIES.size()));
    request()
        .get(LEVEL)
        .then()
        .body("keys[0]['size']", equalTo(4))
        .body("keys[0].contentType", equalTo("text/x"));
    request().get(LEVEL + "&limit=3").then().body("next", equalTo("tree/a/"));
    String lines = request().accept(ListQuery.LINES_TYPE).get(LEVEL).asString();
    assertEquals(
        ENTRIES,
        lines
            .lines()
            .map(JsonObject::new)
            .filter(line -> !line.containsKey("next"))
            .map(line -> line.getString("prefix", line.getString("key")))
            .toList());
    // This removes what has expired, so that the watches of later tests do not see it go.
    request().get("/v1/kv?prefix=tree/&count=true").then().body("count", equalTo(8));
  }

  @Test
  void aRangeHasTheSameKeysAndFoldersInBothDirections() {
    await().until(() -> request().get("/q/health/ready").statusCode() == 200);
    for (String key : List.of("a/1", "a/2", "b", "c", "d/1", "e")) {
      request().body(key).put("/v1/kv?key=span/" + key).then().statusCode(204);
    }
    String range = "/v1/kv?start=span/a/2&end=span/d/1";
    List<String> keys = List.of("span/a/2", "span/b", "span/c");
    assertEquals(keys, request().get(range).path("keys.key"));
    assertEquals(keys.reversed(), request().get(range + "&reverse=true").path("keys.key"));
    request().get(range + "&count=true").then().body("count", equalTo(3));
    request()
        .get(range + "&prefix=span/&delimiter=/&reverse=true&values=true&after=span/c")
        .then()
        .body("keys.value", equalTo(List.of("b")))
        .body("prefixes", equalTo(List.of("span/a/")));
    request().get("/v1/kv?start=span/b&end=span/b&count=true").then().body("count", equalTo(0));
  }

  /// Leaves values that have expired in the store. A read would remove them.
  private static void expire(String... keys) throws InterruptedException {
    for (String key : keys) {
      request().header("Trefoil-TTL", "100ms").put("/v1/kv?key=tree/" + key).then().statusCode(204);
    }
    Thread.sleep(150);
  }

  private static List<String> pages(String form) {
    List<String> entries = new ArrayList<>();
    for (String after = form.contains("reverse") ? "u" : "tree"; after != null; ) {
      var page = request().get(LEVEL + form + "&after=" + after);
      entries.addAll(page.path("keys.key"));
      entries.addAll(page.path("prefixes"));
      after = page.path("next");
    }
    return entries.stream().sorted().toList();
  }
}
