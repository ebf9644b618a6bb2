package io.trefoil.runtime.host;

import io.trefoil.core.machine.Notice;
import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.map.protocol.ReplicationHealth;
import io.trefoil.core.membership.protocol.Claim;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.node.Node;
import io.trefoil.core.ring.Quorum;
import io.trefoil.runtime.BackupWatch;
import io.trefoil.runtime.NodeStatus;
import io.trefoil.runtime.observe.NodeMetrics;
import io.trefoil.runtime.report.ClusterReports;
import io.trefoil.runtime.settings.SeedResolver;
import io.trefoil.runtime.view.ClusterEvent;
import io.trefoil.runtime.view.ClusterView.PartitionCounts;
import io.trefoil.runtime.view.Readiness;
import io.trefoil.runtime.view.Stability;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jboss.logging.Logger;
import org.jboss.logging.Logger.Level;

/// The periodic work of a hosted node, four times a second: it measures the disk, updates
/// heartbeat, readiness and metrics, logs why the node is not ready, and resolves the seeds' host
/// names from time to time.
///
/// Used on the node's event loop.
final class NodeTicker {

  private static final Logger LOG = Logger.getLogger(NodeTicker.class);
  private static final long TICK_MILLIS = 250;

  /// Names are resolved every 5 s, so that a seed that has moved is found soon.
  private static final long RESOLVE_TICKS = Duration.ofSeconds(5).toMillis() / TICK_MILLIS;

  /// A node without a lease can do nothing until it finds the others, so it asks more often.
  private static final long SEARCH_RESOLVE_TICKS = Duration.ofSeconds(1).toMillis() / TICK_MILLIS;

  private static final long REPEAT_TICKS = Duration.ofSeconds(30).toMillis() / TICK_MILLIS;

  /// The metric of the last backup is at most this late.
  private static final long BACKUP_TICKS = Duration.ofSeconds(30).toMillis() / TICK_MILLIS;

  /// Reasons that last for less than this are not logged.
  private static final long LOG_DELAY_TICKS = Duration.ofSeconds(1).toMillis() / TICK_MILLIS;

  private static final int SURVEY_REST_FACTOR = 50;
  private static final Duration MAX_SURVEY_REST = Duration.ofSeconds(2);

  private final Vertx vertx;
  private final Node node;
  private final NodeHost host;
  private final NodeStatus status;
  private final NodeMetrics metrics;
  private final EventPublisher publisher;
  private final BlockingTask<SeedResolver.Resolved> resolution;
  private final DiskWatch disk;
  private final DamageWatch damage;
  private final ClusterReports reports;
  private final BackupWatch backups;
  private volatile boolean isSearching = true;
  private long timer = -1;
  private long ticks;
  private List<Long> judgedVersions = List.of();
  private long surveyDueNanos = System.nanoTime();
  private Optional<SeedResolver.Resolved> seeds = Optional.empty();
  private Stability stability = Stability.UNKNOWN;
  private boolean loggedReady;
  private String loggedReason = "";
  private long loggedAt;

  /// A ticker that is not started yet.
  NodeTicker(
      Vertx vertx,
      Node node,
      NodeHost host,
      NodeStatus status,
      NodeMetrics metrics,
      SeedResolver resolver,
      DiskWatch disk,
      DamageWatch damage,
      ClusterReports reports,
      BackupWatch backups) {
    this.backups = backups;
    this.vertx = vertx;
    this.node = node;
    this.host = host;
    this.status = status;
    this.metrics = metrics;
    this.publisher = new EventPublisher(vertx.eventBus());
    this.resolution =
        new BlockingTask<>(
            vertx,
            () -> resolver.resolve(isSearching),
            this::resolved,
            "The seeds cannot be resolved");
    this.disk = disk;
    this.damage = damage;
    this.reports = reports;
  }

  /// Starts with a first tick at once.
  void start() {
    tick();
    timer = vertx.setPeriodic(TICK_MILLIS, _ -> tick());
  }

  /// Stops ticking.
  void stop() {
    vertx.cancelTimer(timer);
  }

  private void tick() {
    isSearching = !node.mayVote();
    if (ticks % (isSearching ? SEARCH_RESOLVE_TICKS : RESOLVE_TICKS) == 0) {
      resolution.run();
    }
    if (ticks % BACKUP_TICKS == 0) {
      backups.refresh(() -> {});
    }
    ticks++;
    status.heartbeat();
    status.setClockSkew(node.clock().skewMillis());
    if (status.isWarm() && !node.slowStart().isWarm()) {
      host.deliver(new Notice.WarmedUp());
    }
    disk.measure();
    damage.tick();
    node.map().ifPresent(this::judgeQuorums);
    if (System.nanoTime() - surveyDueNanos >= 0) {
      survey();
    } else if (node.isReady() && status.readiness().isStarting()) {
      report();
    }
    reports.tick(stability);
    status.setPathBlocked(reports.isPathBlocked());
  }

  /// Updates readiness and metrics. While replicas are being compared, that looks at thousands of
  /// them, which could take a fifth of a slow node's time. So it rests in proportion to its cost.
  private void survey() {
    long began = System.nanoTime();
    report();
    Stability now = stability();
    metrics.observe(node, now);
    publish(now);
    long rest = SURVEY_REST_FACTOR * (System.nanoTime() - began);
    surveyDueNanos = began + Math.min(rest, MAX_SURVEY_REST.toNanos());
  }

  /// Updates the node's epoch and readiness. To be called whenever they may have changed.
  void report() {
    status.setEpoch(node.maps().epoch());
    node.map().ifPresent(map -> status.setCluster(map.clusterIdText(), map.restoreState()));
    Readiness readiness = damage.explain(Readiness.of(node, seeds));
    status.setReadiness(readiness);
    log(readiness);
  }

  private Stability stability() {
    ReplicationHealth health = node.maps().summary();
    PartitionCounts counts = PartitionCounts.of(node.map(), health, node.membership()::isReachable);
    long epoch = node.maps().epoch();
    boolean isStable =
        health.isStableIn(epoch)
            && node.map().orElseThrow().members().stream()
                .flatMap(member -> node.membership().claimOf(member.id()).stream())
                .noneMatch(Claim::isStarting);
    return new Stability(epoch, isStable, counts);
  }

  private void publish(Stability now) {
    if (!now.equals(stability)) {
      stability = now;
      publisher.publish(ClusterEvent.of(now));
    }
  }

  private void resolved(SeedResolver.Resolved found) {
    seeds = Optional.of(found);
    host.deliver(new Notice.SeedsResolved(damage.seeds(found.addresses())));
  }

  /// Logs the node's readiness. "Ready" is logged at once, and only once. A reason for not being
  /// ready is logged after it has lasted for a second, and again every 30 s.
  private void log(Readiness readiness) {
    boolean isNew = !readiness.reason().equals(loggedReason);
    long delay = readiness.ready() ? 0 : isNew ? LOG_DELAY_TICKS : REPEAT_TICKS;
    if ((isNew || !readiness.ready()) && ticks - loggedAt >= delay) {
      Level usual = readiness.ready() && loggedReady ? Level.DEBUG : Level.INFO;
      LOG.log(readiness.isJoinBlocked() ? Level.WARN : usual, readiness.reason());
      loggedReason = readiness.reason();
      loggedAt = ticks;
      loggedReady = readiness.ready();
    }
  }

  /// This looks at every partition, so it runs only when the map or the membership has changed.
  private void judgeQuorums(ClusterMap map) {
    List<Long> versions = List.of(map.epoch(), node.membership().changes());
    if (!versions.equals(judgedVersions)) {
      judgedVersions = versions;
      Set<NodeId> live =
          map.members().stream()
              .map(MapMember::id)
              .filter(node.membership()::isReachable)
              .collect(Collectors.toSet());
      status.setSurvivesFailure(
          map.replicaSets().stream().allMatch(set -> Quorum.survivesFailure(set, live::contains)));
    }
  }
}
