package io.trefoil.api.memory;

import io.netty.channel.Channel;
import io.trefoil.runtime.observe.ClientConnections;
import io.trefoil.service.Budget;
import io.trefoil.service.ClientNetwork;
import io.trefoil.service.problem.ProblemException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;

/// Limits the connections of clients, and leaves some for others: one address may have only a part
/// of all. Further ones are closed. [ClientNetwork] says which addresses count as one. Peers have a
/// limit of their own.
final class AddressLimit {

  private final int peerPort;
  private final int healthPort;

  /// For all ports of clients together, whatever their protocol.
  private final Budget clients;

  /// Those of them that may speak HTTP or TLS.
  private final Budget heavy;

  /// Health and metrics can have a port of their own, which clients must not use up.
  private final Budget probes;

  /// @param all how many connections the node serves at once
  /// @param heavy how many of them may speak HTTP or TLS
  /// @param peerPort the node's port for its peers
  /// @param healthPort 0 if there is none
  AddressLimit(int all, int heavy, int peerPort, int healthPort) {
    this.clients = Budget.ofCount("connections", all);
    this.heavy = Budget.ofCount("connections", heavy);
    this.probes = Budget.ofCount("connections", Math.min(all, heavy));
    this.healthPort = healthPort;
    this.peerPort = peerPort;
  }

  /// Counts a new connection, which Netty has accepted and not registered yet. If there are too
  /// many, it is closed at once: its file descriptor may be the last one.
  void count(Channel channel) {
    if (!(channel.remoteAddress() instanceof InetSocketAddress remote
        && channel.localAddress() instanceof InetSocketAddress local
        && local.getPort() != peerPort)) {
      return;
    }
    String client = ClientNetwork.of(remote.getAddress());
    boolean isProbe = local.getPort() == healthPort;
    List<Budget.Hold> holds = new ArrayList<>(2);
    try {
      holds.add((isProbe ? probes : clients).take(client, 1));
      if (!isProbe && !ClientConnections.isLight(local.getPort())) {
        holds.add(heavy.take(client, 1));
      }
      channel.closeFuture().addListener(_ -> holds.forEach(Budget.Hold::close));
    } catch (ProblemException _) {
      holds.forEach(Budget.Hold::close);
      channel.unsafe().closeForcibly();
    }
  }
}
