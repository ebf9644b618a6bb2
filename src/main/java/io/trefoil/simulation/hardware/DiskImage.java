package io.trefoil.simulation.hardware;

import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.MapWrite;
import io.trefoil.core.map.protocol.MapWrite.CouncilVote;
import io.trefoil.core.map.protocol.MapWrite.GenesisVote;
import io.trefoil.core.map.protocol.PersistedVotes;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.table.HeldKey;
import io.trefoil.core.model.table.LogHead;
import io.trefoil.core.model.table.LogRow;
import io.trefoil.core.model.table.RegisterTable;
import io.trefoil.core.model.table.StoredLog;
import io.trefoil.core.model.table.ViewWrite;
import io.trefoil.core.node.Write;
import io.trefoil.core.node.WriteCounter;
import io.trefoil.core.register.protocol.PartitionReplica;
import io.trefoil.core.register.protocol.RegisterWrite;
import io.trefoil.core.stabilization.protocol.SavedReplicas;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/// The content of a data directory after some number of writes.
final class DiskImage {

  private final RegisterTable registers;
  private final NavigableMap<Integer, PartitionReplica> replicas = new TreeMap<>();
  private final NavigableMap<NodeId, MapWrite.Remembered> stores = new TreeMap<>();
  private final NavigableMap<Long, HeldKey> log = new TreeMap<>();
  private final List<RegisterTable> setAside = new ArrayList<>();
  private GenesisVote genesisVote = GenesisVote.NONE;
  private CouncilVote councilVote = CouncilVote.NONE;
  private WriteCounter writes = new WriteCounter(0);
  private boolean isVoid;
  private LogHead logHead = LogHead.NONE;
  private Optional<SavedReplicas> saved = Optional.empty();
  private Optional<ClusterMap> map = Optional.empty();

  DiskImage() {
    this(new RegisterTable());
  }

  private DiskImage(RegisterTable registers) {
    this.registers = registers;
  }

  /// An independent copy.
  DiskImage copy() {
    var other = new DiskImage(registers.copy());
    other.replicas.putAll(replicas);
    other.stores.putAll(stores);
    other.setAside.addAll(setAside);
    other.genesisVote = genesisVote;
    other.councilVote = councilVote;
    other.writes = new WriteCounter(writes.counted());
    other.isVoid = isVoid;
    other.map = map;
    other.saved = saved;
    other.logHead = logHead;
    other.log.putAll(log);
    return other;
  }

  PersistedVotes votes() {
    return new PersistedVotes(genesisVote, councilVote, List.copyOf(stores.values()));
  }

  Optional<ClusterMap> map() {
    return map;
  }

  List<PartitionReplica> replicas() {
    return List.copyOf(replicas.values());
  }

  Optional<SavedReplicas> saved() {
    return saved;
  }

  Optional<StoredLog> log() {
    var changes = log.tailMap(logHead.first(), true).values();
    return Optional.of(new StoredLog(logHead, new ArrayDeque<>(changes)))
        .filter(_ -> logHead.isKept());
  }

  /// The registers.
  RegisterTable registers() {
    return registers;
  }

  /// The copies of the registers that were set aside, the oldest first.
  List<RegisterTable> setAside() {
    return List.copyOf(setAside);
  }

  /// How many of its writes count.
  long writes() {
    return writes.counted();
  }

  /// A process starts.
  void begin() {
    writes = new WriteCounter(writes.counted());
  }

  /// Whether a node declared the content void.
  boolean isVoid() {
    return isVoid;
  }

  void write(Write write) {
    writes.add(write);
    switch (write) {
      case Write.OfRegister(RegisterWrite change) -> write(change);
      case Write.OfView(ViewWrite.Freeze(long part)) -> registers.freeze(part);
      case Write.OfView(ViewWrite.Discard(long part)) -> registers.discard(part);
      case Write.OfLog(LogHead head) -> {
        logHead = head;
        log.tailMap(head.end(), false).clear();
      }
      case Write.AtStop(SavedReplicas last) -> saved = Optional.of(last);
      case Write.OfMap(GenesisVote vote) -> genesisVote = vote;
      case Write.OfMap(CouncilVote vote) -> councilVote = vote;
      case Write.OfMap(MapWrite.Remembered store) -> stores.put(store.node(), store);
      case Write.OfMap(MapWrite.Forgotten(NodeId node)) -> stores.remove(node);
      case Write.OfMap(MapWrite.Confirmed _) -> {
        // The write counter has handled it.
      }
      case Write.OfMap(MapWrite.Voided _) -> isVoid = true;
      case Write.OfMap(MapWrite.Adopted(ClusterMap newMap)) -> map = Optional.of(newMap);
    }
  }

  private void append(LogRow row) {
    logHead = logHead.after(row);
    log.put(row.number(), row.change());
    log.headMap(row.first()).clear();
  }

  private void write(RegisterWrite write) {
    switch (write) {
      case RegisterWrite.Changed(int partition, Key key, _, Register register, var row) -> {
        registers.put(partition, key, register);
        row.ifPresent(this::append);
      }
      case RegisterWrite.Collected(PartitionReplica replica, Key key, _) -> {
        registers.remove(replica.partition(), key);
        replicas.put(replica.partition(), replica);
      }
      case RegisterWrite.Page(var all) -> all.forEach(this::write);
      case RegisterWrite.Unlisted(_, Key key) -> registers.unlist(key);
      case RegisterWrite.SetAside _ -> setAside.add(registers.copy());
      case RegisterWrite.ReplicasChanged(var kept, var erased) -> {
        erased.forEach(registers::erase);
        erased.forEach(replicas::remove);
        kept.forEach(replica -> replicas.put(replica.partition(), replica));
      }
    }
  }
}
