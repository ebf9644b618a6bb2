package io.trefoil.runtime.observe;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.trefoil.core.membership.protocol.Claim;
import io.trefoil.core.membership.protocol.NodeMetadata;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.report.BlockedPeer;
import io.trefoil.core.model.report.BlockedPeer.IpProtocol;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jboss.logging.Logger;

/// Names the members that this node cannot reach, in the log and in the metric
/// `trefoil.peer.blocked`. Used on the node's event loop.
public final class BlockedPeerReporter {

  private static final Logger LOG = Logger.getLogger(BlockedPeerReporter.class);

  private final MeterRegistry registry;
  private final Function<NodeId, Optional<Claim>> members;
  private final Map<Tags, AtomicLong> gauges = new HashMap<>();

  /// The metadata is kept, because membership may have forgotten the member when the block ends.
  private final Map<BlockedPeer, NodeMetadata> reported = new HashMap<>();

  /// A reporter that has reported nothing.
  ///
  /// @param members gives the latest claim about a member
  public BlockedPeerReporter(MeterRegistry registry, Function<NodeId, Optional<Claim>> members) {
    this.registry = registry;
    this.members = members;
  }

  /// Reports what has changed since the last call.
  ///
  /// @param blocked all members that cannot be reached now
  public void update(List<BlockedPeer> blocked) {
    for (BlockedPeer old : List.copyOf(reported.keySet())) {
      if (!blocked.contains(old)) {
        ended(old.protocol(), reported.remove(old));
      }
    }
    for (BlockedPeer each : blocked) {
      if (!reported.containsKey(each)) {
        members.apply(each.peer()).ifPresent(claim -> began(each, claim.metadata()));
      }
    }
  }

  private void began(BlockedPeer blocked, NodeMetadata peer) {
    reported.put(blocked, peer);
    gauge(blocked.protocol(), peer).set(1);
    LOG.warnf(
        switch (blocked.protocol()) {
          case TCP ->
              "TCP is blocked to %s at %s: it answers datagrams, but large packets do not reach it over a stream. Check the firewall rules for that port, and the MTU of the network.";
          case UDP ->
              "UDP is blocked to or from %s at %s: it is alive, but answers no datagram of this node. Check the routes, and the firewall rules for UDP and TCP on that port.";
        },
        peer.name(),
        peer.address());
  }

  /// The member may also have stopped, so the message does not say that the network works.
  private void ended(IpProtocol protocol, NodeMetadata peer) {
    gauge(protocol, peer).set(0);
    LOG.infof("%s to %s no longer counts as blocked.", protocol, peer.name());
  }

  private AtomicLong gauge(IpProtocol protocol, NodeMetadata peer) {
    return gauges.computeIfAbsent(
        Tags.of("peer", peer.name(), "protocol", protocol.name().toLowerCase(Locale.ROOT)),
        tags -> {
          var value = new AtomicLong();
          Gauge.builder("trefoil.peer.blocked", value, AtomicLong::get)
              .description(
                  "1 while the network does not carry this node's packets to a live member")
              .tags(tags)
              .register(registry);
          return value;
        });
  }
}
