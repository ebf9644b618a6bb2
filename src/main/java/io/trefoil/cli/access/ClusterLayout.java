package io.trefoil.cli.access;

import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Which nodes run on which machines, and the rules for changing that.
record ClusterLayout(List<ClusterNode> nodes) {

  /// The replicas of a key in a new cluster.
  static final int REPLICAS = 3;

  /// The setting with the seeds.
  static final String SEEDS_KEY = "trefoil.cluster.seeds";

  private static final int SEEDS = 3;

  /// The nodes for more machines.
  ///
  /// @throws CommandFailedException if a name or an address is taken
  List<ClusterNode> place(List<ClusterHost> hosts, int nodesPerMachine) {
    List<ClusterNode> all = new ArrayList<>(nodes);
    for (ClusterHost host : hosts) {
      List<ClusterNode> added = ClusterNode.on(host, nodesPerMachine);
      all.forEach(other -> added.forEach(node -> requireApart(node, other)));
      all.addAll(added);
    }
    return all.subList(nodes.size(), all.size());
  }

  /// The nodes that move when a machine gets a new address, as they are before the move.
  ///
  /// @param target the name of the machine or of one of its nodes, and the new address
  /// @throws CommandFailedException if the name is unknown or the address is taken
  List<ClusterNode> moving(ClusterHost target) {
    ClusterNode named = called(target.name(), "--move takes NAME=ADDRESS").getFirst();
    List<ClusterNode> moving =
        nodes.stream().filter(node -> node.host().hasAddressOf(named.host())).toList();
    requireSameNetwork(target, named.host());
    nodes.stream()
        .filter(other -> !moving.contains(other))
        .forEach(other -> requireApart(named.movedTo(target.address()), other));
    return moving;
  }

  /// The nodes with these names, and all nodes of the machines with these names.
  ///
  /// @throws CommandFailedException if a name is unknown, or no node would be left
  List<ClusterNode> removing(List<String> names) {
    List<ClusterNode> removed =
        names.stream()
            .flatMap(name -> called(name, "--remove knows no '" + name + "'").stream())
            .distinct()
            .toList();
    if (removed.size() == nodes.size()) {
      throw wrong("--remove would leave no node");
    }
    return removed;
  }

  private List<ClusterNode> called(String name, String complaint) {
    List<ClusterNode> found = nodes.stream().filter(node -> node.isCalled(name)).toList();
    if (found.isEmpty()) {
      throw wrong(
          complaint
              + ", and the names are "
              + nodes.stream().map(node -> node.host().name()).distinct().toList());
    }
    return found;
  }

  /// The seeds: those of before that are still nodes, and the first nodes of further machines until
  /// there are three. With one the cluster could not grow, and two could found an empty cluster if
  /// they started without their disks.
  ///
  /// @param before as in the setting
  SharedSetting seeds(String before) {
    List<ClusterNode> seeds = new ArrayList<>();
    for (String seed : before.split(",", -1)) {
      nodes.stream().filter(node -> node.peerAddress().equals(seed.strip())).forEach(seeds::add);
    }
    for (ClusterNode node : nodes) {
      if (seeds.size() < SEEDS
          && seeds.stream().noneMatch(seed -> seed.host().hasAddressOf(node.host()))) {
        seeds.add(node);
      }
    }
    return new SharedSetting(
        SEEDS_KEY, seeds.stream().map(ClusterNode::peerAddress).collect(Collectors.joining(",")));
  }

  /// The endpoints of a context after a change of the nodes. If it lists none of the earlier nodes,
  /// it stays as it is: it leads to a load balancer, or to another cluster.
  ///
  /// @param listed separated by commas, like the result
  String endpoints(String listed, ClusterLayout before) {
    List<String> others = new ArrayList<>(List.of(listed.split("\\s*,\\s*", -1)));
    return others.removeAll(before.nodes.stream().map(ClusterNode::endpoint).toList())
        ? Stream.concat(others.stream(), nodes.stream().map(ClusterNode::endpoint))
            .distinct()
            .collect(Collectors.joining(","))
        : listed;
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
