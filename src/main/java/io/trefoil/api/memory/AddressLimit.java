package io.trefoil.api.memory;

import io.netty.channel.Channel;
import io.trefoil.service.Budget;
import io.trefoil.service.ClientNetwork;
import io.trefoil.service.problem.ProblemException;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Limits the connections of clients, and leaves some for others: one address may have only a part
/// of all. Further ones are closed. [ClientNetwork] says which addresses count as one. Peers have a
/// limit of their own.
final class AddressLimit {

  private final int all;

  private final int peerPort;

  /// By port, because health and metrics can have one of their own, which clients must not use up.
  private final Map<Integer, Budget> budgets = new ConcurrentHashMap<>();

  /// @param all how many connections the node serves at once
  /// @param peerPort the node's port for its peers
  AddressLimit(int all, int peerPort) {
    this.all = all;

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
    Budget budget =
        budgets.computeIfAbsent(local.getPort(), _ -> Budget.ofCount("connections", all));
    try {
      Budget.Hold hold = budget.take(ClientNetwork.of(remote.getAddress()), 1);
      channel.closeFuture().addListener(_ -> hold.close());
    } catch (ProblemException _) {
      channel.unsafe().closeForcibly();
    }
  }
}
