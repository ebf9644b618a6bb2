package io.trefoil.runtime.observe;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.trefoil.core.machine.Event;
import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.JoinProgress;
import io.trefoil.core.model.MemberState;
import io.trefoil.core.node.Node;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.core.operation.Source;
import io.trefoil.core.pacing.WorkKind;
import io.trefoil.runtime.view.ClusterView.PartitionCounts;
import io.trefoil.runtime.view.Release;
import io.trefoil.runtime.view.Stability;
import io.trefoil.storage.DiskSpace;
import io.trefoil.transport.message.TransportCounters;
import io.trefoil.transport.message.TransportCounters.Direction;
import io.trefoil.transport.message.TransportCounters.Protocol;
import io.trefoil.transport.message.TransportCounters.SocketKind;
import io.trefoil.wire.packet.PacketCodec;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToDoubleFunction;

/// The metrics of one node; docs/reference/metrics.md lists all of them.
public final class NodeMetrics implements NodeListener {

  private static final String MALFORMED = "malformed";

  /// The reasons for dropping a packet that get their own label. Any other reason names an invalid
  /// field, and is counted as `malformed`.
  static final Set<String> REASONS =
      Set.of(
          "unknown",
          "wrong-target",
          "replayed",
          "clone",
          PacketCodec.NEWER_VERSION,
          PacketCodec.OLDER_VERSION,
          "foreign-cluster",
          "foreign-map",
          "unsound-map",
          "unasked-map",
          "too-many-streams",
          "too-slow",
          MALFORMED,
          "unencrypted",
          "unknown-key",
          "forged",
          "encrypted",
          "framing",
          "no-hello",
          "other-sender");

  private static final Duration[] BUCKETS = {
    Duration.ofNanos(500_000),
    Duration.ofMillis(1),
    Duration.ofMillis(2),
    Duration.ofMillis(5),
    Duration.ofMillis(10),
    Duration.ofMillis(20),
    Duration.ofMillis(50),
    Duration.ofMillis(100),
    Duration.ofMillis(200),
    Duration.ofMillis(500),
    Duration.ofSeconds(1),
    Duration.ofSeconds(2),
    Duration.ofSeconds(5)
  };

  private static final List<String> PARTITION_STATES =
      List.of(
          "fully_replicated", "unverified", "moving", "under_replicated", "unavailable", "forced");

  private final MeterRegistry registry;
  private final TransportCounters stats;
  private final Map<String, Map<String, Timer>> operations = new HashMap<>();
  private final Map<MemberState, AtomicLong> members = new EnumMap<>(MemberState.class);
  private final Map<WorkKind, AtomicLong> backlog = new EnumMap<>(WorkKind.class);
  private final AtomicLong epoch = new AtomicLong();
  private final AtomicLong version = new AtomicLong();
  private final AtomicLong closed = new AtomicLong();
  private final AtomicLong lease = new AtomicLong();
  private final AtomicLong damaged = new AtomicLong();
  private final AtomicLong stable = new AtomicLong();
  private final AtomicLong joinShare = new AtomicLong();
  private final AtomicLong joinLeft = new AtomicLong();
  private final AtomicLong joinBlocked = new AtomicLong();
  private final AtomicLong pending = new AtomicLong();
  private final AtomicLong snapshots = new AtomicLong();
  private final AtomicLong pausedNanos = new AtomicLong();
  private final AtomicLong waiting = new AtomicLong();
  private final AtomicLong concurrencyLimit = new AtomicLong();
  private final AtomicLong copied = new AtomicLong();
  private final Map<String, AtomicLong> partitions = new HashMap<>();
  private final AtomicLong diskFree = new AtomicLong();
  private final AtomicLong storeMemory = new AtomicLong();
  private final AtomicLong diskUse = new AtomicLong();
  private final AtomicLong localHealth = new AtomicLong();
  private final AtomicLong clockOffset = new AtomicLong();
  private final AtomicLong clockError = new AtomicLong();
  private final Counter unknown;
  private final Counter suspicions;
  private final Counter outdatedDisks;
  private final Timer commits;
  private final DistributionSummary commitWrites;

  /// Registers all metrics that are known from the start.
  ///
  /// @param stats the transport's counters
  public NodeMetrics(MeterRegistry registry, TransportCounters stats) {
    this.registry = registry;
    this.stats = stats;
    this.unknown = counter("trefoil.outcome.unknown", "Operations with an unknown outcome");
    this.suspicions = counter("trefoil.suspicions", "Members that became suspect");
    this.outdatedDisks =
        counter(
            "trefoil.disks.outdated",
            "Nodes that came back with an earlier copy of their disk, noticed by this node");
    this.commits =
        timer("trefoil.storage.commit", "Time until a group of writes is durable", Tags.empty());
    this.commitWrites =
        DistributionSummary.builder("trefoil.storage.commit.writes")
            .description("Number of writes that became durable together")
            .register(registry);
    gauge("trefoil.map.epoch", "Epoch of the cluster map in force", epoch);
    gauge("trefoil.cluster.version", "Version of the cluster; 0 without a cluster map", version);
    gauge("trefoil.cluster.closed", "1 while the cluster waits for its restore", closed);
    gauge("trefoil.lease", "1 if this node has a lease, so that it may serve its replicas", lease);
    gauge(
        "trefoil.partitions.damaged",
        "Partitions whose replica on this node is damaged, so that it does not serve them",
        damaged);
    gauge(
        "trefoil.stable",
        "1 if every partition is on all its nodes with complete and equal replicas, otherwise 0",
        stable);
    gauge(
        "trefoil.join.share", "Partitions in this node's share while it joins, else 0", joinShare);
    gauge("trefoil.join.left", "Partitions that this node has left to copy for its join", joinLeft);
    gauge("trefoil.join.blocked", "1 if this node's join does not advance", joinBlocked);
    gauge("trefoil.admission.waiting", "Operations of clients that wait for their turn", waiting);
    gauge(
        "trefoil.admission.limit",
        "Small operations that this node would work on at once now",
        concurrencyLimit);
    gauge(
        "trefoil.pending.keys",
        "Keys written here that are not yet known to be on all replicas",
        pending);
    for (String state : PARTITION_STATES) {
      partitions.put(state, new AtomicLong());
      Gauge.builder("trefoil.partitions", partitions.get(state), AtomicLong::get)
          .description("Partitions by state, as in /v1/cluster")
          .tag("state", state)
          .register(registry);
    }
    gauge("trefoil.snapshots", "Snapshots of which this node holds a part", snapshots);
    FunctionCounter.builder(
            "trefoil.snapshot.pause.seconds", this, me -> me.pausedNanos.get() / 1e9)
        .description("Time for which this node has held back its votes for snapshots")
        .register(registry);
    FunctionCounter.builder("trefoil.copy.bytes", this, me -> me.copied.get())
        .description("Data copied to this node from other nodes")
        .register(registry);
    gauge("trefoil.disk.free.bytes", "Free space on the disk of the data directory", diskFree);
    Gauge.builder("trefoil.build.info", () -> 1)
        .tag("version", Release.VERSION)
        .description("Always 1; the label names the release of this node")
        .register(registry);
    Gauge.builder("trefoil.disk.used.ratio", diskUse, use -> use.get() / 100.0)
        .description(
            "Used part of the disk of the data directory, without trefoil.storage.reserve-bytes")
        .register(registry);
    gauge("trefoil.storage.memory.bytes", "The store's cache with its write buffers", storeMemory);
    gauge("trefoil.local.health", "Health score of this node, 0 good, 7 worst", localHealth);
    gauge(
        "trefoil.clock.offset.ms", "This node's clock minus the clocks of most nodes", clockOffset);
    gauge(
        "trefoil.clock.error.ms",
        "Largest possible error of the comparison of the clocks",
        clockError);
    for (MemberState state : MemberState.values()) {
      members.put(state, new AtomicLong());
      Gauge.builder("trefoil.members", members.get(state), AtomicLong::get)
          .description("Members by state, as this node sees them, itself included")
          .tag("state", label(state))
          .register(registry);
    }
    for (WorkKind kind : WorkKind.values()) {
      backlog.put(kind, new AtomicLong());
      Gauge.builder("trefoil.backlog", backlog.get(kind), AtomicLong::get)
          .description("Background work that is left on this node")
          .tags("kind", label(kind), "unit", kind.unit)
          .register(registry);
    }
    for (Direction way : Direction.values()) {
      countTraffic(way);
    }
  }

  /// The counter of the operations and whole requests that are refused for lack of capacity or
  /// memory. The service counts them, because every refusal passes through it.
  public static Counter overloaded(MeterRegistry registry) {
    return Counter.builder("trefoil.overloaded")
        .description(
            "Operations and whole requests that were refused for lack of capacity or memory")
        .register(registry);
  }

  /// Updates the gauges from a node. To be called on its event loop.
  ///
  /// @param stability the state of the partitions, as far as the node knows
  public void observe(Node node, Stability stability) {
    epoch.set(node.maps().epoch());
    version.set(node.map().map(ClusterMap::version).orElse(0));
    closed.set(node.map().filter(map -> map.restoreState().isClosed()).isPresent() ? 1 : 0);
    damaged.set(node.registers().damaged().size());
    copied.set(node.stabilizer().copiedBytes());
    waiting.set(node.registers().waitingOperations());
    concurrencyLimit.set(node.registers().concurrencyLimit());
    pending.set(node.registers().pendingKeys());
    snapshots.set(node.snapshots().parts());
    pausedNanos.set(node.snapshots().pausedNanos());
    node.registers().backlog((kind, left) -> backlog.get(kind).set(left));
    node.stabilizer().backlog((kind, left) -> backlog.get(kind).set(left));
    observe(stability);
    joinShare.set(node.join().map(JoinProgress::share).orElse(0));
    joinLeft.set(node.join().map(JoinProgress::left).orElse(0));
    joinBlocked.set(node.join().flatMap(JoinProgress::obstacle).isPresent() ? 1 : 0);
    localHealth.set(node.membership().localHealth());
    clockOffset.set(node.clock().skewMillis());
    clockError.set(node.clock().errorMillis());
    members.forEach((state, gauge) -> gauge.set(node.membership().count(state)));
  }

  /// Updates the gauges of the disk.
  public void observe(DiskSpace space) {
    diskFree.set(space.freeBytes());
    diskUse.set(space.usePercent());
  }

  /// Updates the gauge of the store's memory. To be called on any thread.
  public void observeStoreMemory(long bytes) {
    storeMemory.set(bytes);
  }

  private void observe(Stability stability) {
    PartitionCounts counts = stability.partitions();
    partitions.get("fully_replicated").set(counts.fullyReplicated());
    partitions.get("unverified").set(counts.unverified());
    partitions.get("moving").set(counts.moving());
    partitions.get("under_replicated").set(counts.underReplicated());
    partitions.get("unavailable").set(counts.unavailable());
    partitions.get("forced").set(counts.forced());
    stable.set(stability.stable() ? 1 : 0);
  }

  @Override
  public void operationEnded(
      long number, Request request, Source source, Outcome outcome, long nanos) {
    String op = request.operation().kind().label();
    String result = OperationLog.label(outcome);
    operations
        .computeIfAbsent(op, _ -> new HashMap<>())
        .computeIfAbsent(
            result,
            _ ->
                timer(
                    "trefoil.operations",
                    "Time from request to outcome of the operations that this node coordinates",
                    Tags.of("op", op, "outcome", result)))
        .record(nanos, TimeUnit.NANOSECONDS);
    if (outcome instanceof Outcome.Unknown) {
      unknown.increment();
    }
  }

  @Override
  public void announced(Event event) {
    switch (event) {
      case Event.PacketRejected(String reason) ->
          Counter.builder("trefoil.packets.rejected")
              .description("Dropped packets")
              .tag("reason", REASONS.contains(reason) ? reason : MALFORMED)
              .register(registry)
              .increment();
      case Event.LeaseHeld _ -> lease.set(1);
      case Event.LeaseLost _ -> lease.set(0);
      case Event.DiskOutdated _ -> outdatedDisks.increment();
      case Event.MemberChanged(_, _, _, MemberState state) ->
          suspicions.increment(state == MemberState.SUSPECT ? 1 : 0);
      case Event.ClockSkewed _,
          Event.IdentityVoid _,
          Event.MapAdopted _,
          Event.Isolated _,
          Event.DeathRefuted _,
          Event.Replaced _,
          Event.CloneRefused _,
          Event.OtherClusterMet _,
          Event.ReplicaServed _,
          Event.Step _,
          Event.ReplicaDamaged _,
          Event.CopyFinished _,
          Event.CommandAnswered _,
          Event.Surveyed _,
          Event.ReportHeard _,
          Event.Thawed _,
          Event.ProgramFailed _,
          Event.OfBroadcast _,
          Event.OfWatch _,
          Event.OtherVersionKept _,
          Event.CouncilForced _ -> {
        // Read by observe(), or not counted.
      }
    }
  }

  @Override
  public void writesCommitted(int writes, long nanos) {
    commits.record(nanos, TimeUnit.NANOSECONDS);
    commitWrites.record(writes);
  }

  private void countTraffic(Direction way) {
    for (SocketKind socketKind : SocketKind.values()) {
      Tags tags = Tags.of("dir", label(way), "kind", label(socketKind));
      count(
          "trefoil.packets",
          "Packets between nodes",
          tags,
          s -> s.traffic(way, socketKind).packets());
      count(
          "trefoil.packet.bytes",
          "Bytes of the packets between nodes",
          tags,
          s -> s.traffic(way, socketKind).bytes());
    }
    for (Protocol protocol : Protocol.values()) {
      Tags tags = Tags.of("dir", label(way), "protocol", label(protocol));
      count("trefoil.messages", "Messages between nodes", tags, s -> s.messages(way, protocol));
    }
  }

  /// The registry keeps only a weak reference to the counted object, so that must be this one and
  /// not a temporary one.
  private void count(
      String name, String text, Tags tags, ToDoubleFunction<TransportCounters> number) {
    FunctionCounter.builder(name, this, me -> number.applyAsDouble(me.stats))
        .description(text)
        .tags(tags)
        .register(registry);
  }

  private Counter counter(String name, String text) {
    return Counter.builder(name).description(text).register(registry);
  }

  private void gauge(String name, String text, AtomicLong number) {
    Gauge.builder(name, number, AtomicLong::get).description(text).register(registry);
  }

  private Timer timer(String name, String text, Tags tags) {
    return Timer.builder(name)
        .description(text)
        .tags(tags)
        .serviceLevelObjectives(BUCKETS)
        .register(registry);
  }

  private static String label(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }
}
