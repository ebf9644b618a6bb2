package io.trefoil.runtime.settings;

import io.trefoil.core.model.Address;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;

/// Learns the present addresses of nodes from a load balancer in front of their health ports. Name
/// servers may keep an old address, or the lack of one, for half a minute.
///
/// The answers are trusted as little as those of a name server: they only say where to send packets
/// that are encrypted with the cluster's key. It blocks, and is not thread-safe.
public final class SeedDiscovery {

  /// Where a health port answers with the node's name and its advertised host, separated by a
  /// space.
  public static final String PATH = "/q/peer";

  private static final int TIMEOUT_MILLIS = 250;
  private static final int MAX_ANSWER_BYTES = 512;

  /// Each question reaches one node at random. With three nodes, this many find a given one in 97
  /// of 100 rounds.
  private static final int QUESTIONS = 9;

  private final Address balancer;
  private final Map<String, String> hosts = new LinkedHashMap<>();

  /// @param balancer passes each new connection to the health port of any node
  public SeedDiscovery(Address balancer) {
    this.balancer = balancer;
  }

  /// Asks some nodes. Earlier answers are kept for as long as any node answers.
  ///
  /// @return IP addresses by the names of their nodes
  Map<String, String> ask() {
    boolean isAnswered = false;
    for (int i = 0; i < QUESTIONS; i++) {
      isAnswered |= askOne();
    }
    if (!isAnswered) {
      forget();
    }
    return new LinkedHashMap<>(hosts);
  }

  /// Drops the answers, which would grow old.
  void forget() {
    hosts.clear();
  }

  private boolean askOne() {
    try {
      var uri = new URI("http", null, balancer.host(), balancer.port(), PATH, null, null);
      URLConnection connection = uri.toURL().openConnection(Proxy.NO_PROXY);
      connection.setRequestProperty("Connection", "close");
      connection.setConnectTimeout(TIMEOUT_MILLIS);
      connection.setReadTimeout(TIMEOUT_MILLIS);
      try (InputStream body = connection.getInputStream()) {
        String answer = new String(body.readNBytes(MAX_ANSWER_BYTES), StandardCharsets.UTF_8);
        int space = answer.lastIndexOf(' ');
        String host = InetAddress.ofLiteral(answer.substring(space + 1)).getHostAddress();
        hosts.put(answer.substring(0, Math.max(space, 0)), host);
        return true;
      }
    } catch (IOException | URISyntaxException | IllegalArgumentException _) {
      // That node has not started yet, or advertises a name. The name servers still count.
      return false;
    }
  }
}
