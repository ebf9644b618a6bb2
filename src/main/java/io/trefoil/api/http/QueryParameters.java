package io.trefoil.api.http;

import io.trefoil.core.model.Key;
import io.trefoil.service.problem.ProblemException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The parameters of a query. Unknown and repeated ones are refused. So an unencoded `?` in a key
/// is found, and does not silently shorten the key.
///
/// @param values raw values by name
public record QueryParameters(Map<String, String> values) {

  /// Reads a query.
  ///
  /// @param query the raw query, empty for none
  /// @param known the parameters that this request supports
  /// @throws ProblemException for a parameter that is unknown, given twice or wrongly encoded
  public static QueryParameters parse(String query, List<String> known) {
    if (query.isEmpty()) {
      return new QueryParameters(Map.of());
    }
    var values = new LinkedHashMap<String, String>();
    for (String pair : query.split("&", -1)) {
      int equalsSign = pair.indexOf('=');
      String name = nameOf(equalsSign < 0 ? pair : pair.substring(0, equalsSign), known);
      if (values.put(name, equalsSign < 0 ? "" : pair.substring(equalsSign + 1)) != null) {
        throw ProblemException.badRequest("The query parameter '" + name + "' is given twice.");
      }
    }
    return new QueryParameters(values);
  }

  /// The decoded value of a parameter. A plus sign means a space, as in HTML forms.
  ///
  /// @throws IllegalArgumentException if its encoding is malformed
  public Optional<String> get(String name) {
    return Optional.ofNullable(values.get(name)).map(QueryParameters::decode);
  }

  /// The decoded value of a parameter that has no spaces, such as a number. A plus sign stays.
  ///
  /// @throws ProblemException if its encoding is malformed
  public Optional<String> word(String name) {
    try {
      return Optional.ofNullable(values.get(name)).map(PercentCoding::decode);
    } catch (IllegalArgumentException invalid) {
      throw ProblemException.badRequest(notValid(name, invalid));
    }
  }

  private static String notValid(String name, IllegalArgumentException cause) {
    return "The query parameter '" + name + "' is not valid: " + cause.getMessage() + ".";
  }

  /// The value of a parameter that is a key.
  ///
  /// @throws ProblemException if its encoding is malformed, or no key is like this
  public Optional<Key> key(String name) {
    try {
      return get(name).map(Key::new);
    } catch (IllegalArgumentException invalid) {
      throw ProblemException.badKey(notValid(name, invalid));
    }
  }

  /// The value of a parameter that is the beginning of keys; empty for all keys.
  ///
  /// @throws ProblemException if no key begins like this
  public String prefix(String name) {
    return values.getOrDefault(name, "").isEmpty() ? "" : key(name).orElseThrow().text();
  }

  /// Whether a parameter is true; it is false if it is not there.
  ///
  /// @throws ProblemException if it is neither true nor false
  public boolean flag(String name) {
    String text = word(name).orElse("false");
    return switch (text) {
      case "true" -> true;
      case "false" -> false;
      default ->
          throw ProblemException.badRequest(
              "The query parameter %s is '%s'; it must be true or false.".formatted(name, text));
    };
  }

  private static String nameOf(String raw, List<String> known) {
    if (known.contains(raw)) {
      return raw;
    }
    throw ProblemException.badRequest(
        "The query parameter '%s' is unknown; this request takes %s.%s"
            .formatted(
                raw,
                known.isEmpty() ? "none" : String.join(", ", known),
                known.contains("key") ? " Write a question mark in a key as %3F." : ""));
  }

  private static String decode(String value) {
    return PercentCoding.decode(value.replace("+", "%20"));
  }
}
