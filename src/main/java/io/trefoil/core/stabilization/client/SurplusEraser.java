package io.trefoil.core.stabilization.client;

import io.trefoil.core.register.protocol.LocalCopies;
import io.trefoil.core.stabilization.copy.PartitionScanner;
import io.trefoil.core.stabilization.copy.SyncTable;
import io.trefoil.core.stabilization.protocol.StabilizationTurn;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;

/// Erases surplus copies, a few at a time. The disk reads a copy to erase it, and the writes of
/// clients wait behind that (decision 0044).
public final class SurplusEraser {

  /// No further erasure begins while the disk has the work of so many keys to do.
  private static final int MOST_KEYS = 1_000;

  /// An erasure counts as so many keys more. The keys of a copy are unknown after a restart.
  private static final int KEYS_PER_ERASURE = 32;

  /// So many bytes of a copy count as one key more.
  private static final int BYTES_PER_KEY = 4 << 10;

  private final LocalCopies local;
  private final SyncTable table;
  private final PartitionScanner scanner;
  private final ClientPriority priority;
  private final Queue<Integer> allowed = new ArrayDeque<>();

  /// The work of each erasure that is not durable yet, in keys, by ticket.
  private final Map<Long, Long> erasing = new LinkedHashMap<>();

  /// An eraser that may not erase anything yet.
  public SurplusEraser(
      LocalCopies local, SyncTable table, PartitionScanner scanner, ClientPriority priority) {
    this.local = local;
    this.table = table;
    this.scanner = scanner;
    this.priority = priority;
  }

  /// Replaces the partitions whose copies may be erased. Those that this node votes for, or does
  /// not hold, are left out.
  public void allow(List<Integer> partitions) {
    allowed.clear();
    if (partitions.isEmpty()) {
      return;
    }
    BitSet held = local.held();
    partitions.stream()
        .filter(partition -> held.get(partition) && table.find(partition).isEmpty())
        .forEach(allowed::add);
  }

  /// Another map came into force. It may need the copies again, so the council must answer anew.
  public void mapAdopted() {
    allowed.clear();
  }

  /// A write is durable; it may be an erasure.
  public void persisted(long ticket) {
    erasing.remove(ticket);
  }

  /// Begins as many erasures as allowed.
  public void fill(StabilizationTurn turn) {
    while (!allowed.isEmpty() && hasRoom() && !priority.mustWait(turn)) {
      long ticket = scanner.ticket();
      int partition = allowed.remove();
      long keys = local.keys(partition);
      long bytes = local.bytes(partition);
      local.drop(partition, ticket);
      erasing.put(ticket, KEYS_PER_ERASURE + keys + bytes / BYTES_PER_KEY);
      priority.read(keys, bytes);
    }
  }

  private boolean hasRoom() {
    return erasing.values().stream().mapToLong(Long::longValue).sum() < MOST_KEYS;
  }
}
