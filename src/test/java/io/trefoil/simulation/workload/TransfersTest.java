package io.trefoil.simulation.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.model.Key;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.OperationList;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.simulation.Cluster;
import io.trefoil.simulation.Seeds;
import io.trefoil.simulation.world.Fault;
import io.trefoil.simulation.world.WorldSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// 64 clients move money on three nodes that have production's settings. Times are virtual.
@Tag("simulation")
@Tag("slow")
class TransfersTest {
  private static final int CLIENTS = 64;

  private final Cluster cluster = Cluster.ready(WorldSettings.of(Seeds.any(), 3).inProduction());
  private final int[] served = new int[CLIENTS + 3];
  private long idempotency;
  private long longestNanos;
  private int nodes = 3;

  @ParameterizedTest
  @ValueSource(ints = {2, 10, 100})
  void nobodyStarvesAndTheTotalNeverChanges(int accounts) {
    start(accounts);

    cluster.await(
        Duration.ofSeconds(10),
        "all are served",
        () -> Arrays.stream(served).min().orElseThrow() >= 5);

    assertEquals(List.of(), cluster.world.violations());
  }

  @ParameterizedTest
  @CsvSource({"true, 200", "true, 215", "true, 230", "false, 200", "false, 215", "false, 230"})
  void theLossOfACoordinatorCostsOtherClientsAboutASecond(boolean isKilled, int afterMillis) {
    start(10);
    cluster.run(Duration.ofMillis(afterMillis));

    cluster.world.apply(isKilled ? new Fault.Crash(--nodes) : new Fault.Pause(--nodes));
    Arrays.fill(served, 0);
    cluster.await(Duration.ofSeconds(5), "transfers go on", () -> served[0] > 5 && served[1] > 5);

    assertTrue(longestNanos < 1_200_000_000, () -> "virtual ns: " + longestNanos);
  }

  @ParameterizedTest
  @CsvSource({"60, 20", "300, 60"})
  void aFrozenCoordinatorOfManyKeysCostsAReaderAboutASecond(int accounts, int afterMillis) {
    List<Key> keys = IntStream.range(0, accounts).mapToObj(TransfersTest::account).toList();
    var write = new OperationList(keys.stream().map(key -> Request.of(add(key, 1))).toList());
    cluster.world.ask(cluster.world.host(2), Request.of(write), _ -> {});
    cluster.run(Duration.ofMillis(afterMillis));
    cluster.world.apply(new Fault.Pause(2));

    var read = new OperationList(keys.stream().map(key -> Request.of(Cluster.get(key))).toList());
    List<Optional<Outcome>> answers = new ArrayList<>();

    cluster.world.ask(cluster.world.host(0), Request.of(read).within(8_000), answers::add);
    cluster.await(Duration.ofMillis(1_300), "the read ends", () -> !answers.isEmpty());
    assertInstanceOf(Outcome.Transacted.class, answers.getFirst().orElseThrow());
  }

  /// Three more clients read one account, write one, and read all.
  private void start(int accounts) {
    Supplier<Key> any = () -> account(cluster.random.nextInt(accounts));
    for (int client = 0; client < CLIENTS; client++) {
      repeat(
          client,
          () ->
              new OperationList(
                  List.of(Request.of(add(any.get(), -7)), Request.of(add(any.get(), 7)))));
    }
    repeat(CLIENTS, () -> Cluster.get(any.get()));
    repeat(CLIENTS + 1, () -> add(any.get(), 0));
    repeat(
        CLIENTS + 2,
        () ->
            new OperationList(
                IntStream.range(0, accounts)
                    .mapToObj(i -> Request.of(Cluster.get(account(i))))
                    .toList()));
  }

  private void repeat(int client, Supplier<Operation> operations) {
    long sent = cluster.world.nanos();
    var request =
        new Request(
            operations.get(),
            Request.Ack.QUORUM,
            client % 2 * ++idempotency,
            Cluster.TIMEOUT_MILLIS);
    cluster.world.ask(
        cluster.world.host(client % 3),
        request,
        outcome -> {
          if (client % 3 < nodes) {
            check(outcome.orElseThrow());
            longestNanos = Math.max(longestNanos, cluster.world.nanos() - sent);
            served[client]++;
            repeat(client, operations);
          }
        });
  }

  private static void check(Outcome outcome) {
    assertFalse(
        outcome instanceof Outcome.NotDone || outcome instanceof Outcome.Unknown,
        outcome::toString);
    if (outcome instanceof Outcome.Transacted(var parts, boolean isCommitted)) {
      assertTrue(isCommitted);
      assertEquals(
          0,
          parts.stream()
              .flatMap(part -> Cluster.found(part).stream())
              .mapToLong(Operation.Add::number)
              .sum());
    }
  }

  private static Key account(int number) {
    return new Key("account" + number);
  }

  private static Operation add(Key key, long amount) {
    return new Operation.Add(key, amount, 20, new Condition.Always());
  }
}
