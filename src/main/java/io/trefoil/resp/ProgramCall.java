package io.trefoil.resp;

import io.smallrye.mutiny.Uni;
import io.trefoil.core.model.ChangeResult;
import io.trefoil.core.model.HiddenKeys;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Value;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Consistency;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.redis.Bytes;
import io.trefoil.redis.CommandException;
import io.trefoil.redis.KeyName;
import io.trefoil.redis.Keyspace;
import io.trefoil.redis.Reply;
import io.trefoil.redis.WorkBudget;
import io.trefoil.redis.program.Program;
import io.trefoil.redis.program.ProgramAnswer;
import io.trefoil.redis.program.ProgramCodec;
import io.trefoil.redis.program.ProgramTransaction;
import io.trefoil.redis.program.WatchedState;
import io.trefoil.runtime.access.Need;
import io.trefoil.runtime.access.Role;
import io.trefoil.service.problem.OutcomeProblems;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongFunction;

/// Runs commands atomically, as the cheapest operation that can do that:
/// - On one key, it is a read if all commands only read, and a put for a lone plain SET.
/// - Otherwise, on one key, it is a call at the key's proposer. If the commands turn out to need
///   another key, they have had no effect, and run again with it.
/// - On several keys, it is a transaction.
public final class ProgramCall {
  /// So many bytes of replies are made from one read of a pipeline, roughly.
  private static final int READ_BYTES = 256 << 10;

  /// The most work of a read on the event loop, beside two copies of its value.
  private static final long QUICK_WORK = 500_000;

  private static final ProgramAnswer WRITTEN =
      new ProgramAnswer.Replies(
          List.of(new Reply.Encoded(Bytes.of("+OK\r\n"))), List.of(), List.of());

  private final Session session;
  private final List<List<Bytes>> words;
  private final Map<Key, WatchedState> watched;
  private final SequencedMap<Key, Bytes> keys = new LinkedHashMap<>(2);
  private final int valueBytes;
  private boolean writes;
  private boolean hasScript;

  /// Whether these are several commands of a pipeline, which need not take effect together.
  private boolean areNeighbours;

  ProgramCall(Session session, List<AllowedCommand> commands, Map<Key, WatchedState> watched) {
    this.session = session;
    this.watched = watched;
    this.words = new ArrayList<>(commands.size());
    this.valueBytes = session.settings().limits().valueBytes();
    for (AllowedCommand each : commands) {
      words.add(each.words());
      keys.putAll(each.keys());
      writes |= each.spec().writes();
      hasScript |= each.isScript();
    }
  }

  /// Runs one command, or neighbours in a pipeline, and sends what they publish. If they only read
  /// a large value, only the first ones get replies.
  public static Uni<List<Reply.Encoded>> neighbours(
      Session session, List<AllowedCommand> commands) {
    var call = new ProgramCall(session, commands, Map.of());
    call.areNeighbours = commands.size() > 1;
    return call.run()
        .map(Optional::orElseThrow)
        .chain(
            answer ->
                answer.publications().isEmpty()
                    ? Uni.createFrom().item(answer.replies())
                    : session.publish(answer.publications()).replaceWith(answer.replies()));
  }

  /// Runs the commands. The result is empty if a watched key has changed.
  Uni<Optional<ProgramAnswer.Replies>> run() {
    if (!hasScript) {
      return begin();
    }
    session.caller().require(Need.of(Role.SCRIPTER));
    // EVALSHA has become much longer than what its client sent, and has memory for.
    long bytes = words.stream().flatMap(List::stream).mapToLong(Bytes::length).sum();
    requireFits(bytes);
    return session
        .keys()
        .upload(
            session.caller(),
            hold -> Uni.createFrom().voidItem().invoke(() -> hold.grow(bytes)).chain(this::begin));
  }

  /// Refuses commands with scripts that have this many bytes, if that is too much for one call.
  static void requireFits(long bytes) {
    if (bytes > Operation.Call.MAX_BYTES) {
      throw OutcomeProblems.invalid(ChangeResult.Cause.PROGRAM_TOO_LARGE);
    }
  }

  private Uni<Optional<ProgramAnswer.Replies>> begin() {
    if (keys.size() > 1 || !keys.keySet().containsAll(watched.keySet())) {
      return transact();
    }
    if (keys.isEmpty()) {
      return words.isEmpty()
          ? answered(new ProgramAnswer.Replies(List.of(), List.of(), List.of()))
          : withoutKey();
    }
    WatchedState seen = watched.get(keys.firstEntry().getKey());
    if (seen == null) {
      return onOneKey(new Condition.Always());
    }
    return seen.hasValue()
        ? onOneKey(new Condition.VersionIn(List.of(seen.version())))
        : transact();
  }

  private Uni<Optional<ProgramAnswer.Replies>> transact() {
    var transaction =
        new ProgramTransaction(
            program(words.size()),
            keys.keySet(),
            watched,
            new CallerKeys(session.caller()),
            areNeighbours);
    return session
        .keys()
        .transactCommands(session.caller(), session.request(transaction), words.size())
        .chain(this::ended);
  }

  /// Runs a script that names no key as a call on a hidden key, which is never written. That way
  /// the script gets the cluster's time, and the same limits and slow lane as any other call. Calls
  /// on one key wait for each other, so each client has its own hidden key.
  private Uni<Optional<ProgramAnswer.Replies>> withoutKey() {
    var call =
        new Operation.Call(
            HiddenKeys.of("scripts/none/" + session.client().hashCode()),
            ProgramCodec.encode(program(words.size()), Optional.empty()),
            new Condition.Always());
    return session
        .keys()
        .executeHidden(session.caller(), session.request(call))
        .chain(outcome -> ended(OutcomeProblems.definite(outcome, false)));
  }

  private Uni<Optional<ProgramAnswer.Replies>> onOneKey(Condition condition) {
    Key key = keys.firstEntry().getKey();
    if (!writes && !hasScript) {
      return execute(new Operation.Get(key, Consistency.LINEARIZABLE))
          .chain(
              outcome -> read((Outcome.Found) OutcomeProblems.definite(outcome, false), condition));
    }
    Operation change =
        isPlainSet()
            ? new Operation.Put(key, Value.of(words.getFirst().getLast().array()), condition)
            : new Operation.Call(
                key, ProgramCodec.encode(program(words.size()), name()), condition);
    return execute(change).chain(this::ended);
  }

  private boolean isPlainSet() {
    List<Bytes> first = words.getFirst();
    return words.size() == 1
        && first.size() == 3
        && first.getFirst().is("SET")
        && first.getLast().length() <= valueBytes;
  }

  private Uni<Outcome> execute(Operation operation) {
    return session
        .keys()
        .executeCommands(session.caller(), session.request(operation), words.size(), writes);
  }

  private Uni<Optional<ProgramAnswer.Replies>> read(Outcome.Found found, Condition condition) {
    if (!condition.holdsFor(found.record(), found.wallMillis())) {
      return Uni.createFrom().item(Optional.empty());
    }
    Program program =
        program(
            areNeighbours
                ? Math.clamp(READ_BYTES / (found.foundBytes() + 1), 1, words.size())
                : words.size());
    LongFunction<Program.Result> run =
        maxWork -> program.runOn(name(), found.record(), found.wallMillis(), maxWork);
    long quick = QUICK_WORK + 2L * found.foundBytes();
    Program.Result tried = run.apply(quick);
    return tried.work() <= quick
        ? answered(tried.answer())
        : session
            .compute(found.foundBytes(), () -> run.apply(WorkBudget.MAX_WORK).answer())
            .chain(this::answered);
  }

  private Uni<Optional<ProgramAnswer.Replies>> ended(Outcome outcome) {
    return switch (OutcomeProblems.definite(outcome, writes)) {
      case Outcome.Unchanged(Value reply) -> answered(ProgramCodec.answer(reply));
      case Outcome.Done done -> answered(done.reply().map(ProgramCodec::answer).orElse(WRITTEN));
      case Outcome.Refused _ -> Uni.createFrom().item(Optional.empty());
      case Outcome other -> throw new IllegalStateException("A program ended as " + other);
    };
  }

  private Uni<Optional<ProgramAnswer.Replies>> answered(ProgramAnswer answer) {
    return switch (answer) {
      case ProgramAnswer.Replies replies -> {
        SizeReports.answered(session, replies);
        yield Uni.createFrom().item(Optional.of(replies));
      }
      case ProgramAnswer.Failed(String error) -> throw new CommandException(error);
      case ProgramAnswer.NeedsKey(KeyName missing) -> {
        // With other keys, the transaction finds this one again, or whichever the commands need by
        // then.
        if (keys.isEmpty()) {
          keys.put(new CallerKeys(session.caller()).locate(missing, false), missing.name());
        }
        yield transact();
      }
    };
  }

  private Optional<Bytes> name() {
    return Optional.of(keys.firstEntry().getValue());
  }

  private Program program(int count) {
    List<Bytes> channels = hasScript ? new CallerKeys(session.caller()).channels() : List.of();
    return new Program(
        words.subList(0, count),
        new Keyspace.Context(
            session.database(),
            session.protocol(),
            ThreadLocalRandom.current().nextLong(),
            valueBytes,
            channels));
  }
}
