package io.trefoil.api.watch;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.vertx.http.runtime.filters.Filters;
import io.quarkus.vertx.http.runtime.security.SecurityHandlerPriorities;
import io.trefoil.api.access.BearerTokens;
import io.trefoil.api.access.ClientLimit;
import io.trefoil.api.http.ProblemAnswers;
import io.trefoil.api.http.RequestTarget;
import io.trefoil.api.memory.ReadMemory;
import io.trefoil.api.memory.UnreadAnswers;
import io.trefoil.api.problem.ProblemException;
import io.trefoil.runtime.NodeFacade;
import io.trefoil.runtime.settings.TrefoilSettings;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;

/// `GET /v1/watch` tells clients which keys change, as docs/reference/http.md describes. It is not
/// a resource of the framework, because it must know how much a client has read.
@Singleton
public class WatchRoute {

  /// The path of watches.
  public static final String PATH = "/v1/watch";

  /// How often a watch looks whether its client may still watch.
  private static final long CHECK_MILLIS = 2_000;

  private static final String METHODS = "GET, HEAD, OPTIONS";

  /// After the framework has authorized the request.
  private static final int PRIORITY = SecurityHandlerPriorities.AUTHORIZATION - 1;

  private final Vertx vertx;
  private final NodeFacade node;
  private final ProblemAnswers answers;
  private final BearerTokens tokens;
  private final ClientLimit limit;
  private final long patienceMillis;
  private final int mostBytes;
  private final ReadMemory memory;
  private final UnreadAnswers unreadAnswers;
  private final EventText texts = new EventText();

  /// Watches for the clients of this node.
  @Inject
  WatchRoute(
      Vertx vertx,
      NodeFacade node,
      ProblemAnswers answers,
      BearerTokens tokens,
      ReadMemory memory,
      UnreadAnswers unreadAnswers,
      TrefoilSettings settings,
      MeterRegistry meters) {
    this.memory = memory;
    this.unreadAnswers = unreadAnswers;
    this.limit = new ClientLimit(settings.limits().watchers(), "watches");
    Gauge.builder("trefoil.watchers", limit, ClientLimit::open)
        .description("Clients that watch keys at this node")
        .register(meters);
    this.tokens = tokens;
    this.vertx = vertx;
    this.node = node;
    this.answers = answers;
    this.mostBytes = settings.limits().batchBytes();
    this.patienceMillis = settings.limits().slowWatcher().toMillis();
  }

  void register(@Observes Filters filters) {
    filters.register(this::handle, PRIORITY);
  }

  private void handle(RoutingContext http) {
    if (!RequestTarget.of(http.request().uri()).path().equals(PATH)) {
      http.next();
      return;
    }
    switch (http.request().method().name()) {
      case "GET" -> watch(http);
      case "HEAD" -> describe(http);
      case "OPTIONS" -> http.response().putHeader(HttpHeaders.ALLOW, METHODS).end();
      default -> ProblemAnswers.refuseMethod(http.request(), METHODS);
    }
  }

  /// Sends the headers that a watch would have.
  private void describe(RoutingContext http) {
    try {
      String type = WatchQuery.of(http.request()).mediaType();
      http.response().putHeader(HttpHeaders.CONTENT_TYPE, type).end();
    } catch (ProblemException refusal) {
      answers.send(http.response(), refusal.problem());
    }
  }

  private void watch(RoutingContext http) {
    HttpServerResponse response = http.response();
    try {
      WatchQuery query = WatchQuery.of(http.request());
      limit.count(http);
      if (query.waitMillis().isPresent()) {
        WatchPoll poll =
            new WatchPoll(
                vertx,
                node,
                answers,
                response,
                query,
                mostBytes,
                memory.begin(),
                () -> tokens.revoked(http));
        http.addEndHandler(_ -> poll.close());
        poll.begin();
      } else {
        WatchStream stream =
            new WatchStream(
                vertx, node, answers, http.request(), query, texts, unreadAnswers, patienceMillis);
        long check =
            vertx.setPeriodic(CHECK_MILLIS, _ -> tokens.revoked(http).ifPresent(stream::fail));
        http.addEndHandler(
            _ -> {
              vertx.cancelTimer(check);
              stream.close();
            });
        stream.begin();
      }
    } catch (ProblemException refusal) {
      answers.send(response, refusal.problem());
    }
  }
}
