package io.trefoil.api.access;

import io.quarkus.vertx.http.runtime.cors.CORSConfig;
import io.quarkus.vertx.http.runtime.cors.CORSFilter;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// The other sites whose pages may use this node. Quarkus answers their preflight requests. This
/// class lets them read every answer, also one that is given before Quarkus's filter runs.
public final class AllowedSites {

  /// The headers of the API that a browser would hide from a page.
  private static final String EXPOSED =
      "ETag, Location, Retry-After, WWW-Authenticate, Allow, Date, Trefoil-Acknowledgements,"
          + " Trefoil-Consistency, Trefoil-Coordinator, Trefoil-Epoch, Trefoil-Expires,"
          + " Trefoil-Fencing-Token, Trefoil-Idempotency-Time";

  private final List<String> origins;
  private final List<Pattern> patterns;

  /// The sites of the settings `quarkus.http.cors`.
  public AllowedSites(CORSConfig cors) {
    this.origins = cors.origins().filter(_ -> cors.enabled()).orElse(List.of());
    this.patterns = CORSFilter.parseAllowedOriginsRegex(Optional.of(origins));
  }

  /// Whether the pages of an origin, such as `https://shop.example`, may use this node.
  public boolean include(String origin) {
    return origins.equals(List.of("*"))
        || origins.contains(origin)
        || CORSFilter.isOriginAllowedByRegex(patterns, origin);
  }

  /// Whether a page of these sites sent a request.
  public boolean sent(HttpServerRequest request) {
    String origin = request.getHeader(HttpHeaders.ORIGIN);
    return origin != null && include(origin);
  }

  /// Whether a browser asks if such a page may send a request.
  public boolean isPreflight(HttpServerRequest request) {
    return request.method() == HttpMethod.OPTIONS
        && request.headers().contains(HttpHeaders.ACCESS_CONTROL_REQUEST_METHOD)
        && sent(request);
  }

  /// Lets such a page read the answer, and keeps caches from giving it to another site.
  public void addHeaders(HttpServerRequest request, MultiMap answer) {
    if (origins.isEmpty()) {
      return;
    }
    answer.add(HttpHeaders.VARY, "Origin");
    if (sent(request)) {
      answer.set(HttpHeaders.ACCESS_CONTROL_ALLOW_ORIGIN, request.getHeader(HttpHeaders.ORIGIN));
      answer.add(HttpHeaders.ACCESS_CONTROL_EXPOSE_HEADERS, EXPOSED);
    }
  }
}
