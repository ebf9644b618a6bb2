package io.trefoil.api.kv;

import io.netty.handler.codec.DateFormatter;
import io.trefoil.api.http.Conditions;
import io.trefoil.api.http.EntityTags;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Value;
import io.trefoil.core.operation.Consistency;
import io.trefoil.core.operation.Outcome;
import io.trefoil.service.problem.OutcomeProblems;
import io.trefoil.service.problem.Problem;
import io.trefoil.service.problem.ProblemException;
import io.trefoil.service.problem.ProblemKind;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import jakarta.ws.rs.core.HttpHeaders;
import java.util.Date;
import java.util.Optional;

/// Makes the answer to one GET or HEAD: 200 with the value, 304 if the reader already has it, or a
/// problem.
///
/// @param http the request
/// @param consistency the consistency that the reader asked for
/// @param known the versions that the reader already has
record ReadAnswers(HttpServerRequest http, Consistency consistency, Optional<EntityTags> known) {

  /// The header of an answer that may be stale.
  static final String CONSISTENCY = "Trefoil-Consistency";

  /// When the value expires, as in RFC 3339.
  private static final String EXPIRES = "Trefoil-Expires";

  /// The record that a read found.
  ///
  /// @throws ProblemException if there is no value
  static Record record(Outcome outcome) {
    return switch (outcome) {
      case Outcome.Found(Optional<Record> found, _) ->
          found.filter(record -> record.value().isPresent()).orElseThrow(ReadAnswers::notFound);
      case Outcome.NotDone(var reason) -> throw OutcomeProblems.notDone(reason);
      case Outcome.Unknown(var reason) -> throw OutcomeProblems.readFailed(reason);
      case Outcome.Done _,
          Outcome.Refused _,
          Outcome.Unchanged _,
          Outcome.Invalid _,
          Outcome.Inspected _,
          Outcome.Transacted _,
          Outcome.Listed _,
          Outcome.OfStore _ ->
          throw new IllegalStateException("A read ended as only a write can: " + outcome);
    };
  }

  /// Sets the status and the headers, and returns the body.
  ///
  /// @throws ProblemException if there is no value to send
  Buffer of(Outcome outcome) {
    if (consistency == Consistency.ONE && outcome instanceof Outcome.Found) {
      http.response().putHeader(CONSISTENCY, "one");
    }
    Record record = record(outcome);
    addVersion(record);
    if (Conditions.isKnown(known, record)) {
      http.response().setStatusCode(304);
      return Buffer.buffer(0);
    }
    Value value = record.value().orElseThrow();
    http.response()
        .putHeader(HttpHeaders.CONTENT_TYPE, value.contentType())
        .putHeader(HttpHeaders.CONTENT_LENGTH, Integer.toString(value.bytes().length));
    return http.method() == HttpMethod.HEAD ? Buffer.buffer(0) : Buffer.buffer(value.bytes());
  }

  private void addVersion(Record record) {
    HttpServerResponse response = http.response();
    response.putHeader(HttpHeaders.ETAG, EntityTags.write(record.version()));
    response.putHeader(
        HttpHeaders.LAST_MODIFIED, DateFormatter.format(new Date(record.version().millis())));
    if (record.expiresAtMillis() != 0) {
      response.putHeader(EXPIRES, ValueJson.expiryText(record.expiresAtMillis()));
    }
  }

  private static ProblemException notFound() {
    return new ProblemException(Problem.of(ProblemKind.NOT_FOUND, "The key has no value."));
  }
}
