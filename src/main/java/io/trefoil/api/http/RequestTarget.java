package io.trefoil.api.http;

import io.vertx.ext.web.RoutingContext;

/// The target of a request line as it was sent, neither decoded nor normalised. Keys are read from
/// it, because the framework's path is changed: dot segments are removed, double slashes are
/// joined, escapes are decoded.
///
/// @param path the path, from its first slash
/// @param query the text after the first question mark; empty without one
public record RequestTarget(String path, String query) {

  private static final String KEY = "trefoil.target";

  /// The target of a request. It is split once, and then kept in the request's context.
  public static RequestTarget of(RoutingContext http) {
    RequestTarget target = http.get(KEY);
    if (target == null) {
      target = of(http.request().uri());
      http.put(KEY, target);
    }
    return target;
  }

  /// Splits a request target. It may have the absolute form, which clients send to proxies.
  public static RequestTarget of(String uri) {
    String local = uri.startsWith("/") ? uri : withoutAuthority(uri);
    int mark = local.indexOf('?');
    return mark < 0
        ? new RequestTarget(local, "")
        : new RequestTarget(local.substring(0, mark), local.substring(mark + 1));
  }

  /// Whether the path is `root` or begins with `root/`.
  public boolean isUnder(String root) {
    return path.startsWith(root)
        && (path.length() == root.length() || path.charAt(root.length()) == '/');
  }

  private static String withoutAuthority(String uri) {
    int authority = uri.indexOf("://");
    if (authority < 0) {
      return uri;
    }
    int query = uri.indexOf('?', authority);
    int slash = uri.indexOf('/', authority + 3);
    boolean hasPath = slash >= 0 && (query < 0 || slash < query);
    return hasPath ? uri.substring(slash) : "/" + (query < 0 ? "" : uri.substring(query));
  }
}
