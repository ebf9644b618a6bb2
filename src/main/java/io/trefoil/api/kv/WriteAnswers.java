package io.trefoil.api.kv;

import io.netty.util.AsciiString;
import io.trefoil.api.http.EntityTags;
import io.trefoil.api.http.KeyEncoding;
import io.trefoil.core.model.Version;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.service.problem.OutcomeProblems;
import io.trefoil.service.problem.Problem;
import io.trefoil.service.problem.ProblemException;
import io.trefoil.service.problem.ProblemKind;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import java.util.Optional;

/// Makes the answer to a POST, PUT or DELETE, alone or in a batch: the new version, or a problem.
record WriteAnswers(Request request) {

  /// The header that says how many replicas had the write on disk at the time of the answer.
  static final AsciiString ACKNOWLEDGEMENTS = AsciiString.cached("Trefoil-Acknowledgements");

  /// The header with a number that rises with each write of the key.
  private static final AsciiString FENCING_TOKEN = AsciiString.cached("Trefoil-Fencing-Token");

  /// Sets the status and the headers, and returns the body: the new number after an addition.
  ///
  /// @throws ProblemException unless it was done
  Buffer of(Outcome outcome, HttpServerResponse response) {
    Outcome.Done done = done(outcome);
    Operation operation = request.operation();
    response.setStatusCode(status());
    if (hasLocation()) {
      response.putHeader(
          HttpHeaders.LOCATION, KeyEncoding.write(operation.key(), KeyValueRoute.ROOT));
    }
    if (!(operation instanceof Operation.Delete)) {
      response.putHeader(HttpHeaders.ETAG, EntityTags.write(done.version()));
      response.putHeader(FENCING_TOKEN, Long.toString(done.version().fencingToken()));
    }
    response.putHeader(ACKNOWLEDGEMENTS, Integer.toString(done.acknowledgements()));
    if (operation instanceof Operation.Add) {
      response.putHeader(HttpHeaders.CONTENT_TYPE, MediaType.TEXT_PLAIN);
      return Buffer.buffer(done.reply().orElseThrow().bytes());
    }
    return Buffer.buffer(0);
  }

  /// Whether the answer says where the new key is.
  boolean hasLocation() {
    return creates() && !request.namesCondition();
  }

  private boolean creates() {
    return request.operation() instanceof Operation.Put put
        && put.condition() instanceof Condition.Absent;
  }

  int status() {
    if (request.operation() instanceof Operation.Add) {
      return 200;
    }
    return creates() ? 201 : 204;
  }

  /// @throws ProblemException unless it was done
  Outcome.Done done(Outcome outcome) {
    return switch (outcome) {
      case Outcome.Done done -> done;
      case Outcome.Refused(Optional<Version> current) ->
          throw new ProblemException(refusal(current.isPresent()).current(current));
      case Outcome.Invalid(var cause) -> throw OutcomeProblems.invalid(cause);
      case Outcome.NotDone(var reason) -> throw OutcomeProblems.notDone(reason);
      case Outcome.Unknown(var reason) -> throw OutcomeProblems.unknown(reason);
      case Outcome.Found _,
          Outcome.Unchanged _,
          Outcome.Inspected _,
          Outcome.Transacted _,
          Outcome.Listed _,
          Outcome.OfStore _ ->
          throw new IllegalStateException("A write ended as only a read can: " + outcome);
    };
  }

  /// A request that names no condition has that of its method: a POST creates, others need a value.
  private Problem refusal(boolean hasValue) {
    if (request.namesCondition()) {
      return Problem.of(
          ProblemKind.PRECONDITION_FAILED,
          hasValue
              ? "The key has a value that the condition does not allow; it was not changed."
              : "The key has no value, but the condition requires one.");
    }
    return creates()
        ? Problem.of(ProblemKind.ALREADY_EXISTS, "The key already has a value; it was not changed.")
        : Problem.of(ProblemKind.NOT_FOUND, "The key has no value; nothing was changed.");
  }
}
