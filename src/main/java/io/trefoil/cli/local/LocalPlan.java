package io.trefoil.cli.local;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// The layout of a cluster on this machine. All nodes are seeds, and listen on the loopback address
/// only. HTTP and Redis ports increase by one from node to node, peer ports by ten.
///
/// @param size the number of nodes, 1 to 20
/// @param folder the folder for the nodes' data and logs
/// @param httpPort the first node's HTTP port
/// @param peerPort the first node's port for peers
/// @param respPort the first node's port for the Redis protocol
/// @param settings more settings for every node, by their full names; they override the others
public record LocalPlan(
    int size, Path folder, int httpPort, int peerPort, int respPort, Map<String, String> settings) {

  /// The address that all nodes listen on.
  public static final String HOST = "127.0.0.1";

  /// The maximum number of nodes.
  public static final int MAX_SIZE = 20;

  static final int DEFAULT_HTTP_PORT = 8080;

  private static final int PEER_STEP = 10;
  static final int MAX_PORT = 65_535;

  /// The settings that depend on the other nodes, and what to use instead.
  private static final Map<String, String> NOT_FOR_EVERY_NODE =
      Map.of(
          "quarkus.http.port",
          "use --http-port",
          "trefoil.peer.port",
          "use --peer-port",
          "trefoil.resp.port",
          "use --resp-port",
          "trefoil.node.data-dir",
          "use --data",
          "trefoil.cluster.seeds",
          "use --nodes and --peer-port",
          "trefoil.node.name",
          "the nodes are node-1, node-2 and so on");

  /// Checks the values.
  ///
  /// @throws IllegalArgumentException if an option is wrong; the message names it
  public LocalPlan {
    if (size < 1 || size > MAX_SIZE) {
      throw new IllegalArgumentException("--nodes is " + size + "; it must be 1 to " + MAX_SIZE);
    }
    checkPorts("--http-port", httpPort, 1, size);
    checkPorts("--peer-port", peerPort, PEER_STEP, size);
    checkPorts("--resp-port", respPort, 1, size);
    for (String name : settings.keySet()) {
      if (NOT_FOR_EVERY_NODE.containsKey(name)) {
        throw new IllegalArgumentException(
            "'trefoil local' sets " + name + " itself: " + NOT_FOR_EVERY_NODE.get(name));
      }
    }
    checkDistinct(size, httpPort, peerPort);
  }

  /// The same cluster with a file of keys for peers.
  LocalPlan withKeys(Path file) {
    Map<String, String> all =
        new LinkedHashMap<>(Map.of("trefoil.peer.keys-file", file.toString()));
    all.putAll(settings);
    return new LocalPlan(size, folder, httpPort, peerPort, respPort, all);
  }

  /// The same cluster with other ports for the Redis protocol.
  LocalPlan withRespPort(int first) {
    return new LocalPlan(size, folder, httpPort, peerPort, first, settings);
  }

  boolean usesForHttpOrPeers(int port) {
    return nodes().stream().anyMatch(node -> node.httpPort() == port || node.peerPort() == port);
  }

  /// The nodes, in order.
  public List<LocalNode> nodes() {
    List<LocalNode> nodes = new ArrayList<>();
    for (int i = 0; i < size; i++) {
      String name = "node-" + (i + 1);
      int http = httpPort + i;
      int peer = peerPort + i * PEER_STEP;
      Path log = folder.resolve(name + ".log");
      nodes.add(new LocalNode(name, http, peer, respPort + i, folder.resolve(name), log));
    }
    return nodes;
  }

  /// The settings of one node, by name.
  ///
  /// @param hasFastAes as in [NodeCommandLine]; without it, ChaCha20 is the faster cipher
  public Map<String, String> settings(LocalNode node, boolean hasFastAes) {
    Map<String, String> all = new LinkedHashMap<>();
    all.put("trefoil.node.name", node.name());
    all.put("trefoil.node.data-dir", node.data().toString());
    all.put("trefoil.cluster.name", "local");
    all.put("trefoil.cluster.seeds", seeds());
    all.put("trefoil.peer.host", HOST);
    all.put("trefoil.peer.cipher", hasFastAes ? "aes-256-gcm" : "chacha20-poly1305");
    all.put("trefoil.peer.port", Integer.toString(node.peerPort()));
    all.put("quarkus.http.host", HOST);
    all.put("quarkus.http.port", Integer.toString(node.httpPort()));
    all.put("trefoil.resp.port", Integer.toString(node.respPort()));
    all.putAll(settings);
    return all;
  }

  /// The HTTP addresses of all nodes, separated by commas.
  String endpoints() {
    return nodes().stream().map(LocalNode::http).collect(Collectors.joining(","));
  }

  private String seeds() {
    return nodes().stream().map(LocalNode::peer).collect(Collectors.joining(","));
  }

  private static void checkDistinct(int size, int httpPort, int peerPort) {
    for (int i = 0; i < size; i++) {
      int peer = peerPort + i * PEER_STEP;
      if (peer >= httpPort && peer < httpPort + size) {
        throw new IllegalArgumentException(
            "port " + peer + " would be for HTTP and for peers; change --http-port or --peer-port");
      }
    }
  }

  private static void checkPorts(String option, int first, int step, int size) {
    int last = first + (size - 1) * step;
    if (first < 1 || last > MAX_PORT) {
      throw new IllegalArgumentException(
          option
              + " is "
              + first
              + "; with "
              + size
              + " nodes it must be 1 to "
              + (MAX_PORT - (size - 1) * step));
    }
  }
}
