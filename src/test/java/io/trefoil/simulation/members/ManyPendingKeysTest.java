package io.trefoil.simulation.members;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.model.Key;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.stabilization.protocol.CopyPolicy;
import io.trefoil.simulation.Cluster;
import io.trefoil.simulation.DataLossGuard;
import io.trefoil.simulation.Seeds;
import io.trefoil.simulation.invariant.Invariants;
import io.trefoil.simulation.world.Fault;
import io.trefoil.simulation.world.WorldSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A voter is away and misses more keys than the others record, or than they examine at once.
@Tag("simulation")
class ManyPendingKeysTest {

  private static final Duration SOON = Duration.ofSeconds(20);
  private static final int WRITES_AT_ONCE = 200;

  /// With these seeds, a node records only a few pending keys.
  static LongStream seeds() {
    return Seeds.some(3).map(seed -> seed * WorldSettings.FEW_PENDING_EVERY);
  }

  /// It is not restarted, so it does not compare its replicas by itself.
  @ParameterizedTest
  @MethodSource("seeds")
  void keysThatAreNoLongerRecordedDoNotWaitForTheScrub(long seed) {
    CopyPolicy usual = CopyPolicy.DEFAULT;
    var rare = new CopyPolicy(usual.bytesPerSecond(), usual.percent(), Duration.ofDays(90));
    Cluster cluster = Cluster.ready(WorldSettings.of(seed, 3).with(rare));
    cluster.run(SOON);
    cluster.world.apply(new Fault.Split(List.of(List.of(0, 1), List.of(2))));
    cluster.await(SOON, "it is missed", () -> !cluster.isAlive(0, 2) && !cluster.isAlive(1, 2));
    write(cluster, 0, keys(_ -> true, 20));
    assertTrue(pendingKeys(cluster) < 20, "the list is full");
    cluster.await(SOON, "it is not stable", () -> !DataLossGuard.isStable(cluster.world));

    cluster.world.apply(new Fault.Reconnect());
    cluster.await(SOON, "it is stable", () -> DataLossGuard.isStable(cluster.world));

    // Keys that are recorded, and only seconds old, do not keep a cluster from being stable.
    cluster.await(SOON, "the recorded keys are repaired", () -> pendingKeys(cluster) == 0);
    Invariants.atRest(cluster.world);
    cluster.assertClean();
  }

  /// With this seed, a node also keeps only a few registers in memory.
  @Test
  void tombstonesThatAreNoLongerRecordedAreForgotten() {
    Cluster cluster = Cluster.ready(WorldSettings.of(3 * WorldSettings.FEW_PENDING_EVERY, 3));
    List<Key> keys = keys(_ -> true, 20);
    write(cluster, 0, keys);

    send(cluster, 0, keys, key -> new Operation.Delete(key, new Condition.Always()));

    assertFalse(Invariants.areTombstonesGone(cluster.world));
    cluster.await(SOON, "they are gone", () -> Invariants.areTombstonesGone(cluster.world));
    cluster.assertClean();
  }

  @Test
  void keysOfADeadVoterDoNotHoldUpTheRepairOfOthers() {
    Cluster cluster = Cluster.ready(WorldSettings.of(1, 4));
    List<Key> missed = keys(key -> cluster.replicas(key).containsAll(Set.of(0, 1, 3)), 4_200);
    List<Key> other = keys(key -> !cluster.replicas(key).contains(3), 1);
    cluster.crash(3);
    cluster.await(SOON, "it is missed", () -> !cluster.isAlive(0, 3) && !cluster.isAlive(1, 3));
    write(cluster, 0, missed);

    cluster.world.apply(new Fault.Split(List.of(List.of(0, 1), List.of(2))));
    write(cluster, 0, other);
    cluster.run(Duration.ofMillis(Cluster.TIMEOUT_MILLIS));
    cluster.world.apply(new Fault.Reconnect());
    assertEquals(missed.size() + 1, pendingKeys(cluster));

    cluster.await(SOON, "it is repaired", () -> pendingKeys(cluster) <= missed.size());
    assertEquals(missed.size(), pendingKeys(cluster), "the dead voter is not evicted yet");
  }

  private static int pendingKeys(Cluster cluster) {
    return cluster.node(0).registers().pendingKeys();
  }

  private static List<Key> keys(Predicate<Key> which, int count) {
    return IntStream.iterate(0, number -> number + 1)
        .mapToObj(number -> new Key("key-" + number))
        .filter(which)
        .limit(count)
        .toList();
  }

  private static void write(Cluster cluster, int host, List<Key> keys) {
    send(cluster, host, keys, key -> Cluster.put(key, "v", new Condition.Always()));
  }

  private static void send(
      Cluster cluster, int host, List<Key> keys, Function<Key, Operation> operation) {
    List<Optional<Outcome>> answers = new ArrayList<>();
    for (int i = 0; i < keys.size(); i++) {
      int sent = i + 1;
      cluster.begin(host, operation.apply(keys.get(i)), answers);
      if (sent % WRITES_AT_ONCE == 0 || sent == keys.size()) {
        cluster.await(SOON, "all are answered", () -> answers.size() == sent);
      }
    }
    assertTrue(answers.stream().allMatch(answer -> answer.orElseThrow() instanceof Outcome.Done));
  }
}
