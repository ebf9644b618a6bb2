package io.trefoil.quarkus.deployment;

import io.quarkus.arc.deployment.AdditionalBeanBuildItem;
import io.quarkus.deployment.IsDevServicesSupportedByLaunchMode;
import io.quarkus.deployment.IsLocalDevelopment;
import io.quarkus.deployment.annotations.BuildProducer;
import io.quarkus.deployment.annotations.BuildStep;
import io.quarkus.deployment.builditem.DevServicesResultBuildItem;
import io.quarkus.deployment.builditem.ExtensionSslNativeSupportBuildItem;
import io.quarkus.deployment.builditem.FeatureBuildItem;
import io.quarkus.deployment.dev.devservices.DevServicesConfig;
import io.quarkus.deployment.metrics.MetricsCapabilityBuildItem;
import io.quarkus.devui.spi.JsonRPCProvidersBuildItem;
import io.quarkus.devui.spi.page.CardPageBuildItem;
import io.quarkus.devui.spi.page.Page;
import io.quarkus.runtime.configuration.ConfigUtils;
import io.quarkus.runtime.metrics.MetricsFactory;
import io.quarkus.smallrye.health.deployment.spi.HealthBuildItem;
import io.trefoil.quarkus.DevCluster;
import io.trefoil.quarkus.runtime.ConsoleLink;
import io.trefoil.quarkus.runtime.TrefoilConfig;
import io.trefoil.quarkus.runtime.TrefoilProducer;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The build steps of the extension. The classes for health and metrics are named by strings,
 * because they cannot be loaded without their optional libraries.
 */
class TrefoilProcessor {
  private static final String FEATURE = "trefoil";

  @BuildStep
  FeatureBuildItem feature() {
    return new FeatureBuildItem(FEATURE);
  }

  @BuildStep
  AdditionalBeanBuildItem client() {
    return AdditionalBeanBuildItem.unremovableOf(TrefoilProducer.class);
  }

  @BuildStep
  ExtensionSslNativeSupportBuildItem tlsInNativeExecutables() {
    return new ExtensionSslNativeSupportBuildItem(FEATURE);
  }

  @BuildStep
  HealthBuildItem readiness(TrefoilBuildConfig config) {
    return new HealthBuildItem(
        "io.trefoil.quarkus.runtime.TrefoilHealthCheck", config.healthEnabled());
  }

  @BuildStep
  void metrics(
      TrefoilBuildConfig config,
      Optional<MetricsCapabilityBuildItem> metrics,
      BuildProducer<AdditionalBeanBuildItem> beans) {
    if (config.metricsEnabled()
        && metrics.isPresent()
        && metrics.get().metricsSupported(MetricsFactory.MICROMETER)) {
      beans.produce(new AdditionalBeanBuildItem("io.trefoil.quarkus.runtime.TrefoilMetrics"));
    }
  }

  /** Quarkus keeps the cluster through live reloads for as long as its serviceConfig is equal. */
  @BuildStep(onlyIf = {IsDevServicesSupportedByLaunchMode.class, DevServicesConfig.Enabled.class})
  void devServices(
      TrefoilBuildConfig config,
      DevServicesConfig global,
      BuildProducer<DevServicesResultBuildItem> services) {
    TrefoilBuildConfig.DevServices own = config.devservices();
    if (own.enabled() && !ConfigUtils.isPropertyNonEmpty(TrefoilConfig.ENDPOINTS)) {
      services.produce(
          DevServicesResultBuildItem.owned()
              .feature(FEATURE)
              .serviceName(FEATURE)
              .serviceConfig(List.of(own.nodes(), Map.copyOf(own.settings())))
              .startable(() -> new TrefoilDevService(own, global.timeout()))
              .configProvider(
                  Map.of(
                      TrefoilConfig.ENDPOINTS,
                      TrefoilDevService::getConnectionInfo,
                      "trefoil.redis-url",
                      TrefoilDevService::redisUrl))
              .build());
    }
  }

  @BuildStep(onlyIf = IsDevServicesSupportedByLaunchMode.class)
  AdditionalBeanBuildItem devCluster() {
    return AdditionalBeanBuildItem.unremovableOf(DevCluster.class);
  }

  @BuildStep(onlyIf = IsLocalDevelopment.class)
  JsonRPCProvidersBuildItem consoleLink() {
    return new JsonRPCProvidersBuildItem(ConsoleLink.class);
  }

  @BuildStep(onlyIf = IsLocalDevelopment.class)
  CardPageBuildItem devUiCard() {
    CardPageBuildItem card = new CardPageBuildItem();
    card.addPage(
        Page.externalPageBuilder("Console")
            .dynamicUrlJsonRPCMethodName("consoleUrl")
            .doNotEmbed()
            .icon("font-awesome-solid:circle-nodes"));
    return card;
  }
}
