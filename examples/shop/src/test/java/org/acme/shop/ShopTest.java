package org.acme.shop;

import static io.restassured.RestAssured.get;
import static io.restassured.RestAssured.given;
import static io.restassured.RestAssured.post;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quarkus.test.junit.QuarkusTest;
import io.restassured.specification.RequestSpecification;
import io.trefoil.client.Trefoil;
import io.trefoil.quarkus.DevCluster;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

@QuarkusTest
class ShopTest {
  private static final Duration LIMIT = Duration.ofMinutes(5);

  @Inject Trefoil store;
  @Inject DevCluster cluster;

  @ConfigProperty(name = "quarkus.trefoil.endpoints")
  List<String> nodes;

  @AfterEach
  void bringAllNodesBack() {
    cluster.heal();
  }

  @Test
  void aNameIsGivenOnlyOnce() {
    json(new Shop.User("ada@example.org")).post("/users/ada").then().statusCode(204);
    json(new Shop.User("eve@example.org")).post("/users/ada").then().statusCode(409);
  }

  @Test
  void aDiscountAppliesWithoutARestart() {
    json(new Shop.Product(1000, 1)).put("/products/pot").then().statusCode(204);
    get("/products/pot").then().body("cents", is(1000));
    store.put("settings/discount", 20);
    await().atMost(LIMIT).untilAsserted(() -> get("/products/pot").then().body("cents", is(800)));
  }

  @Test
  void exactlyTheStockIsSoldAndShippedAlthoughANodeDies() {
    json(new Shop.User("bob@example.org")).post("/users/bob").then().statusCode(204);
    json(new Shop.Product(450, 30)).put("/products/tea").then().statusCode(204);

    var buyers = Executors.newFixedThreadPool(4);
    Supplier<Integer> buy = () -> post("/users/bob/orders/tea").statusCode();
    var orders =
        Stream.generate(() -> CompletableFuture.supplyAsync(buy, buyers)).limit(40).toList();
    buyers.shutdown();
    orders.get(10).join();
    cluster.kill(1);

    var statuses = orders.stream().collect(groupingBy(CompletableFuture::join, counting()));
    assertEquals(Map.of(200, 30L, 409, 10L), statuses);
    get("/products/tea").then().body("stock", is(0));
    await().atMost(LIMIT).until(() -> store.count("orders/") == 0);
    get("/shipments").then().body("size()", is(30));
  }

  @Test
  void aValueOutlivesTheNodeThatTookIt() {
    given().body("hello").put(nodes.get(0) + "/v1/kv/greeting").then().statusCode(204);
    cluster.kill(1);
    get(nodes.get(1) + "/v1/kv/greeting").then().body(is("hello"));
  }

  private static RequestSpecification json(Object body) {
    return given().contentType("application/json").body(body);
  }
}
