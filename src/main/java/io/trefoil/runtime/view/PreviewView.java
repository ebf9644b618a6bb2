package io.trefoil.runtime.view;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.map.protocol.Preview;
import io.trefoil.core.model.Address;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.MemberStatus;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.NodeUsage;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;

/// What a change of members would move, for `POST /v1/cluster:preview`.
///
/// @param epoch the epoch of the map that this was computed from
/// @param partitions how many partitions would get a new replica
/// @param newReplicas how many replicas would be made
/// @param total how many replicas there would be afterwards
/// @param bytes about how many bytes would be copied; empty while the nodes' usage is unknown
/// @param peakToMean how evenly the partitions are distributed
/// @param members how many partitions each member would have, in order of name
/// @param refusal why the admin command would be refused, as part of a message; empty if it would
///   not. The API reports a refusal as a problem, so it is not in the JSON
/// @param keys about how many keys would be copied; empty like `bytes`
/// @param moves the partitions that would get a new replica, in their order
public record PreviewView(
    long epoch,
    int partitions,
    int newReplicas,
    int total,
    Optional<Long> bytes,
    PeakToMean peakToMean,
    List<Share> members,
    @JsonIgnore Optional<String> refusal,
    Optional<Long> keys,
    List<Move> moves) {

  /// There is no preview: no map, no member of the leaver's name, or one of the joiner's name.
  public static final PreviewView NONE =
      new PreviewView(
          0,
          0,
          0,
          0,
          Optional.empty(),
          new PeakToMean(0, 0),
          List.of(),
          Optional.empty(),
          Optional.empty(),
          List.of());

  private static final Address NO_ADDRESS = new Address("0.0.0.0", 0);

  /// What a change would move.
  ///
  /// @param nodeUsages how much each node stores; empty while unknown
  /// @return empty if no active member has the name of the one that should leave, or if one has the
  ///   name of the one that should join
  public static Optional<PreviewView> of(
      ClusterMap map, Change change, List<NodeUsage> nodeUsages) {
    return switch (change) {
      case Change.Join(String name, _, _) when active(map, name).isPresent() -> Optional.empty();
      case Change.Join(String name, String zone, int weight) -> {
        // Ring positions follow from a node's id. This node has none yet, so one is derived from
        // its name.
        NodeId id = new NodeId(Key.hash(name.getBytes(StandardCharsets.UTF_8)));
        MapMember joiner = MapMember.active(id, name, zone, weight, NO_ADDRESS);
        yield Optional.of(of(map, Preview.join(map, joiner), nodeUsages, Optional.empty()));
      }
      case Change.Leave(String name) ->
          active(map, name)
              .map(
                  leaver ->
                      of(map, Preview.leave(map, leaver.id()), nodeUsages, refusal(map, name)));
    };
  }

  private static Optional<MapMember> active(ClusterMap map, String name) {
    return map.members().stream()
        .filter(m -> m.status() == MemberStatus.ACTIVE && m.name().equals(name))
        .findFirst();
  }

  /// The steward refuses to decommission a member that is needed for the replicas.
  private static Optional<String> refusal(ClusterMap map, String leaver) {
    long staying =
        map.members().stream()
            .filter(m -> m.status() == MemberStatus.ACTIVE && !m.name().equals(leaver))
            .count();
    return staying >= map.replication()
        ? Optional.empty()
        : Optional.of(
            "removing '%s' would leave %d members, but the replication factor is %d"
                .formatted(leaver, staying, map.replication()));
  }

  private static PreviewView of(
      ClusterMap map, Preview preview, List<NodeUsage> nodeUsages, Optional<String> refusal) {
    return new PreviewView(
        map.epoch(),
        preview.partitions(),
        preview.newReplicas(),
        preview.total(),
        estimate(map, preview.newReplicas(), nodeUsages, NodeUsage::bytes),
        new PeakToMean(peakToMeanBefore(preview.shares()), preview.peakToMean()),
        preview.shares().stream()
            .map(s -> new Share(s.member().name(), s.before(), s.after()))
            .sorted(Comparator.comparing(Share::name))
            .toList(),
        refusal,
        estimate(map, preview.newReplicas(), nodeUsages, NodeUsage::keys),
        moves(preview));
  }

  private static List<Move> moves(Preview preview) {
    Map<NodeId, String> names = new HashMap<>();
    preview.shares().forEach(share -> names.put(share.member().id(), share.member().name()));
    return preview.moves().stream()
        .map(
            move ->
                new Move(
                    move.partition(),
                    move.from().stream().map(names::get).toList(),
                    move.to().stream().map(names::get).toList()))
        .toList();
  }

  /// Estimates from the mean size of a replica.
  private static Optional<Long> estimate(
      ClusterMap map, int newReplicas, List<NodeUsage> nodeUsages, ToLongFunction<NodeUsage> size) {
    List<NodeId> reported = nodeUsages.stream().map(NodeUsage::node).toList();
    long replicasNow =
        map.replicaSets().stream()
            .mapToLong(set -> set.all().stream().filter(reported::contains).count())
            .sum();
    long all = nodeUsages.stream().mapToLong(size).sum();
    return replicasNow == 0
        ? Optional.empty()
        : Optional.of(Math.round((double) all / replicasNow * newReplicas));
  }

  private static double peakToMeanBefore(List<Preview.Share> shares) {
    List<Integer> partitions =
        shares.stream().map(Preview.Share::before).filter(before -> before > 0).toList();
    int peak = partitions.stream().mapToInt(Integer::intValue).max().orElse(0);
    double mean = partitions.stream().mapToInt(Integer::intValue).average().orElse(1);
    return peak / mean;
  }

  /// The largest number of partitions on one member, divided by the mean. 1 is perfectly even.
  ///
  /// @param before the present value
  /// @param after the value after the change
  public record PeakToMean(double before, double after) {

    /// Rounds both values to four decimal places.
    public PeakToMean {
      before = RingView.rounded(before);
      after = RingView.rounded(after);
    }
  }

  /// One member's partitions.
  ///
  /// @param name the operator's name for it
  /// @param before how many partitions the ring gives it now
  /// @param after how many partitions the ring would give it afterwards
  public record Share(String name, int before, int after) {}

  /// The change of one partition.
  ///
  /// @param from the names of the members that would lose their replica
  /// @param to the names of those that would get one
  public record Move(int partition, List<String> from, List<String> to) {}

  /// A change of members.
  public sealed interface Change {

    /// A node joins.
    ///
    /// @param name the operator's name for it
    /// @param zone its failure domain; empty for none
    /// @param weight its share relative to others, above 0
    record Join(String name, String zone, int weight) implements Change {}

    /// A member leaves.
    ///
    /// @param name the operator's name for it
    record Leave(String name) implements Change {}
  }
}
