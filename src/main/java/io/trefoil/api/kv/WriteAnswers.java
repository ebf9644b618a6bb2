package io.trefoil.api.kv;

import io.trefoil.api.http.EntityTags;
import io.trefoil.api.http.KeyEncoding;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Version;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Outcome;
import io.trefoil.service.problem.OutcomeProblems;
import io.trefoil.service.problem.Problem;
import io.trefoil.service.problem.ProblemException;
import io.trefoil.service.problem.ProblemKind;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import java.util.Optional;
import java.util.function.Function;

/// Makes the answer to a POST, PUT or DELETE: the new version, or a problem. Each method sets the
/// status and the headers, and returns the body.
record WriteAnswers(HttpServerResponse response) {

  /// The header that says how many replicas had the write on disk at the time of the answer.
  static final String ACKNOWLEDGEMENTS = "Trefoil-Acknowledgements";

  /// The header with a number that rises with each write of the key.
  private static final String FENCING_TOKEN = "Trefoil-Fencing-Token";

  /// The answer to a create by POST.
  ///
  /// @throws ProblemException unless it was done
  Buffer ofPost(Key key, Outcome outcome) {
    Outcome.Done done = created(outcome);
    response.putHeader(HttpHeaders.LOCATION, KeyEncoding.write(key, KeyValueRoute.ROOT));
    return withVersion(201, done);
  }

  /// The answer to a PUT.
  ///
  /// @param condition the condition in its headers
  /// @throws ProblemException unless it was done
  Buffer ofPut(Condition condition, Outcome outcome) {
    boolean creates = condition instanceof Condition.Absent;
    return withVersion(creates ? 201 : 204, written(outcome));
  }

  /// The answer to a DELETE.
  ///
  /// @param conditional whether the headers have a condition
  /// @throws ProblemException unless it was done
  Buffer ofDelete(boolean conditional, Outcome outcome) {
    return withoutBody(204, changed(conditional, outcome));
  }

  /// The answer to an addition: the new number.
  ///
  /// @throws ProblemException unless it was done
  Buffer ofAddition(Outcome outcome) {
    Outcome.Done done = written(outcome);
    withVersion(200, done);
    response.putHeader(HttpHeaders.CONTENT_TYPE, MediaType.TEXT_PLAIN);
    return Buffer.buffer(done.reply().orElseThrow().bytes());
  }

  /// The answer to a change of the expiry.
  ///
  /// @param conditional whether the headers have a condition
  /// @throws ProblemException unless it was done
  Buffer ofExpiry(boolean conditional, Outcome outcome) {
    return withVersion(204, changed(conditional, outcome));
  }

  /// How a create by POST was done.
  ///
  /// @throws ProblemException unless it was done
  static Outcome.Done created(Outcome outcome) {
    return done(outcome, WriteAnswers::exists);
  }

  /// How a PUT or an addition was done.
  ///
  /// @throws ProblemException unless it was done
  static Outcome.Done written(Outcome outcome) {
    return done(outcome, WriteAnswers::preconditionFailed);
  }

  /// How a change that needs a value was done: a DELETE, or a new expiry.
  ///
  /// @param conditional whether it had a condition
  /// @throws ProblemException unless it was done
  static Outcome.Done changed(boolean conditional, Outcome outcome) {
    return done(outcome, conditional ? WriteAnswers::preconditionFailed : WriteAnswers::notFound);
  }

  private static Outcome.Done done(Outcome outcome, Function<Optional<Version>, Problem> refused) {
    return switch (outcome) {
      case Outcome.Done done -> done;
      case Outcome.Refused(Optional<Version> current) ->
          throw new ProblemException(refused.apply(current).current(current));
      case Outcome.Invalid(var cause) -> throw OutcomeProblems.invalid(cause);
      case Outcome.NotDone(var reason) -> throw OutcomeProblems.notDone(reason);
      case Outcome.Unknown(var reason) -> throw OutcomeProblems.unknown(reason);
      case Outcome.Found _, Outcome.Unchanged _, Outcome.Inspected _ ->
          throw new IllegalStateException("A write ended as only a read can: " + outcome);
    };
  }

  private Buffer withVersion(int status, Outcome.Done done) {
    response.putHeader(HttpHeaders.ETAG, EntityTags.write(done.version()));
    response.putHeader(FENCING_TOKEN, Long.toString(done.version().fencingToken()));
    return withoutBody(status, done);
  }

  private Buffer withoutBody(int status, Outcome.Done done) {
    response.setStatusCode(status);
    response.putHeader(ACKNOWLEDGEMENTS, Integer.toString(done.acknowledgements()));
    return Buffer.buffer(0);
  }

  private static Problem exists(Optional<Version> current) {
    return Problem.of(
        ProblemKind.ALREADY_EXISTS, "The key already has a value; it was not changed.");
  }

  private static Problem preconditionFailed(Optional<Version> current) {
    return Problem.of(
        ProblemKind.PRECONDITION_FAILED,
        current.isPresent()
            ? "The key has a value that the condition does not allow; it was not changed."
            : "The key has no value, but the condition requires one.");
  }

  private static Problem notFound(Optional<Version> current) {
    return Problem.of(ProblemKind.NOT_FOUND, "The key has no value; nothing was changed.");
  }
}
