package io.trefoil.api;

import io.quarkus.security.AuthenticationException;
import io.quarkus.security.identity.SecurityIdentity;
import io.quarkus.vertx.http.runtime.filters.Filters;
import io.quarkus.vertx.http.runtime.security.HttpSecurityPolicy;
import io.quarkus.vertx.http.runtime.security.QuarkusHttpUser;
import io.quarkus.vertx.http.runtime.security.SecurityHandlerPriorities;
import io.smallrye.mutiny.Uni;
import io.trefoil.api.access.Access;
import io.trefoil.api.access.AccessLog;
import io.trefoil.api.access.BearerTokens;
import io.trefoil.api.access.TokenFile;
import io.trefoil.api.cluster.ClusterResource;
import io.trefoil.api.cluster.PreviewResource;
import io.trefoil.api.http.KeyEncoding;
import io.trefoil.api.http.QueryParameters;
import io.trefoil.api.http.RequestCheck;
import io.trefoil.api.http.RequestTarget;
import io.trefoil.api.kv.BatchResource;
import io.trefoil.api.kv.KeyValueRoute;
import io.trefoil.api.problem.Problem;
import io.trefoil.api.problem.ProblemKind;
import io.trefoil.api.watch.WatchRoute;
import io.trefoil.runtime.access.ClientRights;
import io.trefoil.runtime.access.Need;
import io.trefoil.runtime.access.Role;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.List;

/// Says which role each request needs. An unknown request needs the role of an operator, because
/// the router may read its path differently. A node without tokens allows everything to clients on
/// its own machine. Health, metrics and documents need no role.
@Singleton
public class AccessPolicy implements HttpSecurityPolicy {

  private static final String OPEN = "/q/";

  /// What shows the cluster, but no key.
  private static final List<String> VIEWS =
      List.of(ClusterResource.ROOT, ClusterResource.ROOT + "/ring", PreviewResource.ROOT);

  private static final String PREFIX = "prefix";

  private final TokenFile tokens;
  private final BearerTokens bearerTokens;
  private final AccessLog log;

  /// A policy for the clients with these tokens.
  @Inject
  AccessPolicy(TokenFile tokens, BearerTokens bearerTokens, AccessLog log) {
    this.bearerTokens = bearerTokens;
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
    if (http.normalizedPath().startsWith(OPEN)) {
      return CheckResult.permit();
    }
    boolean needsProvider = !bearerTokens.authenticate(http) && tokens.hasProvider();
    Uni<?> authenticated =
        needsProvider ? askProvider(http, identity) : Uni.createFrom().voidItem();
    return authenticated.map(_ -> check(http));
  }

  private Uni<SecurityIdentity> askProvider(RoutingContext http, Uni<SecurityIdentity> identity) {
    return identity
        .onFailure()
        .transform(failure -> log.refused(http.request(), problemOf(failure)))
        .invoke(client -> Access.grantRolesOf(client, http));
  }

  /// Why an identity provider did not identify a client.
  static Problem problemOf(Throwable failure) {
    return failure instanceof AuthenticationException
        ? Problem.of(
            ProblemKind.UNAUTHENTICATED, "The token is not valid: it is unknown or has expired.")
        : Problem.of(ProblemKind.NOT_READY, "The identity provider does not answer this node.");
  }

  /// Throws the problem of a request that is not allowed.
  private CheckResult check(RoutingContext http) {
    HttpServerRequest request = http.request();
    ClientRights client = tokens.rightsOf(http);
    Need need = needOf(request);
    tokens.require(http, client, need);
    if (need.role() == Role.OPERATOR) {
      if (RequestCheck.READ_METHODS.contains(request.method())) {
        log.read(request, client);
      } else {
        log.ordered(request, client);
      }
    }
    return CheckResult.PERMIT;
  }

  private static Need needOf(HttpServerRequest request) {
    RequestTarget target = RequestTarget.of(request.uri());
    boolean reads = RequestCheck.READ_METHODS.contains(request.method());
    if (target.path().equals(BatchResource.ROOT)) {
      // The batch checks each of its operations.
      return Need.of(Role.READER);
    }
    if (target.isUnder(KeyValueRoute.ROOT)) {
      return Need.of(reads ? Role.READER : Role.WRITER, keysOf(target, KeyValueRoute.ROOT));
    }
    if (target.path().equals(WatchRoute.PATH)) {
      return Need.of(Role.READER, keysOf(target, WatchRoute.PATH));
    }
    if (reads && target.isUnder(ClusterResource.KEYS)) {
      return Need.of(Role.READER, keysOf(target, ClusterResource.KEYS));
    }
    if (reads && target.path().equals(ClusterResource.EVENTS)) {
      return Need.of(Role.READER, "");
    }
    return Need.of(VIEWS.contains(target.path()) ? Role.READER : Role.OPERATOR);
  }

  /// The key or the prefix that a request names; empty text if it is about all keys.
  private static String keysOf(RequestTarget target, String root) {
    QueryParameters parameters =
        QueryParameters.some(target.query(), List.of(KeyEncoding.PARAMETER, PREFIX));
    if (target.path().length() > root.length()
        || parameters.values().containsKey(KeyEncoding.PARAMETER)) {
      return KeyEncoding.parse(target, root, parameters).text();
    }
    return parameters.prefix(PREFIX);
  }
}
