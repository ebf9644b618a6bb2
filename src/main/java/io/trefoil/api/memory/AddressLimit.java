package io.trefoil.api.memory;

import io.netty.channel.Channel;
import io.trefoil.service.Budget;
import io.trefoil.service.ClientNetwork;
import io.trefoil.service.problem.ProblemException;
import java.net.InetSocketAddress;

/// Limits the connections of clients, and leaves some for others: one address may have only a part
/// of all. Further ones are closed. [ClientNetwork] says which addresses count as one. Peers have a
/// limit of their own.
final class AddressLimit {

  private final int peerPort;
  private final int healthPort;

  /// For all ports of clients together, whatever their protocol.
  private final Budget clients;

  /// Health and metrics can have a port of their own, which clients must not use up.
  private final Budget probes;

  /// @param all how many connections the node serves at once
  /// @param peerPort the node's port for its peers
  /// @param healthPort 0 if there is none
  AddressLimit(int all, int peerPort, int healthPort) {
    this.clients = Budget.ofCount("connections", all);
    this.probes = Budget.ofCount("connections", all);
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
    Budget budget = local.getPort() == healthPort ? probes : clients;
    try {
      Budget.Hold hold = budget.take(ClientNetwork.of(remote.getAddress()), 1);
      channel.closeFuture().addListener(_ -> hold.close());
    } catch (ProblemException _) {
      channel.unsafe().closeForcibly();
    }
  }
}
