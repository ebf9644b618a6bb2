package io.trefoil.resp.keyspace;

import io.smallrye.mutiny.Uni;
import io.trefoil.core.model.ChangeResult;
import io.trefoil.core.model.Key;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.redis.Bytes;
import io.trefoil.redis.CommandException;
import io.trefoil.redis.CommandGroup;
import io.trefoil.redis.Reply;
import io.trefoil.resp.CommandPlan;
import io.trefoil.resp.KeyCommand;
import io.trefoil.resp.PortCommand;
import io.trefoil.resp.Session;
import io.trefoil.runtime.access.Need;
import io.trefoil.runtime.access.Role;
import io.trefoil.service.StoredKeys;
import io.trefoil.service.problem.OutcomeProblems;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/// The commands on several or all keys. Each is atomic only for each key.
public final class KeyspaceCommands {

  private KeyspaceCommands() {}

  /// Their rows in the table of the port.
  public static List<PortCommand> commands() {
    return List.of(
        PortCommand.planned(
            "MGET",
            -2,
            CommandGroup.STRING,
            (_, words) -> byKey(words, words.getFirst(), 1, KeyspaceCommands::values)),
        PortCommand.planned("MSET", -3, CommandGroup.STRING, KeyspaceCommands::mset),
        counting("DEL"),
        counting("UNLINK"),
        counting("EXISTS"),
        counting("TOUCH"),
        PortCommand.of("RENAME", 3, CommandGroup.KEY, KeyspaceCommands::rename),
        PortCommand.of(
            "RENAMENX",
            3,
            CommandGroup.KEY,
            (session, words) -> move(session, words).map(Reply::of)),
        PortCommand.of("SCAN", -2, CommandGroup.KEY, DatabaseListing::scan),
        PortCommand.of("KEYS", 2, CommandGroup.KEY, DatabaseListing::keys),
        PortCommand.of(
            "DBSIZE", 1, CommandGroup.KEY, (session, _) -> DatabaseListing.size(session)),
        flushing("FLUSHDB", session -> IntStream.of(session.database())),
        flushing("FLUSHALL", _ -> IntStream.range(0, StoredKeys.DATABASES)));
  }

  private static PortCommand counting(String name) {
    return PortCommand.planned(
        name,
        -2,
        CommandGroup.KEY,
        (_, words) -> byKey(words, words.getFirst(), 1, KeyspaceCommands::sum));
  }

  private static PortCommand flushing(String name, Function<Session, IntStream> databases) {
    return PortCommand.of(
        name,
        -1,
        CommandGroup.KEY,
        (session, words) -> new DatabaseFlush(session).run(words, databases.apply(session)));
  }

  /// One command for each key.
  ///
  /// @param step how many words belong to each key
  private static Uni<CommandPlan> byKey(
      List<Bytes> words, Bytes name, int step, Function<List<Reply.Encoded>, Reply> combine) {
    List<KeyCommand> parts = new ArrayList<>();
    for (int i = 1; i < words.size(); i += step) {
      List<Bytes> part = new ArrayList<>(step + 1);
      part.add(name);
      part.addAll(words.subList(i, i + step));
      parts.add(new KeyCommand(words.get(i), part));
    }
    return Uni.createFrom().item(new CommandPlan(parts, replies -> unlessError(replies, combine)));
  }

  private static Reply unlessError(
      List<Reply> replies, Function<List<Reply.Encoded>, Reply> combine) {
    List<Reply.Encoded> encoded = replies.stream().map(Reply.Encoded.class::cast).toList();
    Optional<Reply.Encoded> error = encoded.stream().filter(Reply.Encoded::isError).findFirst();
    return error.isPresent() ? error.get() : combine.apply(encoded);
  }

  private static Reply sum(List<Reply.Encoded> counts) {
    return Reply.of(counts.stream().mapToLong(count -> Long.parseLong(count.line())).sum());
  }

  /// Joins arrays of one element each.
  private static Reply values(List<Reply.Encoded> arrays) {
    return new Reply.Array(
        arrays.stream()
            .map(array -> array.bytes().array())
            .map(bytes -> Arrays.copyOfRange(bytes, "*1\r\n".length(), bytes.length))
            .map(element -> new Reply.Encoded(Bytes.of(element)))
            .toList());
  }

  /// All that can be refused is checked before the first write.
  private static Uni<CommandPlan> mset(Session session, List<Bytes> words) {
    if (words.size() % 2 == 0) {
      throw CommandException.arity("MSET");
    }
    int most = session.settings().limits().valueBytes();
    for (int i = 1; i < words.size(); i += 2) {
      if (!words.get(i).equals(words.get(1))) {
        session.requireSplit("MSET");
      }
      if (words.get(i + 1).length() > most) {
        throw OutcomeProblems.invalid(ChangeResult.Cause.TOO_LARGE);
      }
    }
    return byKey(words, Bytes.of("SET"), 2, _ -> Reply.OK);
  }

  private static Uni<Reply> rename(Session session, List<Bytes> words) {
    return move(session, words)
        .map(
            isMoved ->
                isMoved || words.get(1).equals(words.get(2))
                    ? Reply.OK
                    : new Reply.Failure(
                        "ERR the target key exists. RENAME is not atomic here, so it replaces no"
                            + " key; delete the target first"));
  }

  private static Uni<Boolean> move(Session session, List<Bytes> words) {
    Key source = session.stored(words.get(1));
    Key target = session.stored(words.get(2));
    session.caller().require(Need.of(Role.WRITER, source.text()));
    session.caller().require(Need.of(Role.WRITER, target.text()));
    if (!source.equals(target)) {
      session.requireSplit(words.getFirst().upper());
    }
    return new KeyMove(request -> execute(session, request), source, target).run();
  }

  private static Uni<Outcome> execute(Session session, Request request) {
    boolean writes = request.operation() instanceof Operation.Change;
    return session
        .keys()
        .execute(session.caller(), request.within(session.settings().resp().timeout().toMillis()))
        .map(outcome -> OutcomeProblems.definite(outcome, writes));
  }
}
