package io.trefoil.cli.access;

import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.core.model.Address;
import org.bouncycastle.util.IPAddress;

/// A machine for one node.
///
/// @param name the node's name, which is also that of its folder
/// @param address its DNS name or IP address
record ClusterHost(String name, String address) {

  private static final String LABEL = "[A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?";
  private static final int MAX_NAME_LENGTH = 128;

  /// Reads `NAME=ADDRESS`, or one text that is both.
  ///
  /// @throws CommandFailedException if it is malformed
  static ClusterHost parse(String text) {
    String[] parts = text.strip().split("=", 2);
    var host = new ClusterHost(parts[0], parts[parts.length - 1]);
    if (!isName(host.name) || !(isDnsName(host.address) || IPAddress.isValid(host.address))) {
      throw new CommandFailedException(
          ExitCode.USAGE,
          ("'%s' is no host. Write a DNS name, an IPv4 address, or NAME=ADDRESS, without a port."
                  + " A name has letters, digits, dashes and dots")
              .formatted(text));
    }
    if (host.address.matches("[0.:]+|127\\.[0-9.]+|::1|(?i:localhost)")) {
      throw new CommandFailedException(
          ExitCode.USAGE,
          "no other machine reaches a node at %s; for a cluster on this one, use 'trefoil local'"
              .formatted(host.address));
    }
    return host;
  }

  private static boolean isName(String text) {
    return text.length() <= MAX_NAME_LENGTH && text.matches(LABEL + "(\\." + LABEL + ")*");
  }

  /// Whether a text can be a name in DNS. A mistyped IPv4 address cannot.
  static boolean isDnsName(String text) {
    return isName(text) && !text.matches("(.*\\.)?[0-9]+");
  }

  /// Whether both would be the same node.
  boolean collidesWith(ClusterHost other) {
    return name.equalsIgnoreCase(other.name) || address.equalsIgnoreCase(other.address);
  }

  /// Its address with a port.
  String at(int port) {
    return new Address(address, port).toString();
  }

  @Override
  public String toString() {
    return name + "=" + address;
  }
}
