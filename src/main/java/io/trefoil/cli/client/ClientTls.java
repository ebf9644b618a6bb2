package io.trefoil.cli.client;

import io.trefoil.files.FileErrors;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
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

  /// Java would take a private key in the same file for another certificate.
  private static final Pattern CERTIFICATE =
      Pattern.compile("-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----");

  private static final Pattern PRIVATE_KEY =
      Pattern.compile("-----BEGIN PRIVATE KEY-----([A-Za-z0-9+/=\\s]+)-----END PRIVATE KEY-----");

  private static final List<String> ALGORITHMS = List.of("RSA", "EC", "EdDSA");

  /// Reads PEM files.
  ///
  /// @param authorities certificates to trust in addition to Java's
  /// @param certificate the client's certificate and its private key (PKCS #8)
  /// @throws IllegalArgumentException with a message that names the wrong file
  static ClientTls read(Optional<Path> authorities, Optional<Path> certificate) {
    try {
      return new ClientTls(trust(authorities), identity(certificate));
    } catch (GeneralSecurityException | IOException error) {
      throw new IllegalArgumentException("TLS cannot be set up: " + error.getMessage(), error);
    }
  }

  /// Has all connections of this process from now on use it.
  void install() {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(
          identity.map(KeyManagerFactory::getKeyManagers).orElse(null),
          trust.getTrustManagers(),
          null);
      SSLContext.setDefault(context);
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
    KeyStore store = emptyStore();
    for (int i = 0; i < all.size(); i++) {
      store.setCertificateEntry("authority " + i, all.get(i));
    }
    return newTrust(store);
  }

  private static Optional<KeyManagerFactory> identity(Optional<Path> file)
      throws GeneralSecurityException, IOException {
    if (file.isEmpty()) {
      return Optional.empty();
    }
    char[] password = {};
    KeyStore store = emptyStore();
    Certificate[] chain = certificates(file.get()).toArray(Certificate[]::new);
    store.setKeyEntry("client", privateKey(file.get()), password, chain);
    KeyManagerFactory managers =
        KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    managers.init(store, password);
    return Optional.of(managers);
  }

  private static List<X509Certificate> certificates(Path file) {
    try {
      String pem =
          CERTIFICATE
              .matcher(Files.readString(file, StandardCharsets.ISO_8859_1))
              .results()
              .map(MatchResult::group)
              .collect(Collectors.joining("\n"));
      InputStream in = new ByteArrayInputStream(pem.getBytes(StandardCharsets.ISO_8859_1));
      List<X509Certificate> all =
          CertificateFactory.getInstance("X.509").generateCertificates(in).stream()
              .map(X509Certificate.class::cast)
              .toList();
      if (all.isEmpty()) {
        throw new IllegalArgumentException(file + " has no certificate");
      }
      return all;
    } catch (IOException error) {
      throw new IllegalArgumentException(FileErrors.sentence(file, error), error);
    } catch (GeneralSecurityException error) {
      throw new IllegalArgumentException(file + " cannot be read: " + error.getMessage(), error);
    }
  }

  private static PrivateKey privateKey(Path file) throws IOException, GeneralSecurityException {
    Matcher found = PRIVATE_KEY.matcher(Files.readString(file, StandardCharsets.ISO_8859_1));
    if (!found.find()) {
      throw new IllegalArgumentException(
          file + " has no 'BEGIN PRIVATE KEY'; make one with 'openssl pkcs8 -topk8 -nocrypt'");
    }
    var key = new PKCS8EncodedKeySpec(Base64.getMimeDecoder().decode(found.group(1)));
    for (String algorithm : ALGORITHMS) {
      try {
        return KeyFactory.getInstance(algorithm).generatePrivate(key);
      } catch (InvalidKeySpecException _) {
        // It is a key of another algorithm.
      }
    }
    throw new IllegalArgumentException(file + " has a private key that is none of " + ALGORITHMS);
  }

  private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
    store.load(null, null);
    return store;
  }

  private static TrustManagerFactory newTrust(KeyStore store) throws GeneralSecurityException {
    TrustManagerFactory managers =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    managers.init(store);
    return managers;
  }
}
