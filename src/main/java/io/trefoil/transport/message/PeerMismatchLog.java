package io.trefoil.transport.message;

import io.trefoil.core.model.ClusterVersion;
import io.trefoil.wire.packet.PacketCodec;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// Logs that packets come from nodes with other keys or another cluster version, so that an
/// operator notices: at the first such packet, then once a minute at most.
public final class PeerMismatchLog {

  /// The shortest time between two log lines.
  static final long QUIET_NANOS = TimeUnit.MINUTES.toNanos(1);

  /// How many senders a log line names.
  static final int HOSTS = 5;

  private final Consumer<String> log;
  private final Map<String, Integer> counts = new TreeMap<>();
  private final Set<String> hosts = new LinkedHashSet<>();
  private long quietUntil;
  private boolean hasLogged;

  /// A log without rejected packets so far.
  ///
  /// @param log takes the log lines
  public PeerMismatchLog(Consumer<String> log) {
    this.log = log;
  }

  /// Adds a rejected packet.
  ///
  /// @param reason a short label, as in the metric
  /// @param host the host that it came from
  /// @param nowNanos monotonic time
  void add(String reason, String host, long nowNanos) {
    counts.merge(reason, 1, Integer::sum);
    if (hosts.size() < HOSTS) {
      hosts.add(host);
    }
    if (!hasLogged || nowNanos - quietUntil >= 0) {
      log.accept(message());
      hasLogged = true;
      quietUntil = nowNanos + QUIET_NANOS;
      counts.clear();
      hosts.clear();
    }
  }

  private String message() {
    String senders = hosts + (hosts.size() < HOSTS ? "" : " and perhaps others");
    if (counts.containsKey(PacketCodec.NEWER_VERSION)) {
      return ("This node is refused, because its release is too old: the nodes at %s use a cluster"
              + " version above %d. Upgrade this node")
          .formatted(senders, ClusterVersion.NEWEST);
    }
    if (counts.containsKey(PacketCodec.OLDER_VERSION)) {
      return ("The nodes at %s are refused, because their release is too old for the cluster's"
              + " version. Upgrade them to this node's release, and they join again")
          .formatted(senders);
    }
    return "Packets of peers were rejected because their keys differ: "
        + counts
        + ", from "
        + senders
        + "; compare trefoil.peer.keys there with this node's";
  }
}
