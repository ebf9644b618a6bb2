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
 * A cluster for a {@code QuarkusTest} with {@code @WithTestResource(TrefoilTestResource.class)}. It
 * starts before the application, which finds the addresses in the property {@code
 * trefoil.endpoints}, separated by commas, and the Redis address of the first node in {@code
 * trefoil.redis-url}. A field of the test with the type {@link TrefoilCluster} gets the cluster. It
 * is healed before each test, and shows its logs after a failed one.
 *
 * <p>Its {@code initArgs} are {@code nodes} (default 3), {@code property} (another name for the
 * first property), and settings of the nodes by their full names.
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

  /** What happens around each test. Quarkus finds it as a service. */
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
