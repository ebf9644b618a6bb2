package io.trefoil.cli.local;

import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;

/// Consecutive free ports for the Redis protocol, one for each node.
///
/// A node opens its port seconds after the choice, and leaves it while it is down. So this process
/// holds the UDP port of the same number, which keeps other local clusters away.
final class RespPorts implements AutoCloseable {

  private static final int CONNECT_MILLIS = 1_000;

  private final List<DatagramSocket> claims = new ArrayList<>();

  private RespPorts() {}

  /// Claims the plan's ports, or the next free ones.
  ///
  /// @throws CommandFailedException if there are none
  static RespPorts claim(LocalPlan plan) {
    var ports = new RespPorts();
    for (int port = plan.respPort(); port <= LocalPlan.MAX_PORT; port++) {
      if (plan.usesForHttpOrPeers(port) || !ports.add(port)) {
        ports.close();
      } else if (ports.claims.size() == plan.size()) {
        return ports;
      }
    }
    ports.close();
    throw new CommandFailedException(
        ExitCode.REFUSED,
        "too few ports from " + plan.respPort() + " on are free; choose others with --resp-port");
  }

  /// The port of the first node.
  int first() {
    return claims.getFirst().getLocalPort();
  }

  private boolean add(int port) {
    var address = new InetSocketAddress(InetAddress.ofLiteral(LocalPlan.HOST), port);
    try {
      claims.add(new DatagramSocket(address));
    } catch (IOException _) {
      return false;
    }
    return PortCheck.tcpIsFree(port) && !answers(address);
  }

  /// On macOS a node could bind beside a Redis that listens on all addresses, and take its clients.
  private static boolean answers(InetSocketAddress address) {
    try (var socket = new Socket()) {
      socket.connect(address, CONNECT_MILLIS);
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  @Override
  public void close() {
    claims.forEach(DatagramSocket::close);
    claims.clear();
  }
}
