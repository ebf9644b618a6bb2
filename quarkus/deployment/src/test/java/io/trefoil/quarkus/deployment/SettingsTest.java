package io.trefoil.quarkus.deployment;

import static io.restassured.RestAssured.when;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.quarkus.runtime.configuration.ConfigurationException;
import io.quarkus.runtime.configuration.DurationConverter;
import io.quarkus.test.QuarkusUnitTest;
import io.quarkus.tls.TlsConfigurationRegistry;
import io.smallrye.config.SmallRyeConfigBuilder;
import io.trefoil.client.NotDoneException;
import io.trefoil.client.RequestObserver;
import io.trefoil.client.Trefoil;
import io.trefoil.quarkus.DevCluster;
import io.trefoil.quarkus.runtime.TrefoilConfig;
import io.trefoil.quarkus.runtime.TrefoilProducer;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** An application that is configured for a node with TLS and tokens. */
class SettingsTest {
  private static final SecuredNode NODE = new SecuredNode();

  @RegisterExtension
  static final QuarkusUnitTest APPLICATION =
      new QuarkusUnitTest()
          .withApplicationRoot(jar -> jar.addClass(SecuredNode.class))
          .setBeforeAllCustomizer(NODE::start)
          .setAfterAllCustomizer(NODE::close)
          .overrideConfigKey("quarkus.trefoil.endpoints", NODE.endpoint())
          .overrideConfigKey("quarkus.trefoil.timeout", "2m")
          .overrideConfigKey("quarkus.trefoil.token", SecuredNode.TOKEN)
          .overrideConfigKey("quarkus.trefoil.tls-configuration-name", "store")
          .overrideConfigKey(
              "quarkus.tls.store.trust-store.pem.certs", SecuredNode.FOLDER + "/node.crt")
          .overrideConfigKey("quarkus.trefoil.metrics.enabled", "false");

  @Inject Trefoil store;
  @Inject TlsConfigurationRegistry tls;
  @Inject Instance<RequestObserver> metrics;
  @Inject Instance<DevCluster> devCluster;

  @Test
  void theTokenTravelsOverTls() {
    store.put("orders/1", "paid");
    var failure = assertThrows(NotDoneException.class, () -> store.put("users/1", "ada"));
    assertEquals("forbidden", failure.problem().name());
    await()
        .atMost(Duration.ofMinutes(2))
        .untilAsserted(() -> when().get("/q/health/ready").then().statusCode(200));
  }

  @Test
  void theTokenCanComeFromAFile() {
    try (Trefoil other =
        client(
            Map.of(
                "tls-configuration-name",
                "store",
                "token-file",
                SecuredNode.FOLDER + "/shop.token"))) {
      assertEquals(1, other.add("orders/count", 1));
    }
  }

  @Test
  void thereAreNeitherDevServicesNorMetrics() {
    assertThrows(IllegalStateException.class, devCluster::get);
    assertTrue(metrics.isUnsatisfied());
  }

  @Test
  void badSettingsAreNamed() {
    assertInvalid("quarkus.tls.other", Map.of("tls-configuration-name", "other"));
    assertInvalid("not both", Map.of("token", "a", "token-file", "b"));
    assertInvalid("/missing", Map.of("token-file", "/missing"));
    assertInvalid("timeout", Map.of("timeout", "0s"));
    assertInvalid("ftp://a", Map.of("endpoints", "ftp://a"));
  }

  private void assertInvalid(String cause, Map<String, String> settings) {
    String message =
        assertThrows(ConfigurationException.class, () -> client(settings)).getMessage();
    assertTrue(message.contains("quarkus.trefoil") && message.contains(cause), message);
  }

  /** What the extension makes of other settings, without the time to start another application. */
  private Trefoil client(Map<String, String> settings) {
    var builder =
        new SmallRyeConfigBuilder()
            .withMapping(TrefoilConfig.class)
            .withConverter(Duration.class, 100, new DurationConverter())
            .withDefaultValue(TrefoilConfig.ENDPOINTS, store.endpoints().get(0).toString());
    settings.forEach((name, value) -> builder.withDefaultValue("quarkus.trefoil." + name, value));
    TrefoilConfig config = builder.build().getConfigMapping(TrefoilConfig.class);
    return new TrefoilProducer().trefoil(config, new ObjectMapper(), tls, metrics);
  }
}
