package io.trefoil.api.watch;

import io.trefoil.api.http.ProblemAnswers;
import io.trefoil.api.memory.UnreadAnswers;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.table.KeyChange;
import io.trefoil.core.operation.WatchEvent;
import io.trefoil.service.KeyWatch;
import io.trefoil.service.problem.OutcomeProblems;
import io.trefoil.service.problem.Problem;
import io.trefoil.service.problem.ProblemKind;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Sends one client the changes of its keys as server-sent events.
///
/// Nothing waits in memory for a slow client: its watch ends, and goes on from the same position
/// when it has read what was sent. If that takes too long, the watch ends.
///
/// Used on the event loop of the connection.
final class WatchStream {

  private static final long HEARTBEAT_MILLIS = 10_000;
  private static final long BEGIN_MILLIS = 5_000;

  /// About the memory for a change that the client was told.
  private static final int TOLD_BYTES = 100;

  private final Vertx vertx;
  private final KeyWatch watch;
  private final ProblemAnswers answers;
  private final HttpServerRequest request;
  private final HttpServerResponse response;
  private final WatchQuery query;
  private final EventText texts;
  private final UnreadAnswers unreadAnswers;
  private final long unreadTimeoutMillis;
  private final long heartbeat;
  private Optional<String> position;

  /// What the client was told since it was at that position. Many large values are told in parts,
  /// and the client may have to read one part before it gets the next.
  private final Map<Key, KeyChange> told = new HashMap<>();

  private boolean hasBegun;
  private boolean isPaused;
  private boolean isEnded;

  /// @param unreadTimeoutMillis how long the client may leave events unread
  WatchStream(
      RoutingContext http,
      KeyWatch watch,
      ProblemAnswers answers,
      WatchQuery query,
      EventText texts,
      UnreadAnswers unreadAnswers,
      long unreadTimeoutMillis) {
    this.request = http.request();
    this.unreadAnswers = unreadAnswers;
    this.vertx = http.vertx();
    this.watch = watch;
    this.answers = answers;
    this.response = request.response();
    this.query = query;
    this.texts = texts;
    this.unreadTimeoutMillis = unreadTimeoutMillis;
    this.position = query.position();
    this.heartbeat = vertx.setPeriodic(HEARTBEAT_MILLIS, _ -> beat());
  }

  /// Begins to send.
  void begin() {
    response.putHeader(HttpHeaders.CONTENT_TYPE, query.mediaType()).setChunked(true);
    response.write(EventText.ALIVE);
    watch();
  }

  /// The connection is closed.
  void close() {
    isEnded = true;
    vertx.cancelTimer(heartbeat);
    watch.close();
  }

  private void watch() {
    watch.start(position, BEGIN_MILLIS, this::take, this::fail);
  }

  private void take(WatchEvent event) {
    switch (event) {
      case WatchEvent.Began began -> {
        if (!began.isResumed()) {
          told.clear();
        }
        if (!hasBegun || !began.isResumed()) {
          hasBegun = true;
          position = Optional.of(began.position());
          response.write(EventText.begin(began));
        }
      }
      case WatchEvent.CaughtUp(String now) -> writePosition(now);
      case WatchEvent.Changed changed -> writeChanges(changed);
      case WatchEvent.Failed(var reason) -> fail(OutcomeProblems.readFailed(reason).problem());
    }
  }

  private void writePosition(String now) {
    told.clear();
    if (!position.equals(Optional.of(now))) {
      position = Optional.of(now);
      Future<Void> sent = response.write(EventText.id(now));
      if (response.writeQueueFull()) {
        pause(sent, now.length());
      }
    }
  }

  /// Writes what the client was not told before it had to read. If it leaves too much unread, the
  /// watch ends, and can go on from where it was.
  private void writeChanges(WatchEvent.Changed changed) {

    WatchEvent.Changed rest = untold(changed);
    if (rest.changes().isEmpty()) {
      return;
    }
    EventText.Part part = texts.of(rest);
    watch.admit(part.text().length());
    boolean isWhole = part.changes() == rest.changes().size();
    if (isWhole && !rest.position().isEmpty()) {
      position = Optional.of(rest.position());
      told.clear();
    } else {
      rest.changes().subList(0, part.changes()).forEach(each -> told.put(each.key(), each));
    }
    Future<Void> sent = response.write(part.text());
    if (!isWhole || response.writeQueueFull()) {
      pause(sent, part.text().length());
    }
  }

  /// The changes that the client was not told. The last one brings the position, so it is told
  /// again.
  private WatchEvent.Changed untold(WatchEvent.Changed changed) {
    List<KeyChange> changes = changed.changes();
    if (told.isEmpty()) {
      return changed;
    }
    KeyChange last = changed.position().isEmpty() ? null : changes.getLast();
    List<KeyChange> rest =
        changes.stream()
            .filter(each -> each.equals(last) || !each.equals(told.get(each.key())))
            .toList();
    return rest.size() == changes.size()
        ? changed
        : new WatchEvent.Changed(rest, changed.records(), changed.position());
  }

  /// Waits until the client has read what was sent.
  ///
  /// @param bytes the size of the last text
  private void pause(Future<Void> sent, int bytes) {
    isPaused = true;
    watch.pause();
    // The connection is dropped only if the client does not read why its watch ends, either.
    Duration untilDropped = Duration.ofMillis(2 * unreadTimeoutMillis);
    unreadAnswers.sending(
        request, watch.caller().client(), bytes + TOLD_BYTES * told.size(), sent, untilDropped);
    long timer = vertx.setTimer(unreadTimeoutMillis, _ -> cutOff());
    sent.onSuccess(
        _ -> {
          if (vertx.cancelTimer(timer) && !isEnded) {
            isPaused = false;
            watch();
          }
        });
  }

  /// Tells the client why its watch ends. If it does not read that either, the connection is
  /// closed.
  private void cutOff() {
    if (isEnded) {
      return;
    }
    long timer = vertx.setTimer(unreadTimeoutMillis, _ -> response.reset());
    String detail =
        "The client left events unread for %d ms (trefoil.limits.slow-watcher)."
            .formatted(unreadTimeoutMillis);
    answers
        .document(Problem.of(ProblemKind.ANSWER_NOT_READ, detail))
        .subscribe()
        .with(
            json ->
                response
                    .write(EventText.end(json))
                    .onSuccess(_ -> response.end())
                    .onComplete(_ -> vertx.cancelTimer(timer)));
  }

  private void beat() {
    if (!isPaused && !isEnded) {
      response.write(EventText.ALIVE);
    }
  }

  /// Tells the client why its watch ends.
  private void fail(Problem problem) {
    watch.pause();
    answers
        .document(problem)
        .subscribe()
        .with(
            json -> {
              if (!isEnded) {
                response.end(EventText.end(json));
              }
            });
  }
}
