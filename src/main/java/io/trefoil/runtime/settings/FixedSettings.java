package io.trefoil.runtime.settings;

import io.trefoil.core.map.protocol.ClusterMap;
import java.util.Optional;
import java.util.OptionalInt;

/// The settings that count only when a cluster is founded. The cluster map keeps them.
///
/// @param partitions `trefoil.cluster.partitions`; empty if it was not set
/// @param virtualNodes `trefoil.ring.virtual-nodes`; empty if it was not set
public record FixedSettings(OptionalInt partitions, OptionalInt virtualNodes) {

  static final String PARTITIONS = "trefoil.cluster.partitions";
  static final String VIRTUAL_NODES = "trefoil.ring.virtual-nodes";

  /// Why these settings contradict a cluster map, as a message; empty if they do not.
  public Optional<String> conflict(ClusterMap map) {
    return conflict(PARTITIONS, partitions, map.partitions().count())
        .or(() -> conflict(VIRTUAL_NODES, virtualNodes, map.virtualNodes()));
  }

  private static Optional<String> conflict(String key, OptionalInt given, int founded) {
    return given.isEmpty() || given.getAsInt() == founded
        ? Optional.empty()
        : Optional.of(
            "%s is %d, but the cluster was founded with %d, which cannot be changed"
                .formatted(key, given.getAsInt(), founded));
  }
}
