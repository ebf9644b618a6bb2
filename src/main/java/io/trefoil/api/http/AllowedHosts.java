package io.trefoil.api.http;

import io.trefoil.runtime.settings.TrefoilSettings;
import io.trefoil.service.problem.Problem;
import io.trefoil.service.problem.ProblemException;
import io.trefoil.service.problem.ProblemKind;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// The host names under which a node without tokens may be asked.
///
/// A site can have its own name resolve to the user's machine (DNS rebinding). Its page then counts
/// as one of this node. The page can hide that it runs in a browser, and a forwarded port can have
/// any number. But the page cannot hide the name of its site.
public final class AllowedHosts {

  /// localhost, an IP address, or a name for use inside a machine or a network, such as
  /// `host.docker.internal`. No site can choose such a name.
  private static final Pattern PLAIN =
      Pattern.compile("[0-9.]++|[a-zA-Z0-9_-]++|[a-zA-Z0-9_.-]+\\.internal|\\[[0-9a-fA-F:.]+\\]");

  private final List<String> names;
  private final Predicate<String> isAllowedSite;

  /// Whether only browsers are checked. An `open` node may have any name, unless it lists some.
  private final boolean checksOnlyBrowsers;

  /// A host that even browsers may name. Nearly all requests name the same one.
  private volatile String lastAllowed = "localhost";

  /// @param isAllowedSite whether the pages of an origin may use this node
  public AllowedHosts(TrefoilSettings.Security settings, Predicate<String> isAllowedSite) {
    this.names = settings.hostNames().orElse(List.of());
    this.isAllowedSite = isAllowedSite;
    this.checksOnlyBrowsers = settings.mode() == TrefoilSettings.Mode.OPEN && names.isEmpty();
  }

  /// @throws ProblemException if the request names another host
  public void check(HttpServerRequest request) {
    String host = RequestCheck.hostOf(request);
    if (host == null || host.equals(lastAllowed)) {
      return;
    }
    if (allow(host, true)) {
      lastAllowed = host;
    } else if (!allow(host, RequestCheck.isBrowser(request.headers()))) {
      throw new ProblemException(
          Problem.of(
              ProblemKind.CROSS_SITE,
              ("A node without tokens can be asked as localhost or by its IP address. To allow the"
                      + " name '%s', add it to trefoil.security.host-names.")
                  .formatted(withoutPort(host))));
    }
  }

  boolean allow(String host, boolean isBrowser) {
    String name = withoutPort(host);
    return checksOnlyBrowsers && !isBrowser
        || PLAIN.matcher(name).matches()
        || names.stream().map(String::strip).anyMatch(name::equalsIgnoreCase)
        || isAllowedSite.test("https://" + host)
        || isAllowedSite.test("http://" + host);
  }

  private static String withoutPort(String host) {
    int colon = host.lastIndexOf(':');
    return colon > host.lastIndexOf(']') ? host.substring(0, colon) : host;
  }
}
