package io.trefoil.cli.client;

import io.trefoil.files.FileErrors;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.PemKeyCertOptions;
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
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/// Which certificates a client trusts for https, and how it identifies itself.
///
/// @param trust the certificates that it trusts
/// @param identity its certificate and private key, if nodes ask for one
public record ClientTls(TrustManagerFactory trust, Optional<KeyManagerFactory> identity) {

  /// Reads PEM files.
  ///
  /// @param authorities certificates to trust in addition to Java's
  /// @param certificate the client's certificate and its private key (RSA or EC)
  /// @throws IllegalArgumentException with a message that names the wrong file
  static ClientTls read(Optional<Path> authorities, Optional<Path> certificate) {
    try {
      return new ClientTls(trust(authorities), certificate.map(ClientTls::readIdentity));
    } catch (GeneralSecurityException | IOException error) {
      throw new IllegalArgumentException("TLS cannot be set up: " + error.getMessage(), error);
    }
  }

  /// The same as Java's HTTP client takes it.
  SSLContext context() {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(
          identity.map(KeyManagerFactory::getKeyManagers).orElse(null),
          trust.getTrustManagers(),
          null);
      return context;
    } catch (GeneralSecurityException error) {
      throw new IllegalStateException("every Java has TLS", error);
    }
  }

  private static TrustManagerFactory trust(Optional<Path> authorities)
      throws GeneralSecurityException, IOException {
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
  }

  private static KeyManagerFactory readIdentity(Path file) {
    Buffer pem = Buffer.buffer(content(file));
    try {
      // A running Vert.x would be needed only to read files.
      return new PemKeyCertOptions().setCertValue(pem).setKeyValue(pem).getKeyManagerFactory(null);
    } catch (Exception error) {
      throw new IllegalArgumentException(
          file + " has no certificate with an unencrypted RSA or EC key: " + error.getMessage(),
          error);
    }
  }

  private static Collection<? extends Certificate> certificates(Path file) {
    try {
      var all =
          CertificateFactory.getInstance("X.509")
              .generateCertificates(new ByteArrayInputStream(content(file)));
      if (all.isEmpty()) {
        throw new IllegalArgumentException(file + " has no certificate");
      }
      return all;
    } catch (GeneralSecurityException error) {
      throw new IllegalArgumentException(
          file + " has no certificate, or not only certificates: " + error.getMessage(), error);
    }
  }

  private static byte[] content(Path file) {
    try {
      return Files.readAllBytes(file);
    } catch (IOException error) {
      throw new IllegalArgumentException(FileErrors.message(file, error), error);
    }
  }

  private static TrustManagerFactory newTrust(KeyStore store) throws GeneralSecurityException {
    TrustManagerFactory managers =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    managers.init(store);
    return managers;
  }
}
