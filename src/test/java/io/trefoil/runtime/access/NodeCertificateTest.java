package io.trefoil.runtime.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.cli.access.TestCertificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class NodeCertificateTest {

  @SuppressWarnings("TimeInStaticInitializer") // Any moment of the test run will do.
  private static final Instant NOW = Instant.now();

  private static final Duration DAY = Duration.ofDays(1);
  private static final TestCertificates OWN = TestCertificates.valid();
  private static final TestCertificates OTHER = TestCertificates.valid();

  @Test
  void theKeyMayStandAnywhereAndIsNeverShown() {
    var read = usable(OWN.key() + OWN.certificate() + OWN.authority());
    assertEquals(2, read.chain().size());
    assertEquals("the certificate 'O=Trefoil,CN=node', valid until " + read.end(), read.toString());
  }

  @Test
  void eachReasonWhyItCannotWorkIsNamed() {
    assertRefused("does not belong to", OWN.certificate() + OTHER.key());
    assertRefused("no private key", OWN.certificate());
    assertRefused(
        "no private key", OWN.certificate() + OWN.key().replace(" PRIVATE", " ENCRYPTED PRIVATE"));
    assertRefused("no certificate", OWN.key());
    assertRefused("has not issued it", OWN.certificate() + OTHER.authority() + OWN.key());
    assertRefused("has no end", OWN.key() + OWN.certificate() + OWN.authority().substring(0, 99));
    assertRefused("malformed", OWN.key() + OWN.certificate().replace("MII", "AAA"));
    var past = TestCertificates.between(NOW.minus(DAY), NOW.minusSeconds(1));
    assertRefused("expired at", past.certificate() + past.key());
    var future = TestCertificates.between(NOW.plus(DAY), NOW.plus(DAY).plus(DAY));
    assertRefused("not valid before", future.certificate() + future.key());
  }

  /// Made by `openssl req -x509`.
  @ParameterizedTest
  @CsvSource({"only-email, has no subjectAltName with a DNS name", "secp256k1, the kinds of keys"})
  void whatOtherToolsMakeIsJudgedToo(String name, String reason) throws IOException {
    assertRefused(
        reason, Files.readString(Path.of("src/test/resources/certificates", name + ".pem")));
  }

  private static NodeCertificate usable(String pem) {
    return NodeCertificate.read(pem).usableAt(NOW);
  }

  private static void assertRefused(String reason, String pem) {
    String said = assertThrows(IllegalArgumentException.class, () -> usable(pem)).getMessage();
    assertTrue(said.contains(reason), said);
  }
}
