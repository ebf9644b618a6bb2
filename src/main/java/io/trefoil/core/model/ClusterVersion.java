package io.trefoil.core.model;

/// The versions of the protocol between nodes, and of what nodes keep on disk. A cluster has one
/// version, which is in its map (docs/internals/map.md#the-clusters-version). A node uses only what
/// that version allows, so that it works with the nodes of the release before.
///
/// | version | adds |
/// | --- | --- |
/// | 12 | everything that release 84df5d27 has |
/// | 13 | the version itself, and closed clusters, both in the cluster map |
/// | 14 | every node votes only with a lease; the members' machines, the decommissioned nodes and the cluster's descent, in the map; the refusal of a restore's late writes; an overwrite without a prepare at other voters; a restore by pages, summaries for counts, and digests of snapshots |
///
/// CONTRIBUTING.md says how to add a version, and when to remove one.
public final class ClusterVersion {

  /// The oldest version that this build can use. A node without a map uses it.
  public static final int OLDEST = 12;

  /// The newest version that this build understands.
  public static final int NEWEST = 14;

  /// The version from which a restore, a backup and a count work on many keys at a time.
  public static final int BULK = 14;

  private ClusterVersion() {}

  /// Whether this build can work in a cluster of this version.
  public static boolean isSupported(int version) {
    return version >= OLDEST && version <= NEWEST;
  }
}
