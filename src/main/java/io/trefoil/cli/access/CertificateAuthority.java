package io.trefoil.cli.access;

import io.trefoil.runtime.access.NodeCertificate;
import java.io.IOException;
import java.io.StringWriter;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.IPAddress;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemWriter;

/// The certificate authority of one cluster. Bouncy Castle encodes its certificates, and Java signs
/// them. All keys are on the curve P-256.
record CertificateAuthority(NodeCertificate own) {

  /// For how long a new one is valid.
  static final int DAYS = 3_650;

  /// A certificate is valid from a little earlier on, for machines whose clocks are behind.
  private static final Duration SKEW = Duration.ofHours(1);

  private static final String SIGNATURE = "SHA256withECDSA";
  private static final int SERIAL_BITS = 128;

  /// A certificate and its private key, each in the PEM format.
  record Issued(String certificate, String key) {}

  /// The certificate of a new one.
  static Issued create(String cluster, Instant now) {
    try {
      KeyPair keys = newKeys();
      var name = new X500Principal("O=Trefoil, CN=Authority of " + cluster);
      var certificate =
          begin(name, name, keys, now, now.plus(Duration.ofDays(DAYS)))
              .addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
              .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign));
      return sign(certificate, keys, keys.getPrivate(), SIGNATURE);
    } catch (GeneralSecurityException | IOException | OperatorCreationException error) {
      throw new IllegalStateException("every Java can make this certificate", error);
    }
  }

  /// A node's certificate, with a new key. It also names `localhost`, for commands on that machine.
  ///
  /// @param shared the names that all nodes have, such as that of a load balancer
  Issued issue(ClusterHost host, List<String> shared, Instant now, Instant end) {
    try {
      KeyPair keys = newKeys();
      X509Certificate issuer = own.chain().getFirst();
      var name = new X500Principal("O=Trefoil, CN=" + host.name().replaceFirst("(.{64}).*", "$1"));
      var certificate =
          begin(issuer.getSubjectX500Principal(), name, keys, now, end)
              .addExtension(Extension.basicConstraints, true, new BasicConstraints(false))
              .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature))
              .addExtension(
                  Extension.extendedKeyUsage,
                  false,
                  new ExtendedKeyUsage(KeyPurposeId.id_kp_serverAuth))
              .addExtension(Extension.subjectAlternativeName, false, namesOf(host, shared))
              .addExtension(
                  Extension.authorityKeyIdentifier,
                  false,
                  new JcaX509ExtensionUtils().createAuthorityKeyIdentifier(issuer.getPublicKey()));
      return sign(certificate, keys, own.key(), own.signatureAlgorithm());
    } catch (GeneralSecurityException | IOException | OperatorCreationException error) {
      throw new IllegalStateException("every Java can make this certificate", error);
    }
  }

  private static GeneralNames namesOf(ClusterHost host, List<String> shared) {
    return new GeneralNames(
        Stream.concat(
                Stream.of(host.name(), host.address(), "localhost", "127.0.0.1"), shared.stream())
            .distinct()
            .filter(name -> IPAddress.isValid(name) || ClusterHost.isDnsName(name))
            .map(
                name ->
                    new GeneralName(
                        IPAddress.isValid(name) ? GeneralName.iPAddress : GeneralName.dNSName,
                        name))
            .toArray(GeneralName[]::new));
  }

  private static KeyPair newKeys() throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(new ECGenParameterSpec("secp256r1"));
    return generator.generateKeyPair();
  }

  private static X509v3CertificateBuilder begin(
      X500Principal issuer, X500Principal subject, KeyPair keys, Instant now, Instant end)
      throws GeneralSecurityException, IOException {
    var serial = new BigInteger(SERIAL_BITS, new SecureRandom());
    return new JcaX509v3CertificateBuilder(
            issuer, serial, Date.from(now.minus(SKEW)), Date.from(end), subject, keys.getPublic())
        .addExtension(
            Extension.subjectKeyIdentifier,
            false,
            new JcaX509ExtensionUtils().createSubjectKeyIdentifier(keys.getPublic()));
  }

  private static Issued sign(
      X509v3CertificateBuilder certificate, KeyPair keys, PrivateKey signer, String algorithm)
      throws IOException, OperatorCreationException {
    byte[] signed =
        certificate.build(new JcaContentSignerBuilder(algorithm).build(signer)).getEncoded();
    return new Issued(
        pem("CERTIFICATE", signed), pem("PRIVATE KEY", keys.getPrivate().getEncoded()));
  }

  private static String pem(String kind, byte[] bytes) throws IOException {
    var text = new StringWriter();
    try (var writer = new PemWriter(text)) {
      writer.writeObject(new PemObject(kind, bytes));
    }
    return text.toString();
  }
}
