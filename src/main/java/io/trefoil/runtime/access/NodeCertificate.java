package io.trefoil.runtime.access;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.impl.KeyStoreHelper;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// A certificate with its private key, with which a server can work.
///
/// @param chain the certificate, and then each issuer of the one before
public record NodeCertificate(List<X509Certificate> chain, PrivateKey key) {

  private static final Pattern CERTIFICATE =
      Pattern.compile("(?s)-----BEGIN CERTIFICATE-----.*?-----END CERTIFICATE-----");

  /// Of the extended key usages in RFC 5280: for TLS servers, and for anything.
  private static final List<String> FOR_SERVERS = List.of("1.3.6.1.5.5.7.3.1", "2.5.29.37.0");

  /// Of the kinds of alternative names in RFC 5280: DNS names and IP addresses.
  private static final List<Integer> OF_HOSTS = List.of(2, 7);

  private static final String KINDS = "the kinds of keys are RSA, P-256, P-384 and P-521";

  private static final int MIN_RSA_BITS = 2_048;

  /// Reads certificates and a key in the PEM format. It does not judge them.
  ///
  /// @throws IllegalArgumentException if one of them is missing or malformed
  public static NodeCertificate read(String pem) {
    List<X509Certificate> chain = certificatesIn(pem);
    Buffer text = Buffer.buffer(pem);
    try {
      // A running Vert.x would be needed only to read files.
      KeyStore store =
          new PemKeyCertOptions().setCertValue(text).setKeyValue(text).loadKeyStore(null);
      char[] password = KeyStoreHelper.DUMMY_PASSWORD.toCharArray();
      return new NodeCertificate(
          chain, (PrivateKey) store.getKey(store.aliases().nextElement(), password));
    } catch (Exception error) {
      throw new IllegalArgumentException(
          "there is no private key of the first certificate's kind without a password; the node's"
              + " own certificate comes first, and "
              + KINDS,
          error);
    }
  }

  /// The certificates in a text with the PEM format, each once.
  ///
  /// @throws IllegalArgumentException if there is none or one is malformed
  public static List<X509Certificate> certificatesIn(String pem) {
    List<X509Certificate> all = new ArrayList<>();
    List<String> blocks = CERTIFICATE.matcher(pem).results().map(MatchResult::group).toList();
    try {
      for (String block : blocks) {
        var bytes = new ByteArrayInputStream(block.getBytes(StandardCharsets.US_ASCII));
        all.add(
            (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(bytes));
      }
    } catch (CertificateException error) {
      throw new IllegalArgumentException(
          "certificate " + (all.size() + 1) + " is malformed", error);
    }
    require(!all.isEmpty(), "there is no certificate in the PEM format");
    require(
        pem.split("-----BEGIN CERTIFICATE", -1).length == blocks.size() + 1,
        "a certificate has no end");
    return all.stream().distinct().toList();
  }

  /// This certificate, if clients can connect with it at a time.
  ///
  /// @throws IllegalArgumentException with a message that says why they cannot
  public NodeCertificate usableAt(Instant now) {
    X509Certificate own = chain.getFirst();
    for (X509Certificate each : chain) {
      Instant from = each.getNotBefore().toInstant();
      Instant to = each.getNotAfter().toInstant();
      require(!now.isAfter(to), nameOf(each) + " expired at " + to);
      require(
          !each.hasUnsupportedCriticalExtension(),
          nameOf(each) + " has a critical extension that clients do not know");
      require(!now.isBefore(from), nameOf(each) + " is not valid before " + from);
    }
    require(hasOwnKey(), "the private key does not belong to " + nameOf(own));
    try {
      var names = own.getSubjectAlternativeNames();
      require(
          names != null && names.stream().anyMatch(name -> OF_HOSTS.contains(name.getFirst())),
          nameOf(own) + " has no subjectAltName with a DNS name or an IP address of the node");
      List<String> uses = own.getExtendedKeyUsage();
      require(
          (uses == null || FOR_SERVERS.stream().anyMatch(uses::contains))
              && (own.getKeyUsage() == null || own.getKeyUsage()[0]),
          "the key usage of " + nameOf(own) + " does not allow a TLS server");
    } catch (GeneralSecurityException error) {
      throw new IllegalArgumentException(
          nameOf(own) + " is malformed: " + error.getMessage(), error);
    }
    require(
        !(key instanceof RSAKey rsa) || rsa.getModulus().bitLength() >= MIN_RSA_BITS,
        "the RSA key has fewer than " + MIN_RSA_BITS + " bits");
    require(
        !own.getSigAlgName().matches("(MD[25]|SHA1)with.*"),
        nameOf(own) + " is signed by " + own.getSigAlgName() + ", which clients refuse");
    for (int i = 1; i < chain.size(); i++) {
      requireIssuer(chain.get(i), chain.get(i - 1));
    }
    return this;
  }

  /// Whether the key belongs to the certificate.
  ///
  /// @throws IllegalArgumentException if Java cannot sign with such a key
  public boolean hasOwnKey() {
    Signature signature;
    byte[] signed;
    try {
      signature = Signature.getInstance(signatureAlgorithm());
      signature.initSign(key);
      signed = signature.sign();
    } catch (GeneralSecurityException error) {
      throw new IllegalArgumentException("the private key cannot sign; " + KINDS, error);
    }
    try {
      signature.initVerify(chain.getFirst().getPublicKey());
      return signature.verify(signed);
    } catch (GeneralSecurityException _) {
      return false;
    }
  }

  /// How its key signs, as Java names it.
  public String signatureAlgorithm() {
    return key instanceof RSAKey ? "SHA256withRSA" : "SHA256withECDSA";
  }

  private static void requireIssuer(X509Certificate issuer, X509Certificate issued) {
    try {
      issued.verify(issuer.getPublicKey());
    } catch (GeneralSecurityException error) {
      throw new IllegalArgumentException(
          nameOf(issuer) + " follows " + nameOf(issued) + ", but has not issued it", error);
    }
  }

  private static String nameOf(X509Certificate certificate) {
    return "the certificate '" + certificate.getSubjectX500Principal().getName() + "'";
  }

  private static void require(boolean isTrue, String otherwise) {
    if (!isTrue) {
      throw new IllegalArgumentException(otherwise);
    }
  }

  /// When the first of its certificates expires.
  public Instant end() {
    return chain.stream()
        .map(each -> each.getNotAfter().toInstant())
        .min(Comparator.naturalOrder())
        .orElseThrow();
  }

  /// For the log, without the key.
  @Override
  public String toString() {
    return nameOf(chain.getFirst()) + ", valid until " + end();
  }
}
