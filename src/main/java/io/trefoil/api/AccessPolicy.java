package io.trefoil.api;

import io.netty.util.AsciiString;
import io.quarkus.security.identity.SecurityIdentity;
import io.quarkus.vertx.http.runtime.filters.Filters;
import io.quarkus.vertx.http.runtime.security.HttpAuthenticator;
import io.quarkus.vertx.http.runtime.security.SecurityHandlerPriorities;
import io.smallrye.mutiny.Uni;
import io.trefoil.api.access.Callers;
import io.trefoil.api.http.ProblemAnswers;
import io.trefoil.api.http.RequestCheck;
import io.trefoil.api.http.RequestOptions;
import io.trefoil.api.http.RequestTarget;
import io.trefoil.api.memory.UnreadAnswers;
import io.trefoil.runtime.access.Need;
import io.trefoil.service.AccessLog;
import io.trefoil.service.Authenticator;
import io.trefoil.service.Caller;
import io.trefoil.service.ClientNetwork;
import io.trefoil.service.KeyService;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.inject.Provider;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Optional;

/// Finds the [Caller] of each request, and checks the right that its [ApiEndpoint] needs.
@Singleton
public class AccessPolicy {

  /// After Quarkus's filter for CORS, and before those for security, which [Routes] need not pass.
  static final int PRIORITY = SecurityHandlerPriorities.CORS - 1;

  private static final String BEARER = "Bearer ";
  private static final AsciiString FORWARDED = AsciiString.cached("Forwarded");
  private static final AsciiString FORWARDED_FOR = AsciiString.cached("X-Forwarded-For");
  private static final AsciiString VIA = AsciiString.cached("Via");

  private final Authenticator tokens;
  private final Provider<HttpAuthenticator> provider;
  private final AccessLog log;
  private final KeyService service;
  private final UnreadAnswers unreadAnswers;

  @Inject
  AccessPolicy(
      Authenticator tokens,
      Provider<HttpAuthenticator> provider,
      AccessLog log,
      UnreadAnswers unreadAnswers,
      KeyService service) {
    this.service = service;
    this.unreadAnswers = unreadAnswers;
    this.tokens = tokens;
    this.provider = provider;
    this.log = log;
  }

  void register(@Observes Filters filters) {
    filters.register(this::filter, PRIORITY);
  }

  /// A refusal is the failure of the request, which [RequestFilter] answers.
  private void filter(RoutingContext http) {
    long readNanos = ArrivalTimes.of(http.request());
    if (ApiEndpoint.isOpen(http.normalizedPath())) {
      http.next();
      return;
    }
    HttpServerRequest request = http.request();
    boolean isDirect = !isFromProxy(request.headers());
    var origin =
        new Caller.Origin(
            isDirect ? request.connection().remoteAddress() : request.remoteAddress(),
            () -> request.method() + " " + request.path(),
            () -> readNanos);
    Optional<String> token = tokenOf(request);
    Optional<Caller> known = token.flatMap(text -> tokens.withToken(text, origin));
    if (known.isPresent() || !tokens.hasProvider()) {
      check(http, known.isPresent() ? known.get() : anonymous(request, isDirect, origin));
      http.next();
      return;
    }
    Uni<SecurityIdentity> identity =
        Uni.createFrom().deferred(() -> provider.get().attemptAuthentication(http));
    tokens
        .byProvider(identity, token.orElse(""), origin, Duration.ofSeconds(3))
        .invoke(caller -> check(http, caller.orElseGet(() -> anonymous(request, isDirect, origin))))
        .subscribe()
        .with(_ -> http.next(), http::fail);
  }

  private Caller anonymous(HttpServerRequest request, boolean isDirect, Caller.Origin origin) {
    Optional<Caller> caller =
        tokens.withoutToken(isDirect && ClientNetwork.isThisMachine(origin.address()), origin);
    if (caller.isEmpty()
        || tokens.isNeeded() && request.headers().contains(HttpHeaders.AUTHORIZATION)) {
      throw log.unauthenticated(origin, whatIsMissing(request));
    }
    return caller.get();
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

  private static boolean isFromProxy(MultiMap headers) {
    return headers.contains(FORWARDED) || headers.contains(FORWARDED_FOR) || headers.contains(VIA);
  }

  private static String subjectOf(RoutingContext http, ApiEndpoint endpoint) {
    String key = ProblemAnswers.keyOf(http);
    return key.isEmpty() ? endpoint.route : key;
  }

  /// Throws the problem of a request that is not allowed.
  private void check(RoutingContext http, Caller caller) {
    RequestTarget target = RequestTarget.of(http);
    ApiEndpoint endpoint = ApiEndpoint.of(target);
    if (!endpoint.isStatus()) {
      Runnable count = service.traffic().begin(caller, () -> subjectOf(http, endpoint));
      http.addEndHandler(_ -> count.run());
    }
    Optional<Need> need = endpoint.need;
    need.ifPresent(caller::require);
    Callers.set(
        http, RequestOptions.isRestore(http.request().headers()) ? caller.restoring() : caller);
    unreadAnswers.authenticated(http.request(), caller.client());
    unreadAnswers.admitStream(http, caller.client());
    if (need.filter(each -> each.role().isPrivileged()).isPresent()
        && RequestCheck.READ_METHODS.contains(http.request().method())) {
      log.read(caller, target.path() + (target.query().isEmpty() ? "" : "?" + target.query()));
    }
  }
}
