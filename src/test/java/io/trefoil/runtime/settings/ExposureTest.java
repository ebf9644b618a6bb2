package io.trefoil.runtime.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.runtime.CapturedLog;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What an unprotected node does not do unless an operator says so.
class ExposureTest {

  private static final String KEY = "0f".repeat(32);

  @ParameterizedTest
  @CsvSource({
    "0.0.0.0,   trefoil.peer.port,      7400,            quarkus.http.host",
    "10.0.0.7,  trefoil.peer.port,      7400,            quarkus.http.host",
    "127.0.0.1, trefoil.peer.host,      0.0.0.0,         trefoil.peer.host",
    "127.0.0.1, trefoil.peer.host,      ::,              trefoil.peer.host",
    "127.0.0.1, trefoil.cluster.seeds,  10.0.0.8:7400,   trefoil.cluster.seeds",
    "127.0.0.1, trefoil.cluster.seeds,  elm.example:7400, trefoil.cluster.seeds"
  })
  void anUnprotectedPortIsNotOpenedToOthers(
      String httpHost, String key, String value, String named) {
    var refusal =
        assertThrows(
            InvalidSettingException.class,
            () -> SettingsReaderTest.read(httpHost, Map.of(key, value)));
    assertTrue(refusal.getMessage().startsWith(named + " "), refusal.getMessage());
    assertTrue(refusal.getMessage().contains("trefoil.security=open"), refusal.getMessage());

    Map<String, String> open = new HashMap<>(Map.of(key, value, "trefoil.security", "open"));
    SettingsReaderTest.read(httpHost, open);
  }

  @Test
  void aKeyOpensThePortForPeers() {
    assertEquals("127.0.0.1", SettingsReaderTest.read("127.0.0.1", Map.of()).listen().host());
    var encrypted = SettingsReaderTest.read("127.0.0.1", Map.of("trefoil.peer.keys", KEY));
    assertEquals("0.0.0.0", encrypted.listen().host());
  }

  @Test
  void tokensOpenThePortForClients() {
    SettingsReaderTest.read("0.0.0.0", Map.of("trefoil.security.tokens", "tokens"));
  }

  @ParameterizedTest
  @CsvSource({
    "open,   none,       1, anyone who reaches this node",
    "closed, none,       2, Only this machine reaches",
    "closed, 'KEY,none', 1, while 'none' is among its keys"
  })
  void theLogSaysWhatIsNotProtected(String mode, String keys, int lines, String text) {
    try (var log = new CapturedLog(Exposure.class)) {
      SettingsReaderTest.read(
          "127.0.0.1",
          Map.of("trefoil.security", mode, "trefoil.peer.keys", keys.replace("KEY", KEY)));
      assertEquals(lines, log.lines.stream().filter(line -> line.contains(text)).count());
    }
  }
}
