package io.trefoil.api.access;

import io.trefoil.api.problem.Problem;
import io.trefoil.api.problem.ProblemKind;
import io.trefoil.runtime.access.ClientRights;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.Optional;

/// Authenticates requests by the header `Authorization: Bearer TOKEN`.
@Singleton
public class BearerTokens {

  /// The scheme in the headers Authorization and WWW-Authenticate.
  public static final String SCHEME = "Bearer";

  private static final String START = SCHEME + " ";

  private final TokenFile tokens;

  /// For the tokens of a file.
  @Inject
  BearerTokens(TokenFile tokens) {
    this.tokens = tokens;
  }

  /// Gives a request the rights of its token, if that is in the file.
  ///
  /// @return whether it is
  public boolean authenticate(RoutingContext http) {
    Optional<ClientRights> rights = rightsOf(http.request());
    rights.ifPresent(known -> Access.grant(http, known));
    return rights.isPresent();
  }

  private Optional<ClientRights> rightsOf(HttpServerRequest request) {
    return Optional.ofNullable(request.getHeader(HttpHeaders.AUTHORIZATION))
        .filter(header -> header.regionMatches(true, 0, START, 0, START.length()))
        .flatMap(header -> tokens.find(header.substring(START.length()).strip()));
  }

  /// Why an open request must end: the client's token was revoked or has expired since, or its
  /// rights have changed. Empty if it may go on.
  public Optional<Problem> revoked(RoutingContext http) {
    return isCurrent(http)
        ? Optional.empty()
        : Optional.of(
            Problem.of(
                ProblemKind.UNAUTHENTICATED,
                "The client no longer has the rights with which this request began."));
  }

  private boolean isCurrent(RoutingContext http) {
    if (!tokens.isNeeded() || Access.isCurrentByProvider(http)) {
      return true;
    }
    Optional<ClientRights> now =
        http.request().headers().contains(HttpHeaders.AUTHORIZATION)
            ? rightsOf(http.request())
            : tokens.withoutToken();
    return now.isPresent() && Access.of(http).filter(now.get()::equals).isPresent();
  }
}
