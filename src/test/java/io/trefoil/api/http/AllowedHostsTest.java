package io.trefoil.api.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quarkus.runtime.configuration.DurationConverter;
import io.smallrye.config.SmallRyeConfigBuilder;
import io.trefoil.runtime.settings.TrefoilSettings;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AllowedHostsTest {

  @ParameterizedTest
  @CsvSource({
    "closed, '',            store.example:80,   false, false",
    "closed, store.example, Store.Example:8443, false, true",
    "closed, store.example, a.store.example,    false, false",
    "open,   '',            store.example,      false, true",
    "open,   '',            store.example,      true,  false",
    "open,   localhost,     store.example:8080, false, false",
    "open,   localhost,     node-1:8080,        false, true"
  })
  void aNodeWithoutTokensServesTheNamesThatNoOtherSiteCanHave(
      String mode, String names, String host, boolean isBrowser, boolean isServed) {
    TrefoilSettings settings =
        new SmallRyeConfigBuilder()
            .withConverter(Duration.class, 300, new DurationConverter())
            .withMapping(TrefoilSettings.class)
            .withDefaultValue("trefoil.security", mode)
            .withDefaultValue("trefoil.security.host-names", names)
            .build()
            .getConfigMapping(TrefoilSettings.class);

    assertEquals(
        isServed, new AllowedHosts(settings.security(), _ -> false).allow(host, isBrowser));
  }
}
