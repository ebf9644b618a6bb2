package io.trefoil.cli.local;

import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;

/// Checks that the ports of a plan are free, before nodes are started.
public final class PortCheck {

  private PortCheck() {}

  /// Checks each port by binding it for a moment.
  ///
  /// @throws CommandFailedException if a port is in use; the message names it and its purpose
  public static void check(LocalPlan plan) {
    for (LocalNode node : plan.nodes()) {
      if (!tcpIsFree(node.httpPort())) {
        throw inUse(node.httpPort(), "HTTP of " + node.name(), "--http-port");
      }
      if (!isFree(node.peerPort())) {
        throw inUse(node.peerPort(), "peers of " + node.name(), "--peer-port");
      }
    }
  }

  /// The same for a node that is started again, and cannot have other ports.
  static void checkAgain(LocalNode node) {
    for (int port : new int[] {node.httpPort(), node.peerPort(), node.respPort()}) {
      if (!(port == node.peerPort() ? isFree(port) : tcpIsFree(port))) {
        throw new CommandFailedException(
            ExitCode.REFUSED,
            "port " + port + " of " + node.name() + " is used by another program");
      }
    }
  }

  /// Whether a port of this machine's loopback address is free for both TCP and UDP.
  public static boolean isFree(int port) {
    return tcpIsFree(port) && udpIsFree(port);
  }

  private static CommandFailedException inUse(int port, String use, String option) {
    return new CommandFailedException(
        ExitCode.REFUSED,
        "port "
            + port
            + " (for the "
            + use
            + ") is used by another program; choose other ports with "
            + option);
  }

  static boolean tcpIsFree(int port) {
    try (ServerSocket socket = new ServerSocket()) {
      socket.bind(new InetSocketAddress(host(), port));
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  private static boolean udpIsFree(int port) {
    try (DatagramSocket socket = new DatagramSocket(null)) {
      socket.bind(new InetSocketAddress(host(), port));
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  private static InetAddress host() {
    return InetAddress.ofLiteral(LocalPlan.HOST);
  }
}
