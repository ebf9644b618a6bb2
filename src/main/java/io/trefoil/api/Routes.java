package io.trefoil.api;

import io.trefoil.api.console.ConsolePage;
import io.trefoil.api.http.ProblemAnswers;
import io.trefoil.api.http.ValueBody;
import io.trefoil.api.kv.BatchRoute;
import io.trefoil.api.kv.KeyListRoute;
import io.trefoil.api.kv.KeyValueRoute;
import io.trefoil.api.kv.TransactionRoute;
import io.trefoil.api.watch.WatchRoute;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Route;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.function.Consumer;

/// Routes the [ApiEndpoint]s that are no resources of Quarkus REST, and the console. They come
/// directly after the [AccessPolicy].
@Singleton
public class Routes {

  private final ProblemAnswers answers;

  @Inject
  Routes(ProblemAnswers answers) {
    this.answers = answers;
  }

  void register(
      @Observes Router router,
      KeyValueRoute values,
      KeyListRoute lists,
      BatchRoute batches,
      TransactionRoute transactions,
      WatchRoute watches,
      ConsolePage console) {
    route(
        router.route(ApiEndpoint.KEYS.route),
        ApiEndpoint.KEYS,
        http -> {
          if (KeyListRoute.isListing(http)) {
            lists.handle(http);
          } else {
            values.handle(http);
          }
        });
    routeAction(router, ApiEndpoint.ADD, values::handle);
    routeAction(router, ApiEndpoint.EXPIRE, values::handle);
    routeAction(router, ApiEndpoint.BATCH, http -> batches.handle(http, false));
    routeAction(router, ApiEndpoint.UNORDERED, http -> batches.handle(http, true));
    routeAction(router, ApiEndpoint.TRANSACTION, transactions::handle);
    route(router.route(ApiEndpoint.WATCH.route), ApiEndpoint.WATCH, watches::handle);
    for (String path : List.of(ConsolePage.ROOT + "/*", ConsolePage.ICON)) {
      route(router.route(path), ApiEndpoint.OTHER, console::handle);
    }
  }

  /// In a plain path, the colon before an action would begin the name of a parameter.
  private void routeAction(Router router, ApiEndpoint action, Consumer<RoutingContext> handler) {
    route(router.routeWithRegex(action.route), action, handler);
  }

  /// Quarkus has paused the request: a body that nobody reads is dropped once it is resumed.
  private void route(Route route, ApiEndpoint endpoint, Consumer<RoutingContext> handler) {
    route.order(1 - AccessPolicy.PRIORITY);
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
          } catch (RuntimeException failure) {
            ProblemAnswers.refuse(http.response(), answers.problemOf(http, failure));
          }
          if (!request.isEnded() && !ValueBody.isReadLater(http)) {
            request.resume();
          }
        });
  }
}
