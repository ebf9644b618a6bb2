package io.trefoil.api.cluster;

import io.trefoil.core.model.NodeId;
import io.trefoil.runtime.view.Activity;
import io.trefoil.runtime.view.ClusterView;
import io.trefoil.runtime.view.ClusterView.PartitionCounts;
import io.trefoil.runtime.view.Outage;
import io.trefoil.service.problem.JsonFormat;
import java.util.List;

/// The cluster as JSON. Unknown values are null.
///
/// @param summary its state in words
/// @param name the cluster's name
/// @param id the cluster's id, 16 hexadecimal digits; null while no map is known
/// @param epoch the cluster map's version; 0 while none is known
/// @param stable whether every partition is fully replicated, and no node has a surplus replica
/// @param replication how many replicas each key should have; 0 while no map is known
/// @param council ids of the members that decide the next map
/// @param steward id of the council member that proposes changes; null while there is none
/// @param partitions how many partitions are in each condition
/// @param waitingFor names of the members that unavailable partitions wait for
/// @param outage the keys that wait, and what ends the wait; null if none waits
/// @param forcedEpoch the epoch in which an operator last forced the council; 0 if this never
///   happened
/// @param damaged partitions whose replica on the answering node is damaged; it does not vote for
///   them
/// @param outdated names of the members whose disk is an earlier copy; they do not vote
/// @param awaited names of the members that forced partitions went on without; what only they hold
///   is brought in when they return
/// @param members all known members, in order of id
/// @param activities what is under way
public record ClusterAnswer(
    ClusterSummary summary,
    String name,
    String id,
    long epoch,
    boolean stable,
    int replication,
    List<String> council,
    String steward,
    PartitionCounts partitions,
    List<String> waitingFor,
    Wait outage,
    long forcedEpoch,
    List<Integer> damaged,
    List<String> outdated,
    List<String> awaited,
    List<Member> members,
    List<UnderWay> activities) {

  /// An [Activity] as JSON.
  public record UnderWay(
      String kind,
      String message,
      String member,
      long done,
      long total,
      String unit,
      Long secondsLeft) {

    static UnderWay of(Activity activity) {
      return new UnderWay(
          activity.kind(),
          activity.message(),
          activity.member().orElse(null),
          activity.done(),
          activity.total(),
          activity.unit(),
          activity.secondsLeft().orElse(null));
    }
  }

  /// An [Outage] as JSON.
  public record Wait(double share, Long secondsLeft, List<String> commands, String message) {

    static Wait of(Outage outage) {
      return new Wait(
          outage.share(), outage.secondsLeft().orElse(null), outage.commands(), outage.message());
    }
  }

  /// One member.
  ///
  /// @param name the operator's name for it
  /// @param id its identity, 16 hexadecimal digits
  /// @param status what the map plans for it: active, leaving, evicted or lost; null if it is not
  ///   in the map
  /// @param state alive, restarting, suspect, dead or left; unknown if membership has not heard of
  ///   it
  /// @param http `host:port` where clients reach it; empty if not known
  /// @param peer `host:port` where peers reach it
  /// @param zone its failure domain; empty if none was named
  /// @param version the highest protocol version it speaks; 0 if not known
  /// @param primaries how many partitions it is the first voter of
  /// @param replicas how many partitions need a replica on it, including its primaries: it votes
  ///   for them, or they wait for it
  /// @param keys about how many keys with a value it stores, without tombstones; null if unknown
  /// @param bytes about how many bytes they take; null if unknown
  /// @param diskUsePercent how full its disk is, without the reserve; at 100 it takes no new
  ///   values; null if unknown
  /// @param epoch the epoch of its map, as last known
  /// @param clockOffsetMs its clock minus the median of its peers' clocks; null if unknown
  /// @param release the release of its program; null if unknown
  public record Member(
      String name,
      String id,
      String status,
      String state,
      String http,
      String peer,
      String zone,
      int version,
      int primaries,
      int replicas,
      Long keys,
      Long bytes,
      Integer diskUsePercent,
      long epoch,
      Long clockOffsetMs,
      String release) {

    static Member of(ClusterView.Member member) {
      return new Member(
          member.name(),
          member.id().toString(),
          member.status().map(JsonFormat::label).orElse(null),
          member.state().map(JsonFormat::label).orElse("unknown"),
          member.http(),
          member.peer(),
          member.zone(),
          member.version(),
          member.primaries(),
          member.replicas(),
          member.keys().orElse(null),
          member.bytes().orElse(null),
          member.diskUsePercent().orElse(null),
          member.epoch(),
          member.clockOffsetMs().orElse(null),
          member.release().orElse(null));
    }
  }

  /// Converts a view.
  static ClusterAnswer of(ClusterView view) {
    return new ClusterAnswer(
        ClusterSummary.of(view),
        view.name(),
        view.id().orElse(null),
        view.epoch(),
        view.stable(),
        view.replication(),
        view.council().stream().map(NodeId::toString).toList(),
        view.steward().map(NodeId::toString).orElse(null),
        view.partitions(),
        view.waitingFor(),
        view.outage().map(Wait::of).orElse(null),
        view.forcedEpoch(),
        view.damaged(),
        view.outdated(),
        view.awaited(),
        view.members().stream().map(Member::of).toList(),
        view.activities().stream().map(UnderWay::of).toList());
  }
}
