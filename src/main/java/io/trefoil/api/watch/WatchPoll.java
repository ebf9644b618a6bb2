package io.trefoil.api.watch;

import io.trefoil.api.http.ProblemAnswers;
import io.trefoil.api.kv.ValueJson;
import io.trefoil.api.memory.ListDocument;
import io.trefoil.core.model.Record;
import io.trefoil.core.operation.WatchEvent;
import io.trefoil.service.KeyWatch;
import io.trefoil.service.problem.OutcomeProblems;
import io.trefoil.service.problem.Problem;
import io.trefoil.service.problem.ProblemException;
import io.trefoil.service.problem.ProblemKind;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;

/// Answers a client that polls: as soon as something has changed, or when its time is over.
///
/// Used on the event loop of the connection.
final class WatchPoll {

  /// A value takes about twice its size, while its JSON is made.
  private static final int JSON_SHARE = 2;

  /// How long the node may take to begin, even if the client waits for less.
  private static final long BEGIN_MILLIS = 3_000;

  private final Vertx vertx;
  private final KeyWatch watch;
  private final ProblemAnswers answers;
  private final HttpServerResponse response;
  private final WatchQuery query;
  private final long timer;
  private final int mostBytes;

  private final ListDocument changes = new ListDocument("changes");
  private long bytes;
  private Optional<WatchEvent.Began> begun = Optional.empty();

  /// Where the client is; empty until it has every change that was known when it began.
  private Optional<String> caughtUp = Optional.empty();

  private boolean hasChanges;

  private boolean isTimeOver;
  private boolean isEnded;

  /// @param mostBytes the most bytes that the values of an answer may have
  WatchPoll(
      RoutingContext http,
      KeyWatch watch,
      ProblemAnswers answers,
      WatchQuery query,
      int mostBytes) {
    this.mostBytes = mostBytes;
    this.vertx = http.vertx();
    this.watch = watch;
    this.answers = answers;
    this.response = http.response();
    this.query = query;
    this.timer = vertx.setTimer(query.waitMillis().orElseThrow(), _ -> timeOver());
  }

  /// Begins to wait.
  void begin() {
    long millis = Math.max(BEGIN_MILLIS, query.waitMillis().orElseThrow());
    watch.start(query.position(), millis, this::take, this::fail);
  }

  /// The connection is closed, or the answer was sent.
  void close() {
    isEnded = true;
    vertx.cancelTimer(timer);
    watch.close();
  }

  private void take(WatchEvent event) {

    switch (event) {
      case WatchEvent.Began began -> {
        begun = Optional.of(began);
        if (!began.isResumed()) {
          answer(began.position());
        }
      }
      case WatchEvent.CaughtUp(String position) -> {
        caughtUp = Optional.of(position);
        if (hasChanges || isTimeOver) {
          answer(position);
        }
      }
      case WatchEvent.Changed changed -> {
        long size = changed.records().values().stream().mapToLong(Record::valueBytes).sum();
        watch.keep(keyBytes(changed) + JSON_SHARE * size);
        changed
            .changes()
            .forEach(
                change ->
                    changes.add(
                        ChangeJson.of(
                                change, Optional.ofNullable(changed.records().get(change.key())))
                            .put("event", ChangeJson.event(change))));
        bytes += size;
        hasChanges = true;
        if (bytes > mostBytes) {
          fail(tooMuch());
        } else if (!changed.position().isEmpty()) {
          answer(changed.position());
        }
      }
      case WatchEvent.Failed(var reason) -> fail(OutcomeProblems.readFailed(reason).problem());
    }
  }

  private static long keyBytes(WatchEvent.Changed changed) {
    return changed.changes().stream().mapToLong(each -> ValueJson.mostBytes(each.key())).sum();
  }

  private Problem tooMuch() {
    return Problem.of(
        ProblemKind.OVERLOADED,
        ("The new values have more than %d bytes (trefoil.limits.batch-bytes). Ask without values,"
                + " and read the keys.")
            .formatted(mostBytes));
  }

  /// What has changed since the client asked last comes first, however short its time is.
  private void timeOver() {
    isTimeOver = true;
    if (!hasChanges) {
      caughtUp.ifPresent(this::answer);
    }
  }

  private void answer(String position) {
    try {
      watch.caller().requireCurrent();
    } catch (ProblemException revoked) {
      fail(revoked.problem());
    }
    if (!isEnded) {
      close();
      JsonObject others =
          new JsonObject()
              .put("resumed", begun.orElseThrow().isResumed())
              .put("position", position);
      response.putHeader(HttpHeaders.CONTENT_TYPE, query.mediaType()).end(changes.end(others));
    }
  }

  private void fail(Problem problem) {
    if (!isEnded) {
      close();
      answers.send(response, problem);
    }
  }
}
