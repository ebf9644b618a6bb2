package io.trefoil.storage;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.table.RegisterTable;
import io.trefoil.core.model.table.ScanPage;
import io.trefoil.core.model.table.Selection;
import io.trefoil.core.model.table.ViewWrite;
import io.trefoil.core.node.RecoveredState;
import io.trefoil.core.node.Write;
import io.trefoil.core.register.protocol.RegisterWrite;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// Keeps everything in memory. Data and identity are lost together when the process ends. After a
/// restart the node is a new node, so it cannot vote without the memory of its earlier votes.
///
/// For use by one thread.
public final class MemoryStore implements Store {

  private final RecoveredState recoveredState;
  private final RegisterTable registers = new RegisterTable();

  /// An empty store with a new identity.
  ///
  /// @param random makes the identity; must not be predictable from another node's
  public MemoryStore(RandomGenerator random) {
    recoveredState = RecoveredState.fresh(drawId(random));
  }

  @Override
  public RecoveredState recovered() {
    return recoveredState;
  }

  @Override
  public void commit(List<Write> writes, boolean durable) {
    for (Write write : writes) {
      switch (write) {
        case Write.OfRegister(var change) -> keep(change);
        case Write.OfView(ViewWrite.Freeze(long part)) -> registers.freeze(part);
        case Write.OfView(ViewWrite.Discard(long part)) -> registers.discard(part);
        case Write.OfMap _, Write.AtStop _, Write.OfLog _ -> {
          // Only needed when a store is opened again, which never happens to this one.
        }
      }
    }
  }

  private void keep(RegisterWrite write) {
    switch (write) {
      case RegisterWrite.Changed(int partition, Key key, _, Register register, _) ->
          registers.put(partition, key, register);
      case RegisterWrite.Collected(var replica, Key key, _) ->
          registers.remove(replica.partition(), key);
      case RegisterWrite.Page(var all) -> all.forEach(this::keep);
      case RegisterWrite.Unlisted(_, Key key) -> registers.unlist(key);
      case RegisterWrite.SetAside _ -> {
        // A node without a disk has no place for it.
      }
      case RegisterWrite.ReplicasChanged(_, var erased) -> erased.forEach(registers::erase);
    }
  }

  @Override
  public void sync() {
    // Memory never survives a loss of power.
  }

  @Override
  public Register load(int partition, Key key) {
    return registers.get(partition, key);
  }

  @Override
  public Optional<Register> loadFromMemory(int partition, Key key) {
    return Optional.of(load(partition, key));
  }

  @Override
  public ScanPage scan(Selection selection, int maxBytes) {
    return registers.page(selection, Collections.emptySet(), maxBytes);
  }

  @Override
  public void leaveOut(int partition) {
    throw new IllegalStateException("memory is never damaged");
  }

  @Override
  public DiskSpace space() {
    return DiskSpace.UNLIMITED;
  }

  @Override
  public boolean blocks() {
    return false;
  }

  @Override
  public void close() {
    registers.clear();
  }

  /// A random id. Two nodes get the same one with a probability of 1 in 2^64.
  public static NodeId drawId(RandomGenerator random) {
    long bits = random.nextLong();
    return bits == NodeId.NONE.bits() ? drawId(random) : new NodeId(bits);
  }
}
