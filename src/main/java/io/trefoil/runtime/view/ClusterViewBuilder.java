package io.trefoil.runtime.view;

import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.map.protocol.MapPolicy;
import io.trefoil.core.map.protocol.ReplicationHealth;
import io.trefoil.core.membership.protocol.Claim;
import io.trefoil.core.membership.protocol.NodeMetadata;
import io.trefoil.core.model.ClusterVersion;
import io.trefoil.core.model.MemberState;
import io.trefoil.core.model.MemberStatus;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.NodeUsage;
import io.trefoil.core.model.report.BlockedPeer;
import io.trefoil.core.model.report.BlockedPeer.IpProtocol;
import io.trefoil.core.ring.ReplicaSet;
import io.trefoil.runtime.view.ClusterView.Member;
import io.trefoil.runtime.view.ClusterView.PartitionCounts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Builds a [ClusterView] from what one node knows: its cluster map, its membership, and what the
/// council reported.
public final class ClusterViewBuilder {

  /// After this time, a node takes the members that it has not heard from to be away.
  private static final Duration DISCOVERY = Duration.ofSeconds(15);

  private final Optional<ClusterMap> map;
  private final Map<NodeId, Claim> claims = new TreeMap<>();
  private ReplicationHealth health = ReplicationHealth.NONE;
  private Optional<NodeId> steward = Optional.empty();
  private List<NodeUsage> nodeUsages = List.of();
  private List<NodeId> outdated = List.of();
  private MapPolicy policy = MapPolicy.DEFAULT;
  private Function<NodeId, Duration> awayFor = _ -> Duration.ZERO;
  private Function<NodeId, Optional<String>> releases = _ -> Optional.empty();
  private Function<NodeId, Optional<Long>> clockOffsets = _ -> Optional.empty();
  private Function<NodeId, Optional<MemberLoad>> loads = _ -> Optional.empty();
  private Predicate<NodeId> isSilent = _ -> false;
  private Function<NodeId, List<BlockedPeer>> blockedAt = _ -> List.of();
  private Predicate<NodeId> isDamaged = _ -> false;
  private Predicate<NodeId> hasSetAside = _ -> false;
  private ClusterView.Busiest busiest = ClusterView.Busiest.NONE;
  private Function<NodeId, Optional<Integer>> tokens = _ -> Optional.empty();
  private boolean isClone;
  private boolean hasSoleSeed;
  private Optional<ClusterView.LastBackup> lastBackup = Optional.empty();
  private boolean isConfirmed = true;
  private Duration uptime = DISCOVERY;
  private Optional<Duration> sinceForced = Optional.empty();
  private List<Activity> moves = List.of();

  /// A builder that knows nothing from the council.
  ///
  /// @param claims the latest claim about each member, this node included
  public ClusterViewBuilder(Optional<ClusterMap> map, List<Claim> claims) {
    this.map = map;
    claims.forEach(claim -> this.claims.put(claim.subject(), claim));
  }

  /// Adds what the council reported.
  ///
  /// @param health the replication of the whole cluster; [ReplicationHealth#NONE] before the first
  ///   report
  /// @param steward the council member that proposes maps, if that is known
  /// @param nodeUsages how much each node stores, as far as that is known
  public ClusterViewBuilder council(
      ReplicationHealth health, Optional<NodeId> steward, List<NodeUsage> nodeUsages) {
    this.health = health;
    this.steward = steward;
    this.nodeUsages = nodeUsages;
    return this;
  }

  /// Adds the members that came back with an earlier copy of their disk.
  public ClusterViewBuilder outdated(List<NodeId> nodes) {
    this.outdated = nodes;
    return this;
  }

  /// Adds what tells when the cluster goes on without members that are away.
  ///
  /// @param awayFor how long such a member has been in its present state
  public ClusterViewBuilder absences(MapPolicy policy, Function<NodeId, Duration> awayFor) {
    this.policy = policy;
    this.awayFor = awayFor;
    return this;
  }

  /// Adds what members have reported of themselves, and how far data has moved.
  ///
  /// @param clockOffsets in milliseconds
  public ClusterViewBuilder reports(
      Function<NodeId, Optional<String>> releases,
      Function<NodeId, Optional<Long>> clockOffsets,
      List<Activity> moves) {
    this.releases = releases;
    this.clockOffsets = clockOffsets;
    this.moves = moves;
    return this;
  }

  /// Adds the load that members have reported.
  ///
  /// @param isSilent whether a member was asked for its load, and has not answered in time
  public ClusterViewBuilder loads(
      Function<NodeId, Optional<MemberLoad>> loads, Predicate<NodeId> isSilent) {
    this.loads = loads;
    this.isSilent = isSilent;
    return this;
  }

  /// Adds the members that each member has reported as blocked.
  public ClusterViewBuilder blocked(Function<NodeId, List<BlockedPeer>> blockedAt) {
    this.blockedAt = blockedAt;
    return this;
  }

  /// Adds which members have reported damaged replicas.
  public ClusterViewBuilder damaged(Predicate<NodeId> isDamaged) {
    this.isDamaged = isDamaged;
    return this;
  }

  /// Adds which members have reported a store that they keep aside.
  public ClusterViewBuilder setAside(Predicate<NodeId> hasSetAside) {
    this.hasSetAside = hasSetAside;
    return this;
  }

  /// Adds the fingerprints of the token files that members have reported.
  public ClusterViewBuilder tokens(Function<NodeId, Optional<Integer>> fingerprints) {
    tokens = fingerprints;
    return this;
  }

  /// Adds the shares of the busiest key and client.
  public ClusterViewBuilder busiest(ClusterView.Busiest shares) {
    busiest = shares;
    return this;
  }

  /// Says whether the answering process was refused as a clone.
  public ClusterViewBuilder cloned(boolean value) {
    isClone = value;
    return this;
  }

  /// Says for how long the answering process has run, and whether the council has confirmed it.
  public ClusterViewBuilder started(Duration uptime, boolean isConfirmed) {
    this.uptime = uptime;
    this.isConfirmed = isConfirmed;
    return this;
  }

  /// Whether the answering process has heard enough since its start to judge the cluster.
  public boolean isInformed() {
    return uptime.compareTo(DISCOVERY) >= 0
        || isConfirmed
            && map.stream()
                .flatMap(known -> known.members().stream())
                .allMatch(member -> member.status().isGone() || claims.containsKey(member.id()));
  }

  /// Adds how long ago the answering process saw a partition continue without its majority.
  public ClusterViewBuilder sinceForced(Optional<Duration> time) {
    sinceForced = time;
    return this;
  }

  /// Says whether the answering node has only one seed.
  public ClusterViewBuilder soleSeed(boolean value) {
    hasSoleSeed = value;
    return this;
  }

  /// Adds the last backup, if the answering node knows it.
  public ClusterViewBuilder lastBackup(Optional<ClusterView.LastBackup> known) {
    lastBackup = known;
    return this;
  }

  /// The view.
  ///
  /// @param cluster the cluster's name
  /// @param self this node
  /// @param skewMillis its wall clock minus that of most peers
  /// @param damaged the partitions of which its replica is damaged
  public ClusterView build(
      String cluster, NodeId self, long skewMillis, Collection<Integer> damaged) {
    List<String> strangers =
        names(claim -> isAlive(claim.subject()) && mapMember(claim.subject()).isEmpty());
    var seen = new OutageForecast.Observations(this::isAlive, awayFor, strangers, isConfirmed);
    boolean isInformed = isInformed();
    var forecast =
        map.filter(_ -> isInformed).map(known -> new OutageForecast(known, policy, seen));
    List<String> starting =
        names(claim -> claim.isStarting() && mapMember(claim.subject()).isPresent());
    return new ClusterView(
        cluster,
        map.map(ClusterMap::clusterIdText),
        map.map(ClusterMap::epoch).orElse(0L),
        map.map(ClusterMap::version).orElse(0),
        map.map(this::versionHolders).orElse(List.of()),
        map.map(known -> known.restoreState().phase()),
        map.flatMap(known -> known.restoreState().replacesText()),
        isInformed
            && starting.isEmpty()
            && map.filter(known -> health.isStableIn(known.epoch())).isPresent(),
        map.map(ClusterMap::replication).orElse(0),
        map.map(ClusterMap::council).orElse(List.of()),
        steward,
        isInformed
            ? PartitionCounts.of(map, health, this::isAlive)
            : PartitionCounts.of(map, ReplicationHealth.NONE, _ -> true),
        forecast.map(OutageForecast::waitingFor).orElse(List.of()),
        forecast.flatMap(OutageForecast::outage),
        map.map(ClusterMap::forced).orElse(0L),
        sinceForced.map(Duration::toSeconds),
        List.copyOf(damaged),
        names(
            claim ->
                claim.subject().equals(self)
                    ? !damaged.isEmpty()
                    : isDamaged.test(claim.subject())),
        names(claim -> hasSetAside.test(claim.subject())),
        outdated.stream().map(this::nameOf).sorted().toList(),
        map.map(this::awaited).orElse(List.of()),
        names(claim -> isSilent.test(claim.subject())),
        starting,
        names(claim -> isAlive(claim.subject()) && claim.metadata().responsiveness().isFar()),
        blockedPaths(),
        isClone,
        isInformed,
        hasSoleSeed,
        map.stream()
            .flatMap(known -> known.decommissioned().stream())
            .map(MapMember::name)
            .toList(),
        lastBackup,
        busiest,
        members(self, skewMillis),
        Stream.concat(forecast.stream().flatMap(known -> known.waits(this::isDead)), moves.stream())
            .toList());
  }

  /// Nobody holds the version back if it is the newest one that this build or any member knows.
  private List<String> versionHolders(ClusterMap known) {
    Predicate<NodeId> allowsRise =
        node -> isAlive(node) && claims.get(node).metadata().wireVersion() > known.version();
    boolean couldRise =
        ClusterVersion.NEWEST > known.version() || claims.keySet().stream().anyMatch(allowsRise);
    return known.members().stream()
        .filter(member -> couldRise && member.status() != MemberStatus.LOST)
        .filter(member -> !allowsRise.test(member.id()))
        .map(MapMember::name)
        .sorted()
        .toList();
  }

  private boolean isDead(NodeId node) {
    Claim claim = claims.get(node);
    return claim != null && claim.state() == MemberState.DEAD;
  }

  private List<String> awaited(ClusterMap known) {
    return known.replicaSets().stream()
        .flatMap(set -> set.absent().stream())
        .map(absent -> nameOf(absent.node()))
        .distinct()
        .sorted()
        .toList();
  }

  private List<String> names(Predicate<Claim> which) {
    return claims.values().stream()
        .filter(which)
        .map(claim -> claim.metadata().name())
        .sorted()
        .toList();
  }

  private List<BlockedPath> blockedPaths() {
    List<BlockedPath> paths = new ArrayList<>();
    for (Claim sender : claims.values()) {
      for (IpProtocol protocol : IpProtocol.values()) {
        List<String> to =
            blockedAt.apply(sender.subject()).stream()
                .filter(each -> each.protocol() == protocol && claims.containsKey(each.peer()))
                .map(each -> claims.get(each.peer()).metadata().name())
                .sorted()
                .toList();
        if (!to.isEmpty()) {
          paths.add(
              new BlockedPath(
                  sender.metadata().name(), to, protocol.name().toLowerCase(Locale.ROOT)));
        }
      }
    }
    return paths.stream().sorted(Comparator.comparing(BlockedPath::from)).toList();
  }

  private String nameOf(NodeId node) {
    return mapMember(node).map(MapMember::name).orElse(node.toString());
  }

  private boolean isAlive(NodeId node) {
    Claim claim = claims.get(node);
    return claim != null && claim.state() == MemberState.ALIVE;
  }

  private List<Member> members(NodeId self, long skewMillis) {
    TreeSet<NodeId> all = new TreeSet<>(claims.keySet());
    // Membership remembers a former member for an hour or two, but nothing can be done about it.
    all.removeIf(id -> map.isPresent() && !isAlive(id));
    map.ifPresent(known -> known.members().forEach(member -> all.add(member.id())));
    Map<NodeId, Integer> replicas = replicaCounts();
    Map<NodeId, NodeUsage> usages = new HashMap<>();
    if (isInformed()) {
      nodeUsages.forEach(nodeUsage -> usages.put(nodeUsage.node(), nodeUsage));
    }
    return all.stream()
        .map(
            id ->
                member(
                    id,
                    replicas.getOrDefault(id, 0),
                    Optional.ofNullable(usages.get(id)),
                    id.equals(self) ? Optional.of(skewMillis) : clockOffsets.apply(id)))
        .toList();
  }

  /// How many partitions need a replica on each member: the member votes for them, or they wait for
  /// its return.
  private Map<NodeId, Integer> replicaCounts() {
    Map<NodeId, Integer> counts = new HashMap<>();
    for (ReplicaSet set : map.map(ClusterMap::replicaSets).orElse(List.of())) {
      set.all().forEach(voter -> counts.merge(voter, 1, Integer::sum));
      set.absent().stream()
          .map(ReplicaSet.Absent::node)
          .filter(node -> !set.contains(node))
          .forEach(node -> counts.merge(node, 1, Integer::sum));
    }
    return counts;
  }

  private Member member(
      NodeId id, int replicas, Optional<NodeUsage> nodeUsage, Optional<Long> offset) {
    Optional<Claim> claim = Optional.ofNullable(claims.get(id));
    NodeMetadata metadata =
        claim.map(Claim::metadata).orElseGet(() -> metadata(mapMember(id).orElseThrow()));
    return new Member(
        metadata.name(),
        id,
        mapMember(id).map(MapMember::status),
        claim.map(Claim::state),
        metadata.http(),
        metadata.address().toString(),
        metadata.zone(),
        mapMember(id).map(MapMember::machine).orElse(""),
        metadata.wireVersion(),
        replicas,
        nodeUsage.map(NodeUsage::keys),
        nodeUsage.map(NodeUsage::bytes),
        claim.map(known -> known.metadata().diskUse()),
        metadata.epoch(),
        offset,
        releases.apply(id),
        tokens.apply(id),
        loads.apply(id));
  }

  private Optional<MapMember> mapMember(NodeId node) {
    return map.flatMap(known -> known.member(node));
  }

  /// The metadata of a member that membership does not know, as far as the map has it.
  private static NodeMetadata metadata(MapMember mapMember) {
    return new NodeMetadata(
        mapMember.name(), mapMember.address(), mapMember.zone(), mapMember.weight(), "", 0);
  }
}
