package io.trefoil.api;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.restassured.RestAssured;
import io.trefoil.WaitLimit;
import io.trefoil.client.HeldLock;
import io.trefoil.client.NotDoneException;
import io.trefoil.client.Operation;
import io.trefoil.client.Outcome;
import io.trefoil.client.RefusedException;
import io.trefoil.client.Transaction;
import io.trefoil.client.Trefoil;
import io.trefoil.client.Value;
import io.trefoil.client.WriteOptions;
import io.trefoil.client.Written;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The transactions and fenced writes of the Java client, against a real node.
@QuarkusTest
@TestProfile(RealNode.class)
@Tag("slow")
class JavaTransactionsTest {
  private static final WriteOptions PLAIN = WriteOptions.defaults();
  private static final Duration HOUR = Duration.ofHours(1);

  private final String a = "java/" + UUID.randomUUID();
  private final String b = a + "/b";
  private Trefoil store;

  @BeforeEach
  void connect() {
    store = client();
  }

  @AfterEach
  void close() {
    store.close();
  }

  public record Card(String id) {}

  public record Wallet(List<Card> cards) {}

  @Test
  void valuesThatSwapTheirKeysTakeTheirUnknownFieldsAlong() {
    store.put(a, "{\"id\":\"1\",\"token\":\"A\"}");
    store.put(b, "{\"id\":\"2\",\"token\":\"B\"}");
    List<String> swapped = List.of(text(b), text(a));

    store.transaction(
        tx -> {
          Card first = tx.get(a, Card.class).orElseThrow();
          tx.put(a, tx.get(b, Card.class).orElseThrow());
          tx.put(b, first);
          return "swapped";
        });

    assertEquals(swapped, List.of(text(a), text(b)));
  }

  @Test
  void aSecondReadOfAKeyDoesNotDisownTheObjectsOfTheFirst() {
    store.put(a, "{\"cards\":[{\"id\":\"1\",\"token\":\"A\"}]}");

    store.transaction(
        tx -> {
          Wallet first = tx.get(a, Wallet.class).orElseThrow();
          var _ = tx.get(a, Wallet.class);
          tx.put(a, new Wallet(List.of(first.cards.getFirst(), new Card("2"))));
          return "added";
        });

    assertEquals("{\"cards\":[{\"id\":\"1\",\"token\":\"A\"},{\"id\":\"2\"}]}", text(a));
  }

  @Test
  void operationsSeeEarlierOnesAndAnAbsentKeyIsNoFailure() {
    List<Outcome<Object>> outcomes =
        store
            .async()
            .<Object>transaction(
                List.of(
                    Operation.checkAbsent(a),
                    Operation.put(a, "1"),
                    Operation.add(a, 2),
                    Operation.get(a),
                    Operation.delete(b)))
            .join();
    assertEquals(3L, outcomes.get(2).orThrow());
    assertEquals(store.get(a).orElseThrow(), outcomes.get(3).orThrow());
    assertEquals("not-found", refusal(outcomes.get(4)::orThrow).problem().name());
  }

  @Test
  void aRefusalNamesTheOperationsAndWritesNothing() {
    var operations =
        List.of(
            Operation.put(a, "1"),
            Operation.checkPresent(b),
            Operation.add(b, -1).with(PLAIN.min(0)));
    assertEquals(
        List.of("1 " + b + " precondition-failed", "2 " + b + " out-of-bounds"),
        refusal(() -> store.transaction(operations)).failedOperations().stream()
            .map(each -> each.index() + " " + each.key() + " " + each.problem().name())
            .toList());
    assertEquals(Optional.empty(), store.get(a));
  }

  @Test
  void everyKindOfAdditionHasBounds() {
    WriteOptions bounds = PLAIN.min(0).max(5);
    assertEquals(5, store.add(a, 5, bounds));
    for (long amount : List.of(-6L, 1L)) {
      for (Executable addition :
          List.<Executable>of(
              () -> store.add(a, amount, bounds),
              () ->
                  store.batch(List.of(Operation.add(a, amount).with(bounds))).getFirst().orThrow(),
              () -> store.transaction(tx -> tx.add(a, amount, bounds)))) {
        assertEquals("out-of-bounds", refusal(addition).problem().name());
      }
    }
    assertEquals(0, store.<Long>transaction(tx -> tx.add(a, -5, bounds)));
  }

  @Test
  void aFunctionSeesItsOwnWritesBeforeOthersDo() {
    store.put(b, "old");
    Transaction ended =
        store.transaction(
            tx -> {
              tx.put(a, Value.of("1\n"), HOUR);
              tx.delete(b);
              assertEquals(3, tx.add(a, 2));
              assertEquals(Optional.empty(), tx.get(b));
              assertEquals("old", text(b));
              return tx;
            });
    assertEquals("3", text(a));
    assertTrue(store.get(a).orElseThrow().expires().isPresent());
    assertEquals(Optional.empty(), store.get(b));
    assertThrows(IllegalStateException.class, () -> ended.put(a, "late"));
  }

  @Test
  void aFunctionNeedsOneOperationForEachKey() {
    store.transaction(
        tx -> {
          IntStream.range(0, 600).forEach(i -> tx.add(a + i, 1));
          IntStream.range(10, 40).forEach(i -> tx.put(b, (i + "").repeat(25_000)));
          return null;
        });
    assertEquals("1", text(a + 599));
    assertEquals("39".repeat(25_000), text(b));

    Executable tooMany =
        () ->
            store.transaction(
                tx -> {
                  IntStream.range(0, 1_000).forEach(i -> tx.put(a + i, ""));
                  return tx.get(b);
                });
    String message = assertThrows(NotDoneException.class, tooMany).getMessage();
    assertTrue(message.contains("1001 keys, and each key that it reads"), message);
    store.deletePrefix(a);
  }

  @Test
  void theLastWriteOfAKeyHasTheExpiryThatAllWouldGive() {
    store.put(a, "1", PLAIN.ttl(HOUR));
    store.transaction(tx -> tx.add(a, 1) + tx.add(b, 1, PLAIN.ttl(HOUR)) + tx.add(b, 1));
    assertTrue(store.get(a).orElseThrow().expires().isPresent());
    assertTrue(store.get(b).orElseThrow().expires().isPresent());
    store.transaction(
        tx -> {
          tx.get(a).ifPresent(_ -> tx.delete(a));
          tx.put(b, "1");
          return tx.add(a, 1) + tx.add(b, 1, PLAIN.ttl(HOUR));
        });
    assertEquals(Optional.empty(), store.get(a).orElseThrow().expires());
    assertEquals(Optional.empty(), store.get(b).orElseThrow().expires());
  }

  @Test
  void aFunctionRunsAgainIfAnAbsentKeyAppears() {
    store.transaction(
        tx -> {
          if (tx.get(a).isEmpty()) {
            store.put(a, "meanwhile");
            tx.put(b, "stale");
          }
          return null;
        });
    assertEquals(Optional.empty(), store.get(b));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void neitherResultNorExceptionOfInconsistentReadsReachesTheCaller(boolean isThrown) {
    store.put(a, "0");
    List<Long> totals = new ArrayList<>();
    store.transaction(
        tx -> {
          long first = number(tx, a);
          if (totals.isEmpty()) {
            store.transaction(List.of(Operation.add(a, -7), Operation.add(b, 7)));
          }
          totals.add(first + number(tx, b));
          if (isThrown && totals.getLast() != 0) {
            throw new IllegalStateException("the total has changed");
          }
          return null;
        });
    assertEquals(List.of(7L, 0L), totals);
  }

  @Test
  void anExceptionAfterConsistentReadsReachesTheCallerAndWritesNothing() {
    assertThrows(
        ArithmeticException.class, () -> store.transaction(tx -> tx.add(a, 1) / number(tx, b)));
    assertEquals(Optional.empty(), store.get(a));
  }

  @Test
  void sixtyFourThreadsOfTwoClientsShareTwoAccounts() {
    try (Trefoil other = client()) {
      List<CompletableFuture<Long>> totals =
          IntStream.range(0, 64)
              .mapToObj(
                  i ->
                      (i < 32 ? store : other)
                          .async()
                          .transaction(
                              tx ->
                                  i % 2 == 0
                                      ? tx.add(a, -3) + tx.add(b, 3)
                                      : tx.add(b, -1) + tx.add(a, 1)))
              .toList();
      totals.forEach(total -> assertEquals(0, total.join()));
    }
    assertEquals(List.of("-64", "64"), List.of(text(a), text(b)));
  }

  @Test
  void aRenewalRefusesNoFencedWrite() {
    try (HeldLock held = store.lock(a).ttl(HOUR).acquire()) {
      WriteOptions fenced = PLAIN.fencedBy(held);
      Written first = store.put(a, "1", fenced);
      store.expire("locks/" + a, HOUR); // Like a renewal whose answer has not arrived.
      RefusedException exists = refusal(() -> store.create(a, "x", fenced));
      assertEquals("already-exists", exists.problem().name());
      assertEquals(Optional.of(first.version()), exists.currentVersion());
      assertEquals(2, store.add(a, 1, fenced));
      assertEquals(3, store.<Long>transaction(tx -> tx.add(a, 1), fenced));
      assertFalse(store.delete(b, fenced));
      assertEquals("3", text(a));
      assertTrue(held.isHeld());
    }
  }

  /// However slow a request is, it cannot be overtaken by renewals if the first one suffices.
  @Test
  void aFencedWriteNeedsNoSecondRequestAfterARenewal() {
    var requests = new AtomicInteger();
    try (HeldLock held = store.lock(a).ttl(HOUR).acquire();
        Trefoil counted =
            Trefoil.builder()
                .endpoints("localhost:" + RestAssured.port)
                .observer((_, _, _) -> requests.incrementAndGet())
                .build()) {
      store.expire("locks/" + a, HOUR);
      counted.put(a, "1", PLAIN.fencedBy(held));
      assertEquals(1, requests.get());
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void noFencedWritePassesAfterTheLockHasExpired(boolean hasNextHolder) {
    try (HeldLock held = store.lock(a).ttl(HOUR).acquire()) {
      WriteOptions fenced = PLAIN.fencedBy(held);
      store.expire("locks/" + a, Duration.ofMillis(100));
      await().until(() -> store.get("locks/" + a).isEmpty());
      try (HeldLock _ = hasNextHolder ? store.lock(a).acquire() : null) {
        assertTrue(held.isHeld(), "the holder has not noticed");
        assertTrue(refusal(() -> store.put(a, "late", fenced)).isLockLost());
        assertTrue(refusal(() -> store.update(a, _ -> Value.of("late"), fenced)).isLockLost());
        assertTrue(refusal(() -> store.transaction(tx -> tx.add(a, 1), fenced)).isLockLost());
      }
      assertThrows(
          IllegalArgumentException.class,
          () -> store.batch(List.of(Operation.put(a, "late").with(fenced))));
      assertFalse(held.isHeld());
      assertEquals(Optional.empty(), store.get(a));
    }
    store.lock(a).acquire().close(); // Leaves no expired value for later tests to notice.
  }

  private static Trefoil client() {
    return Trefoil.builder()
        .endpoints("localhost:" + RestAssured.port)
        .timeout(WaitLimit.MAX_WAIT)
        .build();
  }

  private String text(String key) {
    return store.get(key).orElseThrow().text();
  }

  private static long number(Transaction tx, String key) {
    return tx.get(key).map(Value::text).map(Long::parseLong).orElse(0L);
  }

  private static RefusedException refusal(Executable call) {
    return assertThrows(RefusedException.class, call);
  }
}
