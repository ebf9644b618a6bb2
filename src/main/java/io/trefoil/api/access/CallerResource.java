package io.trefoil.api.access;

import io.smallrye.common.annotation.NonBlocking;
import io.trefoil.service.Authenticator;
import io.trefoil.service.Caller;
import io.trefoil.service.problem.JsonFormat;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import java.time.Instant;
import java.util.List;

/// Tells a client who it is to this node, and what it may do.
@Singleton
@Path(CallerResource.PATH)
public class CallerResource {

  /// Its path.
  public static final String PATH = "/v1/whoami";

  private final Authenticator tokens;

  /// A caller, as JSON.
  ///
  /// @param name that of its token; null without one
  /// @param tokensRequired whether the node has tokens or an identity provider
  /// @param expires when the token ends, as in RFC 3339; null if it names no end
  public record CallerAnswer(
      String name, boolean tokensRequired, List<GrantAnswer> grants, String expires) {}

  /// A role for the keys with a prefix, which is empty for all keys.
  public record GrantAnswer(String role, String prefix) {}

  @Inject
  CallerResource(Authenticator tokens) {
    this.tokens = tokens;
  }

  /// Describes the caller.
  @GET
  @NonBlocking
  public CallerAnswer whoami(@Context RoutingContext http) {
    Caller caller = Callers.of(http);
    return new CallerAnswer(
        caller.hasToken() ? caller.name() : null,
        tokens.isNeeded(),
        caller.grants().stream()
            .map(grant -> new GrantAnswer(JsonFormat.label(grant.role()), grant.prefix()))
            .toList(),
        caller.expires().map(Instant::toString).orElse(null));
  }
}
