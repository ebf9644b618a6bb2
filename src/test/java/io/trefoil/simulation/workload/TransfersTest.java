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
import io.trefoil.simulation.hardware.LinkQuality;
import io.trefoil.simulation.world.Fault;
import io.trefoil.simulation.world.WorldSettings;
import io.trefoil.wire.codec.WireLimits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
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

  @Test
  void aTransactionOnAThousandKeysCommitsAmongOthersAtThirtyMilliseconds() {
    cluster.world.apply(
        new Fault.Links(LinkQuality.GOOD.taking(Duration.ofMillis(15), Duration.ofMillis(16))));
    cluster.run(Duration.ofSeconds(5));
    IntStream.range(0, 6).forEach(this::useAccounts);
    var all =
        new OperationList(
            IntStream.range(0, 1_000).mapToObj(i -> Request.of(add(account(i), 1))).toList());
    List<Optional<Outcome>> answers = new ArrayList<>();

    cluster.world.ask(cluster.world.host(0), Request.of(all).within(8_000), answers::add);

    cluster.await(Duration.ofSeconds(9), "it ends", () -> !answers.isEmpty());
    assertInstanceOf(Outcome.Transacted.class, answers.getFirst().orElseThrow(), answers::toString);
  }

  /// Writes one or two of a thousand accounts again and again, whatever the outcomes are.
  private void useAccounts(int client) {
    Supplier<Request> any = () -> Request.of(add(account(cluster.random.nextInt(1_000)), 1));
    Request request =
        client % 2 == 0 ? any.get() : Request.of(new OperationList(List.of(any.get(), any.get())));
    cluster.world.ask(
        cluster.world.host(client % 3),
        request,
        _ -> cluster.world.after(Duration.ofMillis(1), () -> useAccounts(client)));
  }

  @Test
  void sixClientsAtANodeWhoseStreamsAreBlockedCostTransactionsAtTheOthersAboutASecond() {
    cluster.world.apply(new Fault.SmallPackets(--nodes, WireLimits.DATAGRAM_BYTES));
    IntStream.range(0, 6).forEach(this::orderAtTheLastNode);
    List<Integer> healthy = List.of(0, 4, 6, 10); // Even clients send no Idempotency-Key.
    for (int client : healthy) {
      var transfer =
          new OperationList(
              List.of(
                  Request.of(add(account(client / 6), 1)),
                  Request.of(add(account(9 + client / 6), -1))));
      repeat(client, () -> transfer);
    }

    cluster.run(Duration.ofSeconds(10));

    assertTrue(healthy.stream().allMatch(client -> served[client] > 10));
    assertTrue(longestNanos < 1_700_000_000, () -> "virtual ns: " + longestNanos);
  }

  private void orderAtTheLastNode(int client) {
    var order = Cluster.put(new Key("order" + client), "x".repeat(5_000), new Condition.Always());
    var both =
        new OperationList(List.of(Request.of(add(account(client % 3), 1)), Request.of(order)));
    cluster.world.ask(
        cluster.world.host(2),
        Request.of(both),
        _ -> cluster.world.after(Duration.ofMillis(1), () -> orderAtTheLastNode(client)));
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
