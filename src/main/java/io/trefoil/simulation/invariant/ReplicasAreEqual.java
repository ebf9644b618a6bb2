package io.trefoil.simulation.invariant;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.StoredRegister;
import io.trefoil.core.stabilization.protocol.BucketSums;
import io.trefoil.simulation.hardware.VirtualClock;
import io.trefoil.simulation.world.Host;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/// At rest every key is stored on exactly the nodes where the ring places it, with equal content. A
/// deleted key may still have tombstones on some of them, because each node forgets them in its own
/// time.
final class ReplicasAreEqual {

  static final String RULE =
      "at rest the nodes that the ring names have equal replicas, and no other has any";

  static final String STABLE_RULE = "if a cluster is stable, no replica lacks an old value";

  static final String SUMS_RULE = "the sums that a node keeps of a replica are those of its disk";

  /// The nodes' reports may be as old as that, if some of them were lost.
  private static final long RECENT_MILLIS = 20_000;

  private ReplicasAreEqual() {}

  /// A replica whose kept sums differ from what is on disk. Comparisons would not see the truth.
  static Optional<String> wrongSums(AtRest cluster) {
    for (Host host : cluster.hosts()) {
      for (int partition = 0; partition < cluster.map().replicaSets().size(); partition++) {
        if (hasWrongSums(host, partition)) {
          return Optional.of(host + ", partition " + partition);
        }
      }
    }
    return Optional.empty();
  }

  private static boolean hasWrongSums(Host host, int partition) {
    Optional<BucketSums> kept = host.node().stabilizer().keptSums(partition);
    if (kept.isEmpty()) {
      return false;
    }
    long epoch = AtRest.mapOf(host).orElseThrow().replicaSet(partition).epoch();
    List<StoredRegister> registers =
        host.disk().latest(partition).keySet().stream()
            .map(
                key -> new StoredRegister(key, host.disk().durable(partition, key)).copiedIn(epoch))
            .toList();
    return !kept.get().equals(BucketSums.EMPTY.plus(registers));
  }

  /// A value that is not new any more, and that one of its voters lacks.
  ///
  /// @param wallMillis the true time, milliseconds since 1970
  static Optional<String> missing(AtRest cluster, long wallMillis) {
    return IntStream.range(0, cluster.map().replicaSets().size())
        .mapToObj(partition -> missing(cluster, partition, wallMillis))
        .flatMap(Optional::stream)
        .findFirst();
  }

  private static Optional<String> missing(AtRest cluster, int partition, long wallMillis) {
    List<Host> voters =
        cluster.map().replicaSet(partition).all().stream()
            .map(node -> cluster.host(node).orElseThrow())
            .toList();
    var newest = new TreeMap<Key, Register>();
    for (Host voter : voters) {
      voter.disk().latest(partition).entrySet().stream()
          .filter(held -> isOldValue(held.getValue(), wallMillis))
          .forEach(held -> newest.merge(held.getKey(), held.getValue(), ReplicasAreEqual::newer));
    }
    return voters.stream()
        .flatMap(voter -> newest.entrySet().stream().filter(held -> lacks(voter, partition, held)))
        .map(held -> "a voter lacks " + held)
        .findFirst();
  }

  /// A ballot from before the world began is one of a clock that was wrong, and tells no age.
  private static boolean isOldValue(Register register, long wallMillis) {
    long millis = register.accepted().millis();
    return millis >= VirtualClock.EPOCH_MILLIS
        && millis < wallMillis - RECENT_MILLIS
        && register.record().filter(record -> record.visibleAt(wallMillis)).isPresent();
  }

  private static Register newer(Register one, Register other) {
    return one.accepted().above(other.accepted()) ? one : other;
  }

  private static boolean lacks(Host voter, int partition, Map.Entry<Key, Register> held) {
    Register own = voter.disk().latest(partition, held.getKey());
    return held.getValue().accepted().above(own.accepted());
  }

  static Optional<String> violation(AtRest cluster) {
    List<List<NodeId>> targets = cluster.targets();
    return IntStream.range(0, targets.size())
        .mapToObj(partition -> violation(cluster, partition, targets.get(partition)))
        .flatMap(Optional::stream)
        .findFirst();
  }

  private static Optional<String> violation(AtRest cluster, int partition, List<NodeId> target) {
    var voters = cluster.map().replicaSet(partition).old();
    if (voters.size() != target.size() || !voters.containsAll(target)) {
      return Optional.of(
          "partition " + partition + " is kept by " + voters + ", the ring wants " + target);
    }
    var first = held(cluster.host(target.getFirst()).orElseThrow(), partition);
    return cluster.hosts().stream()
        .filter(host -> !held(host, partition).equals(expected(host, target, first)))
        .findFirst()
        .map(host -> difference(host, partition, expected(host, target, first)));
  }

  private static NavigableMap<Key, Register> expected(
      Host host, List<NodeId> target, NavigableMap<Key, Register> first) {
    return target.contains(host.id()) ? first : new TreeMap<>();
  }

  private static String difference(Host host, int partition, NavigableMap<Key, Register> expected) {
    var held = held(host, partition);
    var keys = new TreeMap<>(expected);
    keys.putAll(held);
    Key key =
        keys.keySet().stream()
            .filter(
                k -> !Optional.ofNullable(held.get(k)).equals(Optional.ofNullable(expected.get(k))))
            .findFirst()
            .orElseThrow();
    return "%s, partition %d, key %s: it holds %s, should hold %s"
        .formatted(host, partition, key, held.get(key), expected.get(key));
  }

  /// The values and their dedup states. Promises are not compared, because they bind only one node.
  private static NavigableMap<Key, Register> held(Host host, int partition) {
    var held = new TreeMap<Key, Register>();
    host.disk()
        .latest(partition)
        .forEach(
            (key, register) ->
                register
                    .record()
                    .filter(r -> r.value().isPresent())
                    .ifPresent(
                        r ->
                            held.put(
                                key,
                                Register.accepting(
                                    register.accepted(), r, register.dedupState()))));
    return held;
  }
}
