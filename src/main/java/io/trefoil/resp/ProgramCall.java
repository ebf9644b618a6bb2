package io.trefoil.resp;

import io.smallrye.mutiny.Uni;
import io.trefoil.core.model.ChangeResult;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Value;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Consistency;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.redis.Bytes;
import io.trefoil.redis.CommandException;
import io.trefoil.redis.Reply;
import io.trefoil.redis.program.Program;
import io.trefoil.runtime.access.Need;
import io.trefoil.runtime.access.Role;
import io.trefoil.service.problem.OutcomeProblems;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;

/// Commands on one key as one operation: a read if all of them only read, a blind write for a lone
/// plain SET, and otherwise a call at the key's proposer. Scripts always run there, because it
/// shares its time between them and other work.
public final class ProgramCall {

  /// So many bytes of replies are made from one read of a pipeline, roughly.
  private static final int READ_BYTES = 256 << 10;

  /// The most work of a read on the event loop, beside two copies of its value.
  private static final long QUICK_WORK = 500_000;

  private static final List<Reply> WRITTEN = List.of(new Reply.Encoded(Bytes.of("+OK\r\n")));

  private final Session session;
  private final List<AllowedCommand> commands;
  private final List<List<Bytes>> words;
  private final int valueBytes;
  private boolean writes;
  private boolean hasScript;

  /// A call of at least one command. All have the same key.
  public ProgramCall(Session session, List<AllowedCommand> commands) {
    this.session = session;
    this.commands = commands;
    this.words = new ArrayList<>(commands.size());
    this.valueBytes = session.settings().limits().valueBytes();
    for (AllowedCommand each : commands) {
      words.add(each.command().words());
      writes |= each.writes();
      hasScript |= each.isScript();
    }
  }

  /// Runs all commands, and gives a reply for each; none if the condition does not hold.
  Uni<List<Reply>> whole(Condition condition) {
    return run(condition, false);
  }

  /// Runs neighbours in a pipeline. If they only read a large value, only the first ones get
  /// replies.
  public Uni<List<Reply>> neighbours() {
    return run(new Condition.Always(), true);
  }

  private Uni<List<Reply>> run(Condition condition, boolean mayLeaveSome) {
    Key key = commands.getFirst().key();
    if (!writes && !hasScript) {
      return execute(
          new Operation.Get(key, Consistency.LINEARIZABLE),
          outcome -> read((Outcome.Found) outcome, condition, mayLeaveSome));
    }
    if (isPlainSet()) {
      Value value = Value.of(words.getFirst().getLast().array());
      return execute(new Operation.Put(key, value, condition), _ -> Uni.createFrom().item(WRITTEN));
    }
    if (hasScript) {
      session.caller().require(Need.of(Role.SCRIPTER));
    }
    // EVALSHA has become much longer than what its client sent, and has memory for.
    if (hasScript
        && words.stream().flatMap(List::stream).mapToLong(Bytes::length).sum()
            > Operation.Call.MAX_BYTES) {
      throw OutcomeProblems.invalid(ChangeResult.Cause.PROGRAM_TOO_LARGE);
    }
    Program program = program(words.size());
    return execute(
        new Operation.Call(key, program.encode(), condition),
        outcome -> Uni.createFrom().item(checked(program.unpack(replyOf(outcome).bytes()))));
  }

  private boolean isPlainSet() {
    return words.size() == 1
        && commands.getFirst().spec().name().equals("SET")
        && words.getFirst().size() == 3
        && words.getFirst().getLast().length() <= valueBytes;
  }

  private Uni<List<Reply>> execute(
      Operation operation, Function<Outcome, Uni<List<Reply>>> replies) {
    return session
        .keys()
        .executeCommands(session.caller(), session.request(operation), words.size(), writes)
        .chain(
            outcome ->
                outcome instanceof Outcome.Refused
                    ? Uni.createFrom().item(List.<Reply>of())
                    : replies.apply(OutcomeProblems.definite(outcome, writes)));
  }

  private Uni<List<Reply>> read(Outcome.Found found, Condition condition, boolean mayLeaveSome) {
    if (!condition.holdsFor(found.record(), found.wallMillis())) {
      return Uni.createFrom().item(List.of());
    }
    int count =
        mayLeaveSome
            ? Math.clamp(READ_BYTES / (found.foundBytes() + 1), 1, words.size())
            : words.size();
    Program program = program(count);
    long quick = QUICK_WORK + 2L * found.foundBytes();
    Program.Result tried = program.run(found.record(), found.wallMillis(), quick);
    return tried.work() <= quick
        ? Uni.createFrom().item(checked(tried.replies()))
        : session.compute(
            found.foundBytes(),
            () -> checked(program.run(found.record(), found.wallMillis()).replies()));
  }

  private Program program(int count) {
    return new Program(
        commands.getFirst().command().key(),
        words.subList(0, count),
        session.protocol(),
        ThreadLocalRandom.current().nextLong(),
        valueBytes);
  }

  private static Value replyOf(Outcome outcome) {
    return outcome instanceof Outcome.Unchanged(Value reply)
        ? reply
        : ((Outcome.Done) outcome).reply().orElseThrow();
  }

  /// A program that fails as a whole has written nothing.
  private static List<Reply> checked(List<Reply.Encoded> replies) {
    if (replies.getFirst() == Program.REPLIES_TOO_LARGE) {
      throw new CommandException(replies.getFirst().line());
    }
    return Collections.unmodifiableList(replies);
  }
}
