package io.trefoil.client.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.jspecify.annotations.NullUnmarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@NullUnmarked
class EndpointTest {

  @ParameterizedTest
  @CsvSource({
    "localhost:8080,         http://localhost:8080",
    "http://localhost:8080/, http://localhost:8080",
    "https://store.example,  https://store.example",
    "[::1]:8080,             http://[::1]:8080",
    "'  10.0.0.1:80 ',       http://10.0.0.1:80",
    "my_node:8080,           http://my_node:8080",
    "https://a.example/kv/,  https://a.example/kv"
  })
  void anEndpointIsReadAsPeopleWriteIt(String typed, String uri) {
    assertEquals(uri, Endpoint.parse(typed).toString());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "ftp://a", "http://", "a b", "host:port"})
  void whatIsNoEndpointIsRefusedByName(String typed) {
    var e = assertThrows(IllegalArgumentException.class, () -> Endpoint.parse(typed));
    assertTrue(e.getMessage().contains("'" + typed + "' is not an endpoint"), e.getMessage());
  }

  @ParameterizedTest
  @CsvSource({
    "my_node:8080, my_node, 8080",
    "http://my_node/kv, my_node, 80",
    "https://[::1], ::1, 443",
    "[::1]:81, ::1, 81"
  })
  void hostAndPortAreFoundInEveryForm(String typed, String host, int port) {
    assertEquals(host, Endpoint.hostOf(Endpoint.parse(typed)));
    assertEquals(port, Endpoint.portOf(Endpoint.parse(typed)));
  }

  @ParameterizedTest
  @CsvSource({
    "a:8080,                 false, false, http://a:8080",
    "a:8443,                 false, true,  https://a:8443",
    "127.0.0.1.example:8443, false, true,  https://127.0.0.1.example:8443",
    "127.0.0.1:8080,         false, true,  http://127.0.0.1:8080",
    "127.0.0.1:8443,         true,  false, https://127.0.0.1:8443",
    "http://a:8080,          false, true,  http://a:8080",
    "http://localhost:8080,  true,  true,  http://localhost:8080"
  })
  void aTokenLeavesInPlainTextOnlyOnRequest(String typed, boolean tls, boolean token, String uri) {
    assertEquals(uri, Endpoint.parse(typed, tls, token).toString());
  }

  @Test
  void plainTextContradictsTheSettingsForTls() {
    assertThrows(IllegalArgumentException.class, () -> Endpoint.parse("http://a", true, true));
  }

  @Test
  void aNameWithAnUnderscoreHasNoCertificate() {
    var e = assertThrows(IllegalArgumentException.class, () -> Endpoint.parse("https://my_node"));
    assertTrue(e.getMessage().startsWith("'https://my_node': no certificate"), e.getMessage());
  }

  @ParameterizedTest
  @ValueSource(strings = {"http://a?token=secret", "http://a/b#secret"})
  void whatMayBeASecretIsNotShown(String typed) {
    var e = assertThrows(IllegalArgumentException.class, () -> Endpoint.parse(typed));
    assertFalse(e.getMessage().contains("secret"), e.getMessage());
  }

  @ParameterizedTest
  @ValueSource(strings = {"http://a:1/v1", "a/v1/kv", "https://a.example/store/v1/kv/"})
  void thePathOfRequestsIsNoPartOfAnEndpoint(String typed) {
    var e = assertThrows(IllegalArgumentException.class, () -> Endpoint.parse(typed));
    assertTrue(e.getMessage().contains("leave out /v1"), e.getMessage());
  }

  @Test
  void aPasswordIsNeitherTakenNorShown() {
    var e = assertThrows(IllegalArgumentException.class, () -> Endpoint.parse("http://u:pass@a"));
    assertEquals(
        "an endpoint has no user and no password; send them as a header"
            + " (the command line has --header-file)",
        e.getMessage());
  }
}
