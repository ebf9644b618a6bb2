package io.trefoil.runtime.settings;

import io.smallrye.config.ConfigSourceInterceptor;
import io.smallrye.config.ConfigSourceInterceptorContext;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.SmallRyeConfigBuilder;
import io.smallrye.config.SmallRyeConfigBuilderCustomizer;
import io.trefoil.storage.FileDescriptors;

/// Replaces four defaults of Quarkus:
/// - `quarkus.http.limits.max-connections`: as many as the [MemoryPlan] allows.
/// - `quarkus.http.host`: a node listens on all interfaces if it has tokens or is open, else for
///   this machine only.
/// - `quarkus.vertx.event-loops-pool-size`: one event loop for two processors serves HTTP. The node
///   has a loop of its own, and each further one makes it wake up more often for less work
///   (decision 0037).
/// - `quarkus.oidc.token.allow-jwt-introspection`: a node asks the provider about a JWT with an
///   unknown key only if it has a client id. Without one, the question's failure hides the cause.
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

    @Override
    public ConfigValue getValue(ConfigSourceInterceptorContext context, String name) {
      ConfigValue given = context.proceed(name);
      // The sources of defaults have negative ordinals.
      if (given != null && given.getConfigSourceOrdinal() >= 0) {
        return given;
      }
      return switch (name) {
        case HOST -> ConfigValue.builder().withName(name).withValue(host(context)).build();
        case CONNECTIONS -> ConfigValue.builder().withName(name).withValue(connections()).build();
        case LOOPS -> ConfigValue.builder().withName(name).withValue(loops()).build();
        case INTROSPECTION ->
            context.restart("quarkus.oidc.client-id") == null
                ? ConfigValue.builder().withName(name).withValue("false").build()
                : given;
        default -> given;
      };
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
