package io.trefoil.runtime.view;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.ReplicationHealth;
import io.trefoil.core.model.MemberState;
import io.trefoil.core.model.MemberStatus;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.RestoreState;
import io.trefoil.core.ring.ReplicaSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;

/// The cluster as one node sees it, for `GET /v1/cluster`. Two nodes may see it differently for a
/// short time.
///
/// @param name the cluster's name, as configured
/// @param id the cluster's id, 16 hexadecimal digits; empty while no map is known
/// @param epoch the number of the cluster map; 0 while none is known
/// @param version the cluster's version; 0 while no map is known
/// @param versionHeldBy the names of the members that keep the version from rising: they run an
///   earlier release, have `trefoil.cluster.max-version`, or are away
/// @param state whether the cluster waits for its restore; empty while no map is known
/// @param replaces the id of the cluster whose clients move to this one
/// @param stable whether every partition is fully replicated, no node has a surplus replica, and
///   none is starting; false while no map is known
/// @param replication how many replicas each key should have; 0 while no map is known
/// @param council the members that decide on the next map, at most five
/// @param steward the council member that proposes map changes; empty if there is none
/// @param partitions how many partitions are in which state
/// @param waitingFor the names of the members that unavailable partitions wait for, in order
/// @param outage the keys that wait, and what ends the wait; empty if none waits
/// @param forcedEpoch the epoch in which an operator last forced the council; 0 for never
/// @param secondsSinceForced how long ago the asked node saw a partition continue without its
///   majority; empty if it has not since its start
/// @param damaged the partitions whose replica on the asked node is damaged, so that it does not
///   serve them
/// @param damagedAt the names of the members that have reported damaged replicas
/// @param setAsideAt the names of the members that have reported a store that they keep aside
/// @param outdated the names of the members that came back with an earlier copy of their disk, and
///   do not vote
/// @param awaited the names of the members that forced partitions went on without. What only their
///   disks hold is brought in when they return
/// @param silent the names of the live members that were asked for their load, and have not
///   answered in time
/// @param starting the names of the live members that have just started, and are not ready yet
/// @param far the names of the live members that are deprioritized because of a slow link
/// @param blocked the paths between live members that do not work, as their senders have reported
/// @param cloned whether the answering process was refused as a clone; the rest is outdated then
/// @param informed false while the answering node has just started, and cannot judge the cluster
///   yet; it reports no outage and no sizes then
/// @param soleSeed whether the answering node has only one seed
/// @param decommissioned the names of the nodes that have left the map after a decommission
/// @param lastBackup empty while the answering node could not read it
/// @param busiest how much of the last minute's load came from one key, and from one client
/// @param members all members in the map, and the live nodes outside it, in order of node id
/// @param activities what is under way
@JsonPropertyOrder("summary")
public record ClusterView(
    String name,
    Optional<String> id,
    long epoch,
    int version,
    List<String> versionHeldBy,
    Optional<RestoreState.Phase> state,
    Optional<String> replaces,
    boolean stable,
    int replication,
    List<NodeId> council,
    Optional<NodeId> steward,
    PartitionCounts partitions,
    List<String> waitingFor,
    Optional<Outage> outage,
    long forcedEpoch,
    Optional<Long> secondsSinceForced,
    List<Integer> damaged,
    List<String> damagedAt,
    List<String> setAsideAt,
    List<String> outdated,
    List<String> awaited,
    List<String> silent,
    List<String> starting,
    List<String> far,
    List<BlockedPath> blocked,
    boolean cloned,
    boolean informed,
    boolean soleSeed,
    List<String> decommissioned,
    Optional<LastBackup> lastBackup,
    Busiest busiest,
    List<Member> members,
    List<Activity> activities) {

  /// The state of the cluster in words.
  @JsonProperty
  public ClusterSummary summary() {
    return ClusterSummary.of(this);
  }

  /// When the last backup of all keys finished. Both parts are empty if none is recorded.
  ///
  /// @param finished in ISO 8601
  public record LastBackup(Optional<String> finished, Optional<Long> secondsAgo) {}

  /// The shares, from 0 to 1, of the time of all requests that the busiest key and the busiest
  /// client have taken. [TrafficView] has their names.
  public record Busiest(double keyShare, double clientShare) {

    /// Without requests.
    public static final Busiest NONE = new Busiest(0, 0);
  }

  /// How many partitions are in which state. Each partition counts once as `fullyReplicated`,
  /// `unverified`, `underReplicated` or `unavailable`; `moving` and `forced` are counted in
  /// addition.
  ///
  /// @param total all partitions; 0 while no map is known
  /// @param fullyReplicated partitions whose replicas are in their place, complete and equal
  /// @param unverified partitions with enough replicas, which have not all been compared yet or are
  ///   not all in their place; also those of which the asked node knows nothing
  /// @param moving partitions whose replicas move to other members
  /// @param underReplicated partitions with fewer complete replicas than wanted, but with a
  ///   majority
  /// @param unavailable partitions without a live majority
  /// @param forced partitions that have ever continued without their majority
  public record PartitionCounts(
      int total,
      int fullyReplicated,
      int unverified,
      int moving,
      int underReplicated,
      int unavailable,
      int forced) {

    /// Without a map there are no partitions.
    public static final PartitionCounts NONE = new PartitionCounts(0, 0, 0, 0, 0, 0, 0);

    /// Counts a map's partitions. Only the council knows the replicas. Without its report, one node
    /// knows only which voters are alive.
    ///
    /// @param map the map in force, if there is one
    /// @param health what the council reported last, on this map or the one before
    /// @param isAlive whether membership considers a member alive
    public static PartitionCounts of(
        Optional<ClusterMap> map, ReplicationHealth health, Predicate<NodeId> isAlive) {
      return map.map(known -> health.epoch() > 0 ? of(health) : of(known, isAlive)).orElse(NONE);
    }

    private static PartitionCounts of(ReplicationHealth health) {
      return new PartitionCounts(
          health.total(),
          health.fullyReplicated(),
          health.unverified(),
          health.moving(),
          health.underReplicated(),
          health.unavailable(),
          health.forced());
    }

    private static PartitionCounts of(ClusterMap map, Predicate<NodeId> isAlive) {
      int moving = 0;
      int unavailable = 0;
      int forced = 0;
      for (ReplicaSet set : map.replicaSets()) {
        moving += set.isMoving() ? 1 : 0;
        unavailable += hasQuorum(set.old(), isAlive) && hasQuorum(set.target(), isAlive) ? 0 : 1;
        forced += set.forced() > 0 ? 1 : 0;
      }
      int total = map.replicaSets().size();
      return new PartitionCounts(total, 0, total - unavailable, moving, 0, unavailable, forced);
    }

    static boolean hasQuorum(List<NodeId> voters, Predicate<NodeId> isAlive) {
      return voters.stream().filter(isAlive).count() > voters.size() / 2;
    }
  }

  /// One member.
  ///
  /// @param name the operator's name for it
  /// @param id its identity
  /// @param status its place in the map; empty if it is not in the map
  /// @param state its state in membership; empty if membership does not know it, as right after a
  ///   restart
  /// @param http `host:port` where clients reach it; empty if unknown
  /// @param peer `host:port` where peers reach it
  /// @param zone its failure domain; empty if none was named
  /// @param machine the computer that it runs on, as the map has it; empty if none was named
  /// @param protocolVersion the newest cluster version that it allows; 0 if unknown
  /// @param replicas how many partitions need a replica on it: it serves them, or they wait for it
  /// @param keys about how many keys have a value on it, without tombstones; empty while unknown
  /// @param bytes about how many bytes these keys and values take; empty while unknown
  /// @param diskUsePercent how full its disk is, without the reserve; at 100 it takes no new
  ///   values; empty while unknown
  /// @param epoch its latest known map epoch; 0 if it had none
  /// @param clockOffsetMs its wall clock minus that of most of its peers; empty while unknown
  /// @param release the release of its program; empty while unknown
  /// @param tokensFingerprint that of its token file, as `trefoil token list` prints it; 0 without
  ///   one; empty if it has not reported it lately
  /// @param load its requests, CPU and memory; empty if it has not reported them lately
  @JsonPropertyOrder({"name", "id", "status", "state"})
  public record Member(
      String name,
      NodeId id,
      Optional<MemberStatus> status,
      Optional<MemberState> state,
      String http,
      String peer,
      String zone,
      String machine,
      int protocolVersion,
      int replicas,
      Optional<Long> keys,
      Optional<Long> bytes,
      Optional<Integer> diskUsePercent,
      long epoch,
      Optional<Long> clockOffsetMs,
      Optional<String> release,
      Optional<Integer> tokensFingerprint,
      Optional<MemberLoad> load) {

    /// The state as the API shows it: in lower case, or `unknown`.
    @JsonProperty("state")
    public String stateLabel() {
      return state.map(known -> known.name().toLowerCase(Locale.ROOT)).orElse("unknown");
    }
  }
}
