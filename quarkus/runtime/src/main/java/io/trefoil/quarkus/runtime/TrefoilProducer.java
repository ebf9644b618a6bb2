package io.trefoil.quarkus.runtime;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.quarkus.runtime.Startup;
import io.quarkus.runtime.configuration.ConfigurationException;
import io.quarkus.tls.TlsConfiguration;
import io.quarkus.tls.TlsConfigurationRegistry;
import io.trefoil.client.RequestObserver;
import io.trefoil.client.Trefoil;
import io.trefoil.client.TrefoilBuilder;
import io.trefoil.quarkus.ReactiveTrefoil;
import jakarta.enterprise.inject.Disposes;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLContext;

/** Creates the application's one client from its settings. */
@Singleton
public class TrefoilProducer {
  /**
   * The client. It is created at the start, so that a bad setting stops the application at once. It
   * connects when it is first used.
   */
  @Produces
  @Singleton
  @Startup
  public Trefoil trefoil(
      TrefoilConfig config,
      ObjectMapper mapper,
      TlsConfigurationRegistry tls,
      Instance<RequestObserver> metrics) {
    try {
      TrefoilBuilder builder = builder(config).objectMapper(mapper);
      config.tlsConfigurationName().ifPresent(name -> builder.sslContext(sslContext(tls, name)));
      metrics.forEach(builder::observer);
      return builder.build();
    } catch (IllegalArgumentException e) {
      throw new ConfigurationException(
          "Invalid setting under quarkus.trefoil: " + e.getMessage(), e);
    }
  }

  @Produces
  @Singleton
  ReactiveTrefoil reactive(Trefoil store) {
    return new ReactiveTrefoil(store);
  }

  void close(@Disposes Trefoil store) {
    store.close();
  }

  private static TrefoilBuilder builder(TrefoilConfig config) {
    if (config.endpoints().isEmpty()) {
      throw new ConfigurationException(
          "Set quarkus.trefoil.endpoints to the addresses of the nodes, such as a:8080,b:8080",
          Set.of(TrefoilConfig.ENDPOINTS));
    }
    if (config.token().isPresent() && config.tokenFile().isPresent()) {
      throw new IllegalArgumentException("set either token or token-file, not both");
    }
    TrefoilBuilder builder =
        Trefoil.builder()
            .endpoints(config.endpoints().get())
            .timeout(config.timeout())
            .awaitCluster(config.awaitCluster())
            .routing(config.routing());
    config.maxAsyncCalls().ifPresent(builder::maxAsyncCalls);
    config.token().ifPresent(builder::token);
    config.tokenFile().ifPresent(builder::tokenFile);
    return builder;
  }

  private static SSLContext sslContext(TlsConfigurationRegistry registry, String name) {
    Optional<TlsConfiguration> tls = registry.get(name);
    if (tls.isEmpty()) {
      throw new IllegalArgumentException(
          "tls-configuration-name is '" + name + "', but nothing is set under quarkus.tls." + name);
    }
    try {
      return tls.get().createSSLContext();
    } catch (Exception e) {
      throw new ConfigurationException("Cannot use quarkus.tls." + name + ": " + e.getMessage(), e);
    }
  }
}
