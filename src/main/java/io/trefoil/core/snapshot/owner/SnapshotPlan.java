package io.trefoil.core.snapshot.owner;

import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.Check;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.register.protocol.ClusterDirectory;
import io.trefoil.core.ring.Quorum;
import io.trefoil.core.ring.ReplicaSet;
import io.trefoil.core.snapshot.protocol.SnapshotMessage.Paused;
import io.trefoil.core.snapshot.protocol.SnapshotPart;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The parts of one snapshot, and the map under which they were frozen. Later maps do not matter.
final class SnapshotPlan {

  final long epoch;

  /// The answers of the holders, the fastest first.
  final Map<NodeId, Paused> holders = new LinkedHashMap<>();

  final List<ReplicaSet> sets;
  private final Set<Rule> rules;

  /// For each part, the checksums of its replicas by partition.
  private final Map<SnapshotPart, Map<Integer, Long>> checksums = new LinkedHashMap<>();

  SnapshotPlan(ClusterDirectory directory, Set<Rule> rules) {
    this.epoch = directory.epoch();
    this.sets =
        IntStream.range(0, directory.partitions())
            .mapToObj(partition -> directory.replicaSet(partition).orElseThrow())
            .toList();
    this.rules = rules;
  }

  /// The voters of all partitions.
  Stream<NodeId> voters() {
    return sets.stream().flatMap(set -> set.all().stream()).distinct();
  }

  /// Whether every partition would have a quorum of parts if these nodes answered too.
  boolean isCompleteWith(Collection<NodeId> others) {
    for (int i = 0; i < sets.size(); i++) {
      int partition = i;
      if (!isEnough(
          partition, sets.get(i).where(node -> counts(node, partition) || others.contains(node)))) {
        return false;
      }
    }
    return true;
  }

  /// The quorum from which a partition is read. It must always be the same, because two quorums can
  /// disagree on a decision that was not chosen yet.
  ///
  /// @param first the node whose part comes first, if it is in that quorum
  List<SnapshotPart> partsOf(int partition, NodeId first) {
    List<NodeId> quorum = new ArrayList<>();
    for (NodeId node : sets.get(partition).all()) {
      if (counts(node, partition) && !isEnough(partition, quorum)) {
        quorum.add(node);
      }
    }
    Check.that(isEnough(partition, quorum), "a partition is read from a quorum of parts");
    quorum.sort(Comparator.comparing(node -> !node.equals(first)));
    return quorum.stream().map(node -> new SnapshotPart(node, holders.get(node).part())).toList();
  }

  /// Keeps the checksums of a part, if it belongs to the snapshot.
  void note(SnapshotPart part, Map<Integer, Long> hashes) {
    if (holders.get(part.holder()) instanceof Paused paused && paused.part() == part.number()) {
      checksums.put(part, hashes);
    }
  }

  /// Whether these parts are known to hold the same records of a partition.
  boolean areEqual(List<SnapshotPart> parts, int partition) {
    List<Optional<Long>> hashes =
        parts.stream()
            .map(part -> Optional.ofNullable(checksums.get(part)).map(all -> all.get(partition)))
            .distinct()
            .toList();
    return hashes.size() == 1 && hashes.getFirst().isPresent()
        || !rules.contains(Rule.SEND_ALONE_IF_EQUAL);
  }

  /// The time by which expiry is judged. It is the earliest one that a holder has named, so that a
  /// clock that is ahead takes no value out of a backup.
  long wallMillis() {
    return holders.values().stream().mapToLong(Paused::wallMillis).min().orElseThrow();
  }

  private boolean counts(NodeId node, int partition) {
    return holders.containsKey(node) && !holders.get(node).damaged().contains(partition);
  }

  private boolean isEnough(int partition, List<NodeId> nodes) {
    return rules.contains(Rule.SNAPSHOT_BY_QUORUM)
        ? Quorum.isMet(sets.get(partition), nodes)
        : !nodes.isEmpty();
  }
}
