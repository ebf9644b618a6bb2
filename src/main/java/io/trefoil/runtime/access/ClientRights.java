package io.trefoil.runtime.access;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/// What the client with one token may do.
///
/// @param name the name of the token, for logs and explanations; empty without a token
public record ClientRights(String name, List<Grant> grants) {

  /// Everything: those of a client on the machine of a node without tokens.
  public static final ClientRights ALL =
      new ClientRights("anyone", List.of(new Grant(Role.OPERATOR, "")));

  /// Those of a client from another machine on a node without tokens: it gives no orders.
  public static final ClientRights WITHOUT_TOKEN =
      new ClientRights("", List.of(new Grant(Role.WRITER, "")));

  /// The rights of a client that an identity provider has authenticated. Its roles can also be
  /// those of other programs, which count for nothing here.
  ///
  /// @param roles as in a token file, such as `writer:orders/`
  public static ClientRights ofRoles(String name, Collection<String> roles) {
    List<Grant> grants = new ArrayList<>();
    for (String role : roles) {
      try {
        grants.add(Grant.parse(role));
      } catch (IllegalArgumentException _) {
        // It is not one of the store's roles.
      }
    }
    return new ClientRights(name, List.copyOf(grants));
  }

  /// Whether one of the grants is enough.
  public boolean allow(Need need) {
    for (Grant grant : grants) {
      if (grant.allows(need)) {
        return true;
      }
    }
    return false;
  }
}
