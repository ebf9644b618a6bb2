package io.trefoil.api.access;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslProvider;
import io.quarkus.vertx.http.HttpServerOptionsCustomizer;
import io.trefoil.runtime.access.NodeCertificate;
import io.trefoil.runtime.settings.LiveSetting;
import io.trefoil.runtime.settings.TrefoilSettings;
import io.vertx.core.Vertx;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.JdkSSLEngineOptions;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.spi.tls.DefaultSslContextFactory;
import io.vertx.core.spi.tls.SslContextFactory;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.TrustManagerFactory;
import org.jboss.logging.Logger;

/// Gives the ports for clients their TLS, from the files of `trefoil.tls`. A new connection gets
/// what the files last had that was usable. Open connections are left alone.
@Singleton
public class ServerTls implements HttpServerOptionsCustomizer {

  private static final Logger LOG = Logger.getLogger(ServerTls.class);

  private final ClientAuth asked;
  private final Optional<LiveSetting<NodeCertificate>> certificate;
  private final LiveSetting<Issuers> issuers;

  /// Those of clients' certificates.
  private record Issuers(List<X509Certificate> all) {

    static Issuers parse(List<String> lines) {
      return new Issuers(NodeCertificate.certificatesIn(String.join("\n", lines)));
    }

    @Override
    public String toString() {
      return all.size() + " issuers";
    }
  }

  /// @throws InvalidSettingException if a file cannot be used
  @Inject
  ServerTls(TrefoilSettings settings, Vertx vertx, MeterRegistry meters) {
    TrefoilSettings.Tls tls = settings.tls();
    asked = settings.security().clientCertificates();
    certificate = tls.cert().map(file -> certificateIn(file, tls.key().orElse(file)));
    issuers =
        tls.clientCa()
            .map(file -> LiveSetting.ofFile("trefoil.tls.client-ca", file, Issuers::parse))
            .orElse(LiveSetting.of(new Issuers(List.of())));
    issuers.follow(vertx);
    certificate.ifPresent(
        live -> {
          LOG.infof("Clients get %s", live.get());
          live.follow(vertx);
          Gauge.builder("trefoil.certificate.expiry", () -> live.get().end().getEpochSecond())
              .description("When the node's certificate, or one of its issuers', expires")
              .baseUnit("seconds")
              .register(meters);
        });
  }

  private static LiveSetting<NodeCertificate> certificateIn(Path file, Path key) {
    return LiveSetting.ofFiles(
        "trefoil.tls.cert",
        Stream.of(key, file).distinct().toList(),
        lines -> NodeCertificate.read(String.join("\n", lines)).usableAt(Instant.now()));
  }

  @Override
  public void customizeHttpsServer(HttpServerOptions options) {
    certificate.ifPresent(
        live ->
            options
                .setSsl(true)
                .setClientAuth(asked)
                .setKeyCertOptions(KeyCertOptions.wrap(keysOf(live.get())))
                .setSslEngineOptions(new Engine(live)));
  }

  /// Java's TLS with the present files.
  private final class Engine extends JdkSSLEngineOptions {

    private final Supplier<NodeCertificate> own;

    Engine(Supplier<NodeCertificate> own) {
      this.own = own;
      // Without a pool, TLS makes new buffers for each request and each answer.
      setPooledHeapBuffers(true);
    }

    @Override
    public Engine copy() {
      return this;
    }

    @Override
    public SslContextFactory sslContextFactory() {
      return new DefaultSslContextFactory(SslProvider.JDK, false) {
        @Override
        public SslContext create() {
          return new RenewedContext<>(() -> Map.entry(own.get(), issuers.get()), this::createWith);
        }

        private SslContext createWith(Map.Entry<NodeCertificate, Issuers> files) {
          keyMananagerFactory(keysOf(files.getKey()));
          try {
            trustManagerFactory(trustOf(files.getValue()));
            return super.create();
          } catch (IOException | GeneralSecurityException error) {
            throw new IllegalStateException("Java refuses files that were checked", error);
          }
        }
      };
    }
  }

  private static KeyManagerFactory keysOf(NodeCertificate own) {
    try {
      KeyStore store = emptyStore();
      store.setKeyEntry(
          "node", own.key(), new char[0], own.chain().toArray(X509Certificate[]::new));
      var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
      keys.init(store, new char[0]);
      return keys;
    } catch (IOException | GeneralSecurityException error) {
      throw new IllegalStateException("Java refuses a certificate that was checked", error);
    }
  }

  private static TrustManagerFactory trustOf(Issuers issuers)
      throws IOException, GeneralSecurityException {
    KeyStore store = emptyStore();
    for (X509Certificate issuer : issuers.all()) {
      store.setCertificateEntry("issuer " + store.size(), issuer);
    }
    var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init(store);
    return trust;
  }

  /// It never leaves the memory. The default kind would spend long on encrypting the key.
  private static KeyStore emptyStore() throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance("JKS");
    store.load(null, null);
    return store;
  }
}
