package io.trefoil.core.register.ingest;

import io.trefoil.core.model.HiddenKeys;
import io.trefoil.core.model.IdempotencyRow;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Register;
import io.trefoil.core.register.protocol.LocalReplicas;
import io.trefoil.core.register.protocol.PartitionReplica;
import io.trefoil.core.register.protocol.RegisterWrite;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Knows without the disk for which keys this node has never had a register.
///
/// A replica that has been empty in this run has a *mark*: the highest key that was written to it
/// since, by a promise or a record. A mark outlives the removal of tombstones. Marks are kept only
/// until the cluster is open.
final class Marks implements LocalReplicas.WriteListener {

  private final Map<Integer, Key> marks = new LinkedHashMap<>();

  /// The replicas from an earlier run. They may have held any key.
  private final BitSet inherited = new BitSet();

  private long writes;
  private boolean isOpen;

  Marks(List<PartitionReplica> recovered) {
    recovered.forEach(replica -> inherited.set(replica.partition()));
  }

  /// Whether all registers are of clients' keys above the marks, and ascend in each partition.
  boolean areNew(List<RegisterWrite.Changed> registers) {
    Map<Integer, Key> earlier = new LinkedHashMap<>();
    for (RegisterWrite.Changed each : registers) {
      Key mark = earlier.getOrDefault(each.partition(), marks.get(each.partition()));
      if (inherited.get(each.partition())
          || !isOfClients(each.key())
          || mark != null && mark.compareTo(each.key()) >= 0) {
        return false;
      }
      earlier.put(each.partition(), each.key());
    }
    return true;
  }

  /// Whether the replicas have had exactly so many writes of clients' keys, in all runs.
  boolean hasOnly(long known) {
    return inherited.isEmpty() && writes == known;
  }

  /// The cluster is open, so no page will be taken any more.
  void opened() {
    isOpen = true;
    marks.clear();
  }

  /// Nodes write the other keys for themselves, also in a closed cluster.
  private static boolean isOfClients(Key key) {
    return !HiddenKeys.contains(key) && !IdempotencyRow.isRow(key);
  }

  @Override
  public void writeBegan(int partition, Key key, Register before, Register after) {
    if (!isOpen && isOfClients(key)) {
      writes++;
      marks.merge(partition, key, (mark, next) -> next.compareTo(mark) > 0 ? next : mark);
    }
  }

  @Override
  public void writeEnded(int partition) {
    // The mark has risen when the write began.
  }

  @Override
  public void erased(int partition) {
    marks.remove(partition);
    inherited.clear(partition);
  }
}
