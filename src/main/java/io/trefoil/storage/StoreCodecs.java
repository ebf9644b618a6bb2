package io.trefoil.storage;

import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.MapWrite.CouncilVote;
import io.trefoil.core.map.protocol.MapWrite.GenesisVote;
import io.trefoil.core.map.protocol.MapWrite.Remembered;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.table.HeldKey;
import io.trefoil.core.register.protocol.PartitionReplica;
import io.trefoil.core.stabilization.protocol.SavedReplicas;
import java.util.function.Function;

/// Converts a node's state to bytes and back. The store gets these codecs from outside and knows no
/// encoding itself.
///
/// @param registers the state of one key on a replica
/// @param votes a seed's vote on the first map
/// @param councilVotes a council member's vote on the next map
/// @param maps the cluster map
/// @param replicas the state of a replica as a whole
/// @param stores how far another node's store had come
/// @param saved what a clean stop saves
/// @param changes an entry of the change log
public record StoreCodecs(
    Codec<Register> registers,
    Codec<GenesisVote> votes,
    Codec<CouncilVote> councilVotes,
    Codec<ClusterMap> maps,
    Codec<PartitionReplica> replicas,
    Codec<Remembered> stores,
    Codec<SavedReplicas> saved,
    Codec<HeldKey> changes) {

  /// The codec of one type.
  ///
  /// @param encode never fails
  /// @param decode throws [IllegalArgumentException] for bytes that `encode` did not make
  public record Codec<T>(Function<T, byte[]> encode, Function<byte[], T> decode) {}
}
