package io.trefoil.runtime.access;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// What the client with one token may do.
///
/// @param name the name of the token, for logs and explanations; empty without a token
/// @param mistakes a message for each role that seems meant for the store, but is malformed
public record ClientRights(String name, List<Grant> grants, List<String> mistakes) {

  /// Matches roles of an identity provider that were probably meant for Trefoil, even if they are
  /// malformed: with capitals, or with the slash that Keycloak puts before a group's name.
  private static final Pattern MEANT_FOR_THE_STORE =
      Pattern.compile("(?is)[/ ]?(reader|writer|scripter|backup|operator)([:/, ].*)?");

  /// All rights. On a node without tokens, clients on the same machine have them.
  public static final ClientRights ALL =
      new ClientRights("anyone", List.of(new Grant(Role.OPERATOR, "")));

  /// The rights of a client from another machine on a node without tokens: no admin commands and no
  /// scripts.
  public static final ClientRights WITHOUT_TOKEN =
      new ClientRights("", List.of(new Grant(Role.WRITER, "")));

  /// Rights without malformed roles.
  public ClientRights(String name, List<Grant> grants) {
    this(name, grants, List.of());
  }

  /// The rights of a client that an identity provider has authenticated. Its roles can also be
  /// those of other programs, which count for nothing here.
  ///
  /// @param roles as in a token file, such as `writer:orders/`
  public static ClientRights ofRoles(String name, Collection<String> roles) {
    List<Grant> grants = new ArrayList<>();
    List<String> mistakes = new ArrayList<>();
    for (String role : roles) {
      try {
        grants.add(Grant.parse(role));
      } catch (IllegalArgumentException wrong) {
        if (MEANT_FOR_THE_STORE.matcher(role).matches()) {
          mistakes.add("Its role '%s' does not count: %s.".formatted(role, wrong.getMessage()));
        }
      }
    }
    return new ClientRights(name, List.copyOf(grants), List.copyOf(mistakes));
  }

  /// Its roles for people, such as `writer:orders/,reader`.
  public String roles() {
    return grants.stream()
        .map(grant -> grant.role().label() + (grant.prefix().isEmpty() ? "" : ":" + grant.prefix()))
        .collect(Collectors.joining(","));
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
