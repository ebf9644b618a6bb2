package io.trefoil.cli.access;

import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import java.util.ArrayList;
import java.util.List;

/// Which nodes run on which machines, and the rules for changing that.
record ClusterLayout(List<ClusterNode> nodes) {

  /// The replicas of a key in a new cluster.
  static final int REPLICAS = 3;

  /// The nodes for more machines.
  ///
  /// @throws CommandFailedException if a name or an address is taken, or if one machine would hold
  ///   two replicas of a key
  List<ClusterNode> place(List<ClusterHost> hosts, int nodesPerMachine) {
    List<ClusterNode> all = new ArrayList<>(nodes);
    for (ClusterHost host : hosts) {
      List<ClusterNode> added = ClusterNode.on(host, nodesPerMachine);
      all.forEach(other -> added.forEach(node -> requireApart(node, other)));
      all.addAll(added);
    }
    long machines = all.stream().map(node -> node.host().address()).distinct().count();
    if (nodesPerMachine > 1 && machines < REPLICAS) {
      throw wrong(
          ("--nodes-per-machine needs at least %d machines, one for each replica of a key, but the"
                  + " cluster would have %d")
              .formatted(REPLICAS, machines));
    }
    return all.subList(nodes.size(), all.size());
  }

  /// The nodes that move when a machine gets a new address, as they are before the move.
  ///
  /// @param target the name of the machine or of one of its nodes, and the new address
  /// @throws CommandFailedException if the name is unknown or the address is taken
  List<ClusterNode> moving(ClusterHost target) {
    List<String> names = nodes.stream().map(node -> node.host().name()).distinct().toList();
    ClusterNode named =
        nodes.stream()
            .filter(node -> List.of(node.name(), node.host().name()).contains(target.name()))
            .findFirst()
            .orElseThrow(() -> wrong("--move takes NAME=ADDRESS, and the names are " + names));
    List<ClusterNode> moving =
        nodes.stream().filter(node -> node.host().hasAddressOf(named.host())).toList();
    requireSameNetwork(target, named.host());
    nodes.stream()
        .filter(other -> !moving.contains(other))
        .forEach(other -> requireApart(named.movedTo(target.address()), other));
    return moving;
  }

  private static void requireApart(ClusterNode node, ClusterNode other) {
    if (node.name().equalsIgnoreCase(other.name())
        || node.host().name().equalsIgnoreCase(other.host().name())) {
      throw wrong(
          "%s has a name that %s uses; for a new address, use --move"
              .formatted(node.host(), other.host()));
    }
    if (node.host().hasAddressOf(other.host())) {
      throw wrong(
          "%s has the address of %s; only --nodes-per-machine puts several nodes on a machine"
              .formatted(node.host(), other.host()));
    }
    requireSameNetwork(node.host(), other.host());
  }

  private static void requireSameNetwork(ClusterHost host, ClusterHost other) {
    if (host.isLoopback() != other.isLoopback()) {
      throw wrong(
          "%s does not go with %s: a rehearsal has only loopback addresses, and a real cluster none"
              .formatted(host, other));
    }
  }

  private static CommandFailedException wrong(String message) {
    return new CommandFailedException(ExitCode.USAGE, message);
  }
}
