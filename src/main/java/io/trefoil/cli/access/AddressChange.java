package io.trefoil.cli.access;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A machine's new address, as edits of the files that have the old one. All other lines stay as
/// they are, because an operator may have changed them.
///
/// @param nodes the machine's nodes at the old address
record AddressChange(List<ClusterNode> nodes, String address) {

  private static final String OWN_ADDRESS =
      "trefoil\\.peer\\.(advertise|host)|quarkus\\.http\\.host";

  /// The nodes at the new address.
  List<ClusterNode> moved() {
    return nodes.stream().map(node -> node.movedTo(address)).toList();
  }

  /// Edits the settings of any node.
  String inSettings(String text) {
    for (ClusterNode node : nodes) {
      String seed = node.movedTo(address).peerAddress();
      text = replace(text, "trefoil\\.cluster\\.seeds", node.peerAddress(), seed);
    }
    return replace(text, OWN_ADDRESS, nodes.getFirst().host().address(), address);
  }

  /// Edits the endpoints in the line with this key.
  String inEndpoints(String text, String key) {
    for (ClusterNode node : nodes) {
      text = replace(text, Pattern.quote(key), node.endpoint(), node.movedTo(address).endpoint());
    }
    return text;
  }

  /// Replaces a whole item in lines of the form `KEY=ITEM,ITEM`.
  private static String replace(String text, String keys, String old, String fresh) {
    return text.replaceAll(
        "(?m)^(?<before>\\h*(?:%s)\\h*=(?:.*,)?\\h*)%s(?![^,\\s])"
            .formatted(keys, Pattern.quote(old)),
        "${before}" + Matcher.quoteReplacement(fresh));
  }
}
