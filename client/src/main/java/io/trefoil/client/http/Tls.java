package io.trefoil.client.http;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/** Creates the TLS contexts of a client. */
public final class Tls {
  private Tls() {}

  /**
   * Trusts what Java trusts, and the certificates in a PEM file.
   *
   * @throws IllegalArgumentException if the file cannot be read, or has no certificate
   */
  public static TrustManagerFactory trust(Optional<Path> authorities) {
    try {
      TrustManagerFactory ofJava = newTrust(null);
      if (authorities.isEmpty()) {
        return ofJava;
      }
      List<Certificate> all = new ArrayList<>(certificates(authorities.get()));
      for (TrustManager manager : ofJava.getTrustManagers()) {
        if (manager instanceof X509TrustManager x509) {
          all.addAll(Arrays.asList(x509.getAcceptedIssuers()));
        }
      }
      KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
      store.load(null, null);
      for (int i = 0; i < all.size(); i++) {
        store.setCertificateEntry("authority " + i, all.get(i));
      }
      return newTrust(store);
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalArgumentException("TLS cannot be set up: " + e.getMessage(), e);
    }
  }

  /** A context with these managers, either of which may be null as for {@link SSLContext#init}. */
  public static SSLContext context(
      KeyManager @Nullable [] identity, TrustManager @Nullable [] trust) {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(identity, trust, null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java has TLS", e);
    }
  }

  private static Collection<? extends Certificate> certificates(Path file) {
    try {
      var all =
          CertificateFactory.getInstance("X.509")
              .generateCertificates(new ByteArrayInputStream(Files.readAllBytes(file)));
      if (all.isEmpty()) {
        throw new IllegalArgumentException(file + " has no certificate");
      }
      return all;
    } catch (IOException e) {
      throw Credentials.unreadable(file, e);
    } catch (GeneralSecurityException e) {
      throw new IllegalArgumentException(
          file + " has no certificate, or not only certificates: " + e.getMessage(), e);
    }
  }

  private static TrustManagerFactory newTrust(@Nullable KeyStore store)
      throws GeneralSecurityException {
    TrustManagerFactory managers =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    managers.init(store);
    return managers;
  }
}
