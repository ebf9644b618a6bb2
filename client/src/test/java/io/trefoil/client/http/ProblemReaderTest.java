package io.trefoil.client.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.URI;
import java.security.cert.CertificateException;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Test;

class ProblemReaderTest {

  @Test
  void anErrorOfTlsIsExplainedWithoutNamesOfClasses() {
    var cause = new CertificateException("No name matching a found");
    var error = new SSLHandshakeException("java.security.cert.CertificateException: No name");
    error.initCause(cause);
    assertEquals(
        "https://a cannot be reached: no TLS connection (No name matching a found)",
        ProblemReader.of(URI.create("https://a"), HttpCall.get("/"), error).detail());
  }
}
