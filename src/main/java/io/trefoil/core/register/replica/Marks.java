package io.trefoil.core.register.replica;

import io.trefoil.core.model.HiddenKeys;
import io.trefoil.core.model.IdempotencyRow;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Register;
import io.trefoil.core.register.protocol.ClusterDirectory;
import io.trefoil.core.register.protocol.LocalReplicas;
import io.trefoil.core.register.protocol.PartitionReplica;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Knows without the disk for which keys a replica has never had a register. Such keys can be
/// written [a page at a time][RegisterStore#ingest].
///
/// A replica that has been empty in this run has a *mark*: the highest key that was written to it
/// since, by a promise or a record. A mark outlives the removal of tombstones. It is kept only
/// while pages may come: in a closed cluster, or while the partition moves.
public final class Marks implements LocalReplicas.WriteListener {

  private final Map<Integer, Key> marks = new LinkedHashMap<>();

  /// The replicas that may have held any key.
  private final BitSet unmarked = new BitSet();

  private long writes;

  /// @param recovered the replicas that were on the disk at the start
  public Marks(List<PartitionReplica> recovered) {
    recovered.forEach(replica -> unmarked.set(replica.partition()));
  }

  /// Whether a key is a client's, and certainly has never had a register here.
  public boolean isNew(int partition, Key key) {
    Key mark = marks.get(partition);
    return isTracked(partition, key) && (mark == null || key.compareTo(mark) > 0);
  }

  /// Whether the replicas have had exactly so many writes of clients' keys, in all runs.
  public boolean hasOnly(long known) {
    return unmarked.isEmpty() && writes == known;
  }

  /// Gives up the marks that no page will need. Call this for every map, after its erasures.
  public void mapAdopted(ClusterDirectory directory) {
    int partitions = directory.isClosed() ? 0 : directory.partitions();
    for (int partition = 0; partition < partitions; partition++) {
      if (!directory.replicaSet(partition).orElseThrow().isMoving()) {
        unmarked.set(partition);
        marks.remove(partition);
      }
    }
  }

  /// Nodes write hidden keys and rows for themselves at any time. These would raise the mark above
  /// most other keys.
  private boolean isTracked(int partition, Key key) {
    return !unmarked.get(partition) && !HiddenKeys.contains(key) && !IdempotencyRow.isRow(key);
  }

  @Override
  public void writeBegan(int partition, Key key, Register before, Register after) {
    if (isTracked(partition, key)) {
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
    unmarked.clear(partition);
  }
}
