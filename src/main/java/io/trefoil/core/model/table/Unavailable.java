package io.trefoil.core.model.table;

import io.trefoil.core.model.NodeId;
import java.util.BitSet;
import java.util.List;
import java.util.stream.Stream;

/// What a partial listing lacks: all keys of some partitions.
///
/// @param partitions those without a quorum; must not be changed
/// @param total how many partitions there are; 0 if nothing is lacking
/// @param missing their voters that are down
public record Unavailable(BitSet partitions, int total, List<NodeId> missing) {

  /// That of a complete listing.
  public static final Unavailable NONE = new Unavailable(new BitSet(), 0, List.of());

  /// Whether nothing is lacking.
  public boolean isEmpty() {
    return partitions.isEmpty();
  }

  /// What either of two parts of a listing lacks.
  public Unavailable plus(Unavailable other) {
    var both = (BitSet) partitions.clone();
    both.or(other.partitions);
    List<NodeId> nodes =
        Stream.concat(missing.stream(), other.missing.stream()).distinct().toList();
    return new Unavailable(both, Math.max(total, other.total), nodes);
  }
}
