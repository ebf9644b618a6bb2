package io.trefoil.cli.access;

import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import org.bouncycastle.util.IPAddress;

/// A machine. In a rehearsal, a loopback address stands for one.
///
/// @param name its name, after which its nodes are named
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
    if (!isName(host.name) || !isAddress(host.address)) {
      throw new CommandFailedException(
          ExitCode.USAGE,
          ("'%s' is no host. Write a DNS name, an IPv4 address, or NAME=ADDRESS, without a port."
                  + " A name has letters, digits, dashes and dots")
              .formatted(text));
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

  /// Whether a text is a DNS name or an IP address to which one can connect, unlike `0.0.0.0`.
  static boolean isAddress(String text) {
    return isDnsName(text) || (IPAddress.isValid(text) && !text.matches("[0.:]+"));
  }

  /// Whether no other machine reaches it.
  boolean isLoopback() {
    return address.matches("127\\.[0-9.]+|::1|(?i:localhost)");
  }

  /// Whether both are written with the same address. DNS is not asked.
  boolean hasAddressOf(ClusterHost other) {
    return address.equalsIgnoreCase(other.address);
  }

  @Override
  public String toString() {
    return name + "=" + address;
  }
}
