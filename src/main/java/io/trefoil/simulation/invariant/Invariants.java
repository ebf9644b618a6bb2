package io.trefoil.simulation.invariant;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.Record;
import io.trefoil.simulation.hardware.VirtualClock;
import io.trefoil.simulation.world.Host;
import io.trefoil.simulation.world.World;
import java.util.Map;
import java.util.TreeMap;

/// The rules that must hold after every event, and those that must hold at rest
/// (docs/internals/simulator.md).
public final class Invariants {

  private Invariants() {}

  /// Checks the rules for every event of a world from now on.
  public static void watch(World world) {
    world.observe(new OneMapPerEpoch(world));
    world.observe(new OneWrongClockIsOutvoted(world));
    world.observe(new EpochsOnlyGrow(world));
    world.observe(new LeasesLapse(world));
    world.observe(new ReadyMeansFilled(world));
    world.observe(new PromisesAreKept(world));
    world.observe(new SavedSumsAreTrue(world));
    world.observe(new OneRecordPerBallot(world));
    world.observe(new DrawsAreNeverRepeated(world));
    world.observe(new NoProgramFails(world));
  }

  /// Whether no node holds a tombstone any more. This becomes true some time after the cluster came
  /// to rest.
  public static boolean areTombstonesGone(World world) {
    return NoTombstones.holds(world);
  }

  /// Whether every running node knows the time: the median of the wall clocks of all, within the
  /// error that the node states. This becomes true soon after clocks and network are healed. For up
  /// to 16 nodes, because more do not hear all others.
  public static boolean isTimeRight(World world) {
    return TimeIsRight.holds(world);
  }

  /// The record of each key that has a value, in a cluster with equal replicas.
  public static Map<Key, Record> records(World world) {
    Map<Key, Record> records = new TreeMap<>();
    long wallMillis = VirtualClock.trueMillis(world.nanos());
    for (Host host : world.hosts()) {
      for (int partition = 0; partition < world.settings().partitions().count(); partition++) {
        host.disk()
            .latest(partition)
            .forEach(
                (key, register) ->
                    register
                        .record()
                        .filter(record -> record.visibleAt(wallMillis))
                        .ifPresent(record -> records.put(key, record)));
      }
    }
    return records;
  }

  /// Checks a cluster whose nodes all say that it is stable, while clients and faults go on.
  public static void whileStable(World world) {
    ReplicasAreEqual.missing(AtRest.of(world), VirtualClock.trueMillis(world.nanos()))
        .ifPresent(what -> world.violated(ReplicasAreEqual.STABLE_RULE, what));
    checkSums(world);
  }

  /// Checks a cluster at rest.
  public static void atRest(World world) {
    var cluster = AtRest.of(world);
    ViewsAgree.violation(cluster).ifPresent(what -> world.violated(ViewsAgree.RULE, what));
    ReplicasAreEqual.violation(cluster)
        .ifPresent(what -> world.violated(ReplicasAreEqual.RULE, what));
    NoSurplus.violation(cluster).ifPresent(what -> world.violated(NoSurplus.RULE, what));
    checkSums(world);
  }

  private static void checkSums(World world) {
    ReplicasAreEqual.wrongSums(AtRest.of(world))
        .ifPresent(what -> world.violated(ReplicasAreEqual.SUMS_RULE, what));
  }
}
