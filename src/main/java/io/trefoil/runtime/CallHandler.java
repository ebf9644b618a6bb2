package io.trefoil.runtime;

import io.trefoil.core.machine.Event;
import io.trefoil.core.machine.Notice;
import io.trefoil.core.machine.Now;
import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.Growth;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.membership.protocol.Claim;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.MemberStatus;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.NodeUsage;
import io.trefoil.core.model.PartitionCondition;
import io.trefoil.core.model.table.KeyScope;
import io.trefoil.core.node.Node;
import io.trefoil.core.node.NodeSettings;
import io.trefoil.core.operation.ListRequest;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.runtime.NodeCall.Reply;
import io.trefoil.runtime.report.ClusterReports;
import io.trefoil.runtime.view.ClusterView;
import io.trefoil.runtime.view.KeyView;
import io.trefoil.runtime.view.KeysView;
import io.trefoil.runtime.view.PreviewView;
import io.trefoil.runtime.view.PreviewView.Change;
import io.trefoil.runtime.view.RingView;
import io.trefoil.runtime.view.RoutesView;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.Message;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jboss.logging.Logger;

/// Runs [NodeCall]s on the node's event loop, and holds what they work with. Only that loop may use
/// it.
public final class CallHandler {

  private static final Logger LOG = Logger.getLogger(CallHandler.class);

  /// How long a node announces to be away when it stops; after that its peers consider it dead.
  private static final Duration AWAY = Duration.ofSeconds(60);

  /// How long a view waits for the steward's data; after that it is made without them.
  private static final long SURVEY_MILLIS = 300;

  private final Vertx vertx;
  private final NodeSettings settings;
  private final Node node;
  private final BackupWatch backups;
  final RunningNode host;
  final CommandTracker commands;
  final WatchHub watches;
  final BroadcastHub broadcasts;
  final ClusterReports reports;

  /// The calls that wait for a description of the cluster. All get the same one, which is made
  /// after the last call arrived.
  private final List<Consumer<ClusterView>> viewers = new ArrayList<>();

  /// The same for the ring.
  private final List<Consumer<RingView>> ringViewers = new ArrayList<>();

  private RingView ring = RingView.NONE;

  /// The last routes, and the epoch and claims that they were made from. Every client polls them.
  private Map.Entry<List<?>, RoutesView> routes = Map.entry(List.of(), RoutesView.NONE);

  private boolean departed;

  /// A handler for one node.
  public CallHandler(
      Vertx vertx,
      NodeSettings settings,
      Node node,
      RunningNode host,
      CommandTracker commands,
      WatchHub watches,
      BroadcastHub broadcasts,
      ClusterReports reports,
      BackupWatch backups) {
    this.backups = backups;
    this.broadcasts = broadcasts;
    this.reports = reports;
    this.watches = watches;
    this.vertx = vertx;
    this.settings = settings;
    this.node = node;
    this.host = host;
    this.commands = commands;
  }

  /// Runs one call.
  public <T> void handle(Message<NodeCall<T>> call) {
    call.body().run(this, new Reply<>(call));
  }

  void gatherReports(Consumer<Boolean> answer) {
    backups.refresh(() -> reports.gather(() -> answer.accept(true)));
  }

  void describeCluster(Consumer<ClusterView> answer) {
    viewers.add(answer);
    if (viewers.size() == 1) {
      survey(-1, this::tellViewers);
    }
  }

  private void tellViewers(Optional<Event.Surveyed> surveyed) {
    var waiting = List.copyOf(viewers);
    viewers.clear();
    ClusterView view = cluster(surveyed);
    waiting.forEach(viewer -> viewer.accept(view));
  }

  /// Describes the ring with the condition of each partition. Only the council knows these
  /// conditions, so the steward is surveyed, unless its last summary says that all partitions are
  /// fully replicated.
  void describeRing(Consumer<RingView> answer) {
    ringViewers.add(answer);
    var summary = node.maps().summary();
    if (node.map().filter(map -> !summary.isStableIn(map.epoch())).isEmpty()) {
      tellRingViewers(Collections.nCopies(summary.total(), PartitionCondition.FULLY_REPLICATED));
    } else if (ringViewers.size() == 1) {
      commands.survey(
          -1,
          true,
          SURVEY_MILLIS,
          told -> tellRingViewers(told.map(Event.Surveyed::conditions).orElse(List.of())));
    }
  }

  private void tellRingViewers(List<PartitionCondition> reported) {
    var waiting = List.copyOf(ringViewers);
    ringViewers.clear();
    RingView known = node.map().map(this::ringOf).orElse(RingView.NONE);
    RingView view =
        reports.newView().isInformed()
            ? known.withHealth(reported, node.membership()::isReachable)
            : known.withHealth(List.of(), _ -> true);
    waiting.forEach(viewer -> viewer.accept(view));
  }

  /// The ring changes only with the map, and takes long to describe.
  private RingView ringOf(ClusterMap map) {
    if (ring.epoch() != map.epoch()) {
      ring = RingView.of(map);
    }
    return ring;
  }

  void describeRoutes(Consumer<RoutesView> answer) {
    answer.accept(node.map().map(this::routesOf).orElse(RoutesView.NONE));
  }

  private RoutesView routesOf(ClusterMap map) {
    List<Claim> live =
        map.members().stream()
            .filter(member -> !member.status().isGone())
            .map(MapMember::id)
            .filter(node.membership()::isReachable)
            .flatMap(id -> node.membership().claimOf(id).stream())
            .toList();
    List<?> basis = List.of(map.epoch(), live);
    if (!basis.equals(routes.getKey())) {
      routes = Map.entry(basis, RoutesView.of(map, live));
    }
    return routes.getValue();
  }

  /// Tells the other nodes that this node stops, if it has not done so already. A node that was
  /// decommissioned and holds nothing that is needed leaves for good, any other for a while.
  ///
  /// @return whether it leaves for good
  public boolean announceDeparture() {
    boolean forGood = node.map().filter(this::isDecommissioned).isPresent();
    if (!departed) {
      departed = true;
      host.deliver(forGood ? new Notice.Leaving() : new Notice.Restarting(AWAY));
    }
    return forGood;
  }

  private boolean isDecommissioned(ClusterMap map) {
    return map.isDecommissioned(node.id())
        || map.member(node.id()).filter(m -> m.status() == MemberStatus.LEAVING).isPresent()
            && !map.council().contains(node.id())
            && map.replicaSets().stream().noneMatch(set -> set.needs(node.id()));
  }

  /// Without a map there is no steward to ask.
  private void survey(int partition, Consumer<Optional<Event.Surveyed>> onEnd) {
    if (node.map().isPresent()) {
      commands.survey(partition, false, SURVEY_MILLIS, onEnd);
    } else {
      onEnd.accept(Optional.empty());
    }
  }

  private ClusterView cluster(Optional<Event.Surveyed> surveyed) {
    return reports
        .newView()
        .council(node.maps().summary(), node.maps().steward(), nodeUsages(surveyed))
        .outdated(surveyed.map(Event.Surveyed::outdated).orElse(List.of()))
        .soleSeed(settings.growth() != Growth.FREE)
        .lastBackup(backups.lastBackup())
        .absences(settings.policy(), this::awayFor)
        .build(
            settings.cluster(), node.id(), node.clock().skewMillis(), node.registers().damaged());
  }

  /// How long a member has been away. One that membership has never heard of has been away since
  /// this node started.
  private Duration awayFor(NodeId member) {
    Now now = host.now();
    boolean isKnown = node.membership().claimOf(member).isPresent();
    return Duration.ofNanos(
        isKnown ? node.membership().unreachableNanos(member, now) : now.nanos());
  }

  /// Without the steward's data, only this node's own usage is known.
  private List<NodeUsage> nodeUsages(Optional<Event.Surveyed> surveyed) {
    return surveyed
        .map(Event.Surveyed::nodeUsages)
        .orElseGet(
            () -> {
              var replicaReport = node.progress();
              return List.of(new NodeUsage(node.id(), replicaReport.keys(), replicaReport.bytes()));
            });
  }

  void explain(Key key, Consumer<KeyView> answer) {
    int partition = node.map().map(map -> map.partitions().of(key)).orElse(-1);
    survey(
        partition,
        surveyed ->
            host.execute(
                Request.of(new Operation.Inspect(key)),
                outcome ->
                    answer.accept(
                        KeyView.of(
                            key,
                            node.map(),
                            node.membership()::claimOf,
                            outcome,
                            surveyed.map(Event.Surveyed::complete)))));
  }

  void list(ListRequest request, Consumer<KeysView> answer) {
    int partitions = node.map().map(map -> map.partitions().count()).orElse(0);
    if (request.scope() instanceof KeyScope.OfPartition(int partition) && partition >= partitions) {
      answer.accept(KeysView.failed(partitions, Outcome.Reason.NotReady.NO_MAP));
      return;
    }
    host.execute(request, outcome -> answer.accept(keysOf(partitions, outcome)));
  }

  private static KeysView keysOf(int partitions, Outcome outcome) {
    return switch (outcome) {
      case Outcome.Listed(var keys, var next, var unavailable) ->
          new KeysView(partitions, Optional.empty(), keys, next, unavailable);
      case Outcome.NotDone(var reason) -> KeysView.failed(partitions, reason);
      // The host ends all open requests as unknown when it stops.
      case Outcome _ -> KeysView.failed(partitions, Outcome.Reason.NotReady.STOPPING);
    };
  }

  /// Computes two rings, which takes too long for the event loop.
  void preview(Change change, Reply<PreviewView> reply) {
    survey(
        -1,
        surveyed -> {
          Optional<ClusterMap> map = node.map();
          List<NodeUsage> nodeUsages = surveyed.map(Event.Surveyed::nodeUsages).orElse(List.of());
          vertx
              .executeBlocking(() -> previewOf(map, change, nodeUsages), false)
              .onSuccess(reply::accept)
              .onFailure(
                  failure -> {
                    LOG.errorf(failure, "The preview of %s failed", change);
                    reply.request().fail(0, failure.toString());
                  });
        });
  }

  private static PreviewView previewOf(
      Optional<ClusterMap> map, Change change, List<NodeUsage> nodeUsages) {
    return map.flatMap(known -> PreviewView.of(known, change, nodeUsages)).orElse(PreviewView.NONE);
  }
}
