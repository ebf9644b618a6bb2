package io.trefoil.runtime.view;

import io.trefoil.core.machine.Event;
import io.trefoil.core.model.MemberState;
import io.trefoil.core.model.NodeId;
import io.trefoil.runtime.view.ClusterView.PartitionCounts;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// An event in the cluster, for people and programs outside: `GET /v1/cluster/events` returns them.
/// docs/reference/http.md lists the kinds and their fields.
///
/// @param kind what happened, in one word
/// @param fields the details by name: strings, numbers, booleans, lists and maps of them; null for
///   an unknown one
public record ClusterEvent(String kind, Map<String, Object> fields) {

  private static final String DRAINING = "draining";

  /// This process is shutting down; no event follows.
  public static ClusterEvent ofDraining() {
    return new ClusterEvent(DRAINING, Map.of());
  }

  /// The sending node's disk became full, or has space again.
  public static ClusterEvent ofDisk(boolean isFull) {
    return new ClusterEvent("disk", Map.of("full", isFull));
  }

  /// Whether no event follows this one.
  public boolean isLast() {
    return kind.equals(DRAINING);
  }

  /// The state of the cluster's partitions changed.
  public static ClusterEvent of(Stability stability) {
    PartitionCounts counts = stability.partitions();
    Map<String, Object> partitions = new LinkedHashMap<>();
    partitions.put("total", counts.total());
    partitions.put("fullyReplicated", counts.fullyReplicated());
    partitions.put("unverified", counts.unverified());
    partitions.put("moving", counts.moving());
    partitions.put("underReplicated", counts.underReplicated());
    partitions.put("unavailable", counts.unavailable());
    partitions.put("forced", counts.forced());
    return new ClusterEvent(
        "stability",
        fields("epoch", stability.epoch(), "stable", stability.stable(), "partitions", partitions));
  }

  /// The cluster event for a node's event; empty for those that do not matter outside or are too
  /// many.
  public static Optional<ClusterEvent> of(Event event) {
    return switch (event) {
      case Event.MemberChanged(NodeId node, String name, var before, MemberState state) ->
          event(
              "member",
              "name",
              name,
              "id",
              node.toString(),
              "before",
              label(before),
              "state",
              label(Optional.of(state)));
      case Event.Isolated(boolean isolated) -> event("isolated", "isolated", isolated);
      case Event.MapAdopted(long epoch) -> event("epoch", "epoch", epoch);
      case Event.LeaseHeld() -> event("lease", "held", true);
      case Event.LeaseLost() -> event("lease", "held", false);
      case Event.CouncilForced(long epoch, List<NodeId> council) ->
          event("council-forced", "epoch", epoch, "council", ids(council));
      case Event.ReplicaDamaged(int partition) -> event("damaged", "partition", partition);
      case Event.CopyFinished(int partition, long epoch, long bytes) ->
          event("copied", "partition", partition, "epoch", epoch, "bytes", bytes);
      case Event.DiskOutdated(NodeId node) -> event("disk-outdated", "id", node.toString());
      case Event.OtherVersionKept _ -> event("other-version");
      case Event.ClockSkewed(long skewMillis) -> event("clock", "offsetMs", skewMillis);
      case Event.ReplicaServed _,
          Event.DeathRefuted _,
          Event.Replaced _,
          Event.CloneRefused _,
          Event.OtherClusterMet _,
          Event.IdentityVoid _,
          Event.Step _,
          Event.PacketRejected _,
          Event.CommandAnswered _,
          Event.Surveyed _,
          Event.ReportHeard _,
          Event.Thawed _,
          Event.ProgramFailed _,
          Event.OfBroadcast _,
          Event.OfWatch _ ->
          Optional.empty();
    };
  }

  private static Optional<ClusterEvent> event(String kind, Object... fields) {
    return Optional.of(new ClusterEvent(kind, fields(fields)));
  }

  private static Map<String, Object> fields(Object... namesAndValues) {
    Map<String, Object> fields = new LinkedHashMap<>();
    for (int i = 0; i < namesAndValues.length; i += 2) {
      fields.put((String) namesAndValues[i], namesAndValues[i + 1]);
    }
    return fields;
  }

  private static String label(Optional<MemberState> state) {
    return state.map(known -> known.name().toLowerCase(Locale.ROOT)).orElse(null);
  }

  private static List<String> ids(List<NodeId> nodes) {
    return nodes.stream().map(NodeId::toString).toList();
  }
}
