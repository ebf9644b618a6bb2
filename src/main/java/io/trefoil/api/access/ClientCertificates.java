package io.trefoil.api.access;

import io.quarkus.runtime.configuration.ConfigurationException;
import io.quarkus.tls.runtime.TrustAllOptions;
import io.quarkus.vertx.http.HttpServerOptionsCustomizer;
import io.quarkus.vertx.http.runtime.VertxHttpConfig;
import io.quarkus.vertx.http.runtime.VertxHttpConfig.InsecureRequests;
import io.trefoil.runtime.settings.TrefoilSettings;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.TrustOptions;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.Locale;

/// Asks clients for a certificate, as `trefoil.security.client-certificates` says. Quarkus's own
/// setting counts only when the program is built.
@Singleton
public class ClientCertificates implements HttpServerOptionsCustomizer {

  private final ClientAuth asked;
  private final boolean isPlainHttpOpen;

  @Inject
  ClientCertificates(TrefoilSettings settings, VertxHttpConfig http) {
    this(
        settings.security().clientCertificates(),
        http.insecureRequests().orElse(InsecureRequests.ENABLED) == InsecureRequests.ENABLED);
  }

  /// @param isPlainHttpOpen whether clients can also use the port without TLS, which asks for none
  ClientCertificates(ClientAuth asked, boolean isPlainHttpOpen) {
    this.asked = asked;
    this.isPlainHttpOpen = isPlainHttpOpen;
  }

  /// Refuses settings with which anybody would be let in.
  @Override
  public void customizeHttpsServer(HttpServerOptions options) {
    TrustOptions trusted = options.getTrustOptions();
    if (asked != ClientAuth.NONE && (trusted == null || trusted instanceof TrustAllOptions)) {
      throw refusal("it needs the certificates to trust; set quarkus.tls.trust-store.pem.certs");
    }
    options.setClientAuth(asked);
  }

  /// Refuses a port that asks for no certificate. A node without TLS has only that one.
  @Override
  public void customizeHttpServer(HttpServerOptions options) {
    if (asked == ClientAuth.REQUIRED && isPlainHttpOpen) {
      throw refusal(
          "clients without one can use the port without TLS; set"
              + " quarkus.http.insecure-requests=disabled");
    }
  }

  private ConfigurationException refusal(String reason) {
    return new ConfigurationException(
        "trefoil.security.client-certificates is %s, but %s."
            .formatted(asked.name().toLowerCase(Locale.ROOT), reason));
  }
}
