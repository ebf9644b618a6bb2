package io.trefoil.testkit;

import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The three ports of a node. They must stay free while the node is down, so that it can restart. So
 * they lie below the range of ephemeral ports, and the socket {@code claim} stays open on the port
 * before them, which tells other test kits that the block is taken.
 */
record NodePorts(ServerSocket claim) {
  static final String HOST = "127.0.0.1";
  private static final String PROPERTY = "trefoil.testkit.first-port";
  private static final int FIRST = 14_000;
  private static final int BLOCK = 4;
  private static final int BLOCKS = 250;

  /**
   * Reserves a free block. The search begins at a random block, so that a client that an earlier
   * test forgot to close is unlikely to reach the new cluster.
   */
  static NodePorts reserve() throws IOException {
    int first = Integer.getInteger(PROPERTY, FIRST);
    int offset = ThreadLocalRandom.current().nextInt(BLOCKS);
    for (int i = 0; i < BLOCKS; i++) {
      Optional<NodePorts> ports = at(first + (offset + i) % BLOCKS * BLOCK);
      if (ports.isPresent()) {
        return ports.get();
      }
    }
    throw new IOException("No ports from " + first + " on are free: set " + PROPERTY);
  }

  private static Optional<NodePorts> at(int port) throws IOException {
    InetAddress host = InetAddress.getByName(HOST);
    NodePorts ports = null;
    try {
      ports = new NodePorts(new ServerSocket(port, 1, host));
      new ServerSocket(ports.http(), 1, host).close();
      new ServerSocket(ports.peer(), 1, host).close();
      new ServerSocket(ports.resp(), 1, host).close();
      new DatagramSocket(ports.peer(), host).close();
      return Optional.of(ports);
    } catch (BindException taken) {
      if (ports != null) {
        ports.claim.close();
      }
      return Optional.empty();
    }
  }

  int http() {
    return claim.getLocalPort() + 1;
  }

  int peer() {
    return claim.getLocalPort() + 2;
  }

  int resp() {
    return claim.getLocalPort() + 3;
  }
}
