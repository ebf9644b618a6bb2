package io.trefoil.api.description;

import io.trefoil.api.http.PackagedFiles;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.util.Optional;

/// Serves the files of the page `/q/swagger-ui`, 2 MB in all. In tests and in Quarkus's development
/// mode they are real files, which Quarkus serves itself.
@Singleton
public class SwaggerPage {

  private static final String ROOT = "/q/swagger-ui/";

  /// Where the build of Quarkus puts them.
  private final PackagedFiles files =
      new PackagedFiles(
          "/META-INF/io.smallrye_smallrye-open-api-ui__jar/META-INF/resources/openapi-ui/");

  void register(@Observes Router router) {
    router.route(ROOT + "*").method(HttpMethod.GET).method(HttpMethod.HEAD).handler(this::answer);
  }

  private void answer(RoutingContext http) {
    Optional.of(http.normalizedPath())
        .filter(path -> path.startsWith(ROOT))
        .flatMap(path -> files.find(path.substring(ROOT.length())))
        .ifPresentOrElse(file -> file.send(http.request()), http::next);
  }
}
