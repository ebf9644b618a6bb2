package io.trefoil.api.description;

import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.HybridTimestamp;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.MemberState;
import io.trefoil.core.model.MemberStatus;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.PartitionCondition;
import io.trefoil.core.model.RestoreState;
import io.trefoil.core.model.Version;
import io.trefoil.core.model.report.NodeTraffic;
import io.trefoil.core.model.report.NodeTraffic.Incident;
import io.trefoil.core.model.report.NodeTraffic.Usage;
import io.trefoil.core.model.report.TimelineEntry;
import io.trefoil.runtime.FakeFacade;
import io.trefoil.runtime.view.Activity;
import io.trefoil.runtime.view.BlockedPath;
import io.trefoil.runtime.view.ClusterView;
import io.trefoil.runtime.view.ClusterView.Member;
import io.trefoil.runtime.view.ClusterView.PartitionCounts;
import io.trefoil.runtime.view.KeyView;
import io.trefoil.runtime.view.KeyView.Replica;
import io.trefoil.runtime.view.MemberLoad;
import io.trefoil.runtime.view.Outage;
import io.trefoil.runtime.view.RingView;
import io.trefoil.runtime.view.StatsView;
import io.trefoil.runtime.view.TimelineView;
import io.trefoil.runtime.view.TrafficView;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What a node may tell of a cluster and of a key.
public final class ExampleViews {

  private static final NodeId SILENT = new NodeId(-1);

  public static final Ballot BALLOT =
      new Ballot(1, HybridTimestamp.ofMillis(FakeFacade.MILLIS), FakeFacade.ID, 3);

  /// Two members: this one, and one that membership suspects.
  public static final ClusterView CLUSTER =
      new ClusterView(
          "test",
          Optional.of("00000000000000ff"),
          7,
          12,
          List.of("node-b"),
          Optional.of(RestoreState.Phase.NEVER_CLOSED),
          Optional.empty(),
          false,
          3,
          List.of(FakeFacade.ID, FakeFacade.PEER),
          Optional.of(FakeFacade.ID),
          new PartitionCounts(16, 9, 1, 1, 4, 2, 0),
          List.of("node-b"),
          Optional.of(
              new Outage(
                  0.125,
                  Optional.of(540L),
                  List.of(),
                  List.of("trefoil decommission node-b --lost"),
                  "Keys wait.")),
          5,
          Optional.empty(),
          List.of(3),
          List.of("node-a"),
          List.of("node-a"),
          List.of("node-c"),
          List.of("node-b"),
          List.of("node-d"),
          List.of(),
          List.of(),
          List.of(new BlockedPath("node-a", List.of("node-b"), "tcp")),
          false,
          true,
          false,
          List.of("node-e"),
          Optional.of(
              new ClusterView.LastBackup(
                  Optional.of("2026-11-23T02:00:00.250Z"), Optional.of(600L))),
          new ClusterView.Busiest(0.25, 0.5),
          List.of(
              new Member(
                  "node-a",
                  FakeFacade.ID,
                  Optional.of(MemberStatus.ACTIVE),
                  Optional.of(MemberState.ALIVE),
                  "10.0.0.1:8080",
                  "10.0.0.1:7400",
                  "east",
                  "",
                  1,
                  16,
                  Optional.of(100L),
                  Optional.of(2_048L),
                  Optional.of(63),
                  7,
                  Optional.of(0L),
                  Optional.of("1.2.3"),
                  Optional.empty(),
                  Optional.of(new MemberLoad(6.5, 900, 2, 0, 0.25, 0.5, Optional.of(300L), 512))),
              new Member(
                  "node-b",
                  FakeFacade.PEER,
                  Optional.of(MemberStatus.LEAVING),
                  Optional.of(MemberState.SUSPECT),
                  "",
                  "10.0.0.2:7400",
                  "",
                  "",
                  0,
                  16,
                  Optional.empty(),
                  Optional.empty(),
                  Optional.empty(),
                  6,
                  Optional.empty(),
                  Optional.empty(),
                  Optional.empty(),
                  Optional.empty())),
          List.of(
              new Activity(
                  "copying",
                  "It copies.",
                  Optional.empty(),
                  0,
                  7,
                  "partitions",
                  Optional.empty(),
                  Optional.empty())));

  /// An interval with operations, and one without.
  public static final StatsView STATS =
      new StatsView(
          2,
          List.of(
              new StatsView.Sample(2_000, 1.5, 2, 0.5, 1.2, 9.7),
              new StatsView.Sample(4_000, 0, 0, 0, null, null)),
          List.of("node-b"));

  /// An admin command and a bulk operation.
  public static final TimelineView TIMELINE =
      new TimelineView(
          List.of(
              TimelineView.Line.of(
                  7,
                  "node-a",
                  new TimelineEntry(
                      FakeFacade.MILLIS,
                      "admin-command",
                      TimelineEntry.Severity.INFO,
                      "It was accepted.",
                      Map.of("command", "replication", "by", "ann", "outcome", "done"))),
              TimelineView.Line.of(
                  8,
                  "node-a",
                  new TimelineEntry(
                      FakeFacade.MILLIS,
                      "bulk-operation",
                      TimelineEntry.Severity.INFO,
                      "A client has begun to delete the keys under a prefix.",
                      Map.of("by", "ann", "address", "10.0.0.7", "prefix", "customers/")))),
          8,
          List.of(),
          "2026-11-23T01:58:20Z");

  /// The client ann uses an order and a customer.
  public static final TrafficView TRAFFIC =
      TrafficView.of(
          Map.of(
              "node-a",
              new NodeTraffic(
                  55_000,
                  new Usage("", 9, 900, 9_000),
                  List.of(
                      new Usage("orders/1", 6, 600, 6_000),
                      new Usage("customers/1", 3, 300, 3_000)),
                  List.of(new Usage("ann at 10.0.0.7", 9, 900, 9_000)),
                  List.of(
                      new Incident(
                          2, "ann at 10.0.0.7", "read", "orders/1", "It waited.", 300_000, 1),
                      new Incident(
                          1, "ann at 10.0.0.7", "read", "customers/1", "It waited.", 300_000, 1)),
                  List.of(
                      new Incident(
                          1, "ann at 10.0.0.7", "batch", "", "'customers/1' is large.", 0, 2)))),
          List.of("node-b"));

  /// A node before it knows anything.
  public static final ClusterView NOTHING =
      new ClusterView(
          "test",
          Optional.empty(),
          0,
          0,
          List.of(),
          Optional.of(RestoreState.Phase.NEVER_CLOSED),
          Optional.empty(),
          false,
          0,
          List.of(),
          Optional.empty(),
          PartitionCounts.NONE,
          List.of(),
          Optional.empty(),
          0,
          Optional.empty(),
          List.of(),
          List.of(),
          List.of(),
          List.of(),
          List.of(),
          List.of(),
          List.of(),
          List.of(),
          List.of(),
          false,
          false,
          false,
          List.of(),
          Optional.empty(),
          ClusterView.Busiest.NONE,
          List.of(),
          List.of());

  /// Two partitions, one of them on its way to another voter.
  public static final RingView RING =
      new RingView(
          7,
          3,
          List.of(
              new RingView.Share("node-a", FakeFacade.ID, "", 1, MemberStatus.ACTIVE, 2, 2.0 / 3),
              new RingView.Share(
                  "node-b", FakeFacade.PEER, "", 1, MemberStatus.LEAVING, 1, 1.0 / 3)),
          List.of(List.of(0, 1), List.of(1)),
          Map.of(1, List.of(0)),
          List.of(PartitionCondition.FULLY_REPLICATED, PartitionCondition.UNDER_REPLICATED));

  /// A key on three replicas: one holds it, one never heard of it, one does not answer.
  public static final KeyView KEY =
      new KeyView(
          new Key("any"),
          "fffffffffffffffe",
          Optional.of(15),
          1,
          List.of(
              new Replica(
                  FakeFacade.ID,
                  "node-a",
                  true,
                  true,
                  Optional.of(BALLOT),
                  Optional.of(new Version(BALLOT)),
                  Optional.of(true),
                  false),
              new Replica(
                  FakeFacade.PEER,
                  "node-b",
                  true,
                  true,
                  Optional.empty(),
                  Optional.empty(),
                  Optional.of(false),
                  false),
              new Replica(
                  SILENT,
                  "node-c",
                  false,
                  false,
                  Optional.empty(),
                  Optional.empty(),
                  Optional.empty(),
                  false)));

  private ExampleViews() {}
}
