package io.trefoil.api;

import io.quarkus.test.junit.QuarkusTestProfile;
import io.quarkus.vertx.http.runtime.filters.Filters;
import io.restassured.specification.RequestSpecification;
import io.trefoil.WaitLimit;
import io.vertx.core.MultiMap;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Alternative;
import jakarta.inject.Singleton;
import java.util.Map;
import java.util.Set;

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

  @Override
  public Set<Class<?>> getEnabledAlternatives() {
    return Set.of(LongDeadline.class);
  }

  /// Gives the same time to requests for keys that name none, such as those of the documents.
  @Alternative
  @Singleton
  static class LongDeadline {

    void register(@Observes Filters filters) {
      filters.register(LongDeadline::add, 1);
    }

    private static void add(RoutingContext http) {
      MultiMap headers = http.request().headers();
      if (http.request().path().startsWith("/v1/kv") && !headers.contains(WaitLimit.HEADER)) {
        headers.add(WaitLimit.HEADER, WaitLimit.DEADLINE);
      }
      http.next();
    }
  }
}
