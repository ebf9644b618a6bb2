package io.trefoil.api.kv;

import io.smallrye.mutiny.Uni;
import io.trefoil.api.access.Callers;
import io.trefoil.api.http.ProblemAnswers;
import io.trefoil.api.http.RequestTarget;
import io.trefoil.api.memory.ListDocument;
import io.trefoil.api.memory.UnreadAnswers;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.table.Unavailable;
import io.trefoil.runtime.settings.TrefoilSettings;
import io.trefoil.service.KeyCount;
import io.trefoil.service.KeyCursor;
import io.trefoil.service.KeyService;
import io.trefoil.service.problem.Problem;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;

/// `GET /v1/kv` without a key lists keys, as docs/reference/http.md describes. It is not a resource
/// of the framework, because that could not end a stream with an explanation.
@Singleton
public class KeyListRoute {

  private static final String JSON = "application/json";

  private final KeyService service;
  private final ProblemAnswers answers;
  private final UnreadAnswers unreadAnswers;
  private final int mostKeys;

  @Inject
  KeyListRoute(
      KeyService service,
      ProblemAnswers answers,
      UnreadAnswers unreadAnswers,
      TrefoilSettings settings) {
    this.service = service;
    this.answers = answers;
    this.unreadAnswers = unreadAnswers;
    this.mostKeys = settings.limits().listKeys();
  }

  /// Whether a request for keys asks for a list.
  public static boolean isListing(RoutingContext http) {
    RequestTarget target = RequestTarget.of(http);
    return (http.request().method() == HttpMethod.GET || isHead(http))
        && target.path().equals(KeyValueRoute.ROOT)
        && !("&" + target.query()).contains("&key=");
  }

  private static boolean isHead(RoutingContext http) {
    return http.request().method() == HttpMethod.HEAD;
  }

  /// Answers a request, or throws a [ProblemException].
  public void handle(RoutingContext http) {
    ListQuery query = ListQuery.of(http, mostKeys);
    ProblemAnswers.nameKey(http, query.keys().level().prefix());
    KeyCursor keys = service.list(Callers.of(http), query.keys());
    http.addEndHandler(_ -> keys.close());
    switch (query.form()) {
      case PAGE -> answer(http, page(keys, !query.keys().level().delimiter().isEmpty()));
      case COUNT -> answer(http, keys.count().chain(count -> counted(keys, count)));
      case LINES -> stream(http, keys);
    }
  }

  private Uni<Buffer> counted(KeyCursor keys, KeyCount count) {
    return end(keys)
        .map(end -> end.put("count", count.keys()).put("bytes", count.bytes()))
        .map(new ListDocument("keys")::end);
  }

  private Uni<Buffer> page(KeyCursor keys, boolean hasFolders) {
    var page = new ListDocument("keys");
    var prefixes = new JsonArray();
    return keys.nextPage(
            entry -> {
              if (entry instanceof KeyCursor.Folder(String prefix)) {
                prefixes.add(prefix);
                return json(entry).toBuffer().length();
              }
              return page.add(json(entry));
            })
        .chain(() -> end(keys))
        .map(end -> page.end(hasFolders ? JsonObject.of("prefixes", prefixes).mergeIn(end) : end));
  }

  private void answer(RoutingContext http, Uni<Buffer> document) {
    HttpServerResponse response = http.response();
    document
        .subscribe()
        .with(
            json -> response.putHeader(HttpHeaders.CONTENT_TYPE, JSON).end(json),
            failure -> answers.fail(http, failure));
  }

  private static JsonObject json(KeyCursor.Entry entry) {
    return switch (entry) {
      case KeyCursor.Folder(String prefix) -> JsonObject.of("prefix", prefix);
      case KeyCursor.KeyEntry(Key key, var version, long expires, var summary, var value) -> {
        JsonObject json =
            ValueJson.of(key, version, expires)
                .put("size", summary.size())
                .put(ValueJson.CONTENT_TYPE, summary.contentType());
        yield value.map(each -> ValueJson.put(json, each)).orElse(json);
      }
    };
  }

  /// The last line or field of an answer: the list goes on behind this key; null if it has ended.
  private Uni<JsonObject> end(KeyCursor keys) {
    return withUnavailable(
        new JsonObject().put("next", keys.position().map(Key::text).orElse(null)), keys);
  }

  private Uni<JsonObject> withUnavailable(JsonObject end, KeyCursor keys) {
    Unavailable lacking = keys.unavailable();
    if (lacking.isEmpty()) {
      return Uni.createFrom().item(end);
    }
    JsonObject json =
        new JsonObject()
            .put("partitions", lacking.partitions().cardinality())
            .put("of", lacking.total());
    return answers
        .namesOf(lacking.missing())
        .map(names -> end.put("unavailable", json.put("missing", names)));
  }

  /// Sends one key a line. The next part is read when the last one was written to the socket, so a
  /// slow client costs little memory. The last line says where the list ends, or why it broke off.
  private void stream(RoutingContext http, KeyCursor keys) {
    Buffer lines = Buffer.buffer();
    keys.nextPart(
            entry -> {
              Buffer line = line(json(entry));
              lines.appendBuffer(line);
              return line.length();
            })
        .chain(() -> end(keys))
        .subscribe()
        .with(end -> write(http, keys, lines, end), failure -> breakOff(http, keys, failure));
  }

  private void write(RoutingContext http, KeyCursor keys, Buffer lines, JsonObject end) {
    HttpServerResponse response = http.response();
    Buffer text =
        unsent(response, lines.appendBuffer(keys.isWanted() ? Buffer.buffer("{") : line(end)));
    if (!response.headWritten()) {
      response.putHeader(HttpHeaders.CONTENT_TYPE, ListQuery.LINES_TYPE).setChunked(true);
    }
    if (isHead(http)) {
      // Nobody knows the length of a stream.
      response.end();
      return;
    }
    Future<Void> sent =
        keys.isWanted()
            ? response.write(text).onSuccess(_ -> stream(http, keys))
            : response.end(text);
    unreadAnswers.sending(
        http.request(),
        Callers.of(http).client(),
        lines.length(),
        sent,
        UnreadAnswers.DOWNLOAD_TIME);
  }

  private void breakOff(RoutingContext http, KeyCursor keys, Throwable failure) {
    HttpServerResponse response = http.response();
    Problem problem = answers.problemOf(http, failure);
    if (response.headWritten()) {
      answers
          .document(problem)
          .chain(json -> withUnavailable(new JsonObject().put("problem", json), keys))
          .subscribe()
          .with(end -> response.end(unsent(response, line(end))));
    } else {
      answers.send(response, problem);
    }
  }

  /// Each part ends with the brace that begins the next line. So a stream that breaks off between
  /// two parts does not look like a complete file.
  private static Buffer unsent(HttpServerResponse response, Buffer lines) {
    return response.headWritten() ? lines.slice(1, lines.length()) : lines;
  }

  private static Buffer line(JsonObject json) {
    return json.toBuffer().appendByte((byte) '\n');
  }
}
