package io.trefoil.api.http;

import io.trefoil.core.model.Key;
import io.trefoil.service.problem.Problem;
import io.trefoil.service.problem.ProblemException;
import io.trefoil.service.problem.ProblemKind;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;

/// Reads and writes keys in request targets. A key is percent-encoded in the path after the root,
/// or in the query parameter `key` if a path cannot hold it.
///
/// Clients and proxies may remove the path segments `.` and `..`, and empty ones. A path with such
/// a segment is refused, because the same request through a proxy would reach another key.
public final class KeyEncoding {

  /// The name of the query parameter.
  public static final String PARAMETER = "key";

  private static final List<String> REMOVABLE = List.of("", ".", "..");

  private KeyEncoding() {}

  /// Reads the key that a target names.
  ///
  /// @param root the path before the key, without a slash at its end
  /// @throws ProblemException if the target has no key, two keys, or an invalid one
  public static Key parse(RequestTarget target, String root, QueryParameters parameters) {
    if (!target.isUnder(root)) {
      throw new ProblemException(
          Problem.of(
              ProblemKind.NO_SUCH_PATH,
              "There is nothing at '%s'; the paths of keys begin with %s/."
                  .formatted(target.path(), root)));
    }
    boolean inPath = target.path().length() > root.length();
    boolean inQuery = parameters.values().containsKey(PARAMETER);
    if (inPath && inQuery) {
      throw ProblemException.badRequest(
          "The key is given twice: in the path and as the parameter 'key'.");
    }
    if (!inPath && !inQuery) {
      throw ProblemException.badRequest(
          "The request names no key; use %s/KEY or %s?key=KEY.".formatted(root, root));
    }
    return inPath
        ? key(() -> decodePath(target, root))
        : key(() -> parameters.get(PARAMETER).orElseThrow());
  }

  /// Checks only the path of a target, in the same way as [#parse].
  ///
  /// @throws ProblemException if the key in the path is invalid
  public static void checkPath(RequestTarget target, String root) {
    if (target.path().length() > root.length()) {
      key(() -> decodePath(target, root));
    }
  }

  /// Writes a key as a target that [#parse] can read, even if a client or proxy normalises it.
  public static String write(Key key, String root) {
    String encoded = PercentCoding.encode(key.text());
    return Arrays.stream(key.text().split("/", -1)).anyMatch(REMOVABLE::contains)
        ? root + "?" + PARAMETER + "=" + encoded
        : root + "/" + encoded.replace("%2F", "/");
  }

  /// A key.
  ///
  /// @param text decodes it, or throws an IllegalArgumentException
  /// @throws ProblemException if it is invalid
  public static Key key(Supplier<String> text) {
    try {
      return new Key(text.get());
    } catch (IllegalArgumentException invalid) {
      throw ProblemException.badKey("The key is not valid: " + invalid.getMessage() + ".");
    }
  }

  private static String decodePath(RequestTarget target, String root) {
    String raw = target.path().substring(root.length() + 1);
    if (raw.indexOf('#') >= 0) {
      throw new IllegalArgumentException("a '#' ends the path; write it as %23");
    }
    String key = PercentCoding.decode(raw);
    // Most keys need not be split.
    boolean isDoubtful = key.startsWith(".") || key.startsWith("/") || key.endsWith("/");
    if (isDoubtful || key.contains("//") || key.contains("/.")) {
      for (String encoded : raw.split("/", -1)) {
        String segment = PercentCoding.decode(encoded);
        if (REMOVABLE.contains(segment)) {
          String name =
              segment.isEmpty() ? "an empty path segment" : "the path segment '" + segment + "'";
          throw new IllegalArgumentException(
              name + " may be removed on the way; write the key as " + root + "?key=KEY");
        }
      }
    }
    return key;
  }
}
