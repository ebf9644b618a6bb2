package io.trefoil.api.kv;

import io.quarkus.vertx.http.runtime.filters.Filters;
import io.quarkus.vertx.http.runtime.security.SecurityHandlerPriorities;
import io.smallrye.mutiny.Uni;
import io.trefoil.api.access.BearerTokens;
import io.trefoil.api.access.ClientLimit;
import io.trefoil.api.http.ProblemAnswers;
import io.trefoil.api.http.RequestTarget;
import io.trefoil.api.memory.ListDocument;
import io.trefoil.api.memory.ReadMemory;
import io.trefoil.api.memory.UnreadAnswers;
import io.trefoil.api.problem.Problem;
import io.trefoil.api.problem.ProblemException;
import io.trefoil.runtime.NodeFacade;
import io.trefoil.runtime.settings.TrefoilSettings;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;

/// `GET /v1/kv` without a key lists keys, as docs/reference/http.md describes. It is not a resource
/// of the framework, because that could not end a stream with an explanation.
@Singleton
public class KeyListRoute {

  /// After the framework has authorized the request.
  private static final int PRIORITY = SecurityHandlerPriorities.AUTHORIZATION - 2;

  private static final String JSON = "application/json";

  private final NodeFacade node;
  private final ProblemAnswers answers;
  private final BearerTokens tokens;
  private final ClientLimit limit = new ClientLimit(NodeFacade.MOST_LISTINGS, "listings");
  private final ReadMemory memory;
  private final UnreadAnswers unreadAnswers;
  private final int mostKeys;
  private final int mostBytes;

  /// Lists the keys as this node reads them.
  @Inject
  KeyListRoute(
      NodeFacade node,
      ProblemAnswers answers,
      BearerTokens tokens,
      ReadMemory memory,
      UnreadAnswers unreadAnswers,
      TrefoilSettings settings) {
    this.node = node;
    this.answers = answers;
    this.tokens = tokens;
    this.memory = memory;
    this.unreadAnswers = unreadAnswers;
    this.mostKeys = settings.limits().listKeys();
    this.mostBytes = settings.limits().batchBytes();
  }

  void register(@Observes Filters filters) {
    filters.register(this::handle, PRIORITY);
  }

  private void handle(RoutingContext http) {
    if (isListing(http)) {
      list(http);
    } else {
      http.next();
    }
  }

  private static boolean isListing(RoutingContext http) {
    RequestTarget target = RequestTarget.of(http.request().uri());
    return (http.request().method() == HttpMethod.GET || isHead(http))
        && target.path().equals(KeyValueRoute.ROOT)
        && !("&" + target.query()).contains("&key=");
  }

  private static boolean isHead(RoutingContext http) {
    return http.request().method() == HttpMethod.HEAD;
  }

  private void list(RoutingContext http) {
    try {
      ListQuery query = ListQuery.of(http.request(), mostKeys);
      limit.count(http);
      KeyPages pages = new KeyPages(node, query);
      switch (query.form()) {
        case PAGE -> answer(http, page(pages));
        case COUNT -> answer(http, countOf(query, pages).map(JsonObject::toBuffer));
        case LINES -> stream(http, pages);
      }
    } catch (ProblemException refusal) {
      answers.send(http.response(), refusal.problem());
    }
  }

  private void answer(RoutingContext http, Uni<Buffer> document) {
    HttpServerResponse response = http.response();
    document
        .subscribe()
        .with(
            json -> response.putHeader(HttpHeaders.CONTENT_TYPE, JSON).end(json),
            failure -> answers.send(response, ProblemAnswers.problemOf(failure, http.request())));
  }

  /// A page ends early if it is many bytes, or takes longer than the client wants to wait.
  private Uni<Buffer> page(KeyPages pages) {
    return memory.use(share -> page(pages, share, new ListDocument("keys")));
  }

  private Uni<Buffer> page(KeyPages pages, ReadMemory.Share share, ListDocument keys) {
    return pages
        .next(share)
        .flatMap(
            part -> {
              part.forEach(keys::add);
              boolean hasRoom = share.bytes() < mostBytes && share.reserve(1) > 0;
              return pages.isWanted() && hasRoom && !pages.isLate()
                  ? page(pages, share, keys)
                  : Uni.createFrom().item(keys.end(pages.end()));
            });
  }

  private Uni<JsonObject> countOf(ListQuery query, KeyPages pages) {
    return query.isOfAllKeys() ? new TotalCount(node, query).count() : count(pages, 0);
  }

  private Uni<JsonObject> count(KeyPages pages, long before) {
    if (pages.isLate()) {
      return Uni.createFrom().failure(TotalCount.late());
    }
    return pages
        .count()
        .flatMap(
            keys ->
                pages.isWanted()
                    ? count(pages, before + keys)
                    : Uni.createFrom().item(pages.end().put("count", before + keys)));
  }

  /// Sends one key a line. The next part is read when the last one was written to the socket, so a
  /// slow client costs little memory. Each part waits for its memory, and counts among the unread
  /// answers when it is made. The last line says where the list ends, or why it broke off.
  private void stream(RoutingContext http, KeyPages pages) {
    Optional<Problem> revoked = tokens.revoked(http);
    if (revoked.isPresent()) {
      breakOff(http, new ProblemException(revoked.get()));
      return;
    }
    memory
        .use(pages::next)
        .subscribe()
        .with(
            part -> {
              write(http, pages, part, () -> stream(http, pages));
              unreadAnswers.written(http.request());
            },
            failure -> breakOff(http, failure));
  }

  /// Writes a part.
  ///
  /// @param next runs when the client may get the next part
  private static void write(
      RoutingContext http, KeyPages pages, List<JsonObject> part, Runnable next) {
    HttpServerResponse response = http.response();
    if (!response.headWritten()) {
      response.putHeader(HttpHeaders.CONTENT_TYPE, ListQuery.LINES_TYPE).setChunked(true);
    }
    if (isHead(http)) {
      // Nobody knows the length of a stream.
      response.end();
      return;
    }
    Buffer lines = Buffer.buffer();
    part.forEach(key -> lines.appendBuffer(line(key)));
    if (pages.isWanted()) {
      response.write(lines).onSuccess(_ -> next.run());
    } else {
      response.end(lines.appendBuffer(line(pages.end())));
    }
  }

  private void breakOff(RoutingContext http, Throwable failure) {
    HttpServerResponse response = http.response();
    Problem problem = ProblemAnswers.problemOf(failure, http.request());
    if (response.headWritten()) {
      answers
          .document(problem)
          .subscribe()
          .with(json -> response.end(line(new JsonObject().put("problem", json))));
    } else {
      answers.send(response, problem);
    }
  }

  private static Buffer line(JsonObject json) {
    return json.toBuffer().appendByte((byte) '\n');
  }
}
