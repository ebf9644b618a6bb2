package io.trefoil.quarkus.deployment;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.quarkus.test.QuarkusUnitTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class MissingEndpointsTest {
  @RegisterExtension
  static final QuarkusUnitTest APPLICATION =
      new QuarkusUnitTest()
          .withEmptyApplication()
          .overrideConfigKey("quarkus.trefoil.devservices.enabled", "false")
          .assertException(
              e -> assertTrue(e.toString().contains("Set quarkus.trefoil.endpoints"), e::toString));

  @Test
  void theApplicationDoesNotStart() {
    fail("it has started");
  }
}
