package io.trefoil.wire.codec.map;

import static io.trefoil.wire.codec.UndecodableException.unless;

import io.trefoil.core.model.NodeId;
import io.trefoil.core.ring.ReplicaSet;
import io.trefoil.wire.codec.UndecodableException;
import io.trefoil.wire.codec.WireLimits;
import io.trefoil.wire.proto.MapProto;
import io.trefoil.wire.proto.MapProto.ClusterMap.EpochRun;
import java.util.ArrayList;
import java.util.List;

/// Decodes what [ReplicaSetsWriter] encoded. It checks all counts before it allocates anything, so
/// that a small packet cannot use much memory.
final class ReplicaSetsReader {

  private final MapProto.ClusterMap wire;
  private final List<NodeId> ids;
  private final int partitions;
  private final int votersEach;
  private int nextVoter;
  private int nextSet;

  /// A reader for a map's replica sets.
  ///
  /// @param ids the members, in the order of the map's list
  ReplicaSetsReader(MapProto.ClusterMap wire, List<NodeId> ids) {
    this.wire = wire;
    this.ids = ids;
    this.partitions = wire.getPartitions();
    this.votersEach = wire.getVotersEach();
  }

  List<ReplicaSet> read() throws UndecodableException {
    unless(votersEach >= 1 && votersEach <= WireLimits.VOTERS, "voters");
    long plain = (long) partitions - wire.getReplicaSetsCount();
    unless(wire.getVotersCount() == plain * votersEach, "voters");
    var sets = new ArrayList<ReplicaSet>(partitions);
    for (EpochRun run : wire.getEpochsList()) {
      unless(run.getEpoch() > 0 && run.getEpoch() <= wire.getEpoch(), "epoch");
      unless(run.getPartitions() > 0, "epochs");
      unless(run.getPartitions() <= partitions - sets.size(), "epochs");
      int end = sets.size() + run.getPartitions();
      while (sets.size() < end) {
        sets.add(next(sets.size(), run.getEpoch()));
      }
    }
    unless(sets.size() == partitions, "epochs");
    return sets;
  }

  private ReplicaSet next(int partition, long epoch) throws UndecodableException {
    if (nextSet < wire.getReplicaSetsCount()
        && wire.getReplicaSets(nextSet).getPartition() == partition) {
      return ReplicaSetCodec.decode(wire.getReplicaSets(nextSet++), epoch, ids);
    }
    unless(nextVoter < wire.getVotersCount(), "voters");
    List<NodeId> voters =
        ClusterMapCodec.nodes(wire.getVotersList().subList(nextVoter, nextVoter + votersEach), ids);
    nextVoter += votersEach;
    return ReplicaSet.of(epoch, voters);
  }
}
