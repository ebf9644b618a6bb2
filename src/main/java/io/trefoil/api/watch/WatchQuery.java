package io.trefoil.api.watch;

import io.trefoil.api.http.QueryParameters;
import io.trefoil.api.http.RequestOptions;
import io.trefoil.api.http.RequestTarget;
import io.trefoil.api.http.Timeout;
import io.trefoil.core.model.table.WatchedKeys;
import io.trefoil.runtime.NodeFacade;
import io.trefoil.service.problem.ProblemException;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Optional;

/// What a client wants to watch, from the parameters and headers of its request.
///
/// @param position where the client is, as a node told it; empty to begin now
/// @param values whether changes come with the new value
/// @param waitMillis how long to wait for the first change, for a client that polls; empty for a
///   stream
record WatchQuery(
    WatchedKeys keys, Optional<String> position, boolean values, Optional<Long> waitMillis) {

  private static final String LAST_EVENT_ID = "Last-Event-ID";
  private static final String KEY = "key";
  private static final String PREFIX = "prefix";
  private static final String VALUES = "values";
  private static final String SINCE = "since";
  private static final String WAIT = "wait";
  private static final List<String> PARAMETERS = List.of(KEY, PREFIX, VALUES, SINCE, WAIT);

  /// Reads a request.
  ///
  /// @throws ProblemException naming the parameter that is wrong
  static WatchQuery of(RoutingContext context) {
    HttpServerRequest http = context.request();
    RequestOptions.of(http.headers());
    var parameters = QueryParameters.parse(RequestTarget.of(context).query(), PARAMETERS);
    return new WatchQuery(
        keysOf(parameters),
        positionOf(http, parameters),
        parameters.flag(VALUES),
        waitOf(parameters));
  }

  /// The media type of the answer.
  String mediaType() {
    return waitMillis.isPresent() ? "application/json" : "text/event-stream";
  }

  private static WatchedKeys keysOf(QueryParameters parameters) {
    boolean hasPrefix = parameters.values().containsKey(PREFIX);
    if (parameters.values().containsKey(KEY) == hasPrefix) {
      throw ProblemException.badRequest(
          hasPrefix
              ? "A watch takes only one of the query parameters key and prefix."
              : "A watch needs one of the parameters key and prefix; prefix= means all keys.");
    }
    if (!hasPrefix) {
      return new WatchedKeys.One(parameters.key(KEY).orElseThrow());
    }
    return new WatchedKeys.WithPrefix(parameters.prefix(PREFIX));
  }

  /// A browser that connects again sends the header.
  private static Optional<String> positionOf(HttpServerRequest http, QueryParameters parameters) {
    Optional<String> position =
        Optional.ofNullable(http.getHeader(LAST_EVENT_ID))
            .or(() -> parameters.word(SINCE))
            .filter(text -> !text.isEmpty());
    if (position.isPresent() && !NodeFacade.isWatchPosition(position.get())) {
      throw ProblemException.badRequest(
          "'%s' is not a position; send one that an earlier answer had, or none."
              .formatted(position.get()));
    }
    return position;
  }

  private static Optional<Long> waitOf(QueryParameters parameters) {
    return parameters.word(WAIT).map(text -> Timeout.parseMillis("The query parameter wait", text));
  }
}
