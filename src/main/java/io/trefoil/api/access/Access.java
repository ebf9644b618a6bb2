package io.trefoil.api.access;

import io.quarkus.security.identity.SecurityIdentity;
import io.trefoil.runtime.access.ClientRights;
import io.vertx.ext.web.RoutingContext;
import java.util.Objects;
import java.util.Optional;

/// The rights of the client that sent a request. They are kept in the request's context.
public final class Access {

  private static final String RIGHTS = "trefoil.rights";
  private static final String END = "trefoil.rights-end";

  /// The name of a client whose token has none. Empty text stands for a client without a token.
  private static final String UNNAMED = "unnamed";

  private Access() {}

  static void grant(RoutingContext http, ClientRights rights) {
    http.put(RIGHTS, rights);
  }

  /// Gives a client the rights that its roles stand for, if an identity provider knows it.
  public static void grantRolesOf(SecurityIdentity client, RoutingContext http) {
    if (!client.isAnonymous()) {
      String name = Objects.requireNonNullElse(client.getPrincipal().getName(), "");
      grant(http, ClientRights.ofRoles(name.isEmpty() ? UNNAMED : name, client.getRoles()));
      http.put(END, client.getAttribute("quarkus.identity.expire-time"));
    }
  }

  /// The rights of the client; empty if it sent no valid token.
  static Optional<ClientRights> of(RoutingContext http) {
    return Optional.ofNullable(http.get(RIGHTS));
  }

  /// Whether an identity provider gave the client its rights, and its token has not expired.
  static boolean isCurrentByProvider(RoutingContext http) {
    Long seconds = http.get(END);
    return seconds != null && seconds > System.currentTimeMillis() / 1_000;
  }
}
