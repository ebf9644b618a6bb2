package io.trefoil.cli.access;

import io.trefoil.runtime.settings.ProgramName;
import java.nio.file.Path;
import java.util.List;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/// What `trefoil init` tells the operator to do next.
final class InitAdvice {

  static final String RENEWED =
      "Copy each node's node.pem over the old one. The node uses it two seconds later.";

  static final String SET =
      """
      Copy each node's config/application.properties over the old one. It counts from the node's
      next start; restart running nodes one by one.""";

  private InitAdvice() {}

  /// How to finish a removal.
  static String remove(Path folder, boolean haveSeedsChanged) {
    String moved = "These nodes are left. The folders of the others are now in " + folder + ".";
    String seeds =
        """

        The seeds have changed: copy each node's config/application.properties over the old one.
        The nodes need no restart now.""";
    return haveSeedsChanged ? moved + seeds : moved;
  }

  /// What to do with a node's copy of a shared file that differs from the original.
  static String stale(Path copy, Path folder) {
    return "%s differs from %s; copy the right one over the other"
        .formatted(copy, folder.resolve(copy.getFileName()));
  }

  /// What to do first with the nodes whose seeds have changed; empty if there are none.
  static String newSeeds(List<ClusterNode> nodes) {
    return nodes.isEmpty()
        ? ""
        : """
        The list of seeds has changed. First restart %s, one by one,
        with the new config/application.properties from its folder here.

        """
            .formatted(nodes.stream().map(ClusterNode::name).collect(Collectors.joining(", ")));
  }

  /// How to start new nodes.
  static String start(ClusterFolder folder, List<ClusterNode> nodes) {
    ClusterNode first = nodes.getFirst();
    if (first.host().isLoopback()) {
      return "This is a rehearsal: only this machine reaches the nodes. Start each in a terminal:"
          + nodes.stream()
              .map(node -> "\n  (cd %s && trefoil serve)".formatted(folder.nodeFolder(node)))
              .map(ProgramName::afterCd)
              .collect(Collectors.joining());
    }
    return """
        Copy each folder to its machine, and run 'trefoil serve' in it. Or, with systemd and Trefoil
        in /opt/trefoil:
          scp -r %1$s root@%2$s:/var/lib/%4$s
          ssh root@%3$s 'useradd --system trefoil
            cp /var/lib/%4$s/%4$s.service /etc/systemd/system &&
            systemctl enable --now %4$s'
        Nodes need %5$s (UDP and TCP) of each other, and clients %6$s."""
        .formatted(
            folder.nodeFolder(first),
            first.peerAddress().replaceFirst(":[0-9]+$", ""),
            first.host().address(),
            first.service(),
            ports(nodes, ClusterNode::peerPort),
            ports(nodes, ClusterNode::clientPort));
  }

  private static String ports(List<ClusterNode> nodes, ToIntFunction<ClusterNode> port) {
    int first = port.applyAsInt(nodes.getFirst());
    int last = port.applyAsInt(nodes.getLast());
    return first == last ? "port " + first : "ports " + first + " to " + last;
  }

  /// How to finish a move.
  static String move(AddressChange change, boolean haveSeedsChanged) {
    if (change.nodes().getFirst().host().isLoopback()) {
      return "Restart each node above.";
    }
    String own =
        """
        Stop each node above, and copy its node.pem and config/application.properties over the old
        ones. Then start it at the new address, with its data.""";
    String others =
        """

        The seeds have changed: also copy every other node's config/application.properties. Those
        nodes need no restart now.""";
    return haveSeedsChanged ? own + others : own;
  }
}
