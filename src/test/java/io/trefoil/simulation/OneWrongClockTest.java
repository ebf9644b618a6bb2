package io.trefoil.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.RuleTest;
import io.trefoil.core.machine.Command;
import io.trefoil.core.machine.Notice;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.Key;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.simulation.world.Fault;
import io.trefoil.simulation.world.WorldSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Three nodes. The clock of node 2 is an hour off, and node 1 is away for longer than its clock is
/// remembered.
@Tag("simulation")
class OneWrongClockTest {
  private static final long HOUR = 3_600_000;
  private static final long TTL_MILLIS = 600_000;

  private final List<Key> locks = new ArrayList<>();
  private Cluster cluster;

  @RuleTest(Rule.HOLD_AGREED_TIME)
  void aLockIsKeptWhenAnotherNodeReturns(Set<Rule> rules) {
    begin(-HOUR, rules);
    assertEquals(12, takeLocks());
    assertKeptAfterTheReturn();
  }

  @ParameterizedTest
  @ValueSource(longs = {-HOUR, HOUR})
  void aValueEndsInTimeWithTwoClocks(long wrong) {
    begin(wrong, Rule.ALL);
    var key = new Key("short");
    assertInstanceOf(Outcome.Done.class, create(0, key, 3_000));
    assertTrue(Cluster.found(cluster.ask(2, Cluster.get(key))).isPresent());
    cluster.run(Duration.ofSeconds(3));
    assertEquals(Optional.empty(), ((Outcome.Found) cluster.ask(0, Cluster.get(key))).record());
  }

  @ParameterizedTest
  @ValueSource(longs = {-HOUR, HOUR})
  void aNodeThatRestartsLearnsTheTimeFromTheOther(long wrong) {
    begin(wrong, Rule.ALL);
    restart(0);
    restart(2);
    assertEquals(12, takeLocks());
    assertKeptAfterTheReturn();
  }

  @RuleTest(Rule.EXPIRE_BY_AGREED_TIME)
  void noLockIsGivenWhileNobodyKnowsTheTime(Set<Rule> rules) {
    begin(-HOUR, rules);
    cluster.crash(2);
    restart(0);
    restart(2);
    takeLocks();
    Outcome withTtl = create(0, new Key("a"), TTL_MILLIS);
    assertInstanceOf(Outcome.Done.class, create(0, new Key("b"), 0));

    assertKeptAfterTheReturn();
    assertEquals(new Outcome.NotDone(new Outcome.Reason.TimeUnknown()), withTtl);
    assertEquals(12, takeLocks());
  }

  /// Node 0 then remembers two clocks that are wrong.
  @ParameterizedTest
  @ValueSource(longs = {-HOUR, HOUR})
  void aMachineWhoseNodeIsReplacedCountsOnce(long wrong) {
    begin(wrong, Rule.ALL);
    cluster.world.apply(new Fault.Wipe(2));
    cluster.run(Duration.ofSeconds(10));
    assertEquals(List.of(), cluster.world.violations());
  }

  @Test
  void itAlsoCountsOnceWhileNobodyKnowsTheTime() {
    begin(HOUR, Rule.ALL);
    cluster.crash(2);
    restart(0);
    restart(2);
    cluster.world.apply(new Fault.Wipe(2));
    cluster.run(Duration.ofSeconds(10));
    assertEquals(List.of(), cluster.world.violations());
  }

  /// The others are given up, so there will be no second clock.
  @Test
  void theLastNodeGoesByItsOwnClock() {
    begin(HOUR, Rule.ALL);
    cluster.crash(2);
    restart(0);
    cluster.run(Duration.ofSeconds(90));
    var lost = List.of(cluster.world.host(1).id(), cluster.world.host(2).id());
    cluster.world.tell(
        cluster.world.host(0), new Notice.Commanded(new Command.ForceCouncil(1, lost)));
    cluster.run(Duration.ofSeconds(90));
    assertInstanceOf(Outcome.Done.class, create(0, new Key("a"), 0));
    assertInstanceOf(Outcome.Done.class, create(0, new Key("b"), TTL_MILLIS));
  }

  private void begin(long wrongMillis, Set<Rule> rules) {
    cluster = Cluster.ready(WorldSettings.of(1, 3), rules);
    cluster.world.apply(new Fault.ClockStep(2, wrongMillis));
    cluster.run(Duration.ofSeconds(3));
    cluster.crash(1);
    cluster.run(Duration.ofSeconds(37));
  }

  private void restart(int host) {
    cluster.crash(host);
    cluster.world.apply(new Fault.Restart(host));
    cluster.run(Duration.ofSeconds(5));
  }

  /// So many that both nodes are asked, and both propose.
  private int takeLocks() {
    for (int i = 0; i < 12; i++) {
      var key = new Key("lock" + i);
      if (create(i % 2 * 2, key, TTL_MILLIS) instanceof Outcome.Done) {
        locks.add(key);
      }
    }
    return locks.size();
  }

  private void assertKeptAfterTheReturn() {
    restart(1);
    locks.forEach(key -> assertInstanceOf(Outcome.Refused.class, create(1, key, TTL_MILLIS)));
    assertEquals(List.of(), cluster.world.violations());
  }

  private Outcome create(int host, Key key, long ttlMillis) {
    List<Optional<Outcome>> answers = new ArrayList<>();
    Request request = Request.of(Cluster.put(key, "mine", new Condition.Absent()));
    cluster.world.ask(cluster.world.host(host), request.expiringAfter(ttlMillis), answers::add);
    cluster.await(Duration.ofSeconds(3), "an answer", () -> !answers.isEmpty());
    return answers.getFirst().orElseThrow();
  }
}
