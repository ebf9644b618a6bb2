package io.trefoil.simulation.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.model.ChangeResult.Cause;
import io.trefoil.core.model.IdempotencyRow;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Register;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.simulation.Cluster;
import io.trefoil.simulation.Seeds;
import io.trefoil.simulation.world.Fault;
import io.trefoil.simulation.world.Violation;
import io.trefoil.simulation.world.World;
import io.trefoil.simulation.world.WorldSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Many clients use one key of three nodes that have production's settings. Times are virtual.
@Tag("simulation")
@Tag("slow")
class CrowdsTest {

  private static final Key KEY = new Key("busy");
  private static final Operation ADD = new Operation.Add(KEY, 1, 20, new Condition.Always());

  private final Cluster cluster = Cluster.ready(WorldSettings.of(Seeds.any(), 3).inProduction());
  private final World world = cluster.world;
  private final List<Integer> voters = new ArrayList<>(cluster.replicas(KEY));
  private final List<Long> sums = new ArrayList<>();
  private long idempotency;
  private long longestWaitNanos;
  private boolean isStopped;
  private int open;

  /// @param dead the place of the dead voter; -1 for none
  @ParameterizedTest
  @CsvSource({"2, -1", "2, 0", "2, 2", "64, -1", "64, 0", "64, 1", "1000, -1", "1000, 0"})
  void noClientFailsAndAllAreServedAboutEqually(int clients, int dead) {
    if (dead >= 0) {
      cluster.crash(voters.remove(/* index */ dead));
    }
    int[] served = startAdding(clients);
    cluster.await(
        Duration.ofSeconds(10), "all are served", () -> sums.size() > 1_000 + 20 * clients);
    stop();

    var shares = Arrays.stream(served).summaryStatistics();
    assertTrue(shares.getMax() <= 1.5 * shares.getMin(), shares::toString);
    assertEachAddCountedOnce();
  }

  @ParameterizedTest
  @CsvSource({"true, 100", "true, 103", "false, 100", "false, 103"})
  void theLossOfTheProposerCostsClientsOfOtherNodesOnlyAWait(boolean isKilled, int afterMillis) {
    int proposer = voters.removeFirst();
    var first =
        (Outcome.Done)
            cluster.ask(voters.getFirst(), Cluster.put(KEY, "0", new Condition.Absent()));
    assertEquals(world.host(proposer).id(), first.version().ballot().node());
    startAdding(6);
    cluster.run(Duration.ofMillis(afterMillis));

    world.apply(isKilled ? new Fault.Crash(proposer) : new Fault.Pause(proposer));
    cluster.run(Duration.ofSeconds(4));
    world.apply(new Fault.Heal());
    cluster.run(Duration.ofSeconds(2));
    stop();

    // A frozen proposer costs about 130 or 370 ms, depending on the moment at which it stops.
    assertTrue(
        longestWaitNanos <= (isKilled ? 300_000_000 : 500_000_000),
        () -> "virtual ns: " + longestWaitNanos);
    assertEachAddCountedOnce();
  }

  /// As with careless clients, each renewal wakes all waiters, and each request has an
  /// Idempotency-Key.
  @Test
  void aHundredWaitersNeverCostAHolderItsLock() {
    long end = world.nanos() + world.settings().idempotency().plusSeconds(30).toNanos();
    Condition held = new Condition.Absent();
    int waiters = 0;
    while (world.nanos() < end) {
      for (int waiter = 0; waiter < waiters; waiter++) {
        send(
            waiter,
            take(new Condition.Absent()),
            outcome -> assertInstanceOf(Outcome.Refused.class, outcome));
      }
      var renewed = assertInstanceOf(Outcome.Done.class, ask(1, take(held)));
      held = new Condition.VersionIn(List.of(renewed.version()));
      waiters = 100;
      cluster.run(Duration.ofSeconds(3));
    }
    stop();
    cluster.assertClean();
  }

  @Test
  void anIdempotencyRowOutlivesItsProposerAndIsToldOnlyForTheSameRequest() {
    Request early = once(ADD);
    var first = (Outcome.Done) ask(0, early);
    for (int later = 0; later < 40; later++) {
      assertInstanceOf(Outcome.Done.class, ask(later, once(ADD)));
    }
    int proposer = voters.removeFirst();
    Register row =
        world
            .host(proposer)
            .disk()
            .latest(
                world.settings().partitions().of(KEY),
                IdempotencyRow.keyOf(KEY, early.idempotency()));
    assertEquals(1, row.dedupState().outcomes().size());
    cluster.crash(proposer);
    cluster.run(Duration.ofSeconds(140));

    var again = assertInstanceOf(Outcome.Done.class, ask(1, early));
    assertEquals(first.version(), again.version());
    assertEquals(first.reply(), again.reply());
    var other =
        new Request(Cluster.delete(KEY), early.ack(), early.idempotency(), early.timeoutMillis());
    assertEquals(new Outcome.Invalid(Cause.IDEMPOTENCY_KEY_REUSED), ask(0, other));
    assertEquals(41, number());
  }

  @Test
  void aFailureWhereSuccessIsExpectedBreaksARule() {
    var clients = new Clients(world, cluster.history, Cluster.TIMEOUT_MILLIS);
    clients.expectSuccess(true);
    cluster.crash(1);
    cluster.crash(2);
    clients.ask(0, world.host(0), ADD, _ -> {});
    cluster.run(Duration.ofSeconds(3));

    assertEquals(
        List.of(Clients.PROGRESS), world.violations().stream().map(Violation::rule).toList());
  }

  /// Returns how often each client has been served. One in five sends Idempotency-Keys.
  private int[] startAdding(int clients) {
    int[] served = new int[clients];
    IntStream.range(0, clients).forEach(client -> keepAdding(client, served));
    return served;
  }

  private void keepAdding(int client, int[] served) {
    send(
        client,
        client % 5 == 4 ? once(ADD) : Request.of(ADD),
        outcome -> {
          var done = assertInstanceOf(Outcome.Done.class, outcome, outcome::toString);
          sums.add(Operation.Add.number(done.reply().orElseThrow()));
          served[client]++;
          if (!isStopped) {
            keepAdding(client, served);
          }
        });
  }

  private void assertEachAddCountedOnce() {
    assertEquals(
        LongStream.rangeClosed(1, number()).boxed().toList(), sums.stream().sorted().toList());
    assertEquals(List.of(), world.violations());
  }

  private long number() {
    return Operation.Add.number(Cluster.found(ask(0, Request.of(Cluster.get(KEY)))).orElseThrow());
  }

  private Request take(Condition condition) {
    return once(Cluster.put(KEY, "held", condition)).expiringAfter(5_000);
  }

  private Request once(Operation operation) {
    return new Request(operation, Request.Ack.QUORUM, ++idempotency, Cluster.TIMEOUT_MILLIS);
  }

  private Outcome ask(int client, Request request) {
    var outcomes = new ArrayList<Outcome>();
    send(client, request, outcomes::add);
    cluster.await(Duration.ofSeconds(3), "an answer", () -> !outcomes.isEmpty());
    return outcomes.getFirst();
  }

  private void send(int client, Request request, Consumer<Outcome> then) {
    long sent = world.nanos();
    open++;
    world.ask(
        world.host(voters.get(client % voters.size())),
        request,
        outcome -> {
          open--;
          longestWaitNanos = Math.max(longestWaitNanos, world.nanos() - sent);
          then.accept(outcome.orElseThrow());
        });
  }

  private void stop() {
    isStopped = true;
    cluster.await(Duration.ofSeconds(3), "all are answered", () -> open == 0);
  }
}
