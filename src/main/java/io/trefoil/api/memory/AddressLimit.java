package io.trefoil.api.memory;

import io.netty.channel.Channel;
import io.trefoil.runtime.observe.ClientConnections;
import io.trefoil.service.Budget;
import io.trefoil.service.ClientNetwork;
import io.trefoil.service.problem.ProblemException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;

/// Limits the number of client connections, in total and per address, so that one address cannot
/// lock others out. A connection beyond the limit is closed. [ClientNetwork] says which addresses
/// count as one. Connections of peers are not counted here; the transport limits them.
final class AddressLimit {

  /// The heap memory of an idle connection of the Redis protocol without TLS.
  static final int LIGHT_BYTES = 4_300;

  /// The same for one that may speak HTTP or TLS, with a request of the usual size.
  static final int HEAVY_BYTES = 11 << 10;

  private static final int MAX_PROBES = 256;

  private final int peerPort;
  private final int healthPort;

  /// All client connections, on any port and with any protocol.
  private final Budget clients;

  private final Budget memory;

  /// Connections to the separate port for health and metrics. They are counted apart, so that a
  /// node full of clients still answers its probes.
  private final Budget probes;

  /// @param all how many connections the node serves at once
  /// @param memory pays for them
  /// @param peerPort the node's port for its peers
  /// @param healthPort 0 if there is none
  AddressLimit(int all, Budget memory, int peerPort, int healthPort) {
    this.clients = Budget.ofCount("connections", all);
    this.memory = memory;
    this.probes = Budget.ofCount("connections", Math.min(all, MAX_PROBES));
    this.healthPort = healthPort;
    this.peerPort = peerPort;
  }

  /// Counts a connection that Netty has accepted, but not yet registered with an event loop. One
  /// beyond the limit is closed synchronously, because it may hold the process's last file
  /// descriptor.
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
      if (!isProbe) {
        boolean isLight = ClientConnections.isLight(local.getPort());
        holds.add(memory.take(client, isLight ? LIGHT_BYTES : HEAVY_BYTES));
      }
      channel.closeFuture().addListener(_ -> holds.forEach(Budget.Hold::close));
    } catch (ProblemException _) {
      holds.forEach(Budget.Hold::close);
      channel.unsafe().closeForcibly();
    }
  }
}
