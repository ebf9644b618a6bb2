package io.trefoil.api.kv;

import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Version;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.service.problem.Problem;
import io.trefoil.service.problem.ProblemException;
import java.util.List;
import java.util.Optional;

/// What a client is told about one operation of a batch or a transaction. [BatchWriter] writes it.
sealed interface OperationResult {

  /// A read has found a value.
  record Read(Record record) implements OperationResult {}

  /// The condition of a check holds.
  ///
  /// @param version empty if the key has no value
  record Checked(Optional<Version> version) implements OperationResult {}

  /// A change was done.
  record Written(WriteAnswers change, Outcome.Done done) implements OperationResult {}

  /// The operation was refused or not done, or its outcome is unknown.
  record Failed(Problem problem) implements OperationResult {}

  static OperationResult of(Request request, Outcome outcome) {
    try {
      if (request.operation() instanceof Operation.Check
          && outcome instanceof Outcome.Found(var found, _)) {
        return new Checked(found.map(Record::version));
      }
      if (request.operation() instanceof Operation.Get || outcome instanceof Outcome.Found) {
        return new Read(ReadAnswers.record(outcome));
      }
      var change = new WriteAnswers(request);
      return new Written(change, change.done(outcome));
    } catch (ProblemException failure) {
      return new Failed(failure.problem());
    }
  }

  /// The replicas that it names.
  default List<NodeId> missing() {
    return this instanceof Failed(Problem problem) ? problem.missing() : List.of();
  }
}
