package io.trefoil.api.description;

import io.trefoil.api.http.ProblemAnswers;
import io.vertx.core.http.HttpHeaders;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.util.List;

/// Lets only GET and HEAD reach Quarkus's OpenAPI extension, which answers other methods wrongly.
@Singleton
public class DescriptionMethods {

  private static final String METHODS = "GET, HEAD, OPTIONS";

  void register(@Observes Router router) {
    for (String ending : List.of("", ".json", ".yaml", ".yml")) {
      router.route("/q/openapi" + ending).order(-1).handler(DescriptionMethods::check);
    }
  }

  /// Quarkus has paused the request: a body that nobody reads is dropped once it is resumed.
  private static void check(RoutingContext http) {
    if (!http.request().isEnded()) {
      http.request().resume();
    }
    switch (http.request().method().name()) {
      case "GET", "HEAD" -> http.next();
      case "OPTIONS" -> http.response().putHeader(HttpHeaders.ALLOW, METHODS).end();
      default -> ProblemAnswers.refuseMethod(http.request(), METHODS);
    }
  }
}
