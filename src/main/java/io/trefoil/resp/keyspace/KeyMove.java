package io.trefoil.resp.keyspace;

import io.smallrye.mutiny.Uni;
import io.trefoil.core.model.HybridTimestamp;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Version;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Consistency;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.redis.CommandException;
import io.trefoil.resp.ErrorReplies;
import io.trefoil.service.problem.Problem;
import io.trefoil.service.problem.ProblemException;
import io.trefoil.service.problem.ProblemKind;
import java.util.List;
import java.util.function.Function;

/// Moves a value to a key that has none: it creates the target, then deletes the source by version.
/// If the source has changed meanwhile, it removes its copy and begins again. So no write is lost,
/// but for a moment, or after a failure, both keys have the value.
///
/// @param store executes a request; fails unless it was done or refused
record KeyMove(Function<Request, Uni<Outcome>> store, Key source, Key target) {

  private static final int ATTEMPTS = 5;
  private static final String COPIED = "The value was copied, and both keys may exist.";

  /// Whether the value was moved; false if the target has one.
  Uni<Boolean> run() {
    return attempt(1);
  }

  private Uni<Boolean> attempt(int number) {
    if (number > ATTEMPTS) {
      throw new CommandException("TRYAGAIN The key keeps changing. It was not renamed.");
    }
    return store
        .apply(Request.of(new Operation.Get(source, Consistency.LINEARIZABLE)))
        .chain(found -> move((Outcome.Found) found, number));
  }

  private Uni<Boolean> move(Outcome.Found found, int number) {
    Record record = found.record().orElseThrow(() -> new CommandException("ERR no such key"));
    if (source.equals(target)) {
      return Uni.createFrom().item(false);
    }
    long end = record.expiresAtMillis();
    long ttl = end == 0 ? 0 : Math.clamp(end - found.wallMillis(), 1, HybridTimestamp.LAST_MILLIS);
    var create = new Operation.Put(target, record.value().orElseThrow(), new Condition.Absent());
    return store
        .apply(Request.of(create).expiringAfter(ttl))
        .chain(
            outcome ->
                outcome instanceof Outcome.Done copy
                    ? finish(record.version(), copy.version(), number)
                    : Uni.createFrom().item(false));
  }

  private Uni<Boolean> finish(Version original, Version copy, int number) {
    return delete(source, original)
        .chain(
            outcome ->
                outcome instanceof Outcome.Done
                    ? Uni.createFrom().item(true)
                    : removeCopy(copy).chain(() -> attempt(number + 1)));
  }

  private Uni<Outcome> removeCopy(Version copy) {
    return delete(target, copy)
        .invoke(
            outcome -> {
              if (outcome instanceof Outcome.Refused(var current) && current.isPresent()) {
                throw new ProblemException(
                    Problem.of(
                        ProblemKind.OUTCOME_UNKNOWN, COPIED + " Other clients changed both."));
              }
            });
  }

  private Uni<Outcome> delete(Key key, Version version) {
    var delete = new Operation.Delete(key, new Condition.VersionIn(List.of(version)));
    return Uni.createFrom()
        .deferred(() -> store.apply(Request.of(delete)))
        .onFailure()
        .transform(failure -> ErrorReplies.partlyDone(COPIED, failure));
  }
}
