package io.trefoil.api.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quarkus.runtime.configuration.ConfigurationException;
import io.quarkus.tls.runtime.TrustAllOptions;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.PemTrustOptions;
import org.junit.jupiter.api.Test;

/// [TlsTest] shows what a client gets.
class ClientCertificatesTest {

  private final HttpServerOptions options = new HttpServerOptions();

  @Test
  void aNodeThatTrustsNobodyOrEverybodyDoesNotStart() {
    var request = new ClientCertificates(ClientAuth.REQUEST, false);
    assertRefused(request, "trefoil.security.client-certificates is request, but it needs");
    options.setTrustOptions(TrustAllOptions.INSTANCE);
    assertRefused(request, "quarkus.tls.trust-store.pem.certs");
    new ClientCertificates(ClientAuth.NONE, true).customizeHttpsServer(options);
    assertEquals(ClientAuth.NONE, options.getClientAuth());
  }

  @Test
  void noPortLetsClientsInWithoutTheCertificateThatIsRequired() {
    options.setTrustOptions(new PemTrustOptions());
    var open = new ClientCertificates(ClientAuth.REQUIRED, true);
    var refusal =
        assertThrows(ConfigurationException.class, () -> open.customizeHttpServer(options));
    assertTrue(refusal.getMessage().contains("insecure-requests=disabled"), refusal.getMessage());
    new ClientCertificates(ClientAuth.REQUIRED, false).customizeHttpServer(options);
    new ClientCertificates(ClientAuth.REQUIRED, false).customizeHttpsServer(options);
    assertEquals(ClientAuth.REQUIRED, options.getClientAuth());
  }

  private void assertRefused(ClientCertificates certificates, String reason) {
    var refusal =
        assertThrows(
            ConfigurationException.class, () -> certificates.customizeHttpsServer(options));
    assertTrue(refusal.getMessage().contains(reason), refusal.getMessage());
  }
}
