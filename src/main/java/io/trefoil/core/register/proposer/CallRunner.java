package io.trefoil.core.register.proposer;

import io.trefoil.core.machine.Now;
import io.trefoil.core.model.ChangeResult.Cause;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Value;
import io.trefoil.core.operation.Interpreter;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Operation.Update;
import io.trefoil.core.ring.ReplicaSet;
import java.util.Optional;

/// Runs the programs of one round, within the work that the [SlowLane] allows. What a program does
/// is known only afterwards. So the limits that other changes meet before they begin are applied
/// here.
final class CallRunner {

  /// One run counts for no more, whatever the interpreter says.
  private static final long MAX_WORK = 1_000_000_000;

  private static final long EARLIEST_MILLIS = 1;

  private final ProposerContext context;
  private final ReplicaSet voters;
  private final Now now;
  private final long mostWork;
  private long work;
  private long longWork;

  CallRunner(ProposerContext context, ReplicaSet voters, boolean mayRunLong, Now now) {
    this.context = context;
    this.voters = voters;
    this.now = now;
    this.mostWork = mayRunLong ? Long.MAX_VALUE : SlowLane.QUICK_WORK;
  }

  /// The work of the programs that were not quick.
  long longWork() {
    return longWork;
  }

  /// What a call does to a record; empty if it needs more work than this round has left.
  ///
  /// A node that cannot tell the time runs it for two times, and refuses it if that matters (!).
  Optional<Update> run(Operation.Call call, Optional<Record> current, int mostReplyBytes) {
    if (work >= SlowLane.SLICE_WORK) {
      return Optional.empty();
    }
    Optional<Update> update = runAt(context.clock().wallMillis(now), call, current);
    if (update.isPresent()
        && context.trips().lacksTime(now)
        && !update.equals(runAt(EARLIEST_MILLIS, call, current))) {
      return Optional.of(new Update.Impossible(Cause.TIME_UNKNOWN));
    }
    return update.map(made -> limited(made, mostReplyBytes));
  }

  private Optional<Update> runAt(long wallMillis, Operation.Call call, Optional<Record> current) {
    Interpreter.Execution run;
    try {
      run = context.interpreter().run(call.program(), current, wallMillis, mostWork);
    } catch (RuntimeException | StackOverflowError | LinkageError _) {
      run =
          new Interpreter.Execution(
              new Update.Impossible(Cause.PROGRAM_FAILED), SlowLane.QUICK_WORK);
    }
    if (run.work() > mostWork) {
      return Optional.empty();
    }
    long counted = Math.clamp(run.work(), 0, MAX_WORK);
    work += counted;
    longWork += counted > SlowLane.QUICK_WORK ? counted : 0;
    return Optional.of(withoutExpired(run.update(), current, wallMillis));
  }

  /// A value that has expired already is a deletion, and to delete nothing changes nothing.
  private static Update withoutExpired(Update update, Optional<Record> current, long wallMillis) {
    if (update instanceof Update.To(var value, long expiresAtMillis, var reply)
        && (value.isEmpty() || expiresAtMillis != 0 && expiresAtMillis <= wallMillis)) {
      return current.isEmpty() && reply.isPresent()
          ? new Update.Keep(reply.get())
          : new Update.To(Optional.empty(), 0, reply);
    }
    return update;
  }

  private Update limited(Update update, int mostReplyBytes) {
    if (update.replyBytes() > mostReplyBytes) {
      return new Update.Impossible(Cause.REPLY_TOO_LARGE);
    }
    if (update instanceof Update.To(var value, _, _) && value.isPresent()) {
      if (value.get().bytes().length > Value.MAX_BYTES) {
        return new Update.Impossible(Cause.TOO_LARGE);
      }
      if (!context.trips().live().tooManyFull(voters).isEmpty()) {
        return new Update.Impossible(Cause.DISK_FULL);
      }
    }
    return update;
  }
}
