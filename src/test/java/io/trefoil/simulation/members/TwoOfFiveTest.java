package io.trefoil.simulation.members;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.trefoil.core.map.protocol.MapPolicy;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.table.KeyScope;
import io.trefoil.core.model.table.ListedKey;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.ListRequest;
import io.trefoil.core.operation.Outcome;
import io.trefoil.simulation.Cluster;
import io.trefoil.simulation.world.Fault;
import io.trefoil.simulation.world.WorldSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Two of a key's three voters are cut off from the other three nodes.
@Tag("simulation")
class TwoOfFiveTest {

  private static final Key LOCK = new Key("lock");
  private static final Duration SURVIVOR_AFTER = Duration.ofSeconds(15);
  private static final MapPolicy POLICY =
      new MapPolicy(
          Duration.ofSeconds(12),
          Duration.ofSeconds(5),
          Duration.ofSeconds(10),
          MapPolicy.MajorityLoss.SURVIVOR,
          SURVIVOR_AFTER,
          512);

  private final Cluster cluster = Cluster.ready(WorldSettings.of(1, 5).with(POLICY));
  private final List<Integer> two = cluster.replicas(LOCK).subList(0, 2);
  private final int survivor = cluster.replicas(LOCK).get(2);

  /// A counter in a second key once gave 1, 2, 3, 4, 2, 3.
  @Test
  void fencingTokensRiseThroughALongSplit() {
    List<Long> fencingTokens = new ArrayList<>(List.of(takeAndFree(survivor)));
    cluster.run(Duration.ofSeconds(5));
    cluster.world.apply(new Fault.Split(List.of(two)));
    IntStream.range(0, 3).forEach(_ -> fencingTokens.add(takeAndFree(two.getFirst())));
    cluster.run(SURVIVOR_AFTER.multipliedBy(3));
    fencingTokens.add(takeAndFree(survivor));
    cluster.world.apply(new Fault.Heal());
    cluster.run(Duration.ofSeconds(60));
    fencingTokens.add(takeAndFree(two.getFirst()));
    assertEquals(fencingTokens.stream().distinct().sorted().toList(), fencingTokens);
  }

  @Test
  void aPartialListingHasExactlyTheKeysWithAQuorum() {
    List<Key> keys = IntStream.range(10, 60).mapToObj(i -> new Key("k" + i)).toList();
    keys.forEach(key -> cluster.ask(survivor, Cluster.put(key, "v", new Condition.Always())));
    List<Key> served =
        keys.stream().filter(key -> !cluster.replicas(key).containsAll(two)).toList();
    assertFalse(served.isEmpty() || served.equals(keys));
    two.forEach(cluster::crash);
    cluster.run(Duration.ofSeconds(5));

    assertInstanceOf(Outcome.NotDone.class, list(false));
    var page = assertInstanceOf(Outcome.Listed.class, list(true));
    assertEquals(served, page.keys().stream().map(ListedKey::key).toList());
    var partitions = cluster.world.settings().partitions();
    assertEquals(
        served,
        keys.stream()
            .filter(key -> !page.unavailable().partitions().get(partitions.of(key)))
            .toList());
    assertEquals(
        two.stream().map(host -> cluster.world.host(host).id()).sorted().toList(),
        page.unavailable().missing().stream().sorted().toList());
  }

  private Outcome list(boolean isPartial) {
    List<Optional<Outcome>> answers = new ArrayList<>();
    var all = new KeyScope.WithPrefix("");
    cluster.world.ask(
        cluster.world.host(survivor),
        new ListRequest(all, Optional.empty(), 100, 1_000, isPartial),
        answers::add);
    cluster.await(Duration.ofSeconds(2), "it is answered", () -> !answers.isEmpty());
    return answers.getFirst().orElseThrow();
  }

  private long takeAndFree(int host) {
    Outcome taken = cluster.ask(host, Cluster.put(LOCK, "held", new Condition.Absent()));
    assertInstanceOf(Outcome.Done.class, cluster.ask(host, Cluster.delete(LOCK)));
    return assertInstanceOf(Outcome.Done.class, taken).version().fencingToken();
  }
}
