package io.trefoil.cli.access;

import io.trefoil.core.model.Address;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/// One node and its place. Its settings name its machine, so that the replicas of a key are on
/// different machines, also after an operator has changed the zones.
///
/// @param name the node's name, which is also that of its folder
record ClusterNode(String name, ClusterHost host, int peerPort, int clientPort) {

  /// The most nodes on one machine.
  static final int MAX_PER_MACHINE = 32;

  private static final int PEER_PORT = 7400;
  private static final int CLIENT_PORT = 8443;

  /// The nodes of a machine `a`: `a` alone, or `a-1`, `a-2` and so on, with consecutive ports.
  static List<ClusterNode> on(ClusterHost host, int count) {
    return IntStream.range(0, count)
        .mapToObj(
            i -> {
              String name = count == 1 ? host.name() : host.name() + "-" + (i + 1);
              return new ClusterNode(name, host, PEER_PORT + i, CLIENT_PORT + i);
            })
        .toList();
  }

  /// Reads what [#settings] has written.
  ///
  /// @throws NumberFormatException if a port is not a number
  static ClusterNode read(String name, Map<String, String> settings) {
    var own = ClusterHost.parse(name + "=" + settings.getOrDefault("trefoil.peer.advertise", ""));
    // In a file without the machine, the zone names it, unless an operator has changed that.
    String stem = name.replaceFirst("-[0-9]+$", "");
    String named = settings.getOrDefault("trefoil.node.machine", settings.get("trefoil.node.zone"));
    String machine = stem.equals(named) ? stem : name;
    return new ClusterNode(
        name,
        new ClusterHost(machine, own.address()),
        Integer.parseInt(settings.getOrDefault("trefoil.peer.port", "" + PEER_PORT)),
        Integer.parseInt(settings.getOrDefault("quarkus.http.port", "" + CLIENT_PORT)));
  }

  /// The lines that only this node has. In a rehearsal it listens only at its own address, because
  /// other nodes use the same ports.
  String settings() {
    String own =
        """
        trefoil.node.name=%s
        trefoil.node.machine=%s
        trefoil.node.zone=%<s
        trefoil.peer.advertise=%s
        trefoil.peer.port=%s
        quarkus.http.port=%s
        """
            .formatted(name, host.name(), host.address(), peerPort, clientPort);
    return host.isLoopback()
        ? own + "trefoil.peer.host=%1$s\nquarkus.http.host=%1$s\n".formatted(host.address())
        : own;
  }

  /// Its place among the nodes of its machine, from 0.
  int place() {
    int place = peerPort - PEER_PORT;
    return place > 0 && place < MAX_PER_MACHINE ? place : 0;
  }

  /// Whether this is its name, or that of its machine.
  boolean isCalled(String text) {
    return name.equals(text) || host.name().equals(text);
  }

  /// The same node at another address.
  ClusterNode movedTo(String address) {
    return new ClusterNode(name, new ClusterHost(host.name(), address), peerPort, clientPort);
  }

  /// Where other nodes reach it.
  String peerAddress() {
    return new Address(host.address(), peerPort).toString();
  }

  /// Where clients reach it.
  String endpoint() {
    return "https://" + new Address(host.address(), clientPort);
  }

  /// Where commands on its own machine reach it.
  String localEndpoint() {
    return host.isLoopback() ? endpoint() : "https://localhost:" + clientPort;
  }

  /// The name of its systemd unit, and of its folder in `/var/lib`.
  String service() {
    return name.equals(host.name()) ? "trefoil" : "trefoil-" + name;
  }
}
