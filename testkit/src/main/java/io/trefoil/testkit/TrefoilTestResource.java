package io.trefoil.testkit;

import io.quarkus.test.common.QuarkusTestResourceLifecycleManager;
import io.quarkus.test.junit.callback.QuarkusTestAfterEachCallback;
import io.quarkus.test.junit.callback.QuarkusTestBeforeEachCallback;
import io.quarkus.test.junit.callback.QuarkusTestMethodContext;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Starts a cluster for a {@code QuarkusTest} that is annotated with {@code
 * WithTestResource(TrefoilTestResource.class)} (docs/guides/testing.md).
 *
 * <p>The cluster starts before the application. The property {@code trefoil.endpoints} holds the
 * nodes' URLs, separated by commas, and {@code trefoil.redis-url} the Redis URL of the first node.
 * A test's field of the type {@link TrefoilCluster} gets the cluster injected. Before each test the
 * cluster is healed ({@link TrefoilCluster#heal}), and after a failed test the ends of its logs are
 * printed.
 *
 * <p>The annotation's {@code initArgs} may contain:
 *
 * <ul>
 *   <li>{@code nodes}: the number of nodes, 1 to 20. The default is 3.
 *   <li>{@code property}: the name to use in place of {@code trefoil.endpoints}.
 *   <li>Settings for all nodes by their full names, as for {@link TrefoilCluster#withSetting}.
 * </ul>
 */
public final class TrefoilTestResource implements QuarkusTestResourceLifecycleManager {
  private static final List<TrefoilCluster> RUNNING = new CopyOnWriteArrayList<>();

  private TrefoilCluster cluster;
  private String property;

  @Override
  public void init(Map<String, String> arguments) {
    Map<String, String> rest = new HashMap<>(arguments);
    property = Objects.requireNonNullElse(rest.remove("property"), "trefoil.endpoints");
    String nodes = Objects.requireNonNullElse(rest.remove("nodes"), "3");
    if (!nodes.matches("\\d{1,9}")) {
      throw new IllegalArgumentException("'nodes' must be a number, not '" + nodes + "'");
    }
    cluster = TrefoilCluster.of(Integer.parseInt(nodes));
    rest.forEach(cluster::withSetting);
  }

  @Override
  public Map<String, String> start() {
    RUNNING.add(cluster.start());
    return Map.of(
        property,
        String.join(",", cluster.endpoints()),
        "trefoil.redis-url",
        cluster.node(1).redisUrl());
  }

  @Override
  public void inject(TestInjector injector) {
    injector.injectIntoFields(cluster, new TestInjector.MatchesType(TrefoilCluster.class));
  }

  @Override
  public void stop() {
    if (RUNNING.remove(cluster)) {
      cluster.close();
    }
  }

  /**
   * Heals the clusters before each test, and prints their logs after a failed one. It is public
   * only because Quarkus loads it as a service.
   */
  public static final class Callbacks
      implements QuarkusTestBeforeEachCallback, QuarkusTestAfterEachCallback {
    @Override
    public void beforeEach(QuarkusTestMethodContext context) {
      RUNNING.forEach(TrefoilCluster::heal);
    }

    @Override
    public void afterEach(QuarkusTestMethodContext context) {
      if (context.getTestStatus().isTestFailed()) {
        RUNNING.forEach(cluster -> cluster.testThrew(context.getTestStatus().getTestErrorCause()));
      }
    }
  }
}
