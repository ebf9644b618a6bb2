package io.trefoil.runtime.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quarkus.runtime.configuration.DurationConverter;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SecurityCheckTest {

  private static final String PROVIDER = "quarkus.oidc.tenant-enabled=true ";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "quarkus.tls.keystore.pem.a.cert=a | quarkus.tls.keystore.pem.a.cert is not supported",
        "quarkus.http.ssl.certificate.files=a | is not supported; TLS has trefoil.tls.cert",
        "quarkus.http.tls-configuration-name=a | is not supported",
        "%prod.quarkus.tls.trust-all=true | %prod.quarkus.tls.trust-all is not supported",
        "%dev,prod.quarkus.http.ssl.client-auth=required | is not supported",
        "_PROD_QUARKUS_OIDC_TOKEN_ISUER=a | check its spelling",
        "quarkus.log.console.enabled=false | would also disable the audit log",
        "trefoil.tls.cert= | is empty",
        "trefoil.tls.key=a | there would be no TLS",
        "quarkus.http.insecure-requests=disabled | there would be no TLS",
        "trefoil.security.client-certificates=request | there would be no TLS",
        "trefoil.tls.cert=a trefoil.security.client-certificates=request | needs the issuers",
        "trefoil.tls.cert=a trefoil.tls.client-ca=b | no client is asked",
        "trefoil.tls.cert=a trefoil.tls.client-ca=b trefoil.security.client-certificates=required"
            + " quarkus.http.insecure-requests=enabled | can use the port without TLS",
        PROVIDER + "| quarkus.oidc.token.audience must name",
        PROVIDER + "quarkus.oidc.token.audience=any | quarkus.oidc.token.audience must name",
        PROVIDER + "quarkus.oidc.token.audience=a quarkus.oidc.public-key=k | issuer must name",
        PROVIDER
            + "quarkus.oidc.token.audience=a quarkus.oidc.jwks.resolve-early=false | withdraws",
        PROVIDER + "quarkus.oidc.token.audience=a quarkus.oidc.token.issuer=any | issuer must name",
        PROVIDER + "quarkus.oidc.token.audience=a | role-prefix must be set",
        "quarkus.oidc.token.required-claim.azp=shop | check its spelling",
        "quarkus.oidc.auth-server-url=https://a | would be ignored",
        "quarkus.oidc.second.auth-server-url=https://a | a node has one identity provider"
      })
  void whatOnlySeemsToProtectStopsTheStart(String settings, String message) {
    String said = assertThrows(InvalidSettingException.class, () -> checked(settings)).getMessage();
    assertTrue(said.contains(message), said);
  }

  @Test
  void theSettingsOfAnotherProfileDoNotCount() {
    checked("%dev.quarkus.tls.trust-all=true");
  }

  @Test
  void theProviderMayHaveAnAuthorityOfItsOwn() {
    checked(
        PROVIDER
            + "quarkus.oidc.token.audience=a quarkus.oidc.auth-server-url=https://a"
            + " trefoil.security.role-prefix="
            + " quarkus.oidc.tls.tls-configuration-name=login"
            + " quarkus.tls.login.trust-store.pem.certs=a");
  }

  @Test
  void aCertificateClosesThePlainPortAndTakesAChosenOne() {
    SmallRyeConfig config = checked("trefoil.tls.cert=a quarkus.http.port=9443");
    assertEquals("disabled", config.getValue("quarkus.http.insecure-requests", String.class));
    assertEquals(9443, config.getValue("quarkus.http.ssl-port", Integer.class));
  }

  private static SmallRyeConfig checked(String settings) {
    Map<String, String> given =
        Stream.of(settings.split(" "))
            .map(each -> each.split("=", 2))
            .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
    SmallRyeConfig config =
        new SmallRyeConfigBuilder()
            .addDefaultInterceptors()
            .withProfile("prod")
            .withConverter(Duration.class, 300, new DurationConverter())
            .withMapping(TrefoilSettings.class)
            .withCustomizers(new HttpDefaults())
            .withSources(new PropertiesConfigSource(given, "test", 100))
            .build();
    new SecurityCheck(config, config.getConfigMapping(TrefoilSettings.class)).check();
    return config;
  }
}
