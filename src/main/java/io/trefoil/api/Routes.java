package io.trefoil.api;

import io.trefoil.api.console.ConsolePage;
import io.trefoil.api.http.ProblemAnswers;
import io.trefoil.api.kv.KeyListRoute;
import io.trefoil.api.kv.KeyValueRoute;
import io.trefoil.api.watch.WatchRoute;
import io.trefoil.service.problem.ProblemException;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Route;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.function.Consumer;

/// Routes the [ApiEndpoint]s that are no resources of Quarkus REST, and the console.
@Singleton
public class Routes {

  void register(
      @Observes Router router,
      KeyValueRoute values,
      KeyListRoute lists,
      WatchRoute watches,
      ConsolePage console) {
    route(router, ApiEndpoint.WATCH, watches::handle);
    route(
        router,
        ApiEndpoint.KEYS,
        http -> {
          if (KeyListRoute.isListing(http)) {
            lists.handle(http);
          } else {
            values.handle(http);
          }
        });
    for (String path : List.of(ConsolePage.ROOT + "/*", ConsolePage.ICON)) {
      route(router.route(path), ApiEndpoint.OTHER, console::handle);
    }
  }

  private static void route(Router router, ApiEndpoint endpoint, Consumer<RoutingContext> handler) {
    route(router.route(endpoint.route), endpoint, handler);
  }

  /// Quarkus has paused the request: a body that nobody reads is dropped once it is resumed.
  private static void route(Route route, ApiEndpoint endpoint, Consumer<RoutingContext> handler) {
    route.handler(
        http -> {
          HttpServerRequest request = http.request();
          if (http.response().closed()) {
            return;
          }
          try {
            if (endpoint.supports(request.method())) {
              handler.accept(http);
            } else if (request.method() == HttpMethod.OPTIONS) {
              http.response().putHeader(HttpHeaders.ALLOW, endpoint.allow).end();
            } else {
              ProblemAnswers.refuseMethod(request, endpoint.allow);
            }
          } catch (ProblemException refusal) {
            ProblemAnswers.refuse(http.response(), refusal.problem());
          }
          if (!request.isEnded()) {
            request.resume();
          }
        });
  }
}
