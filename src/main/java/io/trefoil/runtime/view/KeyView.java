package io.trefoil.runtime.view;

import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.membership.protocol.Claim;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.MemberState;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Version;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.ReplicaState;
import io.trefoil.core.ring.ReplicaSet;
import io.trefoil.core.ring.RingPosition;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// One key's partition and what each of its replicas holds, for `GET /v1/cluster/keys/{key}`.
///
/// @param key the key
/// @param ringPosition its place on the ring, 16 hexadecimal digits
/// @param partition its partition; empty while no map is known
/// @param epoch the map epoch in which the partition's replicas last changed; 0 while no map is
///   known
/// @param replicas its replicas in ring order; none while no map is known
public record KeyView(
    Key key, String ringPosition, Optional<Integer> partition, long epoch, List<Replica> replicas) {

  /// A view of one key.
  ///
  /// @param map the map in force, if there is one
  /// @param claimOf what membership knows about a node
  /// @param inspected the outcome of asking the voters
  /// @param complete the nodes with a complete replica of the partition; empty while unknown
  public static KeyView of(
      Key key,
      Optional<ClusterMap> map,
      Function<NodeId, Optional<Claim>> claimOf,
      Outcome inspected,
      Optional<List<NodeId>> complete) {
    String ringPosition = "%016x".formatted(RingPosition.of(key));
    if (map.isEmpty()) {
      return new KeyView(key, ringPosition, Optional.empty(), 0, List.of());
    }
    int partition = map.get().partitions().of(key);
    ReplicaSet set = map.get().replicaSet(partition);
    List<Replica> replicas =
        set.all().stream()
            .map(
                voter ->
                    Replica.of(
                        voter,
                        map.get(),
                        claimOf.apply(voter),
                        inspected,
                        complete.map(all -> all.contains(voter))))
            .toList();
    return new KeyView(key, ringPosition, Optional.of(partition), set.epoch(), replicas);
  }

  /// One replica of the key.
  ///
  /// @param id its identity
  /// @param name the operator's name for it
  /// @param alive whether membership considers it alive
  /// @param answered whether it answered this request
  /// @param accepted the ballot that it accepted last; empty if there is none or it did not answer
  /// @param version the version of the record that it holds; empty if it holds none or did not
  ///   answer
  /// @param complete whether it is complete, by its latest report to the council; empty while
  ///   unknown
  /// @param deleted whether it holds the tombstone of a deleted key
  public record Replica(
      NodeId id,
      String name,
      boolean alive,
      boolean answered,
      Optional<Ballot> accepted,
      Optional<Version> version,
      Optional<Boolean> complete,
      boolean deleted) {

    private static Replica of(
        NodeId voter,
        ClusterMap map,
        Optional<Claim> claim,
        Outcome inspected,
        Optional<Boolean> complete) {
      Optional<ReplicaState> state =
          inspected instanceof Outcome.Inspected(List<ReplicaState> states)
              ? states.stream().filter(one -> one.node().equals(voter)).findFirst()
              : Optional.empty();
      Optional<Record> record = state.flatMap(ReplicaState::record);
      return new Replica(
          voter,
          claim
              .map(known -> known.metadata().name())
              .or(() -> map.member(voter).map(MapMember::name))
              .orElse(""),
          claim.filter(known -> known.state() == MemberState.ALIVE).isPresent(),
          state.isPresent(),
          state.map(ReplicaState::accepted).filter(ballot -> ballot.above(Ballot.ZERO)),
          record.map(Record::version),
          complete,
          record.map(held -> held.value().isEmpty()).orElse(false));
    }
  }
}
