package io.trefoil.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.trefoil.core.model.Key;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.simulation.workload.SickNodeProbe;
import io.trefoil.simulation.world.Fault;
import io.trefoil.simulation.world.WorldSettings;
import io.trefoil.wire.codec.WireLimits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Each node takes its turn, so the sick one is the proposer of the shared key in one of the runs.
@Tag("simulation")
class SickNodeTest {
  /// A disk that takes no time could not be slowed down.
  private static final Duration SYNC = Duration.ofMillis(5);

  @ParameterizedTest
  @EnumSource
  void clientsAtTheOtherNodesMakeProgress(SickNodeProbe.Sickness sickness) {
    long seed = Seeds.any();
    for (int sick = 0; sick < 3; sick++) {
      Cluster cluster = Cluster.ready(WorldSettings.of(seed, 3).with(SYNC));
      var probe = new SickNodeProbe(cluster.world, sick, sickness);
      cluster.run(SickNodeProbe.DURATION);
      assertEquals(Optional.empty(), probe.check());
    }
  }

  /// Its disk stalls before it has asked any other voter. The coordinator must not wait for six
  /// timeouts of 100 ms. After slow answers, each timeout would be far longer.
  @Test
  void aProposerThatCannotReadTheKeyIsPassedOver() {
    Cluster cluster = Cluster.ready(WorldSettings.of(1, 3).with(SYNC));
    var key = new Key("new");
    int proposer = cluster.replicas(key).getFirst();
    for (int known = 0; known < 20; known++) {
      cluster.ask(proposer, Cluster.put(new Key("k" + known), "v", new Condition.Always()));
    }
    cluster.world.apply(new Fault.SlowDisk(proposer, 1_000_000));
    List<Optional<Outcome>> answers = new ArrayList<>();

    cluster.begin((proposer + 1) % 3, Cluster.put(key, "v", new Condition.Always()), answers);
    cluster.run(Duration.ofMillis(500));

    assertEquals(1, answers.size());
    assertInstanceOf(Outcome.Done.class, answers.getFirst().orElseThrow());
  }

  /// The coordinator remembers one slow answer, so its timeout for the proposer is longer than the
  /// client waits. When it first asks again, the round is not yet overdue, and it is told to wait.
  @Test
  void aProposerThatWasSlowOnceIsAskedAgainBeforeTheClientGivesUp() {
    Cluster cluster = Cluster.ready(WorldSettings.of(1, 3).with(SYNC));
    var key = new Key("key");
    int proposer = cluster.replicas(key).getFirst();
    int coordinator = (proposer + 1) % 3;
    Operation small = Cluster.put(key, "v", new Condition.Always());
    Operation large = Cluster.put(key, "v".repeat(40_000), new Condition.Always());
    cluster.ask(proposer, large);
    cluster.world.apply(new Fault.SlowDisk(coordinator, 330));
    cluster.world.apply(new Fault.SlowDisk((proposer + 2) % 3, 330));
    cluster.ask(coordinator, large);
    cluster.world.apply(new Fault.Heal());
    cluster.run(Duration.ofSeconds(5));
    IntStream.range(0, 50).forEach(_ -> cluster.ask(proposer, small));
    cluster.world.apply(new Fault.SmallPackets(proposer, WireLimits.DATAGRAM_BYTES));
    cluster.begin(proposer, large, new ArrayList<>());

    assertInstanceOf(Outcome.Done.class, cluster.ask(coordinator, small));
  }
}
