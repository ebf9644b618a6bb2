package io.trefoil.runtime.settings;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EnvironmentCheckTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "TREFOIL_LEESE | ; the nearest one is TREFOIL_LEASE",
        "TREFOIL_CLUSTER_SEED | ; the nearest one is TREFOIL_CLUSTER_SEEDS",
        "TREFOIL_SOMETHING_ELSE | ''",
        "TREFOIL_HTTP_PORT | ''",
        "TREFOIL_PEER_PORTS | ; the nearest one is TREFOIL_PEER_PORT"
      })
  void aMisspeltVariableIsRefused(String name, String suggestion) {
    InvalidSettingException refusal =
        assertThrows(
            InvalidSettingException.class,
            () -> EnvironmentCheck.check(Map.of("PATH", "/bin", name, "9090")));

    assertEquals(
        "The environment variable " + name + " names no setting" + suggestion + ".",
        refusal.getMessage());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "TREFOIL_LEASE",
        "TREFOIL_COPY_BYTES_PER_SECOND",
        "TREFOIL_PEER_KEYS_0_",
        "TREFOIL_ENDPOINT",
        "TREFOIL_ENDPOINTS",
        "TREFOIL_FENCING_TOKEN",
        "LEESE"
      })
  void settingsAreTaken(String name) {
    assertDoesNotThrow(() -> EnvironmentCheck.check(Map.of(name, "1")));
  }

  /// For a service `trefoil-http`.
  @ParameterizedTest
  @CsvSource({
    "TREFOIL_HTTP_SERVICE_HOST, 10.0.0.11",
    "TREFOIL_HTTP_SERVICE_PORT, 8080",
    "TREFOIL_HTTP_SERVICE_PORT_CLIENTS, 8080",
    "TREFOIL_HTTP_PORT, tcp://10.0.0.11:8080",
    "TREFOIL_HTTP_PORT_8080_TCP, tcp://10.0.0.11:8080",
    "TREFOIL_HTTP_PORT_8080_TCP_PROTO, tcp",
    "TREFOIL_HTTP_PORT_8080_TCP_PORT, 8080",
    "TREFOIL_HTTP_PORT_8080_TCP_ADDR, 10.0.0.11"
  })
  void whatKubernetesAddsIsTaken(String name, String value) {
    assertDoesNotThrow(() -> EnvironmentCheck.check(Map.of(name, value)));
  }
}
