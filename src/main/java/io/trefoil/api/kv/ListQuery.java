package io.trefoil.api.kv;

import io.trefoil.api.http.Conditions;
import io.trefoil.api.http.QueryParameters;
import io.trefoil.api.http.RequestOptions;
import io.trefoil.api.http.RequestTarget;
import io.trefoil.core.model.table.KeyRange;
import io.trefoil.core.model.table.Level;
import io.trefoil.service.KeyCursor;
import io.trefoil.service.problem.ProblemException;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// What a client wants to have listed, from the parameters and headers of its request.
///
/// @param form how the keys are answered
record ListQuery(KeyCursor.Query keys, Form form) {

  /// The media type of [Form#LINES].
  static final String LINES_TYPE = "application/x-ndjson";

  /// How much a client likes a media type, from 0 to 1.
  private static final Pattern QUALITY = Pattern.compile(";q=([01](\\.[0-9]*)?)$");

  /// How many keys a page has if the client does not say.
  private static final int DEFAULT_LIMIT = 1_000;

  private static final String PREFIX = "prefix";
  private static final String DELIMITER = "delimiter";
  private static final String START = "start";
  private static final String END = "end";
  private static final String REVERSE = "reverse";
  private static final String AFTER = "after";
  private static final String LIMIT = "limit";
  private static final String VALUES = "values";
  private static final String COUNT = "count";
  private static final String PARTIAL = "partial";
  private static final List<String> PARAMETERS =
      List.of(PREFIX, DELIMITER, START, END, REVERSE, AFTER, LIMIT, VALUES, COUNT, PARTIAL);

  /// How keys are answered.
  enum Form {
    /// One page, as one JSON document.
    PAGE,
    /// All keys, one JSON document a line, as a stream.
    LINES,
    /// Only their number.
    COUNT
  }

  /// Reads a request.
  ///
  /// @param most the largest page
  /// @throws ProblemException naming the parameter that is wrong
  static ListQuery of(RoutingContext context, int most) {
    HttpServerRequest http = context.request();
    var parameters = QueryParameters.parse(RequestTarget.of(context).query(), PARAMETERS);
    Form form = formOf(http, parameters);
    if (Conditions.isIn(http.headers())) {
      throw ProblemException.badRequest("A listing has no condition.");
    }
    int limit = limitOf(parameters, form, most);
    return new ListQuery(
        new KeyCursor.Query(
            new Level(parameters.prefix(PREFIX), parameters.prefix(DELIMITER), rangeOf(parameters)),
            parameters.key(AFTER),
            limit,
            parameters.flag(VALUES) && form != Form.COUNT,
            RequestOptions.of(http.headers()).timeoutMillis(),
            parameters.flag(PARTIAL)),
        form);
  }

  private static KeyRange rangeOf(QueryParameters parameters) {
    try {
      return new KeyRange(parameters.key(START), parameters.key(END), parameters.flag(REVERSE));
    } catch (IllegalArgumentException invalid) {
      throw ProblemException.badRequest("The range is not valid: " + invalid.getMessage() + ".");
    }
  }

  /// Of two media types that a client likes equally, it gets the first.
  private static Form formOf(HttpServerRequest http, QueryParameters parameters) {
    if (parameters.flag(COUNT)) {
      return Form.COUNT;
    }
    String accept = String.join(",", http.headers().getAll(HttpHeaders.ACCEPT));
    boolean wantsLines =
        Arrays.stream(accept.toLowerCase(Locale.ROOT).split(","))
            .map(each -> each.replace(" ", ""))
            .filter(each -> each.startsWith(LINES_TYPE) || each.startsWith("application/json"))
            .filter(each -> quality(each) > 0)
            .reduce((best, each) -> quality(each) > quality(best) ? each : best)
            .filter(best -> best.startsWith(LINES_TYPE))
            .isPresent();
    return wantsLines ? Form.LINES : Form.PAGE;
  }

  private static double quality(String type) {
    Matcher quality = QUALITY.matcher(type);
    return quality.find() ? Double.parseDouble(quality.group(1)) : 1;
  }

  /// A stream and a number have no limit unless the client sets one.
  private static int limitOf(QueryParameters parameters, Form form, int most) {
    int unlimited = form == Form.PAGE ? most : Integer.MAX_VALUE;
    Optional<String> text = parameters.word(LIMIT);
    if (text.isEmpty()) {
      return form == Form.PAGE ? Math.min(DEFAULT_LIMIT, most) : unlimited;
    }
    boolean isNumber = text.get().matches("[0-9]{1,10}");
    long limit = isNumber ? Long.parseLong(text.get()) : 0;
    if (limit < 1 || limit > unlimited) {
      throw ProblemException.badRequest(
          "The query parameter limit is '%s'; it must be 1 to %d%s."
              .formatted(
                  text.get(), unlimited, form == Form.PAGE ? " (trefoil.limits.list-keys)" : ""));
    }
    return (int) limit;
  }
}
