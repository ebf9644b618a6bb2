package io.trefoil.api.http;

import io.trefoil.core.model.Key;
import io.trefoil.service.problem.Problem;
import io.trefoil.service.problem.ProblemException;
import io.trefoil.service.problem.ProblemKind;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Supplier;

/// Reads and writes keys in request targets. A key is percent-encoded in the path after the root,
/// or in the query parameter `key` if a path cannot hold it.
///
/// Clients and proxies may remove the path segments `.` and `..`, and empty ones. A path with such
/// a segment is refused, because the same request through a proxy would reach another key.
public final class KeyEncoding {

  /// The name of the query parameter.
  public static final String PARAMETER = "key";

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
    String[] segments = key.text().split("/", -1);
    boolean fitsInPath =
        Arrays.stream(segments).map(KeyEncoding::removable).allMatch(Optional::isEmpty);
    if (!fitsInPath) {
      return root + "?" + PARAMETER + "=" + PercentCoding.encode(key.text());
    }
    var path = new StringBuilder(root);
    for (String segment : segments) {
      path.append('/').append(PercentCoding.encode(segment));
    }
    return path.toString();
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
    if (!key.isEmpty() && mayHaveRemovable(key)) {
      for (String segment : raw.split("/", -1)) {
        removable(PercentCoding.decode(segment))
            .ifPresent(
                segmentName -> {
                  throw new IllegalArgumentException(
                      segmentName
                          + " may be removed on the way; write the key as "
                          + root
                          + "?key=");
                });
      }
    }
    return key;
  }

  /// False for most keys, which then need not be split.
  private static boolean mayHaveRemovable(String key) {
    String framed = "/" + key + "/";
    return framed.contains("//") || framed.contains("/.");
  }

  /// The segment, described for an error text, if a client or proxy may remove it.
  private static Optional<String> removable(String segment) {
    return switch (segment) {
      case "" -> Optional.of("an empty path segment");
      case ".", ".." -> Optional.of("the path segment '" + segment + "'");
      default -> Optional.empty();
    };
  }
}
