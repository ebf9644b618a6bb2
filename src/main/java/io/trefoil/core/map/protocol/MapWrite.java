package io.trefoil.core.map.protocol;

import io.trefoil.core.map.protocol.MapMessage.StoreProgress;
import io.trefoil.core.model.Address;
import io.trefoil.core.model.ClusterVersion;
import io.trefoil.core.model.NodeId;
import java.util.Optional;

/// What the map machine writes to disk.
public sealed interface MapWrite {

  /// The request id of writes that nobody waits for.
  long NOBODY_WAITS = 0;

  /// The [ClusterVersion] that a build must understand to read this write. The data folder records
  /// it before the write is made, and an older build then refuses the folder. Otherwise that build
  /// would drop the fields that it does not know, and propose or use a map that nobody has decided.
  default int version() {
    Optional<ClusterMap> content =
        switch (this) {
          case GenesisVote vote -> vote.proposal();
          case CouncilVote vote -> vote.proposal();
          case Adopted(ClusterMap map) -> Optional.of(map);
          case Remembered _, Forgotten _, Confirmed _, Voided _ -> Optional.empty();
        };
    return content.map(ClusterMap::version).orElse(ClusterVersion.OLDEST);
  }

  /// A seed's vote on the first map.
  ///
  /// @param promised the highest ballot promised
  /// @param accepted the ballot of `proposal`
  record GenesisVote(MapBallot promised, MapBallot accepted, Optional<ClusterMap> proposal)
      implements MapWrite {

    /// Nothing promised yet.
    public static final GenesisVote NONE =
        new GenesisVote(MapBallot.ZERO, MapBallot.ZERO, Optional.empty());
  }

  /// A council member's vote on a later map. It replaces the previous one, and is void as soon as a
  /// map of its epoch is in force.
  ///
  /// @param epoch the epoch of the map to be decided
  /// @param promised the highest promised ballot
  /// @param accepted the ballot of `proposal`
  record CouncilVote(
      long epoch, MapBallot promised, MapBallot accepted, Optional<ClusterMap> proposal)
      implements MapWrite {

    /// Nothing promised yet, for any map.
    public static final CouncilVote NONE = none(0);

    /// No vote yet on the map of this epoch.
    public static CouncilVote none(long epoch) {
      return new CouncilVote(epoch, MapBallot.ZERO, MapBallot.ZERO, Optional.empty());
    }
  }

  /// How far another node's store had come, as a council member remembers it.
  ///
  /// @param address where the node reported from
  record Remembered(NodeId node, Address address, StoreProgress progress) implements MapWrite {}

  /// A council member no longer remembers another node's store.
  record Forgotten(NodeId node) implements MapWrite {}

  /// The council has found that the disk of this process is no earlier copy.
  record Confirmed() implements MapWrite {}

  /// The content of the store is void. The next start has an empty store and a new identity.
  record Voided() implements MapWrite {}

  /// The map that this node uses.
  record Adopted(ClusterMap map) implements MapWrite {}
}
