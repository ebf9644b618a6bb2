package io.trefoil.core.register.proposer;

import io.trefoil.core.model.ChangeResult.Cause;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Value;
import io.trefoil.core.operation.Interpreter;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Operation.Update;
import io.trefoil.core.register.protocol.RegisterTurn;
import io.trefoil.core.ring.ReplicaSet;
import java.util.Optional;

/// Runs the programs of the calls in one round, within the work that the [SlowLane] allows.
///
/// Other changes are checked for their size and for disk space before they begin. What a program
/// writes is known only after it has run, so the same checks are applied to its result here.
final class CallRunner {

  /// One run counts as at most this much work, so that an absurd estimate cannot close the slow
  /// lane for long.
  private static final long MAX_WORK = 1_000_000_000;

  private static final long EARLIEST_MILLIS = 1;

  private final ProposerContext context;
  private final ReplicaSet voters;
  private final RegisterTurn turn;
  private final long maxWork;
  private long work;
  private long longWork;

  CallRunner(ProposerContext context, ReplicaSet voters, boolean mayRunLong, RegisterTurn turn) {
    this.context = context;
    this.voters = voters;
    this.turn = turn;
    this.maxWork = mayRunLong ? Long.MAX_VALUE : SlowLane.QUICK_WORK;
  }

  /// The total work of the programs that needed more than [SlowLane#QUICK_WORK].
  long longWork() {
    return longWork;
  }

  /// Runs a call's program on the key's current record. Returns empty if the program needs more
  /// work than this round allows; the call must then wait for a later round.
  ///
  /// If this node does not know the cluster's time, a program that uses the time could store a
  /// wrong expiry. So the program runs a second time, with a time in 1970, and the call is refused
  /// if the two results differ (`CallsTest.withoutTheTimeOnlyCallsThatDoNotDependOnItAreDone`).
  Optional<Update> run(Operation.Call call, Optional<Record> current, int maxReplyBytes) {
    if (work >= SlowLane.SLICE_WORK) {
      return Optional.empty();
    }
    Optional<Update> update = runAt(context.clock().wallMillis(turn.now()), call, current);
    if (update.isPresent()
        && context.trips().lacksTime(turn.now())
        && !update.equals(runAt(EARLIEST_MILLIS, call, current))) {
      return Optional.of(new Update.Impossible(Cause.TIME_UNKNOWN));
    }
    return update.map(made -> limited(made, current, maxReplyBytes));
  }

  private Optional<Update> runAt(long wallMillis, Operation.Call call, Optional<Record> current) {
    Interpreter.Execution run;
    try {
      run = context.interpreter().run(call.program(), current, wallMillis, maxWork);
    } catch (RuntimeException | StackOverflowError | LinkageError defect) {
      turn.programFailed(defect);
      run =
          new Interpreter.Execution(
              new Update.Impossible(Cause.PROGRAM_FAILED), SlowLane.QUICK_WORK);
    }
    if (run.work() > maxWork) {
      return Optional.empty();
    }
    long counted = Math.clamp(run.work(), 0, MAX_WORK);
    work += counted;
    longWork += counted > SlowLane.QUICK_WORK ? counted : 0;
    return Optional.of(withoutExpired(run.update(), wallMillis));
  }

  /// Turns the write of a value that has already expired into a deletion. A key that a program has
  /// created and deleted gets a new tombstone too, because WATCH must notice that.
  private static Update withoutExpired(Update update, long wallMillis) {
    return update instanceof Update.To(_, long expiresAtMillis, var reply)
            && expiresAtMillis != 0
            && expiresAtMillis <= wallMillis
        ? new Update.To(Optional.empty(), 0, reply)
        : update;
  }

  /// The same update, unless it exceeds a limit, or needs disk space that too few voters have.
  Update limited(Update update, Optional<Record> current, int maxReplyBytes) {
    if (update.replyBytes() > maxReplyBytes) {
      return new Update.Impossible(Cause.REPLY_TOO_LARGE);
    }
    if (update instanceof Update.To(var value, long expiry, _) && value.isPresent()) {
      if (value.get().bytes().length > Value.MAX_BYTES) {
        return new Update.Impossible(Cause.TOO_LARGE);
      }
      if (!context.trips().live().tooManyFull(voters).isEmpty()
          && current.filter(before -> before.isFreedBy(value, expiry)).isEmpty()) {
        return new Update.Impossible(Cause.DISK_FULL);
      }
    }
    return update;
  }
}
