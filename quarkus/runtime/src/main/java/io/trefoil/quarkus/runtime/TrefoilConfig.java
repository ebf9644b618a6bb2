package io.trefoil.quarkus.runtime;

import io.quarkus.runtime.annotations.ConfigPhase;
import io.quarkus.runtime.annotations.ConfigRoot;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** The settings of the client, which are read when the application starts. */
@ConfigMapping(prefix = "quarkus.trefoil")
@ConfigRoot(phase = ConfigPhase.RUN_TIME)
public interface TrefoilConfig {
  /** The full name of {@link #endpoints}. */
  String ENDPOINTS = "quarkus.trefoil.endpoints";

  /**
   * The nodes, as {@code host:port} or URLs. If there are none, Dev Services start a cluster in dev
   * mode and in tests.
   */
  Optional<List<String>> endpoints();

  /** The time for one call, including all retries. */
  @WithDefault("30s")
  Duration timeout();

  /** The bearer token for all requests. */
  Optional<String> token();

  /** A file that contains the token. It is read again when it changes. */
  Optional<Path> tokenFile();

  /**
   * The name of a configuration under {@code quarkus.tls}, with the trusted certificates and the
   * client's own. Without it, https uses the defaults of the JVM.
   */
  Optional<String> tlsConfigurationName();

  /** Whether the client learns the ring and further nodes, and sends each key to its best node. */
  @WithDefault("true")
  boolean routing();

  /** Whether a watch or a live map that is opened during an outage waits instead of failing. */
  @WithDefault("false")
  boolean awaitCluster();

  /** How many calls of {@code ReactiveTrefoil} run at once; 2,048 by default. */
  OptionalInt maxAsyncCalls();
}
