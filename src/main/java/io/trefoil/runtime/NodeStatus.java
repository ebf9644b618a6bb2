package io.trefoil.runtime;

import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.RestoreState;
import io.trefoil.runtime.report.TrafficMeter;
import io.trefoil.runtime.view.Readiness;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/// The latest status of a node. Written by the event loop that hosts it, read by any thread.
@Singleton
public class NodeStatus {

  /// An event loop without a heartbeat for this long is stuck.
  private static final long STUCK_NANOS = 10_000_000_000L;

  /// A start that takes this long is stuck. The chart's startup probe waits as long.
  private static final long STUCK_START_NANOS = 300_000_000_000L;

  private final LongSupplier nanos;
  private final TrafficMeter traffic;
  private volatile NodeId id = NodeId.NONE;
  private volatile String name = "";
  private volatile String host = "";
  private volatile String clusterId = "";
  private volatile long clockSkewMillis;
  private volatile Optional<RestoreState> restoreState = Optional.empty();
  private volatile long epoch;
  private volatile int tokens;
  private volatile boolean bound;
  private volatile boolean survivesFailure;
  private volatile boolean isPathBlocked;
  private volatile boolean draining;
  private volatile boolean warm = true;
  private volatile long heartbeatNanos;
  private volatile Optional<String> failure = Optional.empty();
  private volatile Readiness readiness =
      new Readiness(false, "The node is starting.", Map.of("epoch", 0L));

  /// The status of a node that begins to start now.
  @Inject
  public NodeStatus() {
    this(System::nanoTime);
  }

  /// @param nanos monotonic time
  NodeStatus(LongSupplier nanos) {
    this.nanos = nanos;
    this.traffic = new TrafficMeter(nanos);
    this.heartbeatNanos = nanos.getAsLong();
  }

  /// The node's identity; [NodeId#NONE] until its data directory has been read.
  NodeId id() {
    return id;
  }

  /// The fingerprint of the token file in force.
  public int tokens() {
    return tokens;
  }

  /// Records that another token file is in force.
  public void setTokens(int fingerprint) {
    tokens = fingerprint;
  }

  /// The operator's name for the node; empty until the settings have been read.
  public String name() {
    return name;
  }

  /// The epoch of the node's cluster map; 0 while it has none.
  long epoch() {
    return epoch;
  }

  /// What the node's clients ask for. Unlike the rest, their threads write it, and the node reads
  /// it.
  public TrafficMeter traffic() {
    return traffic;
  }

  /// Whether the node's sockets are bound.
  public boolean isBound() {
    return bound;
  }

  /// Whether the node is ready for clients.
  public Readiness readiness() {
    return readiness;
  }

  /// Whether the node starts or its event loop runs, and nothing has failed for good.
  public boolean isLive() {
    long limit = bound ? STUCK_NANOS : STUCK_START_NANOS;
    return failure.isEmpty() && nanos.getAsLong() - heartbeatNanos < limit;
  }

  /// Why the node stopped for good, as a message; empty while it has not.
  public Optional<String> failure() {
    return failure;
  }

  /// The host that the node advertises; empty until its sockets are bound.
  public String host() {
    return host;
  }

  /// Sets the host that the node advertises.
  public void setHost(String advertised) {
    host = advertised;
  }

  /// Sets the operator's name for the node.
  public void setName(String nodeName) {
    name = nodeName;
  }

  /// Notes that the event loop runs. To be called several times a second.
  public void heartbeat() {
    heartbeatNanos = nanos.getAsLong();
  }

  /// Notes why the node stopped for good; the first reason stays.
  public synchronized void fail(String reason) {
    if (failure.isEmpty()) {
      failure = Optional.of(reason);
      readiness = new Readiness(false, reason, Map.of("epoch", epoch));
    }
  }

  /// Sets the epoch of the node's cluster map.
  public void setEpoch(long mapEpoch) {
    epoch = mapEpoch;
  }

  /// Notes that the process is shutting down: from now on the node is not ready.
  public synchronized void startDraining() {
    draining = true;
    readiness = readiness.draining();
  }

  /// Whether the process is shutting down.
  boolean isDraining() {
    return draining;
  }

  /// Notes that the node has read its identity and bound its sockets. Its event loop must send
  /// heartbeats from now on.
  public void setBound(NodeId nodeId) {
    id = nodeId;
    heartbeat();
    bound = true;
  }

  /// Sets whether the node is ready.
  public synchronized void setReadiness(Readiness now) {
    if (failure.isEmpty()) {
      readiness = draining ? now.draining() : now;
    }
  }

  /// False while a warm-up has not yet found that the node answers promptly.
  public boolean isWarm() {
    return warm;
  }

  /// Sets [#isWarm].
  public void setWarm(boolean isWarm) {
    warm = isWarm;
  }

  String clusterId() {
    return clusterId;
  }

  Optional<RestoreState> restoreState() {
    return restoreState;
  }

  /// Sets the id of the node's cluster, and whether that cluster serves clients.
  public void setCluster(String id, RestoreState state) {
    restoreState = Optional.of(state);
    clusterId = id;
  }

  long clusterMillis() {
    return System.currentTimeMillis() - clockSkewMillis;
  }

  /// Sets by how much this machine's clock is ahead of the cluster's time.
  public void setClockSkew(long millis) {
    clockSkewMillis = millis;
  }

  boolean survivesFailure() {
    return survivesFailure;
  }

  boolean isPathBlocked() {
    return isPathBlocked;
  }

  /// Sets whether the network loses this node's packets to some live member.
  public void setPathBlocked(boolean isBlocked) {
    isPathBlocked = isBlocked;
  }

  /// Sets whether every key would keep its quorum if one more node failed.
  public void setSurvivesFailure(boolean allSurvive) {
    survivesFailure = allSurvive;
  }
}
