package io.trefoil.simulation.hardware;

import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.MapWrite;
import io.trefoil.core.model.ClusterVersion;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.table.KeyScope;
import io.trefoil.core.model.table.ScanPage;
import io.trefoil.core.model.table.Selection;
import io.trefoil.core.node.RecoveredState;
import io.trefoil.core.node.Write;
import io.trefoil.core.register.protocol.RegisterWrite;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/// One host's data directory. Writes become durable in the order in which they were made. A crash
/// keeps the durable ones and possibly some of the next ones in order, as real disks do: a log is
/// read up to the first torn entry, which is dropped.
///
/// Whole partitions may become unreadable later. Checksums detect that, so wrong data is never
/// read.
public final class VirtualDisk {

  private final NodeId id;
  private final Deque<Write> pending = new ArrayDeque<>();
  private final SortedSet<Integer> unreadable = new TreeSet<>();
  private final SortedSet<Integer> damaged = new TreeSet<>();
  private DiskImage durable = new DiskImage();
  private DiskImage latest = new DiskImage();
  private long runs;
  private int version = ClusterVersion.OLDEST;

  /// An empty directory.
  ///
  /// @param id the identity drawn for it
  public VirtualDisk(NodeId id) {
    this.id = id;
  }

  /// An independent copy of what is durable.
  public VirtualDisk copy() {
    var copy = new VirtualDisk(id);
    copy.durable = durable.copy();
    copy.latest = durable.copy();
    copy.unreadable.addAll(unreadable);
    copy.damaged.addAll(damaged);
    copy.runs = runs;
    copy.version = version;
    return copy;
  }

  /// The identity stored in this directory.
  public NodeId id() {
    return id;
  }

  /// How often a process started on it.
  public long runs() {
    return runs;
  }

  /// The cluster version that a release must understand to start on it.
  public int version() {
    return version;
  }

  /// How many of its durable writes count.
  public long writes() {
    return durable.writes();
  }

  /// How many writes another node's disk held, as far as this node remembers; 0 if it does not.
  public long writesOf(NodeId node) {
    return durable.votes().stores().stream()
        .filter(store -> store.node().equals(node))
        .mapToLong(store -> store.progress().writes())
        .findFirst()
        .orElse(0);
  }

  /// Whether the node declared the content void, so that its next start is that of a new node.
  public boolean isVoid() {
    return durable.isVoid();
  }

  /// The number of durable keys.
  public int keys() {
    return durable.registers().size();
  }

  /// A register with its durable writes.
  public Register durable(int partition, Key key) {
    return durable.registers().get(partition, key);
  }

  /// The registers of a partition with all writes made so far, durable or not, in key order.
  public NavigableMap<Key, Register> latest(int partition) {
    return latest.registers().partition(partition);
  }

  /// The durable map, if there is one.
  public Optional<ClusterMap> map() {
    return durable.map();
  }

  /// A register with all writes made so far, durable or not.
  public Register latest(int partition, Key key) {
    return latest.registers().get(partition, key);
  }

  /// A page of the durable registers. Over several partitions, the damaged ones are left out.
  public ScanPage scan(Selection selection, int maxBytes) {
    return durable.registers().page(selection, damaged, maxBytes);
  }

  /// The state that a new process recovers. Counts the start.
  public RecoveredState recover() {
    durable.begin();
    return new RecoveredState(
        id,
        ++runs,
        durable.writes(),
        true,
        durable.votes(),
        durable.map(),
        durable.replicas(),
        List.copyOf(damaged),
        durable.saved(),
        durable.log());
  }

  /// Makes some partitions that have keys unreadable, chosen at random.
  public void decay(RandomGenerator random) {
    durable.registers().occupied().stream()
        .filter(_ -> random.nextBoolean())
        .forEach(unreadable::add);
  }

  /// The partition because of which a page cannot be read, if there is one. It is then marked as
  /// damaged.
  public Optional<Integer> damageIn(Selection selection) {
    Optional<Integer> found =
        switch (selection) {
          case Selection.OfKeys(_, var keys) when keys.isEmpty() -> Optional.empty();
          case Selection.Sizes _ -> Optional.empty();
          case Selection.InPartition part ->
              Optional.of(part.partition()).filter(unreadable::contains);
          case Selection.ByKey(KeyScope.OfPartition(int partition), _, _) ->
              Optional.of(partition).filter(unreadable::contains);
          case Selection.ByKey _, Selection.ByExpiry _ ->
              unreadable.stream().filter(each -> !damaged.contains(each)).findFirst();
        };
    found.ifPresent(damaged::add);
    return found;
  }

  /// Whether a partition's registers cannot be read. It is not marked as damaged yet: the node is
  /// told later, and would take a page that lacks them for complete.
  public boolean isUnreadable(int partition) {
    return unreadable.contains(partition);
  }

  /// A key's register in each copy that was set aside, the oldest first.
  public List<Register> setAside(int partition, Key key) {
    return durable.setAside().stream().map(copy -> copy.get(partition, key)).toList();
  }

  /// Adds a write, which [#sync] makes durable. An erased partition is readable again.
  public void write(Write write) {
    if (write instanceof Write.OfMap(MapWrite ofMap)) {
      version = Math.max(version, ofMap.version());
    }
    pending.add(write);
    latest.write(write);
    if (write instanceof Write.OfRegister(RegisterWrite.ReplicasChanged(_, var erased))) {
      erased.forEach(unreadable::remove);
      erased.forEach(damaged::remove);
    }
  }

  /// Makes the oldest pending write durable.
  public void sync() {
    durable.write(pending.remove());
  }

  /// Loses the pending writes, except possibly the first ones.
  public void crash(RandomGenerator random) {
    for (int kept = random.nextInt(pending.size() + 1); kept > 0; kept--) {
      sync();
    }
    pending.clear();
    latest = durable.copy();
  }
}
