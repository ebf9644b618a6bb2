package io.trefoil.runtime.settings;

import io.trefoil.core.map.protocol.ClusterMap;
import java.util.Optional;

/// The setting for the number of replicas. It counts when a cluster is founded. Later only an admin
/// command changes the number, so that a node with an old setting neither erases replicas nor fails
/// to start.
public final class Replication {

  /// The setting's name.
  public static final String KEY = "trefoil.cluster.replication";

  private Replication() {}

  /// Why a number is impossible, as the words that follow its name; empty if it is possible.
  public static Optional<String> refusalOf(int replicas) {
    return ClusterMap.refusalOf(replicas).map(reason -> "is " + replicas + "; " + reason);
  }

  /// A warning if the setting differs from the map.
  public static Optional<String> difference(int replicas, ClusterMap map) {
    return replicas == map.replication()
        ? Optional.empty()
        : Optional.of(
            ("%s is %d, but the cluster keeps %d replicas, and this node follows it. Correct the"
                    + " setting, or change the cluster with 'trefoil replication %d'.")
                .formatted(KEY, replicas, map.replication(), replicas));
  }
}
