package io.trefoil.quarkus.deployment;

import io.quarkus.runtime.annotations.ConfigDocMapKey;
import io.quarkus.runtime.annotations.ConfigPhase;
import io.quarkus.runtime.annotations.ConfigRoot;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import io.smallrye.config.WithName;
import java.util.Map;

/** The settings that are fixed when the application is built. */
@ConfigMapping(prefix = "quarkus.trefoil")
@ConfigRoot(phase = ConfigPhase.BUILD_TIME)
public interface TrefoilBuildConfig {
  /** Whether to add a readiness check, if the application has {@code quarkus-smallrye-health}. */
  @WithName("health.enabled")
  @WithDefault("true")
  boolean healthEnabled();

  /** Whether to record metrics, if the application has {@code quarkus-micrometer}. */
  @WithName("metrics.enabled")
  @WithDefault("true")
  boolean metricsEnabled();

  /** Dev Services. */
  DevServices devservices();

  /** The cluster for dev mode and tests. */
  interface DevServices {
    /** Whether to start a cluster in dev mode and in tests, if no endpoints are set. */
    @WithDefault("true")
    boolean enabled();

    /** The number of nodes. One starts sooner; three keep serving while one is down. */
    @WithDefault("3")
    int nodes();

    /** Settings for all nodes, by their full names. */
    @ConfigDocMapKey("setting-name")
    Map<String, String> settings();
  }
}
