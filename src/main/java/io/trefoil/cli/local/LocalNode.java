package io.trefoil.cli.local;

import java.nio.file.Path;

/// One node of a cluster on this machine.
///
/// @param name its name, `node-1` and so on
/// @param httpPort its port for clients
/// @param peerPort its port for other nodes, for UDP and TCP
/// @param respPort its port for the Redis protocol
/// @param data the folder for its data
/// @param log the file for its output
public record LocalNode(
    String name, int httpPort, int peerPort, int respPort, Path data, Path log) {

  /// The address of its HTTP API.
  public String http() {
    return "http://localhost:" + httpPort;
  }

  /// Its address for Redis clients.
  public String redis() {
    return "redis://" + LocalPlan.HOST + ":" + respPort;
  }

  /// Its address for other nodes.
  public String peer() {
    return LocalPlan.HOST + ":" + peerPort;
  }
}
