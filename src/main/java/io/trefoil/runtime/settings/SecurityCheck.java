package io.trefoil.runtime.settings;

import io.smallrye.config.SmallRyeConfig;
import io.vertx.core.http.ClientAuth;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jboss.logging.Logger;

/// Rejects security settings that look right but would leave a node unprotected, such as a misspelt
/// token check. Quarkus itself accepts them, or only logs a warning.
///
/// These checks catch honest mistakes. Whoever configures a node is trusted (SECURITY.md), so they
/// do not try to find every setting that could weaken it.
final class SecurityCheck {

  private static final Logger LOG = Logger.getLogger(SecurityCheck.class);

  private static final String ADDRESS = "quarkus.oidc.auth-server-url";
  private static final String PUBLIC_KEY = "quarkus.oidc.public-key";
  private static final String AUDIENCE = "quarkus.oidc.token.audience";
  private static final String ISSUER = "quarkus.oidc.token.issuer";
  private static final String PLAIN = "quarkus.http.insecure-requests";
  private static final String CERTIFICATES = "trefoil.security.client-certificates";

  /// With this as audience or issuer, Quarkus checks none.
  private static final String ANY = "any";

  /// The settings under `quarkus.oidc.token`. A misspelt one would let more tokens pass.
  private static final List<String> OF_TOKENS =
      List.of(
          "age",
          "allow-jwt-introspection",
          "allow-opaque-token-introspection",
          "audience",
          "binding",
          "decrypt-access-token",
          "decryption-key-location",
          "forced-jwk-refresh-interval",
          "issued-at-required",
          "issuer",
          "lifespan-grace",
          "principal-claim",
          "require-jwt-introspection-only",
          "required-claims",
          "signature-algorithm",
          "subject-required",
          "token-type");

  private final SmallRyeConfig config;
  private final TrefoilSettings settings;

  SecurityCheck(SmallRyeConfig config, TrefoilSettings settings) {
    this.config = config;
    this.settings = settings;
  }

  /// @throws InvalidSettingException for the first such setting
  void check() {
    for (String key : config.getPropertyNames()) {
      // Keys and watches do not pass these rules.
      if (key.matches("quarkus\\.http\\.auth\\.permission\\.[^*]+\\.paths")) {
        throw new InvalidSettingException(
            key, "is not supported; give rights by the roles of tokens");
      }
    }
    given().forEach(this::checkName);
    checkTls();
    checkAuditLog();
    if (config.getOptionalValue("quarkus.oidc.tenant-enabled", Boolean.class).orElse(false)) {
      checkProvider();
    } else {
      for (String key : List.of(ADDRESS, PUBLIC_KEY)) {
        refuseIf(
            text(key).isPresent(),
            key,
            "is set, but would be ignored without quarkus.oidc.tenant-enabled=true");
      }
    }
  }

  /// The names that the user has given. Defaults have negative ordinals, and the build the highest.
  private Stream<String> given() {
    return StreamSupport.stream(config.getConfigSources().spliterator(), false)
        .filter(source -> source.getOrdinal() >= 0 && source.getOrdinal() < Integer.MAX_VALUE)
        .flatMap(source -> source.getPropertyNames().stream());
  }

  /// A name as it is the same in files and in the environment.
  private static String dotted(String key) {
    return key.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", ".");
  }

  /// The same without the profiles before it, if one of them is active.
  private String inEffect(String key) {
    String name = dotted(key);
    int start = name.startsWith(".") ? name.indexOf(".quarkus.") + 1 : 0;
    String profiles = name.substring(0, start);
    return config.getProfiles().stream()
            .anyMatch(each -> profiles.contains(dotted("." + each + ".")))
        ? name.substring(start)
        : name;
  }

  private void checkName(String key) {
    String name = inEffect(key);
    String tokens = "quarkus.oidc.token.";
    refuseIf(
        name.startsWith(tokens)
            && !name.matches(tokens + "(path|cache.*|state.manager.*)")
            && OF_TOKENS.stream()
                .noneMatch(each -> (name + ".").startsWith(dotted(tokens + each + "."))),
        key,
        "is not supported; check its spelling");
    boolean isOfServer =
        name.matches("quarkus\\.(tls|http\\.(tls|ssl))\\..*")
            && !name.matches("quarkus\\.http\\.ssl\\.(port|protocols|cipher\\.suites)");
    if (isOfServer && !isOfOwnClient(name)) {
      throw new InvalidSettingException(
          key,
          "is not supported; TLS has trefoil.tls.cert, trefoil.tls.key and trefoil.tls.client-ca");
    }
    if (name.matches(
            "quarkus\\.oidc\\..+\\.(auth\\.server\\.url|public\\.key|trust\\.store\\.file)")
        && !name.startsWith("quarkus.oidc.tls.")) {
      throw new InvalidSettingException(
          key,
          "is not supported; a node has one identity provider, in quarkus.oidc.auth-server-url or"
              + " quarkus.oidc.public-key");
    }
  }

  /// Whether it belongs to the node's own connections, to the provider or to a collector of traces.
  private boolean isOfOwnClient(String name) {
    return List.of("oidc.tls", "otel.exporter.otlp", "otel.exporter.otlp.traces").stream()
        .flatMap(client -> text("quarkus." + client + ".tls-configuration-name").stream())
        .anyMatch(group -> name.startsWith(dotted("quarkus.tls." + group + ".")));
  }

  private void checkTls() {
    TrefoilSettings.Tls tls = settings.tls();
    ClientAuth asked = settings.security().clientCertificates();
    boolean isPlainOpen = text(PLAIN).orElse("enabled").equalsIgnoreCase("enabled");
    if (tls.cert().isEmpty()) {
      String without = "is set, but trefoil.tls.cert is not, so there would be no TLS";
      refuseIf(
          config.getConfigValue("trefoil.tls.cert").getRawValue() != null,
          "trefoil.tls.cert",
          "is empty; it must name a file, or be left out");
      refuseIf(tls.key().isPresent(), "trefoil.tls.key", without);
      refuseIf(asked != ClientAuth.NONE, CERTIFICATES, without);
      refuseIf(!isPlainOpen, PLAIN, without);
    } else if (!text(PLAIN).orElse("").equalsIgnoreCase("disabled")) {
      LOG.warnf("%s leaves the port without TLS open: tokens can be sent in plain text", PLAIN);
    }
    refuseIf(
        asked != ClientAuth.NONE && tls.clientCa().isEmpty(),
        CERTIFICATES,
        "needs the issuers to trust; set trefoil.tls.client-ca");
    refuseIf(
        asked == ClientAuth.NONE && tls.clientCa().isPresent(),
        "trefoil.tls.client-ca",
        "is set, but no client is asked for a certificate; set " + CERTIFICATES + "=required");
    refuseIf(
        asked == ClientAuth.REQUIRED && isPlainOpen,
        CERTIFICATES,
        "is required, but clients without one can use the port without TLS; leave out " + PLAIN);
  }

  /// An operator who logs to a file often disables the console, and does not expect that this also
  /// disables the audit log's handler. Quarkus accepts two spellings of the setting.
  private void checkAuditLog() {
    for (String key : List.of("quarkus.log.console.enabled", "quarkus.log.console.enable")) {
      refuseIf(
          !config.getOptionalValue(key, Boolean.class).orElse(true),
          key,
          "would also disable the audit log; for a quiet console, set quarkus.log.console.level");
    }
  }

  private void checkProvider() {
    List<String> audiences = config.getOptionalValues(AUDIENCE, String.class).orElse(List.of());
    refuseIf(
        audiences.isEmpty() || audiences.contains(ANY),
        AUDIENCE,
        "must name this store, such as 'trefoil'. Otherwise tokens for other services would count");
    refuseIf(
        text(ISSUER).map(ANY::equals).orElse(text(PUBLIC_KEY).isPresent()),
        ISSUER,
        "must name the provider. Otherwise all tokens that its key has signed would count");
    if (text(ADDRESS)
        .filter(url -> url.matches("(?i)http://(?!(localhost|127.0.0.1)([:/]|$)).*"))
        .isPresent()) {
      LOG.warnf("%s has no TLS: whoever is on the way can make tokens that count", ADDRESS);
    }
    String early = "quarkus.oidc.jwks.resolve-early";
    refuseIf(
        !config.getOptionalValue(early, Boolean.class).orElse(true),
        early,
        "must be true. Otherwise the node would not notice that the provider withdraws a key");
    String prefix = "trefoil.security.role-prefix";
    refuseIf(
        config.getConfigValue(prefix).getRawValue() == null,
        prefix,
        "must be set, such as to 'trefoil-'. Otherwise every member of a group named 'operator' could"
            + " administer this store. If that is intended, set it to the empty text");
  }

  private Optional<String> text(String key) {
    return config.getOptionalValue(key, String.class).map(String::strip);
  }

  private static void refuseIf(boolean isWrong, String key, String predicate) {
    if (isWrong) {
      throw new InvalidSettingException(key, predicate);
    }
  }
}
