package io.trefoil.simulation.members;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trefoil.core.model.Key;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Outcome;
import io.trefoil.simulation.Cluster;
import io.trefoil.simulation.Seeds;
import io.trefoil.simulation.world.Fault;
import io.trefoil.simulation.world.WorldSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// One voter of a key is away, and the others have noticed it. Clients put that key at all other
/// nodes at the same time. Every put is done, from the first one on.
@Tag("simulation")
class MissingVoterTest {

  private static final Key KEY = new Key("key");

  private static final int ROUNDS = 40;

  static LongStream seeds() {
    return Seeds.some(3);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void itHasCrashed(long seed) {
    Cluster cluster = Cluster.ready(WorldSettings.of(seed, 3));
    int away = voterOf(cluster, seed);
    cluster.crash(away);
    assertThatPutsAreDone(cluster, away);
  }

  /// Two of the coordinators are not voters.
  @ParameterizedTest
  @MethodSource("seeds")
  void itIsCutOff(long seed) {
    Cluster cluster = Cluster.ready(WorldSettings.of(seed, 5));
    int away = voterOf(cluster, seed);
    cluster.world.apply(new Fault.Split(List.of(List.of(away))));
    assertThatPutsAreDone(cluster, away);
  }

  /// Every third seed has a small cache. Over nine seeds, it meets each voter.
  private static int voterOf(Cluster cluster, long seed) {
    return cluster.replicas(KEY).get((int) ((seed + seed / 3) % 3));
  }

  private static void assertThatPutsAreDone(Cluster cluster, int away) {
    List<Integer> others =
        IntStream.range(0, cluster.world.hosts().size()).filter(h -> h != away).boxed().toList();
    cluster.await(
        Duration.ofSeconds(10),
        "all have noticed it",
        () -> others.stream().noneMatch(host -> cluster.isAlive(host, away)));

    List<Optional<Outcome>> answers = new ArrayList<>();
    for (int round = 0; round < ROUNDS; round++) {
      for (int host : others) {
        cluster.begin(host, Cluster.put(KEY, round + "/" + host, new Condition.Always()), answers);
      }
      int asked = (round + 1) * others.size();
      cluster.await(Duration.ofSeconds(3), "all are answered", () -> answers.size() == asked);
    }

    var failed =
        answers.stream()
            .map(Optional::orElseThrow)
            .filter(outcome -> !(outcome instanceof Outcome.Done));
    assertEquals(List.of(), failed.toList());
    cluster.assertClean();
  }
}
