package io.trefoil.service;

import io.vertx.core.net.SocketAddress;
import java.net.InetAddress;
import java.util.HexFormat;

/// Decides which addresses count as one client for limits. Each IPv4 address is a client. An IPv6
/// host usually has a whole /64 network, and could evade a limit by changing its address, so only
/// the first 64 bits count.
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

  /// The client's name: an IPv4 address, or 16 hexadecimal digits followed by `/64`.
  public static String of(InetAddress address) {
    byte[] bytes = address.getAddress();
    return bytes.length < BYTES
        ? address.getHostAddress()
        : HexFormat.of().formatHex(bytes, 0, BYTES) + "/64";
  }

  /// Like [#of(InetAddress)], for an address of Vert.x.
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
