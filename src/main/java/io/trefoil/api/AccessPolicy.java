package io.trefoil.api;

import io.quarkus.security.identity.SecurityIdentity;
import io.quarkus.vertx.http.runtime.filters.Filters;
import io.quarkus.vertx.http.runtime.security.HttpSecurityPolicy;
import io.quarkus.vertx.http.runtime.security.QuarkusHttpUser;
import io.quarkus.vertx.http.runtime.security.SecurityHandlerPriorities;
import io.smallrye.mutiny.Uni;
import io.trefoil.api.access.Callers;
import io.trefoil.api.http.RequestCheck;
import io.trefoil.api.http.RequestTarget;
import io.trefoil.runtime.access.Need;
import io.trefoil.runtime.access.Role;
import io.trefoil.service.AccessLog;
import io.trefoil.service.Authenticator;
import io.trefoil.service.Caller;
import io.trefoil.service.ClientNetwork;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.Optional;

/// Finds the [Caller] of each request, and checks the right that its [ApiEndpoint] needs.
@Singleton
public class AccessPolicy implements HttpSecurityPolicy {

  private static final String BEARER = "Bearer ";

  private final Authenticator tokens;
  private final AccessLog log;

  @Inject
  AccessPolicy(Authenticator tokens, AccessLog log) {
    this.tokens = tokens;
    this.log = log;
  }

  /// Removes the handler with which Quarkus answers a wrong token, because it gives no explanation.
  /// While it is there, Quarkus also looks for a resource for each request, which takes long. This
  /// filter runs directly after the one that sets the handler.
  void register(@Observes Filters filters) {
    filters.register(
        http -> {
          http.remove(QuarkusHttpUser.AUTH_FAILURE_HANDLER);
          http.next();
        },
        SecurityHandlerPriorities.AUTHENTICATION);
  }

  @Override
  public Uni<CheckResult> checkPermission(
      RoutingContext http, Uni<SecurityIdentity> identity, AuthorizationRequestContext context) {
    if (ApiEndpoint.isOpen(http.normalizedPath())) {
      return CheckResult.permit();
    }
    HttpServerRequest request = http.request();
    var origin =
        new Caller.Origin(request.remoteAddress(), () -> request.method() + " " + request.path());
    Optional<String> token = tokenOf(request);
    Optional<Caller> known = token.flatMap(text -> tokens.withToken(text, origin));
    if (known.isPresent() || !tokens.hasProvider()) {
      return Uni.createFrom()
          .item(() -> check(http, known.orElseGet(() -> anonymous(request, origin))));
    }
    return tokens
        .byProvider(identity, token.orElse(""), origin)
        .map(caller -> caller.orElseGet(() -> anonymous(request, origin)))
        .map(caller -> check(http, caller));
  }

  private Caller anonymous(HttpServerRequest request, Caller.Origin origin) {

    return tokens
        .withoutToken(isFromThisMachine(request), origin)
        .filter(_ -> !tokens.isNeeded() || !request.headers().contains(HttpHeaders.AUTHORIZATION))
        .orElseThrow(() -> log.unauthenticated(origin, whatIsMissing(request)));
  }

  private static Optional<String> tokenOf(HttpServerRequest request) {
    return Optional.ofNullable(request.getHeader(HttpHeaders.AUTHORIZATION))
        .filter(header -> header.regionMatches(true, 0, BEARER, 0, BEARER.length()))
        .map(header -> header.substring(BEARER.length()).strip());
  }

  private static String whatIsMissing(HttpServerRequest request) {
    if (tokenOf(request).isPresent()) {
      return Authenticator.UNKNOWN_TOKEN;
    }
    return request.headers().contains(HttpHeaders.AUTHORIZATION)
        ? "The header Authorization does not have the form 'Bearer TOKEN'."
        : "The request needs the header 'Authorization: Bearer TOKEN' with a valid token.";
  }

  /// A proxy adds one of the headers.
  private static boolean isFromThisMachine(HttpServerRequest request) {
    return ClientNetwork.isThisMachine(request.connection().remoteAddress())
        && !request.headers().contains("Forwarded")
        && !request.headers().contains("X-Forwarded-For")
        && !request.headers().contains("Via");
  }

  /// Throws the problem of a request that is not allowed.
  private CheckResult check(RoutingContext http, Caller caller) {
    HttpServerRequest request = http.request();
    RequestTarget target = RequestTarget.of(request.uri());
    Need need = ApiEndpoint.of(target).need;
    caller.require(need);
    Callers.set(http, caller);
    if (need.role() == Role.OPERATOR) {
      String what = target.path() + (target.query().isEmpty() ? "" : "?" + target.query());
      if (RequestCheck.READ_METHODS.contains(request.method())) {
        log.read(caller, what);
      } else {
        log.ordered(caller, request.method() + " " + what);
      }
    }
    return CheckResult.PERMIT;
  }
}
