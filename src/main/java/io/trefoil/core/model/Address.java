package io.trefoil.core.model;

/// Where other nodes reach a node: a host, and one port for both datagrams and streams. Seeds may
/// be host names, but running nodes announce literal addresses.
///
/// @param host an IP literal without brackets, or a name that is resolved for every use
/// @param port 1 to 65,535
public record Address(String host, int port) implements Comparable<Address> {

  /// Parses `host:port`. An IPv6 literal is written in brackets, as in `[::1]:7400`.
  ///
  /// @throws IllegalArgumentException if the host or the port is missing, or the port is out of
  ///   range. The message is meant for the user
  public static Address parse(String text) {
    int colon = text.lastIndexOf(':');
    if (colon <= 0 || colon == text.length() - 1) {
      throw new IllegalArgumentException("'" + text + "' is not of the form host:port");
    }
    String host = text.substring(0, colon);
    if (host.startsWith("[") && host.endsWith("]")) {
      host = host.substring(1, host.length() - 1);
    }
    return new Address(host, parsePort(text, text.substring(colon + 1)));
  }

  private static int parsePort(String text, String digits) {
    try {
      int port = Integer.parseInt(digits);
      if (port >= 1 && port <= 65_535) {
        return port;
      }
    } catch (NumberFormatException _) {
      // Falls through to the same message as a number out of range.
    }
    throw new IllegalArgumentException("'" + text + "' does not end in a port from 1 to 65535");
  }

  /// A hash that stands for this address in packet headers. It is the same on every node, and never
  /// 0.
  public int fingerprint() {
    return (host.hashCode() * 65_537 + port) * 2 + 1;
  }

  @Override
  public int compareTo(Address other) {
    int byHost = host.compareTo(other.host);
    return byHost != 0 ? byHost : Integer.compare(port, other.port);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Address that && port == that.port && host.equals(that.host);
  }

  @Override
  public int hashCode() {
    return host.hashCode() * 31 + port;
  }

  @Override
  public String toString() {
    return host.indexOf(':') >= 0 ? "[" + host + "]:" + port : host + ":" + port;
  }
}
