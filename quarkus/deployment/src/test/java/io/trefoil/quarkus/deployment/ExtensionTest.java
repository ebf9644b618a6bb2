package io.trefoil.quarkus.deployment;

import static io.restassured.RestAssured.when;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.containsString;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.type.TypeReference;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.quarkus.test.QuarkusUnitTest;
import io.smallrye.common.vertx.VertxContext;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.helpers.test.AssertSubscriber;
import io.trefoil.client.Lease;
import io.trefoil.client.MalformedValueException;
import io.trefoil.client.NotDoneException;
import io.trefoil.client.Operation;
import io.trefoil.client.RefusedException;
import io.trefoil.client.Trefoil;
import io.trefoil.client.TypedEntry;
import io.trefoil.client.Value;
import io.trefoil.quarkus.DevCluster;
import io.trefoil.quarkus.KeyState;
import io.trefoil.quarkus.ReactiveTrefoil;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.eclipse.microprofile.config.ConfigProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** An application with health and metrics, and one node from Dev Services. */
class ExtensionTest {
  private static final Duration LIMIT = Duration.ofMinutes(3);

  @RegisterExtension
  static final QuarkusUnitTest APPLICATION =
      new QuarkusUnitTest()
          .withEmptyApplication()
          .overrideConfigKey("quarkus.jackson.property-naming-strategy", "SNAKE_CASE")
          .overrideConfigKey("quarkus.trefoil.timeout", "2m")
          .overrideConfigKey("quarkus.trefoil.devservices.nodes", "1")
          .overrideConfigKey(
              "quarkus.trefoil.devservices.settings.\"trefoil.limits.value-bytes\"", "4096");

  public record Order(int itemCount) {}

  @Inject Trefoil store;
  @Inject ReactiveTrefoil reactive;
  @Inject DevCluster cluster;
  @Inject Vertx vertx;
  @Inject MeterRegistry metrics;

  @AfterEach
  void heal() {
    cluster.heal();
  }

  @Test
  void valuesAreMappedByTheApplicationsMapper() {
    store.put("order", new Order(3));
    assertEquals("{\"item_count\":3}", store.get("order").orElseThrow().text());
    assertEquals(Optional.of(new Order(3)), onContext(reactive.get("order", Order.class)));
  }

  public record Slot<T>(T item, OffsetDateTime from, ZonedDateTime until) {}

  @Test
  void offsetsZonesAndGenericTypesComeBack() {
    Class<Slot<Order>> slots = Trefoil.typeOf(new TypeReference<>() {});
    var slot =
        new Slot<>(
            new Order(3),
            OffsetDateTime.parse("2027-03-01T08:00+09:00"),
            ZonedDateTime.parse("2027-03-01T08:00+01:00[Europe/Paris]"));
    store.put("slot", slot);
    assertEquals(Optional.of(slot), onContext(reactive.get("slot", slots)));
  }

  @Test
  void anUpdateKeepsWhatItDoesNotChange() {
    store.put("kept", Value.of("{\"x\":1.10,\"item_count\":1}", "text/json"));
    onContext(reactive.update("kept", Order.class, _ -> new Order(2)));
    assertEquals(
        Optional.of(Value.of("{\"x\":1.10,\"item_count\":2}", "text/json")),
        store.get("kept", Value.class));
  }

  @Test
  void aLeaseOutlastsARestartAndEndsWithItsHandle() {
    Uni<Lease> taken = reactive.keepAlive(Map.of("alive", new Order(1)), Duration.ofHours(1));
    try (Lease lease = taken.await().atMost(LIMIT)) {
      cluster.kill(1);
      cluster.heal();
      assertEquals(Optional.of(new Order(1)), store.get("alive", Order.class));
      assertTrue(lease.isHeld());
    }
    assertEquals(Optional.empty(), store.get("alive"));
  }

  @Test
  void devServicesFollowTheirSettings() {
    assertThrows(NotDoneException.class, () -> store.put("large", new byte[5000]));
    assertThrows(IllegalArgumentException.class, () -> cluster.kill(2));
    assertTrue(
        ConfigProvider.getConfig()
            .getValue("trefoil.redis-url", String.class)
            .startsWith("redis://"));
  }

  @Test
  void eachSubscriptionIsOneCall() {
    Uni<Long> add = reactive.add("sum", 1);
    assertEquals(1L, onContext(add));
    assertEquals(2L, add.await().atMost(LIMIT));
  }

  @Test
  void failuresArriveOnTheCallersContext() {
    store.put("taken", "text");
    assertInstanceOf(RefusedException.class, onContext(reactive.create("taken", 1)));
    assertInstanceOf(
        MalformedValueException.class, onContext(reactive.list("taken", Order.class).toUni()));
    assertInstanceOf(
        IllegalArgumentException.class, onContext(reactive.watch("", Order.class).toUni()));
  }

  @Test
  void streamsThatAreLongerThanTheirBuffersArriveWhole() {
    List<Integer> numbers = IntStream.range(100, 700).boxed().toList();
    store.transaction(numbers.stream().map(n -> Operation.put("n/" + n, store.encode(n))).toList());
    assertEquals(
        numbers,
        onContext(reactive.list("n/", Integer.class).map(TypedEntry::value).collect().asList()));

    Multi<Integer> watched =
        reactive.watchPrefix("n/", Integer.class).map(state -> state.value().orElseThrow());
    Multi<Integer> slow = watched.call(n -> reactive.get("n/" + n));
    assertEquals(numbers, onContext(slow.select().first(numbers.size()).collect().asList()));
  }

  @Test
  void aWatchBeginsWithTheCurrentStateAndOutlivesItsNode() {
    store.put("level", 1);
    Multi<KeyState<Integer>> levels = reactive.watch("level", Integer.class);
    assertEquals(new KeyState<>("level", Optional.of(1)), onContext(levels.toUni()));

    AssertSubscriber<KeyState<Integer>> seen = AssertSubscriber.create(Long.MAX_VALUE);
    levels.subscribe().withSubscriber(seen);
    await().atMost(LIMIT).until(() -> !seen.getItems().isEmpty());
    cluster.kill(1);
    cluster.restart(1);
    store.delete("level");
    await().atMost(LIMIT).until(() -> seen.getLastItem().value().isEmpty());

    assertTrue(isWatching());
    seen.cancel();
    await().atMost(LIMIT).until(() -> !isWatching());
  }

  @Test
  void aLockIsReleasedHoweverItsWorkEnds() {
    assertEquals(
        true,
        onContext(
            reactive.withLock("job", held -> reactive.get("locks/job").map(Optional::isPresent))));
    assertFalse(isLocked());

    var failure = new IllegalStateException("on purpose");
    assertSame(
        failure, onContext(reactive.withLock("job", held -> Uni.createFrom().failure(failure))));
    assertFalse(isLocked());

    var endless =
        reactive.withLock("job", held -> Uni.createFrom().nothing()).subscribe().with(item -> {});
    await().atMost(LIMIT).until(this::isLocked);
    endless.cancel();
    await().atMost(LIMIT).until(() -> !isLocked());
  }

  @Test
  void theApplicationIsReadyOnlyWhileANodeAnswers() {
    cluster.pause(1);
    when().get("/q/health/ready").then().statusCode(503).body(containsString("Trefoil"));
    cluster.resume(1);
    await().atMost(LIMIT).untilAsserted(() -> when().get("/q/health/ready").then().statusCode(200));
  }

  @Test
  void requestsAreTimedByOutcome() {
    Timer refused = metrics.timer("trefoil.client.requests", "kind", "write", "outcome", "refused");
    long before = refused.count();
    store.create("once", 1);
    assertThrows(RefusedException.class, () -> store.create("once", 2));
    assertEquals(before + 1, refused.count());
    when()
        .get("/q/metrics")
        .then()
        .body(
            containsString(
                "trefoil_client_requests_seconds_count{kind=\"write\",outcome=\"done\""));
  }

  private boolean isLocked() {
    return store.get("locks/job").isPresent();
  }

  private static boolean isWatching() {
    String node = ConfigProvider.getConfig().getValue("quarkus.trefoil.endpoints", String.class);
    return when()
        .get(node + "/q/metrics")
        .asString()
        .lines()
        .filter(line -> line.matches("trefoil_watchers[ {].*"))
        .anyMatch(line -> !line.endsWith(" 0.0"));
  }

  /**
   * Subscribes as a request would, and returns the item or failure, which must arrive there too.
   */
  private Object onContext(Uni<?> call) {
    record Arrival(Context context, Object result) {}
    var arrival = new CompletableFuture<Arrival>();
    Consumer<Object> arrive =
        result -> arrival.complete(new Arrival(Vertx.currentContext(), result));
    Context context = VertxContext.createNewDuplicatedContext(vertx.getOrCreateContext());
    context.runOnContext(ignored -> call.subscribe().with(arrive, arrive));
    await().atMost(LIMIT).until(arrival::isDone);
    assertSame(context, arrival.join().context());
    return arrival.join().result();
  }
}
