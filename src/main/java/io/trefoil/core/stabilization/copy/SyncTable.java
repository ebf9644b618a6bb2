package io.trefoil.core.stabilization.copy;

import io.trefoil.core.machine.Rule;
import io.trefoil.core.map.protocol.ReplicaReport;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.StoredRegister;
import io.trefoil.core.register.protocol.ClusterDirectory;
import io.trefoil.core.register.protocol.KeyTotals;
import io.trefoil.core.register.protocol.LocalReplicas;
import io.trefoil.core.register.protocol.ReplicaChecksums;
import io.trefoil.core.register.protocol.ReplicaChecksums.Checksum;
import io.trefoil.core.ring.ReplicaSet;
import io.trefoil.core.stabilization.protocol.BucketSums;
import io.trefoil.core.stabilization.protocol.SavedReplicas;
import io.trefoil.core.stabilization.protocol.StabilizationMessage.Fingerprint;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The [SyncState] of every partition that this node votes for, together with the checksums of the
/// replicas ([KeptSums]). It follows the map, and produces the reports for the council.
public final class SyncTable {

  /// The maximum number of suspects that a clean stop saves. They occupy memory for the whole of
  /// the next run.
  private static final int MAX_SAVED_KEYS = 65_536;

  private final NodeId self;
  private final ClusterDirectory directory;
  private final LocalReplicas local;
  private final Set<Rule> rules;
  private final Map<Integer, SyncState> replicas = new LinkedHashMap<>();

  private final KeptSums kept = new KeptSums();

  /// The partitions that this node votes for.
  private final BitSet voted = new BitSet();

  /// The partitions whose replica is not both complete and in sync. Reports are made several times
  /// a second, and this set lets them skip all other partitions.
  private final BitSet unfinished = new BitSet();

  /// The partitions whose checksums the previous run has saved, and that have not been complete
  /// since.
  private final BitSet restored = new BitSet();

  /// For each replica that was complete in an earlier epoch, the epoch in which this node had
  /// joined the replica set. If the node leaves and joins again, the entry no longer matches.
  private final Map<Integer, Long> completed = new LinkedHashMap<>();

  /// Whether the node already had a map when it started. If so, it may have missed writes while it
  /// was down, even if the partition is still in its first epoch.
  private final boolean hasReturned;

  public SyncTable(NodeId self, ClusterDirectory directory, LocalReplicas local, Set<Rule> rules) {
    this.self = self;
    this.directory = directory;
    this.local = local;
    this.rules = rules;
    this.hasReturned = directory.partitions() > 0;
    local.listen(kept);
  }

  /// The checksums of a replica, if they are known and all its writes are durable; otherwise empty.
  public Optional<BucketSums> sumsOf(SyncState state) {
    return kept.find(state.partition);
  }

  /// As [ReplicaChecksums#checksum].
  public Optional<Checksum> checksum(int partition) {
    return voted.get(partition) && !local.isDamaged(partition)
        ? kept.checksum(partition)
        : Optional.empty();
  }

  /// The fingerprint of a replica; empty if it is damaged, or if [#sumsOf] is empty.
  public Optional<Fingerprint> fingerprintOf(SyncState state) {
    int partition = state.partition;
    return sumsOf(state)
        .filter(_ -> !local.isDamaged(partition))
        .map(sums -> sums.fingerprint(local.floor(partition)))
        .map(hash -> new Fingerprint(partition, state.set.epoch(), hash));
  }

  /// Whether the partition is still in the epoch of this state.
  public boolean isCurrent(SyncState state) {
    return replicas.get(state.partition) == state;
  }

  /// Starts computing the checksums of a replica's present state, leaving out the keys in
  /// `without`. The caller reads [ReplicaDigest#rest] and passes each part to [#addToDigest].
  public ReplicaDigest beginDigest(SyncState state, List<Key> without) {
    return kept.begin(state.partition, without);
  }

  /// Adds a part that was read from disk to a digest. The same read serves to find orphans and, if
  /// it covers the whole replica, to correct the count of keys.
  ///
  /// @param last whether this part completes the digest
  public void addToDigest(ReplicaDigest digest, List<StoredRegister> registers, boolean last) {
    digest.read(registers);
    local.read(digest.partition, registers);
    if (last && kept.end(digest)) {
      local.counted(digest.partition, digest.keys, digest.bytes);
    }
  }

  /// The number of writes to a replica that have begun since this node started.
  public long writes(SyncState state) {
    return kept.writes(state.partition);
  }

  /// What a clean stop saves for each replica whose checksums are known. It includes writes that
  /// are not durable yet, which is safe because it is written after them.
  public List<SavedReplicas.Entry> save() {
    List<SavedReplicas.Entry> saved = new ArrayList<>();
    int room = MAX_SAVED_KEYS;
    for (SyncState state : replicas.values()) {
      int partition = state.partition;
      Optional<BucketSums> sums = kept.latest(partition);
      if (sums.isPresent()) {
        List<Key> suspects = local.suspects(partition).stream().limit(room).toList();
        room -= suspects.size();
        saved.add(
            new SavedReplicas.Entry(
                partition,
                state.set.epoch(),
                sums.get(),
                kept.loose(partition),
                kept.checksum(partition).orElseThrow().totals(),
                local.keys(partition),
                local.bytes(partition),
                suspects));
      }
    }
    return saved;
  }

  /// Takes over what the previous run saved for a replica. Call this before the first write.
  public void restore(SavedReplicas.Entry saved) {
    restored.set(saved.partition());
    kept.startWith(saved.partition(), saved.epoch(), saved.sums(), saved.loose(), saved.totals());
    local.counted(saved.partition(), saved.keys(), saved.bytes());
    local.suspect(saved.partition(), saved.suspects(), Long.MIN_VALUE);
  }

  /// How many restored replicas have not been complete in this run. Damaged ones do not count.
  public int catchingUp() {
    for (int p = restored.nextSetBit(0); p >= 0; p = restored.nextSetBit(p + 1)) {
      restored.set(p, voted.get(p) && !replicas.get(p).isComplete() && !local.isDamaged(p));
    }
    return restored.cardinality();
  }

  /// Discards the checksums of a replica, so that its next comparison reads the disk.
  public void forgetSums(SyncState state) {
    kept.forget(state.partition);
  }

  /// The state of a partition's replica; empty if this node does not vote for the partition.
  public Optional<SyncState> find(int partition) {
    return Optional.ofNullable(replicas.get(partition));
  }

  /// The state of a partition's replica; empty unless this node votes for the partition in exactly
  /// this epoch.
  public Optional<SyncState> find(int partition, long epoch) {
    return find(partition).filter(state -> state.set.epoch() == epoch);
  }

  /// The number of partitions that this node votes for.
  public int count() {
    return replicas.size();
  }

  /// The next partition after the given one that this node votes for, wrapping around at the end;
  /// empty if it votes for none.
  public Optional<SyncState> following(int partition) {
    int next = voted.nextSetBit(partition + 1);
    return find(next >= 0 ? next : voted.nextSetBit(0));
  }

  /// Brings the table in line with the current map. A partition whose epoch has changed gets a new
  /// state, in which nothing is synced.
  ///
  /// @return the partitions that changed, including those that this node no longer votes for. They
  ///   are sorted by this node's rank among their voters, so that the voters start with different
  ///   partitions. One comparison can then serve both of its nodes
  public List<Integer> refresh() {
    var changed = new ArrayList<Integer>();
    for (int partition = 0; partition < directory.partitions(); partition++) {
      Optional<ReplicaSet> set = directory.replicaSet(partition).filter(s -> s.contains(self));
      Optional<Long> epoch = set.map(ReplicaSet::epoch);
      if (!epoch.equals(find(partition).map(state -> state.set.epoch()))) {
        changed.add(partition);
        find(partition)
            .filter(this::wasComplete)
            .ifPresent(state -> completed.put(state.partition, state.set.since(self)));
        replicas.remove(partition);
        kept.enter(partition, epoch.orElse(0L));
        voted.set(partition, set.isPresent());
        int number = partition;
        set.ifPresent(voters -> replicas.put(number, newState(number, voters)));
      }
    }
    changed.sort(Comparator.comparingInt(this::rank));
    return changed;
  }

  /// Whether a replica has been complete at some time since this node joined the replica set, as
  /// far as this run knows. Until then, copied records are old data that fills the replica.
  /// Afterwards they are writes that this node missed, and watchers are told of them.
  public boolean wasComplete(int partition) {
    return find(partition).filter(this::wasComplete).isPresent();
  }

  private boolean wasComplete(SyncState state) {
    return isComplete(state)
        || !local.isDamaged(state.partition)
            && completed.getOrDefault(state.partition, 0L) == state.set.since(self);
  }

  /// The partitions that this node votes for and for which [#wasComplete] is false, in ascending
  /// order.
  public List<Integer> neverComplete() {
    return unfinishedOr(new BitSet()).stream()
        .filter(state -> !wasComplete(state))
        .map(state -> state.partition)
        .toList();
  }

  /// The state of all replicas, for the council.
  ///
  /// @param epoch the epoch of this node's map
  public ReplicaReport progress(long epoch) {
    List<Integer> behind = new ArrayList<>();
    List<Integer> rechecking = new ArrayList<>();
    List<Integer> unequal = new ArrayList<>();
    List<Integer> damaged = new ArrayList<>();
    BitSet overdue = local.overdue();
    for (SyncState state : unfinishedOr(overdue)) {
      if (!isComplete(state)) {
        behind.add(state.partition);
        if (wasComplete(state)) {
          rechecking.add(state.partition);
        }
      } else if (!isFullyReplicated(state, overdue)) {
        unequal.add(state.partition);
      }
      if (local.isDamaged(state.partition)) {
        damaged.add(state.partition);
      }
    }
    return new ReplicaReport(
        epoch, behind, rechecking, unequal, surplus(), damaged, local.keys(), local.bytes());
  }

  /// Whether a replica is [complete][SyncState#isComplete] and not damaged.
  public boolean isComplete(SyncState state) {
    return state.isComplete() && !local.isDamaged(state.partition);
  }

  /// Whether a replica is complete and in sync, and none of its keys has been pending for too long.
  /// As far as this node can tell, all voters then hold the same data.
  public boolean isFullyReplicated(SyncState state) {
    return isFullyReplicated(state, local.overdue());
  }

  private boolean isFullyReplicated(SyncState state, BitSet overdue) {
    return isComplete(state) && state.isInSync() && !overdue.get(state.partition);
  }

  /// The states of the partitions that are unfinished, damaged or in `others`, in ascending order.
  private List<SyncState> unfinishedOr(BitSet others) {
    BitSet wanted = (BitSet) unfinished.clone();
    wanted.or(others);
    local.damaged().forEach(wanted::set);
    wanted.and(voted);
    return wanted.stream().mapToObj(replicas::get).toList();
  }

  private int rank(int partition) {
    return find(partition).map(state -> state.set.all().indexOf(self)).orElse(0);
  }

  private List<Integer> surplus() {
    BitSet surplus = local.held();
    surplus.andNot(voted);
    return surplus.stream().boxed().toList();
  }

  private SyncState newState(int partition, ReplicaSet voters) {
    if (voters.epoch() == 1 && !hasReturned) {
      kept.startWith(partition, voters.epoch(), BucketSums.EMPTY, 0, KeyTotals.NONE);
      return SyncState.ofFounder(partition, voters, self, unfinished);
    }
    boolean trusted = !rules.contains(Rule.CATCH_UP_FIRST) && voters.old().contains(self);
    return new SyncState(partition, voters, self, trusted, unfinished);
  }
}
