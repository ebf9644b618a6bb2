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
/// | 15 | staged locks; votes that a coordinator counts itself; sizes in the index, and counts and snapshots by the kept checksums |
///
/// CONTRIBUTING.md says how to add a version.
///
/// To remove the ways that a published release no longer needs:
///
/// - Set `OLDEST_RECEIVED` to that release's `OLDEST`, with which it marks the first packet of each
///   stream. The simulator has no streams, so only `TransportTest` and `bench/roll.py` notice a
///   mistake.
/// - Raise `OLDEST` to that release's `NEWEST`. Empty `NEWER_FIELDS`, and delete `packets.txt` and
///   `schema.txt` of the releases before it.
public final class ClusterVersion {

  /// The oldest version of a data directory, or of the map in it. It never rises: what users have
  /// stored opens in every later release.
  public static final int OLDEST_STORED = 12;

  /// The oldest version with which a received packet may be marked: the [#OLDEST] of the release
  /// before. That release puts it on the first packet of each stream, and on all packets of a node
  /// without a map.
  public static final int OLDEST_RECEIVED = 12;

  /// The oldest version that this build uses, also without a map or with an older one. It marks its
  /// packets and its data directory with at least this, so that releases which do not know this
  /// version refuse them.
  public static final int OLDEST = 14;

  /// The newest version that this build understands.
  public static final int NEWEST = 15;

  private ClusterVersion() {}

  /// Whether this build can read a data directory or a map of this version.
  public static boolean isReadable(int version) {
    return version >= OLDEST_STORED && version <= NEWEST;
  }
}
