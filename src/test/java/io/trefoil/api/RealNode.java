package io.trefoil.api;

import io.quarkus.test.junit.QuarkusTestProfile;
import io.restassured.specification.RequestSpecification;
import io.trefoil.WaitLimit;
import java.util.Map;

/// Runs the HTTP layer in front of a real node, a cluster of one in memory with few partitions.
public final class RealNode implements QuarkusTestProfile {

  /// A node that gets in nobody's way: a free port, no disk, a folder under `target`.
  public static final Map<String, String> SETTINGS =
      Map.of(
          "trefoil.cluster.name", "small",
          "trefoil.cluster.partitions", "256",
          "trefoil.node.name", "node-a",
          "trefoil.node.data-dir", "target/test-nodes/api",
          "trefoil.peer.host", "127.0.0.1",
          "trefoil.peer.port", "0",
          "trefoil.storage.engine", "memory",
          "trefoil.limits.slow-watcher", "1s");

  /// A request for which the node has the longest time that it allows. The usual 2 s are too few on
  /// a busy machine.
  public static RequestSpecification request() {
    return ApiTest.request().header(WaitLimit.HEADER, WaitLimit.DEADLINE);
  }

  @Override
  public Map<String, String> getConfigOverrides() {
    return SETTINGS;
  }
}
