package io.trefoil.core.stabilization.copy;

import io.trefoil.core.machine.Rule;
import io.trefoil.core.map.protocol.ReplicaReport;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.StoredRegister;
import io.trefoil.core.register.protocol.ClusterDirectory;
import io.trefoil.core.register.protocol.LocalReplicas;
import io.trefoil.core.ring.ReplicaSet;
import io.trefoil.core.stabilization.protocol.BucketSums;
import io.trefoil.core.stabilization.protocol.SavedReplicas;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The sync states of all partitions that this node votes for.
public final class SyncTable {

  /// How many suspects are saved. They take memory during all of the next run.
  private static final int MAX_SAVED_KEYS = 65_536;

  private final NodeId self;
  private final ClusterDirectory directory;
  private final LocalReplicas local;
  private final Set<Rule> rules;
  private final Map<Integer, SyncState> replicas = new LinkedHashMap<>();

  private final KeptSums kept = new KeptSums();

  /// The partitions of [#replicas].
  private final BitSet voted = new BitSet();

  /// Those whose replica is not both complete and in sync. Reports are made several times a second,
  /// and need not look at the others.
  private final BitSet unfinished = new BitSet();

  /// The epochs in which this node entered the replica sets of replicas that were complete.
  private final Map<Integer, Long> completed = new LinkedHashMap<>();

  /// Whether the node had a map when it started. Then others may have accepted what it lacks.
  private final boolean hasReturned;

  public SyncTable(NodeId self, ClusterDirectory directory, LocalReplicas local, Set<Rule> rules) {
    this.self = self;
    this.directory = directory;
    this.local = local;
    this.rules = rules;
    this.hasReturned = directory.partitions() > 0;
    local.listen(kept);
  }

  /// The sums of a replica, if they are known without reading it.
  public Optional<BucketSums> sumsOf(SyncState state) {
    return kept.find(state.partition);
  }

  /// Begins to find the sums that a replica has now, without some keys.
  public ReplicaDigest beginDigest(SyncState state, List<Key> without) {
    return kept.begin(state.partition, without);
  }

  /// Takes the next part of what a digest needs.
  ///
  /// @param last whether it is the last part
  public void addToDigest(ReplicaDigest digest, List<StoredRegister> registers, boolean last) {
    digest.read(registers);
    local.read(digest.partition, registers);
    if (last && kept.end(digest)) {
      local.counted(digest.partition, digest.keys, digest.bytes);
    }
  }

  /// How many writes of a replica have begun in this run.
  public long writes(SyncState state) {
    return kept.writes(state.partition);
  }

  /// What is known of the replicas once all writes so far are durable.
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
                local.keys(partition),
                local.bytes(partition),
                suspects));
      }
    }
    return saved;
  }

  /// Takes over what the last run knew of a replica. To be called before the first write.
  public void restore(SavedReplicas.Entry saved) {
    kept.startWith(saved.partition(), saved.epoch(), saved.sums(), saved.loose());
    local.counted(saved.partition(), saved.keys(), saved.bytes());
    local.suspect(saved.partition(), saved.suspects(), Long.MIN_VALUE);
  }

  /// Has a replica read from disk for its next comparison.
  public void forgetSums(SyncState state) {
    kept.forget(state.partition);
  }

  /// The state of a partition's replica, if this node votes for the partition.
  public Optional<SyncState> find(int partition) {
    return Optional.ofNullable(replicas.get(partition));
  }

  /// The same, only if the voters' epoch is that one.
  public Optional<SyncState> find(int partition, long epoch) {
    return find(partition).filter(state -> state.set.epoch() == epoch);
  }

  /// The number of partitions that this node votes for.
  public int count() {
    return replicas.size();
  }

  /// The first partition after a given one, or the first of all; empty if there is none.
  public Optional<SyncState> following(int partition) {
    int next = voted.nextSetBit(partition + 1);
    return find(next >= 0 ? next : voted.nextSetBit(0));
  }

  /// Follows the current map. Where the voters have changed, the state starts again from nothing.
  ///
  /// @return the partitions that changed, in the order in which to work on them: each voter begins
  ///   with those where the ring places it first, so that the voters start with different
  ///   partitions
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

  /// Whether a replica was complete at some time since this node entered the replica set, as far as
  /// this run knows. From then on, any record that the replica gets counts as a new change.
  public boolean wasComplete(int partition) {
    return find(partition).filter(this::wasComplete).isPresent();
  }

  private boolean wasComplete(SyncState state) {
    return isComplete(state)
        || !local.isDamaged(state.partition)
            && completed.getOrDefault(state.partition, 0L) == state.set.since(self);
  }

  /// The partitions that this node votes for, and whose replica was not complete yet.
  public List<Integer> neverComplete() {
    return unfinishedOr(new BitSet()).stream()
        .filter(state -> !wasComplete(state))
        .map(state -> state.partition)
        .toList();
  }

  /// The state of all replicas, for the council.
  public ReplicaReport progress(long epoch) {
    List<Integer> behind = new ArrayList<>();
    List<Integer> unequal = new ArrayList<>();
    List<Integer> damaged = new ArrayList<>();
    BitSet overdue = local.overdue();
    for (SyncState state : unfinishedOr(overdue)) {
      if (!isComplete(state)) {
        behind.add(state.partition);
      } else if (!isFullyReplicated(state, overdue)) {
        unequal.add(state.partition);
      }
      if (local.isDamaged(state.partition)) {
        damaged.add(state.partition);
      }
    }
    return new ReplicaReport(
        epoch, behind, unequal, surplus(), damaged, local.keys(), local.bytes());
  }

  /// The number of partitions that this node came to vote for after others did and has not copied
  /// completely.
  public int partitionsToCopy() {
    return (int)
        unfinishedOr(new BitSet()).stream()
            .filter(state -> state.set.since(self) > 1 && !isComplete(state))
            .count();
  }

  /// Whether a replica holds everything that was chosen before its epoch.
  public boolean isComplete(SyncState state) {
    return state.isComplete() && !local.isDamaged(state.partition);
  }

  /// Whether all voters hold equal replicas, as far as this node can tell.
  public boolean isFullyReplicated(SyncState state) {
    return isFullyReplicated(state, local.overdue());
  }

  private boolean isFullyReplicated(SyncState state, BitSet overdue) {
    return isComplete(state) && state.isInSync() && !overdue.get(state.partition);
  }

  /// The replicas that are unfinished, damaged, or of these partitions, in rising order.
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
      kept.startWith(partition, voters.epoch(), BucketSums.EMPTY, 0);
      return SyncState.ofFounder(partition, voters, self, unfinished);
    }
    boolean trusted = !rules.contains(Rule.CATCH_UP_FIRST) && voters.old().contains(self);
    return new SyncState(partition, voters, self, trusted, unfinished);
  }
}
