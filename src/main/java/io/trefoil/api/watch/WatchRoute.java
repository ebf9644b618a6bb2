package io.trefoil.api.watch;

import io.trefoil.api.access.Callers;
import io.trefoil.api.http.ProblemAnswers;
import io.trefoil.api.memory.UnreadAnswers;
import io.trefoil.runtime.settings.LimitSettings;
import io.trefoil.runtime.settings.TrefoilSettings;
import io.trefoil.service.KeyService;
import io.trefoil.service.KeyWatch;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;

/// `GET /v1/watch` tells clients which keys change, as docs/reference/http.md describes. It is not
/// a resource of the framework, because it must know how much a client has read.
@Singleton
public class WatchRoute {

  /// The path of watches.
  public static final String PATH = "/v1/watch";

  private final KeyService service;
  private final ProblemAnswers answers;
  private final UnreadAnswers unreadAnswers;
  private final LimitSettings limits;
  private final EventText texts = new EventText();

  @Inject
  WatchRoute(
      KeyService service,
      ProblemAnswers answers,
      UnreadAnswers unreadAnswers,
      TrefoilSettings settings) {
    this.service = service;
    this.answers = answers;
    this.unreadAnswers = unreadAnswers;
    this.limits = settings.limits();
  }

  /// Answers a request, or throws a [ProblemException].
  public void handle(RoutingContext http) {
    WatchQuery query = WatchQuery.of(http);
    KeyWatch watch = service.watch(Callers.of(http), query.keys(), query.values());
    if (http.request().method() == HttpMethod.HEAD) {
      watch.close();
      http.response().putHeader(HttpHeaders.CONTENT_TYPE, query.mediaType()).end();
    } else if (query.waitMillis().isPresent()) {
      var poll = new WatchPoll(http, watch, answers, query, limits.batchBytes());
      http.addEndHandler(_ -> poll.close());
      poll.begin();
    } else {
      long unreadTimeout = limits.slowWatcher().toMillis();
      var stream =
          new WatchStream(http, watch, answers, query, texts, unreadAnswers, unreadTimeout);
      http.addEndHandler(_ -> stream.close());
      stream.begin();
    }
  }
}
