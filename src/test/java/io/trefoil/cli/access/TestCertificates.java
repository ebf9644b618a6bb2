package io.trefoil.cli.access;

import io.trefoil.runtime.access.NodeCertificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/// Certificates for `localhost`, each of an authority of its own.
///
/// @param certificate in the PEM format, as the others
public record TestCertificates(String authority, String certificate, String key) {

  /// One for a month.
  public static TestCertificates valid() {
    return between(Instant.now(), Instant.now().plus(Duration.ofDays(30)));
  }

  /// One for another time.
  public static TestCertificates between(Instant begin, Instant end) {
    var own = CertificateAuthority.create("test", Instant.now());
    var authority = new CertificateAuthority(NodeCertificate.read(own.certificate() + own.key()));
    var issued = authority.issue(new ClusterHost("node", "localhost"), List.of(), begin, end);
    return new TestCertificates(own.certificate(), issued.certificate(), issued.key());
  }
}
