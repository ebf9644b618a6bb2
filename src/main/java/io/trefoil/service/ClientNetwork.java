package io.trefoil.service;

import io.vertx.core.net.SocketAddress;
import java.net.InetAddress;
import java.util.HexFormat;

/// The part of an address that tells clients apart. A host with IPv6 has 2^64 addresses, which
/// count as one client. IPv4 addresses count whole.
public final class ClientNetwork {

  private static final int BYTES = 8;

  /// The loopback address of IPv6, as Java writes it.
  private static final String LOOPBACK_6 = "0:0:0:0:0:0:0:1";

  private ClientNetwork() {}

  /// Whether a connection comes from the node's machine. A Unix domain socket has no host.
  public static boolean isThisMachine(SocketAddress from) {
    String host = from.hostAddress();
    return host == null || host.startsWith("127.") || host.equals(LOOPBACK_6);
  }

  /// The same text for addresses that count as one client.
  public static String of(InetAddress address) {
    byte[] bytes = address.getAddress();
    return bytes.length < BYTES
        ? address.getHostAddress()
        : HexFormat.of().formatHex(bytes, 0, BYTES) + "/64";
  }

  /// The same for an address of Vert.x. One of IPv4 need not be parsed.
  public static String of(SocketAddress from) {
    String address = String.valueOf(from.hostAddress());
    try {
      return address.indexOf(':') < 0
          ? address
          : of(InetAddress.ofLiteral(address.split("%", 2)[0]));
    } catch (IllegalArgumentException _) {
      return address;
    }
  }
}
