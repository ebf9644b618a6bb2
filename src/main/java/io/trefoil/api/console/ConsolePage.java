package io.trefoil.api.console;

import io.trefoil.api.http.BrowserPolicy;
import io.trefoil.api.http.PackagedFiles;
import io.trefoil.service.problem.Problem;
import io.trefoil.service.problem.ProblemException;
import io.trefoil.service.problem.ProblemKind;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Singleton;
import java.util.UUID;

/// Serves the console's files. They need no token, because they are the same on every node.
@Singleton
public class ConsolePage {

  /// The path before all files.
  public static final String ROOT = "/console";

  /// Where browsers look for the icon of a page that names none.
  public static final String ICON = "/favicon.ico";

  private final PackagedFiles files = new PackagedFiles("/console/");

  /// Whether a normalised path is served here.
  public static boolean has(String path) {
    return path.startsWith(ROOT + "/") || path.equals(ROOT) || path.equals(ICON);
  }

  /// Sends a browser from `/` or `/console` to the console. The address is relative, so that it is
  /// also right below a path of a proxy.
  public static void redirect(HttpServerResponse response) {
    response.setStatusCode(302).putHeader(HttpHeaders.LOCATION, "console/").end();
  }

  /// Answers a GET or HEAD.
  ///
  /// @throws ProblemException if there is no such file
  public void handle(RoutingContext http) {
    String path = http.normalizedPath();
    switch (path) {
      case ROOT -> redirect(http.response());
      case ROOT + "/", ROOT + "/index.html" -> sendPage(http.response());
      default ->
          files
              .find(path.equals(ICON) ? "frame/mark.svg" : path.substring(ROOT.length() + 1))
              .orElseThrow(() -> noSuchFile(path))
              .send(http.request());
    }
  }

  /// Each page has a nonce of its own, so no cache may keep it.
  private void sendPage(HttpServerResponse response) {
    String nonce = UUID.randomUUID().toString();
    BrowserPolicy.allowOnly(nonce, response.headers());
    response
        .putHeader(HttpHeaders.CONTENT_TYPE, "text/html;charset=utf-8")
        .putHeader(HttpHeaders.CACHE_CONTROL, "no-store")
        .end(files.find("index.html").orElseThrow().text().replace("{{nonce}}", nonce));
  }

  private static ProblemException noSuchFile(String path) {
    return new ProblemException(
        Problem.of(ProblemKind.NO_SUCH_PATH, "There is nothing at '" + path + "'."));
  }
}
