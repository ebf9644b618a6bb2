package io.trefoil.core.model.table;

import io.trefoil.core.model.NodeId;
import java.util.BitSet;
import java.util.List;
import java.util.stream.Stream;

/// The partitions that a partial listing has left out, because they had no quorum.
///
/// @param partitions their numbers. The set must not be modified
/// @param total the number of partitions in the cluster; 0 if nothing was left out
/// @param missing the voters of these partitions that are down
public record Unavailable(BitSet partitions, int total, List<NodeId> missing) {

  /// Nothing was left out.
  public static final Unavailable NONE = new Unavailable(new BitSet(), 0, List.of());

  /// Whether nothing was left out.
  public boolean isEmpty() {
    return partitions.isEmpty();
  }

  /// The union of what two pages of a listing have left out.
  public Unavailable plus(Unavailable other) {
    var both = (BitSet) partitions.clone();
    both.or(other.partitions);
    List<NodeId> nodes =
        Stream.concat(missing.stream(), other.missing.stream()).distinct().toList();
    return new Unavailable(both, Math.max(total, other.total), nodes);
  }
}
