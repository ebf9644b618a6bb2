package io.trefoil.runtime.settings;

import io.smallrye.config.ConfigSourceInterceptor;
import io.smallrye.config.ConfigSourceInterceptorContext;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.SmallRyeConfigBuilder;
import io.smallrye.config.SmallRyeConfigBuilderCustomizer;
import io.trefoil.storage.FileDescriptors;

/// Replaces these defaults of Quarkus:
/// - `quarkus.http.limits.max-connections`: as many as the [MemoryPlan] allows.
/// - `quarkus.http.host`: a node listens on all interfaces if it has tokens or is open, else for
///   this machine only.
/// - `quarkus.vertx.event-loops-pool-size`: one event loop for two processors serves HTTP. The node
///   has a loop of its own, and each further one makes it wake up more often for less work.
/// - `quarkus.oidc.token.allow-jwt-introspection`: a node asks the provider about a JWT with an
///   unknown key only if it has a client id. Without one, the question's failure hides the cause.
/// - `quarkus.oidc.token.forced-jwk-refresh-interval`: a node asks for the provider's keys every
///   second at most, not every ten minutes.
/// - `quarkus.http.insecure-requests`: with a certificate, the port without TLS is closed.
/// - `quarkus.http.ssl-port`: then a port that was chosen for clients is the one with TLS.
public final class HttpDefaults implements SmallRyeConfigBuilderCustomizer {

  @Override
  public void configBuilder(SmallRyeConfigBuilder builder) {
    builder.withInterceptors(new Interceptor());
  }

  private static final class Interceptor implements ConfigSourceInterceptor {

    private static final long serialVersionUID = 1L;
    private static final String HOST = "quarkus.http.host";
    private static final String CONNECTIONS = "quarkus.http.limits.max-connections";
    private static final String LOOPS = "quarkus.vertx.event-loops-pool-size";
    private static final String INTROSPECTION = "quarkus.oidc.token.allow-jwt-introspection";
    private static final String KEYS_AGAIN = "quarkus.oidc.token.forced-jwk-refresh-interval";
    private static final String PLAIN = "quarkus.http.insecure-requests";
    private static final String TLS_PORT = "quarkus.http.ssl-port";

    @Override
    public ConfigValue getValue(ConfigSourceInterceptorContext context, String name) {
      ConfigValue given = context.proceed(name);
      if (isChosen(given)) {
        return given;
      }
      String value =
          switch (name) {
            case HOST -> host(context);
            case CONNECTIONS -> connections();
            case LOOPS -> loops();
            case INTROSPECTION ->
                context.restart("quarkus.oidc.client-id") == null ? "false" : null;
            case KEYS_AGAIN -> "1S";
            case PLAIN -> isChosen(context.restart("trefoil.tls.cert")) ? "disabled" : null;
            case TLS_PORT -> tlsPort(context);
            default -> null;
          };
      return value == null ? given : ConfigValue.builder().withName(name).withValue(value).build();
    }

    /// The sources of defaults have negative ordinals.
    private static boolean isChosen(ConfigValue value) {
      return value != null && value.getConfigSourceOrdinal() >= 0;
    }

    private static String tlsPort(ConfigSourceInterceptorContext context) {
      ConfigValue plain = context.restart(PLAIN);
      ConfigValue port = context.restart("quarkus.http.port");
      return plain != null && "disabled".equalsIgnoreCase(plain.getValue()) && isChosen(port)
          ? port.getValue()
          : null;
    }

    private static String connections() {
      long heap = Runtime.getRuntime().maxMemory();
      return Integer.toString(MemoryPlan.connections(heap, FileDescriptors.ofThisProcess()));
    }

    private static String loops() {
      return Integer.toString(Math.max(1, Runtime.getRuntime().availableProcessors() / 2));
    }

    private static String host(ConfigSourceInterceptorContext context) {
      ConfigValue tokens = context.restart("trefoil.security.tokens");
      ConfigValue mode = context.restart("trefoil.security");
      ConfigValue provider = context.restart("quarkus.oidc.tenant-enabled");
      boolean hasTokens =
          tokens != null && !tokens.getValue().isBlank()
              || provider != null && Boolean.parseBoolean(provider.getValue());
      boolean isOpen = mode != null && "open".equalsIgnoreCase(mode.getValue().strip());
      return hasTokens || isOpen ? Exposure.ALL : Exposure.LOCAL;
    }
  }
}
