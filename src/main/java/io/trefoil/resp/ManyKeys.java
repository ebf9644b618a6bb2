package io.trefoil.resp;

import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.trefoil.core.operation.Consistency;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.redis.Bytes;
import io.trefoil.redis.CommandException;
import io.trefoil.redis.Reply;
import io.trefoil.redis.ReplyEncoder;
import io.trefoil.redis.program.Program;
import io.trefoil.service.Budget;
import io.trefoil.service.problem.ProblemKind;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/// Runs a command that has too many keys or bytes for a transaction as one command for each key.
/// Each key has its own timeout, so the command lasts for as long as it makes progress. A deletion
/// is not atomic then. A read fails unless [ReadVersions] proves that it was, or the operator has
/// waived that.
public final class ManyKeys {
  private static final List<String> COMMANDS = List.of("DEL", "UNLINK", "EXISTS", "TOUCH", "MGET");
  private static final int KEYS_AT_ONCE = 64;
  private static final int RETRIES = 2;

  /// What comes before the value in the reply to an MGET of one key.
  private static final int ARRAY_HEAD_BYTES = "*1\r\n".length();

  private final Session session;
  private final List<Bytes> words;
  private final boolean writes;
  private final Budget.Hold memory;

  /// For MGET, the reply for each key. The other commands only count.
  private final Reply[] values;

  /// Null if the command need not be atomic.
  private final ReadVersions versions;

  private long count;
  private long bytes;

  private ManyKeys(Session session, List<Bytes> words) {
    this.session = session;
    this.words = words;
    this.writes = writes(words);
    this.values = new Reply[words.getFirst().is("MGET") ? words.size() - 1 : 0];
    this.versions =
        writes || session.settings().resp().keyByKeyReads() ? null : new ReadVersions(session);
    this.memory = session.memory().answers().open(session.client());
  }

  /// Whether a command has several keys, and can work on one after the other.
  public static boolean accepts(List<Bytes> words) {
    return words.size() > 2 && COMMANDS.contains(words.getFirst().upper());
  }

  /// Whether such a command deletes.
  public static boolean writes(List<Bytes> words) {
    return Program.COMMANDS.find(words.getFirst()).orElseThrow().writes();
  }

  /// Runs such a command: as a transaction if it is within the limits, and otherwise in parts.
  public static Uni<Reply> run(Session session, List<Bytes> words) {
    return Uni.createFrom()
        .deferred(() -> ProgramCall.neighbours(session, List.of(session.allow(words))))
        .<Reply>map(List::getFirst)
        .onFailure(failure -> ErrorReplies.is(failure, ProblemKind.VALUE_TOO_LARGE))
        .recoverWithUni(
            Uni.createFrom()
                .deferred(
                    () -> {
                      // A missing right or a bad key must not leave the command half done.
                      IntStream.range(1, words.size())
                          .forEach(index -> session.allow(part(words, index)));
                      return session.inParts(new ManyKeys(session, words).inParts());
                    }));
  }

  private static List<Bytes> part(List<Bytes> words, int index) {
    return List.of(words.getFirst(), words.get(index));
  }

  /// A failed part cancels the others. They refer to the command and its values until the node has
  /// answered them, so the command ends only then.
  private Uni<Reply> inParts() {
    return Multi.createFrom()
        .range(1, words.size())
        .onItem()
        .transformToUni(this::runPart)
        .merge(Math.min(KEYS_AT_ONCE, session.keys().burst()))
        .onItem()
        .ignoreAsUni()
        .onFailure()
        .call(session.caller()::idle)
        .call(() -> versions == null ? Uni.createFrom().voidItem() : versions.confirm())
        .<Reply>map(_ -> values.length == 0 ? Reply.of(count) : new Reply.Array(List.of(values)))
        .onFailure(_ -> writes)
        .transform(
            failure ->
                ErrorReplies.partlyDone("Some keys may be deleted, and others not.", failure))
        .onTermination()
        .invoke(memory::close);
  }

  private Uni<Bytes> runPart(int index) {
    return Uni.createFrom()
        .deferred(() -> session.authenticated(() -> reply(session.allow(part(words, index)))))
        .onFailure(
            failure ->
                ErrorReplies.is(failure, ProblemKind.OVERLOADED)
                    || ErrorReplies.is(failure, ProblemKind.TIMEOUT))
        .retry()
        .atMost(RETRIES)
        .invoke(reply -> add(index, reply));
  }

  private Uni<Bytes> reply(AllowedCommand part) {
    if (versions == null) {
      return ProgramCall.neighbours(session, List.of(part)).map(all -> all.getFirst().bytes());
    }
    return session
        .execute(new Operation.Get(part.key(), Consistency.LINEARIZABLE))
        .map(outcome -> ((Outcome.Found) outcome).record())
        .invoke(record -> versions.add(part.words().getLast(), record))
        .map(record -> Program.runAlone(part.words(), record))
        .map(reply -> Bytes.of(ReplyEncoder.encode(reply, session.protocol())));
  }

  private synchronized void add(int index, Bytes reply) {
    if (values.length == 0) {
      count += reply.is(":1\r\n") ? 1 : 0;
      return;
    }
    bytes += reply.length();
    if (bytes > Program.MAX_READ_REPLY_BYTES) {
      throw new CommandException(Program.TOO_LARGE.error() + ". A reply has at most 8 MiB");
    }
    memory.grow(reply.length());
    values[index - 1] =
        new Reply.Encoded(
            Bytes.of(Arrays.copyOfRange(reply.array(), ARRAY_HEAD_BYTES, reply.length())));
  }
}
