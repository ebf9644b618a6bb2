package io.trefoil.quarkus.deployment;

import io.quarkus.deployment.builditem.Startable;
import io.quarkus.dev.console.DevConsoleManager;
import io.quarkus.runtime.configuration.ConfigurationException;
import io.trefoil.quarkus.DevCluster;
import io.trefoil.testkit.TrefoilCluster;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * A cluster of the test kit as a Dev Service. It lives in the build's class loader, which survives
 * live reloads. A test cannot see those classes, so it sends commands through Quarkus's {@code
 * DevConsoleManager}, which all class loaders share.
 */
final class TrefoilDevService implements Startable {
  private final TrefoilCluster cluster;

  /** After a QuarkusTest, Quarkus leaves its Dev Services open. The data folders would stay. */
  private final Thread atExit = new Thread(this::close, "trefoil-dev-service-shutdown");

  private String endpoints;
  private String redisUrl;

  TrefoilDevService(TrefoilBuildConfig.DevServices config, Optional<Duration> timeout) {
    try {
      cluster = TrefoilCluster.of(config.nodes());
      config.settings().forEach(cluster::withSetting);
    } catch (IllegalArgumentException e) {
      throw new ConfigurationException(
          "Invalid setting under quarkus.trefoil.devservices: " + e.getMessage(), e);
    }
    timeout.ifPresent(cluster::withTimeout);
  }

  /**
   * Starts the nodes, and offers their commands to {@link DevCluster}. The endpoints are the key,
   * because dev mode and continuous testing each have a cluster in the same JVM.
   */
  @Override
  public void start() {
    endpoints = String.join(",", cluster.start().endpoints());
    Runtime.getRuntime().addShutdownHook(atExit);
    redisUrl = cluster.node(1).redisUrl();
    DevConsoleManager.setGlobal(endpoints, (BiConsumer<String, Integer>) this::execute);
  }

  @Override
  public String getConnectionInfo() {
    return endpoints;
  }

  String redisUrl() {
    return redisUrl;
  }

  /** Null, because the nodes are plain processes. */
  @Override
  public String getContainerId() {
    return null;
  }

  @Override
  public void close() {
    cluster.close();
    try {
      Runtime.getRuntime().removeShutdownHook(atExit);
    } catch (IllegalStateException exiting) {
      // The hook has already started, and closing twice does no harm.
    }
  }

  private void execute(String command, int node) {
    switch (command) {
      case "kill" -> cluster.node(node).kill();
      case "stop" -> cluster.node(node).stop();
      case "pause" -> cluster.node(node).pause();
      case "resume" -> cluster.node(node).resume();
      case "restart" -> cluster.node(node).restart();
      case "heal" -> cluster.heal();
      default -> throw new IllegalArgumentException("Unknown command: " + command);
    }
  }
}
