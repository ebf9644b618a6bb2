package io.trefoil.api.access;

import com.oracle.svm.core.annotate.Alias;
import com.oracle.svm.core.annotate.Substitute;
import com.oracle.svm.core.annotate.TargetClass;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.CipherSuiteFilter;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextOption;
import io.netty.handler.ssl.SslProvider;
import io.vertx.core.net.OpenSSLEngineOptions;
import io.vertx.core.net.impl.SslEngineUtils;
import java.security.PrivateKey;
import java.security.Provider;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManagerFactory;

/// For the native executable: Netty and Vert.x use only the JDK's TLS. Otherwise the builder
/// reaches their code for OpenSSL, and fails because its C library is missing. Quarkus does the
/// same, but not for these methods, which are newer than it.
@SuppressWarnings("unused") // Only the builder of the native executable uses them.
final class TlsSubstitutions {

  private TlsSubstitutions() {}

  @TargetClass(OpenSSLEngineOptions.class)
  static final class OpenSslOptions {

    private OpenSslOptions() {}

    @Substitute
    static boolean isPqcAvailable() {
      return false;
    }
  }

  @TargetClass(SslEngineUtils.class)
  static final class Engines {

    private Engines() {}

    @Substitute
    static void applyKeyExchangeGroups(SSLEngine engine, List<String> groups) {
      SslEngineUtils.applyNamedGroups(engine, groups);
    }
  }

  @TargetClass(SslContext.class)
  static final class Contexts {

    private Contexts() {}

    /// Netty, too, ignores `startTls` and `options` with the JDK's TLS.
    @Substitute
    static SslContext newClientContextInternal(
        SslProvider engine,
        Provider provider,
        X509Certificate[] trusted,
        TrustManagerFactory trust,
        X509Certificate[] chain,
        PrivateKey key,
        String password,
        KeyManagerFactory keys,
        Iterable<String> ciphers,
        CipherSuiteFilter filter,
        ApplicationProtocolConfig alpn,
        String[] protocols,
        long sessions,
        long sessionSeconds,
        boolean startTls,
        boolean ocsp,
        SecureRandom random,
        String storeType,
        String hostCheck,
        Map.Entry<SslContextOption<?>, Object>[] options) {
      if (ocsp || (engine != null && engine != SslProvider.JDK)) {
        throw new IllegalArgumentException("The native executable has neither OpenSSL nor OCSP.");
      }
      Object context =
          new JdkClient(
              provider,
              trusted,
              trust,
              chain,
              key,
              password,
              keys,
              ciphers,
              filter,
              alpn,
              protocols,
              sessions,
              sessionSeconds,
              random,
              storeType,
              hostCheck,
              new Resumption());
      return (SslContext) context;
    }
  }

  @TargetClass(className = "io.netty.handler.ssl.JdkSslClientContext")
  static final class JdkClient {

    @Alias
    JdkClient(
        Provider provider,
        X509Certificate[] trusted,
        TrustManagerFactory trust,
        X509Certificate[] chain,
        PrivateKey key,
        String password,
        KeyManagerFactory keys,
        Iterable<String> ciphers,
        CipherSuiteFilter filter,
        ApplicationProtocolConfig alpn,
        String[] protocols,
        long sessions,
        long sessionSeconds,
        SecureRandom random,
        String storeType,
        String hostCheck,
        Resumption resumption) {}
  }

  @TargetClass(className = "io.netty.handler.ssl.ResumptionController")
  static final class Resumption {

    @Alias
    Resumption() {}
  }
}
