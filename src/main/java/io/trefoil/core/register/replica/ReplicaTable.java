package io.trefoil.core.register.replica;

import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.Version;
import io.trefoil.core.register.protocol.ClusterDirectory;
import io.trefoil.core.register.protocol.KeyLocation;
import io.trefoil.core.register.protocol.PartitionReplica;
import io.trefoil.core.register.protocol.RegisterMessage.Settled;
import io.trefoil.core.register.protocol.RegisterWrite;
import io.trefoil.core.ring.ReplicaSet;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/// The partitions of which this node has a replica, and whether each replica is valid.
///
/// Each voter entered its replica set in some epoch. A replica that had its last vote before that
/// epoch is void: others have voted without it since, and its promises and accepts no longer count.
/// It is erased before the node votes (!). That also happens where no replica is known, because
/// registers may still be on disk. This rule alone makes it safe for an old disk to return at any
/// time.
public final class ReplicaTable {

  /// The first epoch of a partition. No replica can be older.
  private static final long FIRST_EPOCH = 1;

  private final NodeId self;
  private final ClusterDirectory directory;
  private final Set<Rule> rules;
  private final Map<Integer, PartitionReplica> held = new LinkedHashMap<>();

  /// The partitions of [#held].
  private final BitSet partitions = new BitSet();

  /// The partitions of which something cannot be read.
  private final SortedSet<Integer> damaged = new TreeSet<>();

  public ReplicaTable(
      NodeId self, ClusterDirectory directory, Set<Rule> rules, List<PartitionReplica> recovered) {
    this.self = self;
    this.directory = directory;
    this.rules = rules;
    recovered.forEach(this::hold);
  }

  private void hold(PartitionReplica replica) {
    held.put(replica.partition(), replica);
    partitions.set(replica.partition());
  }

  /// Takes over a new map.
  ///
  /// @return the replicas that change
  public RegisterWrite.ReplicasChanged adopt() {
    List<PartitionReplica> kept = new ArrayList<>();
    List<Integer> erased = new ArrayList<>();
    for (int partition = 0; partition < directory.partitions(); partition++) {
      ReplicaSet set = directory.replicaSet(partition).orElseThrow();
      if (set.contains(self)) {
        adopt(partition, set, kept, erased);
      }
    }
    kept.forEach(this::hold);
    damaged.removeAll(erased);
    return new RegisterWrite.ReplicasChanged(kept, erased);
  }

  private void adopt(
      int partition, ReplicaSet set, List<PartitionReplica> kept, List<Integer> erased) {
    PartitionReplica replica = held.get(partition);
    long since = set.since(self);
    boolean erases = rules.contains(Rule.ERASE_ON_ENTRY);
    if (replica == null || erases && since > replica.epoch()) {
      kept.add(PartitionReplica.entering(partition, set.epoch()));

      if (erases && since > FIRST_EPOCH) {
        erased.add(partition);
      }
    } else if (set.epoch() > replica.epoch()) {
      kept.add(replica.in(set.epoch()));
    }
  }

  /// The replica of a partition, if there is one.
  public Optional<PartitionReplica> of(int partition) {
    return Optional.ofNullable(held.get(partition));
  }

  /// The partitions that have a replica here, as a set that the caller may change.
  public BitSet held() {
    return (BitSet) partitions.clone();
  }

  /// Notes that something of a replica cannot be read. It may have been a promise or an accept that
  /// a quorum depends on, so the whole replica has no vote any more.
  ///
  /// @return whether that was not known yet
  public boolean damage(int partition) {
    return damaged.add(partition);
  }

  /// Whether something of a replica cannot be read.
  public boolean isDamaged(int partition) {
    return damaged.contains(partition);
  }

  /// The partitions whose replica here is damaged.
  public SortedSet<Integer> damaged() {
    return Collections.unmodifiableSortedSet(damaged);
  }

  /// Whether a register here has a record from before its partition went on without this node.
  public boolean isOfBefore(int partition, Register ours) {
    return directory.replicaSet(partition).filter(set -> isOfBefore(set, ours)).isPresent();
  }

  private boolean isOfBefore(ReplicaSet set, Register ours) {
    return set.isAbsent(self)
        && ours.record().isPresent()
        && ours.accepted().epoch() < set.forced();
  }

  /// Whether a register here is newer than a record although its ballot is lower. That is so if the
  /// partition went on without this node, and the others accepted an older record again since then:
  /// to repair it, not to change it. Only the versions tell which of the two was written later.
  ///
  /// @param wallMillis the time, milliseconds since 1970. Of two records that no client sees, none
  ///   counts as newer
  public boolean isNewer(int partition, Register ours, Record theirs, long wallMillis) {
    return directory
        .replicaSet(partition)
        .filter(set -> isOfBefore(set, ours))
        .filter(set -> theirs.version().ballot().epoch() < set.forced())
        .flatMap(_ -> ours.record())
        .filter(record -> record.version().compareTo(theirs.version()) > 0)
        .filter(record -> record.visibleAt(wallMillis) || theirs.visibleAt(wallMillis))
        .isPresent();
  }

  /// Whether a value here would be lost if a record replaced it: the partition went on without this
  /// node, and the record's writer did not know the value. A record that was accepted again has a
  /// lower version than its place in the order, so its accepted ballot counts, too.
  ///
  /// @param wallMillis the time, milliseconds since 1970
  public boolean isUnknownTo(int partition, Register ours, Record theirs, long wallMillis) {
    if (theirs.base().isEmpty() || !rules.contains(Rule.KEEP_OTHER_VERSIONS)) {
      return false;
    }
    Version base = theirs.base().get();
    return directory
        .replicaSet(partition)
        .filter(set -> set.isAbsent(self))
        .flatMap(set -> ours.record().filter(r -> r.version().ballot().epoch() < set.forced()))
        .filter(record -> !record.version().equals(base))
        .filter(r -> r.version().compareTo(base) > 0 || ours.accepted().above(base.ballot()))
        .filter(record -> !record.value().equals(theirs.value()))
        .filter(record -> record.visibleAt(wallMillis))
        .isPresent();
  }

  /// At or below this ballot nothing is promised or accepted.
  public Ballot floor(int partition) {
    PartitionReplica replica = held.get(partition);
    return replica == null ? Ballot.ZERO : replica.floor();
  }

  /// Raises a floor.
  public PartitionReplica raise(int partition, Ballot ballot) {
    return held.computeIfPresent(partition, (_, replica) -> replica.raised(ballot));
  }

  /// Forgets a replica.
  public void drop(int partition) {
    held.remove(partition);
    partitions.clear(partition);
    damaged.remove(partition);
  }

  /// This node's epoch for a key's partition; 0 if it does not vote for it, cannot because its
  /// replica is damaged, or if the key is not of that partition at all.
  long votingEpoch(KeyLocation location) {
    Optional<ReplicaSet> voters = directory.replicaSet(location.partition());
    boolean votes =
        voters.isPresent()
            && voters.get().contains(self)
            && !isDamaged(location.partition())
            && directory.partitionOf(location.key()) == location.partition();
    return votes ? voters.get().epoch() : 0;
  }

  /// Whether this node votes for a settled key, in any epoch.
  boolean votesFor(Settled settled) {
    return votingEpoch(new KeyLocation(settled.key(), settled.partition(), 0)) != 0;
  }
}
