package io.trefoil.cli.access;

import io.trefoil.files.PropertiesText;
import java.io.IOException;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A machine's new address, as edits of the files that have the old one.
///
/// @param nodes the machine's nodes at the old address
record AddressChange(List<ClusterNode> nodes, String address) {

  private static final List<String> OWN_ADDRESS =
      List.of("trefoil.peer.advertise", "trefoil.peer.host", "quarkus.http.host");

  /// The nodes at the new address.
  List<ClusterNode> moved() {
    return nodes.stream().map(node -> node.movedTo(address)).toList();
  }

  /// Edits the settings of any node.
  PropertiesText inSettings(PropertiesText text) throws IOException {
    for (String key : OWN_ADDRESS) {
      text = text.edit(key, own -> own.equals(nodes.getFirst().host().address()) ? address : own);
    }
    return text.edit(ClusterLayout.SEEDS_KEY, seeds -> inList(seeds, ClusterNode::peerAddress));
  }

  /// Edits the endpoints in the setting with this key.
  PropertiesText inEndpoints(PropertiesText text, String key) throws IOException {
    return text.edit(key, endpoints -> inList(endpoints, ClusterNode::endpoint));
  }

  /// Replaces the items of the moved nodes in a list with commas.
  private String inList(String list, Function<ClusterNode, String> item) {
    for (ClusterNode node : nodes) {
      list =
          list.replaceAll(
              "(?<![^,\\s])" + Pattern.quote(item.apply(node)) + "(?![^,\\s])",
              Matcher.quoteReplacement(item.apply(node.movedTo(address))));
    }
    return list;
  }
}
