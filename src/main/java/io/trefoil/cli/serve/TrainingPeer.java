package io.trefoil.cli.serve;

import static io.trefoil.cli.local.LocalPlan.HOST;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.quarkus.runtime.configuration.DurationConverter;
import io.smallrye.config.SmallRyeConfigBuilder;
import io.trefoil.core.memory.MemoryPool;
import io.trefoil.runtime.NodeStatus;
import io.trefoil.runtime.host.NodeServices;
import io.trefoil.runtime.host.NodeVerticle;
import io.trefoil.runtime.settings.HttpPort;
import io.trefoil.runtime.settings.LocalHost;
import io.trefoil.runtime.settings.NodeConfiguration;
import io.trefoil.runtime.settings.SettingsReader;
import io.trefoil.runtime.settings.TrefoilSettings;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Another node of the cluster of [AotTrainingApplication], in the same process. It serves no HTTP.
final class TrainingPeer {

  private final NodeConfiguration configuration;
  private final String name;
  private final Vertx vertx;
  private String deployment;

  /// A peer that is not started yet.
  ///
  /// @param own the settings of this process's node
  /// @param index the peer's place among the seeds
  TrainingPeer(TrefoilSettings own, int index, Vertx vertx) {
    this.name = "node-" + index;
    this.vertx = vertx;
    List<String> seeds = own.cluster().seeds().orElseThrow();
    String address = seeds.get(index);
    Map<String, String> settings =
        Map.of(
            "trefoil.node.name", name,
            "trefoil.node.data-dir", own.node().dataDir().resolveSibling(name).toString(),
            "trefoil.cluster.seeds", String.join(",", seeds),
            "trefoil.peer.host", HOST,
            "trefoil.peer.port", address.substring(address.lastIndexOf(':') + 1));
    var read =
        new SmallRyeConfigBuilder()
            .withConverter(Duration.class, 300, new DurationConverter())
            .withDefaultValues(settings)
            .withMapping(TrefoilSettings.class)
            .build();
    this.configuration =
        new SettingsReader(read, new LocalHost())
            .read(
                new HttpPort(HOST, 0, false, false),
                MemoryPool.within(Runtime.getRuntime().maxMemory()));
  }

  /// Returns when its sockets are bound.
  void start() {
    NodeServices services =
        new NodeServices(
            "training." + name,
            new NodeStatus(),
            new SimpleMeterRegistry(),
            Optional.empty(),
            _ -> {},
            reason -> {
              throw new IllegalStateException(name + " failed: " + reason);
            },
            () -> {
              throw new IllegalStateException(name + " has a damaged store");
            });
    deployment =
        vertx
            .deployVerticle(new NodeVerticle(configuration, services))
            .toCompletionStage()
            .toCompletableFuture()
            .join();
  }

  /// Returns when it has ended.
  void stop() {
    vertx.undeploy(deployment).toCompletionStage().toCompletableFuture().join();
  }
}
