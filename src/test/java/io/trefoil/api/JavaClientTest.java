package io.trefoil.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.type.TypeReference;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.restassured.RestAssured;
import io.trefoil.WaitLimit;
import io.trefoil.client.Change;
import io.trefoil.client.Entry;
import io.trefoil.client.ListOptions;
import io.trefoil.client.ListedKey;
import io.trefoil.client.NotDoneException;
import io.trefoil.client.Operation;
import io.trefoil.client.Outcome;
import io.trefoil.client.RefusedException;
import io.trefoil.client.Trefoil;
import io.trefoil.client.TrefoilBuilder;
import io.trefoil.client.TypedEntry;
import io.trefoil.client.Value;
import io.trefoil.client.WriteOptions;
import io.trefoil.client.Written;
import io.trefoil.client.http.KeyHash;
import io.trefoil.core.model.Key;
import io.trefoil.core.ring.RingPosition;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The Java client against a real node.
@QuarkusTest
@TestProfile(RealNode.class)
@Tag("slow")
class JavaClientTest {
  private static final WriteOptions PLAIN = WriteOptions.defaults();

  private Trefoil store;

  @BeforeEach
  void connect() {
    store = client();
  }

  @AfterEach
  void close() {
    store.deletePrefix("java/");
    store.close();
  }

  private Trefoil client() {
    return open(builder());
  }

  static TrefoilBuilder builder() {
    return Trefoil.builder().endpoints("localhost:" + RestAssured.port).timeout(WaitLimit.MAX_WAIT);
  }

  Trefoil open(TrefoilBuilder builder) {
    return builder.build();
  }

  record Session(String user) {}

  @Test
  void aSessionIsExtendedByAReadAndKeepsItsExpiryThroughAChange() {
    String key = "java/session";
    store.put(key, new Session("ann"), PLAIN.ttl(Duration.ofDays(1)));
    Instant first = store.get(key).orElseThrow().expires().orElseThrow();
    Duration longer = Duration.ofDays(3);

    assertEquals(Optional.of(new Session("ann")), store.getAndExpire(key, Session.class, longer));
    var extended = store.getEntry(key, Session.class).orElseThrow();
    assertTrue(extended.expires().orElseThrow().isAfter(first.plus(Duration.ofDays(1))));
    Written changed =
        store.put(key, new Session("bob"), PLAIN.keepTtl().ifVersion(extended.version()));
    assertEquals(
        new TypedEntry<>(key, new Session("bob"), changed.version(), extended.expires()),
        store.async().getEntry(key, Session.class).join().orElseThrow());

    store.delete(key);
    assertEquals(Optional.empty(), store.async().getAndExpire(key, Session.class, longer).join());
    assertThrows(RefusedException.class, () -> store.put(key, "x", PLAIN.keepTtl().ifPresent()));
  }

  @Test
  void manyKeysAreReadAsObjectsInTheirOrder() {
    store.put("java/all/a", 1);
    store.put("java/all/b", 2);
    var keys = List.of("java/all/b", "java/all/none", "java/all/a", "java/all/b");
    assertEquals(
        List.of(Map.entry("java/all/b", 2), Map.entry("java/all/a", 1)),
        List.copyOf(store.async().getAll(keys, Integer.class).join().entrySet()));
    assertEquals(Map.of(), store.getAll(List.of(), Integer.class));
  }

  @Test
  void aLockNamesTheProcessAndTheHostOfItsHolder() throws IOException {
    String host = new ProcessBuilder("uname", "-n").start().inputReader().readLine();
    try (var _ = store.lock("java/named").acquire()) {
      assertEquals(
          Optional.of("process " + ProcessHandle.current().pid() + " on " + host),
          store.get("locks/java/named", String.class));
    }
  }

  @Test
  void aProbeTellsTheIdempotencyTime() {
    RestAssured.options("/").then().header("Trefoil-Idempotency-Time", "60000ms");
  }

  @Test
  void theClientPlacesKeysAsTheNodesDo() {
    for (String key = "ä"; key.length() < 70; key += (char) (key.length() * 5)) {
      assertEquals(RingPosition.of(new Key(key)), KeyHash.of(key), key);
    }
  }

  @Test
  void aRequestForAnotherClusterDoesNothing() {
    var routes = RestAssured.get("/v1/cluster/routes").jsonPath();
    assertEquals(Set.of(0), Set.copyOf(routes.getList("proposers")));

    assertEquals(421, addOne("java/cluster", "Trefoil-Cluster", "0123456789abcdef"));
    assertEquals(200, addOne("java/cluster", "Trefoil-Cluster", routes.getString("cluster")));
    assertEquals("1", store.get("java/cluster").orElseThrow().text());
  }

  @Test
  void aSessionAppliesEachNumberOnceAndInOrder() {
    String key = "java/numbers/" + getClass().getSimpleName();
    List<Integer> statuses =
        Stream.of("a:2", "a:2", "a:3", "a:2", "b:2", "a:0", "a", "7", "a:100000000000000")
            .map(end -> addOne(key, "Idempotency-Key", "trefoil-session:" + end))
            .toList();

    assertEquals(List.of(200, 200, 200, 520, 200, 400, 400, 400, 400), statuses);
    assertEquals("3", store.get(key).orElseThrow().text());
  }

  private static int addOne(String key, String header, String value) {
    return RestAssured.given().header(header, value).post("/v1/kv/" + key + "?add=1").statusCode();
  }

  @Test
  void conditionsHoldOrAreRefused() {
    String key = "java/conditions";
    assertThrows(RefusedException.class, () -> store.put(key, "a", PLAIN.ifPresent()));
    Written first = store.create(key, "a");
    assertEquals(
        Optional.of(first.version()),
        assertThrows(RefusedException.class, () -> store.create(key, "b")).currentVersion());
    Written second = store.put(key, "ä", PLAIN.ifVersion(first.version()));
    assertTrue(second.fencingToken() > first.fencingToken());
    assertEquals(
        Optional.of(new Entry(key, Value.of("ä"), second.version(), Optional.empty())),
        store.async().get(key).join());
    assertThrows(RefusedException.class, () -> store.add(key, 1));
    assertThrows(RefusedException.class, () -> store.delete(key, PLAIN.ifVersion(first.version())));
    assertTrue(store.delete(key));
    assertFalse(store.delete(key));
    assertEquals(
        "value-too-large",
        assertThrows(NotDoneException.class, () -> store.put(key, new byte[3 << 20]))
            .problem()
            .name());
  }

  @Test
  void anExpiryIsSetAndRemoved() {
    String key = "java/expiry";
    store.update(key, _ -> Value.of("a"), PLAIN.ttl(Duration.ofHours(1)));
    Instant first = store.get(key).orElseThrow().expires().orElseThrow();
    store.expire(key, Duration.ofDays(365));
    assertTrue(store.get(key).orElseThrow().expires().orElseThrow().isAfter(first));
    store.persist(key);
    assertEquals(Optional.empty(), store.get(key).orElseThrow().expires());
  }

  public record Login(int visits) {}

  @Test
  void everyKindOfUpdateKeepsTheExpiryAndUnknownFields() {
    String key = "java/login";
    Value first = Value.of("{\"visits\":0,\"address\":\"here\"}", "application/login+json");
    store.put(key, first, PLAIN.ttl(Duration.ofHours(1)));
    Optional<Instant> expires = store.get(key).orElseThrow().expires();
    Function<Optional<Login>, Login> visit = old -> new Login(old.orElseThrow().visits() + 1);

    assertEquals(expires, store.update(key, old -> old.orElseThrow().value()).expires());
    store.update(key, Login.class, visit);
    store.async().update(key, Login.class, visit).join();
    try (var held = store.lock("java/login-lock").ttl(Duration.ofHours(1)).acquire()) {
      store.update(key, Login.class, visit, PLAIN.fencedBy(held));
    }
    store.transaction(
        tx -> {
          tx.put(key, visit.apply(tx.get(key, Login.class)));
          tx.put(key, visit.apply(tx.get(key, Login.class)));
          return null;
        });

    Entry last = store.get(key).orElseThrow();
    assertEquals("{\"visits\":5,\"address\":\"here\"}", last.text());
    assertEquals(first.contentType(), last.contentType());
    assertEquals(expires, last.expires());
    store.update(key, Login.class, visit, PLAIN.ttl(Duration.ofDays(1)));
    assertTrue(store.get(key).flatMap(Entry::expires).orElseThrow().isAfter(expires.orElseThrow()));
  }

  @Test
  void aTransactionReplacesAKeyThatItHasNotReadOrHasDeleted() {
    List<String> keys = List.of("java/blind", "java/deleted");
    keys.forEach(key -> store.put(key, Map.of("address", "here"), PLAIN.ttl(Duration.ofHours(1))));

    store.transaction(
        tx -> {
          tx.get("java/deleted", Login.class).ifPresent(_ -> tx.delete("java/deleted"));
          keys.forEach(key -> tx.put(key, new Login(1)));
          return null;
        });

    for (String key : keys) {
      assertEquals("{\"visits\":1}", store.get(key).orElseThrow().text());
      assertEquals(Optional.empty(), store.get(key).orElseThrow().expires());
    }
  }

  @Test
  void oddKeysAreWrittenWatchedListedAndDeleted() throws InterruptedException {
    List<String> keys =
        Stream.of("", "\0\n", " +%2F?#&=;", "../x", "/", "a:batch", "☘\u2028😀")
            .map("java/odd/"::concat)
            .toList();
    BlockingQueue<Change> changes = new LinkedBlockingQueue<>();
    store.watchPrefix("java/odd/", changes::add);
    for (String key : keys) {
      store.put(key, key);
      Change change;
      do {
        change = changes.poll(WaitLimit.MAX_WAIT.toSeconds(), TimeUnit.SECONDS);
      } while (!change.key().equals(key));
      assertEquals(Optional.of(Value.of(key)), change.value());
      assertEquals(key, store.get(key).orElseThrow().text());
    }
    ListOptions pages = ListOptions.defaults().pageSize(2);
    assertEquals(
        keys,
        store
            .list("java/odd/", pages.values())
            .map(key -> key.value().orElseThrow().text())
            .toList());
    assertEquals(
        List.of("java/odd/../", "java/odd//"),
        store
            .list("java/odd/", pages.delimiter("/"))
            .filter(ListedKey::isFolder)
            .map(ListedKey::key)
            .toList());
    assertEquals(keys.size(), store.count("java/odd/", pages));
    assertTrue(store.count("") >= keys.size());
    assertEquals(keys.size(), store.deletePrefix("java/odd/"));
    assertEquals(0, store.count("java/odd/"));
  }

  @Test
  void aRangeIsListedInBothDirectionsAcrossPages() {
    String prefix = "java/range/";
    List.of("a", "b &", "c/1", "c/2", "d", "e/1", "f+")
        .forEach(key -> store.put(prefix + key, key));
    ListOptions range = ListOptions.defaults().start(prefix + "b &").end(prefix + "f+").pageSize(3);
    List<String> level = List.of(prefix + "b &", prefix + "c/", prefix + "d", prefix + "e/");
    assertEquals(level, store.list(prefix, range.delimiter("/")).map(ListedKey::key).toList());
    assertEquals(
        level.reversed(),
        store.list(prefix, range.delimiter("/").reverse()).map(ListedKey::key).toList());
    assertEquals(5, store.count("", range.reverse()));
  }

  @Test
  void aBatchOfAnySizeKeepsTheOrderOfEachKey() {
    String key = "java/batch/n";
    List<Operation<?>> operations =
        new ArrayList<>(
            List.of(
                Operation.get(key),
                Operation.create(key, Value.of("1")),
                Operation.add(key, 2),
                Operation.expire(key, Duration.ofHours(1)),
                Operation.get(key)));
    IntStream.range(0, 1_001).forEach(i -> operations.add(Operation.put("java/batch/" + i, "")));
    List<Outcome<Object>> outcomes = store.batch(operations);
    assertInstanceOf(Outcome.Refused.class, outcomes.get(0));
    assertEquals(3L, outcomes.get(2).orThrow());
    assertEquals(store.get(key).orElseThrow(), outcomes.get(4).orThrow());
    assertEquals(1_002, store.deletePrefix("java/batch/"));
  }

  @Test
  void noUpdateOfContendingClientsIsLost() {
    Function<Optional<Entry>, Value> append =
        old -> Value.of(old.map(Entry::text).orElse("") + "x");
    try (Trefoil other = client()) {
      IntStream.range(0, 48)
          .mapToObj(i -> (i % 2 == 0 ? store : other).async().update("java/updated", append))
          .toList()
          .forEach(CompletableFuture::join);
    }
    assertEquals("x".repeat(48), store.get("java/updated").orElseThrow().text());
  }

  record Order(String item, int count) {}

  @Test
  void objectsAreStoredAsJson() {
    store.put("java/typed/1", new Order("tea", 1));
    assertEquals(
        Value.of("{\"item\":\"tea\",\"count\":1}", "application/json"),
        store.get("java/typed/1").orElseThrow().value());

    Order more =
        store.update(
            "java/typed/1", Order.class, old -> new Order("tea", old.orElseThrow().count() + 1));
    store.transaction(
        tx -> {
          tx.put("java/typed/2", tx.get("java/typed/1", Order.class).orElseThrow());
          return null;
        });

    assertEquals(new Order("tea", 2), more);
    assertEquals(
        List.of(more, more),
        store.list("java/typed/", Order.class).map(TypedEntry::value).toList());
    assertEquals(Optional.empty(), store.get("java/typed/3", Order.class));
  }

  record Page<T>(List<T> items) {}

  @Test
  void aGenericTypeIsReadWhereverAClassIs() throws InterruptedException {
    Class<Page<Order>> pages = Trefoil.typeOf(new TypeReference<>() {});
    String key = "java/pages/1";
    Page<Order> page = new Page<>(List.of(new Order("tea", 1)));
    BlockingQueue<Optional<Page<Order>>> changes = new LinkedBlockingQueue<>();
    store.watch(key, pages, (_, value) -> changes.add(value));
    store.put(key, page);

    assertEquals(Optional.of(page), changes.poll(WaitLimit.MAX_WAIT.toSeconds(), TimeUnit.SECONDS));
    assertEquals(Optional.of(page), store.async().get(key, pages).join());
    assertEquals(Map.of(key, page), store.getAll(List.of(key), pages));
    assertEquals(List.of(page), store.list(key, pages).map(TypedEntry::value).toList());
    assertEquals(page, store.update(key, pages, Optional::orElseThrow));
    assertEquals(Optional.of(page), store.transaction(tx -> tx.get(key, pages)));
    try (var map = store.liveMap(key, pages)) {
      assertEquals(page, map.get(key));
    }
  }

  @Test
  void aTransactionChangesOnlyWhatItsFunctionChanged() {
    Class<List<Order>> orders = Trefoil.typeOf(new TypeReference<>() {});
    String tea = "{\"item\":\"tea\",\"x\":1.0}";
    store.put("java/edited", Value.of("[{\"x\":1},{\"x\":2}," + tea + "]", "text/json"));
    store.put("java/html", Value.of("<p>", "text/html"));

    store.transaction(
        tx -> {
          List<Order> list = tx.get("java/edited", orders).orElseThrow();
          list.removeFirst();
          tx.put("java/edited", list);
          tx.put("java/edited", list.subList(1, 2));
          tx.put("java/html", tx.get("java/html").orElseThrow().text() + "a");
          return null;
        });

    assertEquals(
        Optional.of(Value.of("[" + tea + "]", "text/json")), store.get("java/edited", Value.class));
    assertEquals(Optional.of(Value.of("<p>a", "text/html")), store.get("java/html", Value.class));
  }

  @Test
  void aLiveMapFollowsWritesAndExpiries() {
    store.put("java/live/a", 1);
    try (var map = store.liveMap("java/live/", Integer.class)) {
      assertEquals(Map.of("java/live/a", 1), map);
      store.put("java/live/b", 2);
      store.expire("java/live/a", Duration.ofMillis(100));
      Awaitility.await()
          .atMost(WaitLimit.MAX_WAIT)
          .until(() -> map.equals(Map.of("java/live/b", 2)));
    }
  }
}
