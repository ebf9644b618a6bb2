package io.trefoil.runtime.access;

import io.trefoil.core.model.OtherVersion;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/// A role, for all keys or for those with a prefix. It is written `writer` or `writer:orders/`. In
/// the prefix, spaces, commas and percent signs are percent-encoded.
///
/// @param prefix empty for all keys
public record Grant(Role role, String prefix) {

  /// Rejects a prefix for the roles that are not about some keys. Also rejects a prefix such as `t`
  /// that by accident covers [OtherVersion#PREFIX], under which values of any key can be kept.
  ///
  /// @throws IllegalArgumentException with a message that says so
  public Grant {
    if ((role.isPrivileged() || role == Role.SCRIPTER) && !prefix.isEmpty()) {
      throw new IllegalArgumentException("the role " + role.label() + " has no prefix");
    }
    if (!prefix.isEmpty()
        && !prefix.equals(OtherVersion.PREFIX)
        && OtherVersion.PREFIX.startsWith(prefix)) {
      throw new IllegalArgumentException(
          "the prefix '%s' includes %s, where values of all keys can be; use a longer one"
              .formatted(prefix, OtherVersion.PREFIX));
    }
  }

  /// Reads a grant.
  ///
  /// @throws IllegalArgumentException with a message that names the error
  public static Grant parse(String text) {
    int colon = text.indexOf(':');
    String label = colon < 0 ? text : text.substring(0, colon);
    Role role =
        Arrays.stream(Role.values())
            .filter(each -> each.label().equals(label))
            .findFirst()
            .orElseThrow(
                () ->
                    new IllegalArgumentException(
                        "'"
                            + label
                            + "' is no role; the roles are reader, writer, scripter, backup and operator"));
    if (colon == text.length() - 1) {
      throw new IllegalArgumentException(
          "'" + text + "' has no prefix; without the colon it is for all keys");
    }
    return new Grant(role, colon < 0 ? "" : decode(text.substring(colon + 1)));
  }

  /// A plus sign is one, not a space as in HTML forms.
  private static String decode(String prefix) {
    try {
      return URLDecoder.decode(prefix.replace("+", "%2B"), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException error) {
      throw new IllegalArgumentException(
          "the prefix '" + prefix + "' has a percent sign that must be written as %25", error);
    }
  }

  boolean allows(Need need) {
    return role.includes(need.role()) && need.keys().orElse(prefix).startsWith(prefix);
  }
}
