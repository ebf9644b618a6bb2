package io.trefoil.runtime.report;

import io.micrometer.core.instrument.MeterRegistry;
import io.trefoil.core.machine.Event;
import io.trefoil.core.machine.Now;
import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.membership.protocol.Claim;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.OperationKind;
import io.trefoil.core.model.Peer;
import io.trefoil.core.model.report.BlockedPeer;
import io.trefoil.core.model.report.IntervalCounts;
import io.trefoil.core.model.report.NodeTraffic;
import io.trefoil.core.model.report.ReportMessage;
import io.trefoil.core.model.report.ReportMessage.PathQuery;
import io.trefoil.core.model.report.ReportMessage.PathReply;
import io.trefoil.core.model.report.TimelineEntry;
import io.trefoil.core.node.Node;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.core.operation.Source;
import io.trefoil.runtime.observe.BlockedPeerReporter;
import io.trefoil.runtime.observe.NodeListener;
import io.trefoil.runtime.observe.NodeMetrics;
import io.trefoil.runtime.view.AdminCommand;
import io.trefoil.runtime.view.BulkOperation;
import io.trefoil.runtime.view.ClusterViewBuilder;
import io.trefoil.runtime.view.MemberLoad;
import io.trefoil.runtime.view.Stability;
import io.trefoil.runtime.view.StatsView;
import io.trefoil.runtime.view.TimelineView;
import io.trefoil.runtime.view.TrafficView;
import io.trefoil.transport.PeerStreams;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.Predicate;

/// Connects the parts of this package to a node, and answers what people ask about the cluster.
public final class ClusterReports implements NodeListener {

  private static final long UPDATE_NANOS = 1_000_000_000;

  private final Node node;
  private final IntSupplier tokens;
  private final BooleanSupplier hasSetAside;
  private final ReportExchange exchange;
  private final PathChecker paths;
  private final BlockedPeerReporter blockedPeers;
  private final LoadMeter meter;
  private final NodeChronicle own;
  private final ClusterChronicle common;
  private final MoveProgress progress = new MoveProgress();
  private final long origin = System.nanoTime();

  /// The requests that wait for reports.
  private final List<Runnable> waiting = new ArrayList<>();

  private long deadlineNanos;
  private long updateNanos;
  private long epoch;

  /// When this process last saw a partition continue without its majority.
  private Optional<Long> forcedNanos = Optional.empty();

  /// Reports for a node that has just started. The ids of its timeline begin at the time in
  /// microseconds, so that they are above those of its earlier runs.
  ///
  /// @param meters the node's metrics
  /// @param tokens gives the fingerprint of the node's token file
  /// @param hasSetAside tells whether the node keeps a store aside
  /// @param memoryBytes the total of the node's memory plan
  public ClusterReports(
      Node node,
      BiConsumer<Peer, ReportMessage> network,
      PeerStreams streams,
      MeterRegistry meters,
      TrafficMeter traffic,
      IntSupplier tokens,
      BooleanSupplier hasSetAside,
      long memoryBytes) {
    this.node = node;
    this.tokens = tokens;
    this.hasSetAside = hasSetAside;
    paths = new PathChecker(node.id(), network, streams, new SecureRandom());
    blockedPeers = new BlockedPeerReporter(meters, node.membership()::claimOf);
    meter =
        new LoadMeter(
            NodeMetrics.overloaded(meters),
            ProcessUsage::cpuNanos,
            new ProcessUsage(Path.of("/")),
            memoryBytes);
    String name = node.membership().self().metadata().name();
    exchange =
        new ReportExchange(
            node.id(),
            network,
            new SecureRandom()::nextLong,
            meter::load,
            traffic::report,
            millis() * 1_000);
    Consumer<TimelineEntry> shown = entry -> exchange.timeline().add(name, entry);
    Consumer<TimelineEntry> reported =
        shown.andThen(entry -> exchange.ownEntries().add(name, entry));
    common =
        new ClusterChronicle(
            name,
            this::millis,
            entry -> (Timeline.isSighting(entry) ? reported : shown).accept(entry));
    own = new NodeChronicle(name, this::millis, reported);
  }

  @Override
  public void operationEnded(
      long number, Request request, Source source, Outcome outcome, long nanos) {
    long interval = millis() / IntervalCounts.MILLIS;
    OperationKind kind =
        request.operation() instanceof Operation.Transaction transaction && !transaction.mayWrite()
            ? OperationKind.READ
            : request.operation().kind();
    exchange.ownOperations().count(interval, kind, outcome, nanos);
    meter.count(outcome);
  }

  @Override
  public void announced(Event event) {
    switch (event) {
      case Event.ReportHeard(NodeId from, PathQuery query) -> paths.queried(from, query);
      case Event.ReportHeard(NodeId from, PathReply reply) ->
          paths.replied(from, reply, now().nanos());
      case Event.ReportHeard(NodeId from, var message) -> {
        exchange.heard(from, message, now());
        answerIfGathered();
      }
      case Event.MemberChanged change -> {
        common.memberChanged(change);
        updateNanos = 0;
      }
      case Event.MapAdopted _ -> node.map().ifPresent(this::follow);
      case Event.DiskOutdated(NodeId id) ->
          node.map().flatMap(map -> map.member(id)).ifPresent(common::diskOutdated);
      case Event _ -> own.announced(event);
    }
  }

  /// Follows the state of the node. To be called a few times a second.
  public void tick(Stability stability) {
    long nanos = now().nanos();
    updateIfDue();
    paths.tick(nanos);
    if (!waiting.isEmpty()) {
      // A question or its answer may have been lost.
      exchange.look(now());
      answerIfGathered();
    }
    node.map().ifPresent(this::follow);
    boolean isAnyAway =
        !stability.stable() && !membersBut(node.membership()::isReachable).isEmpty();
    boolean lacksMembers = node.map().filter(ClusterMap::lacksMembers).isPresent();
    progress.observe(stability.partitions(), isAnyAway, lacksMembers, nanos);
    progress.observe(node.maps().joins(), nanos);
    common.tick();
    // Without a lease, what this node knows of the replicas is outdated, except that it lacks them.
    if (node.mayVote() || stability.partitions().unavailable() > 0) {
      common.observe(stability);
    }
    own.clockCompared(node.clock().skewMillis(), node.clock().errorMillis());
    own.tick(node.membership().self().metadata().isFull(), stability.partitions().moving() > 0);
  }

  /// Whether the network loses this node's packets to some live member.
  public boolean isPathBlocked() {
    return !exchange.blockedAt(node.id(), now()).isEmpty();
  }

  /// Notes an admin command that was given at this node.
  ///
  /// @param outcome `done`, `refused` or `unknown`
  /// @param end ends the sentence that begins with the command
  public void adminCommand(AdminCommand command, String outcome, String end) {
    own.adminCommand(command, outcome, end);
  }

  /// Notes a bulk operation that a client of this node has begun.
  public void bulkOperation(BulkOperation operation) {
    own.bulkOperation(operation);
  }

  /// Notes that a client of this node has finished a backup of all keys.
  public void backupFinished(String by) {
    own.backupFinished(by);
  }

  /// Asks the members for their reports, if that is due. Runs `then` as soon as there is a fresh
  /// report of each live member, which is at once while somebody keeps looking. It waits for three
  /// seconds at most.
  public void gather(Runnable then) {
    updateIfDue();
    exchange.look(now());
    if (waiting.isEmpty()) {
      deadlineNanos = now().nanos() + ReportExchange.PATIENCE_NANOS;
    }
    waiting.add(then);
    answerIfGathered();
  }

  /// Begins a view with what is known now.
  public ClusterViewBuilder newView() {
    Now now = now();
    progress.observe(node.maps().joins(), now.nanos());
    return new ClusterViewBuilder(node.map(), node.membership().members())
        .reports(
            exchange::releaseOf,
            peer -> exchange.clockOffsetOf(peer, now),
            progress.activities(now.nanos()))
        .loads(
            member -> exchange.loadOf(member, now).map(MemberLoad::of),
            member -> exchange.isSilent(member, now))
        .blocked(member -> exchange.blockedAt(member, now))
        .damaged(member -> exchange.isDamaged(member, now))
        .setAside(member -> exchange.hasSetAside(member, now))
        .tokens(member -> exchange.tokensOf(member, now))
        .busiest(trafficView().busiest())
        .started(Duration.ofNanos(now.nanos()), node.maps().isConfirmed())
        .sinceForced(forcedNanos.map(nanos -> Duration.ofNanos(now.nanos() - nanos)))
        .cloned(node.maps().isDuplicate());
  }

  /// Answers with the operations of all members, after [#gather].
  public void stats(Consumer<? super StatsView> answer) {
    int seconds = IntervalCounts.MILLIS / 1_000;
    gather(() -> answer.accept(new StatsView(seconds, exchange.samples(), missing())));
  }

  /// Answers with the traffic of all members, after [#gather].
  public void traffic(Consumer<? super TrafficView> answer) {
    gather(() -> answer.accept(trafficView()));
  }

  private TrafficView trafficView() {
    Map<String, NodeTraffic> reports = exchange.traffic(now());
    return TrafficView.of(
        reports,
        membersBut(_ -> false).stream().filter(name -> !reports.containsKey(name)).toList());
  }

  /// Answers with the lines that have a higher id, after [#gather]. An id that was not given yet is
  /// of another node, and gets all lines.
  public void timeline(long after, Consumer<? super TimelineView> answer) {
    Timeline all = exchange.timeline();
    long known = after > all.last() ? 0 : after;
    gather(
        () ->
            answer.accept(
                new TimelineView(
                    all.after(known).stream()
                        .map(line -> TimelineView.Line.of(line.id(), line.node(), line.entry()))
                        .toList(),
                    all.last(),
                    missing(),
                    Instant.ofEpochMilli(millis() - now().nanos() / 1_000_000).toString())));
  }

  /// An update is due once a second, and after a member has changed its state.
  private void updateIfDue() {
    long nanos = now().nanos();
    if (nanos >= updateNanos) {
      updateNanos = nanos + UPDATE_NANOS;
      meter.sample(nanos);
      List<Claim> members = node.membership().members();
      exchange.update(members, node.clock().skewMillis());
      paths.update(members, node.membership().isIsolated(), nanos);
      List<BlockedPeer> blocked = paths.blocked();
      exchange.setOwnBlocked(blocked);
      exchange.setOwnDamaged(!node.registers().damaged().isEmpty());
      exchange.setOwnSetAside(hasSetAside.getAsBoolean());
      exchange.setOwnTokens(tokens.getAsInt());
      blockedPeers.update(blocked);
    }
  }

  private void answerIfGathered() {
    if (!waiting.isEmpty() && (now().nanos() >= deadlineNanos || !exchange.isAnyAwaited(now()))) {
      List<Runnable> answers = List.copyOf(waiting);
      waiting.clear();
      answers.forEach(Runnable::run);
    }
  }

  private void follow(ClusterMap map) {
    if (map.epoch() != epoch) {
      if (epoch > 0 && map.replicaSets().stream().anyMatch(set -> set.forced() > epoch)) {
        forcedNanos = Optional.of(now().nanos());
      }
      epoch = map.epoch();
      common.mapAdopted(map.members());
      common.versionAdopted(map.version());
      progress.mapAdopted(map.members(), map.replicaSets(), now().nanos());
    }
  }

  private List<String> missing() {
    return membersBut(exchange::isCurrent);
  }

  /// The names of the members of the ring for which something does not hold.
  private List<String> membersBut(Predicate<NodeId> holds) {
    return node.map().stream()
        .flatMap(map -> map.members().stream())
        .filter(member -> !member.status().isGone() && !holds.test(member.id()))
        .map(MapMember::name)
        .sorted()
        .toList();
  }

  private Now now() {
    return new Now(System.nanoTime() - origin, millis());
  }

  /// The cluster's time, read without changing the node's clock.
  private long millis() {
    return System.currentTimeMillis() - node.clock().skewMillis();
  }
}
