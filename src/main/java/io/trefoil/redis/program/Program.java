package io.trefoil.redis.program;

import io.trefoil.core.model.Record;
import io.trefoil.core.model.Value;
import io.trefoil.redis.Bytes;
import io.trefoil.redis.CommandSpec;
import io.trefoil.redis.CommandTable;
import io.trefoil.redis.KeyName;
import io.trefoil.redis.Keyspace;
import io.trefoil.redis.Publication;
import io.trefoil.redis.Reply;
import io.trefoil.redis.ReplyEncoder;
import io.trefoil.redis.Slot;
import io.trefoil.redis.WorkBudget;
import io.trefoil.redis.command.ExpiryCommands;
import io.trefoil.redis.command.GenericCommands;
import io.trefoil.redis.command.HashCommands;
import io.trefoil.redis.command.ListCommands;
import io.trefoil.redis.command.SetCommands;
import io.trefoil.redis.command.SortedSetCommands;
import io.trefoil.redis.command.StringCommands;
import io.trefoil.redis.script.ScriptCommands;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// Redis commands that take effect atomically: a single command, consecutive commands of a
/// pipeline, or a transaction. As in Redis, a command that fails does not undo the others. But if
/// the program exceeds its [WorkBudget] or the limit for replies, none of them takes effect.
///
/// @param commands each with all its words, beginning with the name
public record Program(List<List<Bytes>> commands, Keyspace.Context context) {
  /// All commands that a program can have.
  public static final CommandTable COMMANDS =
      new CommandTable(
          List.of(
              StringCommands.ALL,
              GenericCommands.ALL,
              ExpiryCommands.ALL,
              ScriptCommands.ALL,
              HashCommands.ALL,
              ListCommands.ALL,
              SetCommands.ALL,
              SortedSetCommands.ALL));

  /// The maximum size of all replies together, for a program that may write. These replies are
  /// stored and sent between nodes, so there is only a little more room than for the largest value.
  public static final int MAX_WRITE_REPLY_BYTES = (1024 + 16) * 1024;

  /// The maximum size of all replies together, for a program that only reads. A collection of short
  /// members is several times larger in RESP than as a stored value.
  public static final int MAX_READ_REPLY_BYTES = 8 * 1024 * 1024;

  /// The answer of a program whose replies or work are above their limit.
  public static final ProgramAnswer.Failed TOO_LARGE =
      new ProgramAnswer.Failed(
          "ERR too large a reply or too much work at once; nothing was written");

  /// The maximum number of bytes that protobuf adds to each reply or word.
  private static final int FRAME_BYTES = 4;

  private static final Keyspace.Context DEFAULTS =
      new Keyspace.Context(0, 2, 0, Value.MAX_BYTES, List.of());

  /// What a program did.
  ///
  /// @param writes the new states of the keys that it has written
  /// @param work in the unit of [WorkBudget], including one for each byte of the replies
  public record Result(ProgramAnswer answer, Map<KeyName, Slot.State> writes, long work) {
    static Result withoutEffect(ProgramAnswer answer, long work) {
      return new Result(answer, Collections.emptyMap(), work);
    }
  }

  /// A program for database 0 in RESP2, without scripts that publish.
  public static Program of(List<List<Bytes>> commands) {
    return new Program(commands, DEFAULTS);
  }

  /// Runs one command as if each of its keys had this record, and discards what it writes.
  public static Reply runAlone(List<Bytes> words, Optional<Record> record) {
    var budget = new WorkBudget(WorkBudget.MAX_WORK);
    return run(new Keyspace(DEFAULTS, COMMANDS, _ -> record, 1, budget), words);
  }

  /// Whether any of its commands may write.
  public boolean writes() {
    return commands.stream()
        .anyMatch(words -> COMMANDS.find(words.getFirst()).filter(CommandSpec::writes).isPresent());
  }

  /// Runs the commands where only one key is at hand. If they use another, they have no effect.
  ///
  /// @param key a key of the selected database; empty for none
  /// @param record empty if that key has no value
  public Result runOn(Optional<Bytes> key, Optional<Record> record, long nowMillis, long maxWork) {
    List<KeyName> missing = new ArrayList<>(0);
    Result result =
        run(
            name -> {
              if (name.database() == context.database() && name.name().equals(key.orElse(null))) {
                return record;
              }
              missing.add(name);
              return Optional.empty();
            },
            nowMillis,
            maxWork);
    return missing.isEmpty()
        ? result
        : Result.withoutEffect(new ProgramAnswer.NeedsKey(missing.getFirst()), result.work());
  }

  /// Runs the commands. The same arguments always give the same result, unless a script reaches its
  /// deadline (see [WorkBudget]).
  ///
  /// @param records gives the record of a key; empty if it has no value
  /// @param nowMillis the cluster's time, in milliseconds since 1970
  /// @param maxWork if this budget is not enough, nothing is written, and the result's work is
  ///   above it. The caller can then try again with a larger one
  public Result run(Function<KeyName, Optional<Record>> records, long nowMillis, long maxWork) {
    var keyspace = new Keyspace(context, COMMANDS, records, nowMillis, new WorkBudget(maxWork));
    Result result = runIn(keyspace);
    // Not after an exception, which may have left a collection half changed.
    keyspace.close();
    return result;
  }

  private Result runIn(Keyspace keyspace) {
    WorkBudget budget = keyspace.budget();
    var answer =
        new ProgramAnswer.Replies(
            new ArrayList<>(commands.size()), new ArrayList<>(0), new ArrayList<>(0));
    int maxBytes = writes() ? MAX_WRITE_REPLY_BYTES : MAX_READ_REPLY_BYTES;
    int bytes = 0;
    for (List<Bytes> words : commands) {
      Reply reply = run(keyspace, words);
      for (List<Bytes> message : keyspace.takePublished()) {
        answer.publications().add(new Publication(answer.replies().size(), message));
        bytes += message.stream().mapToInt(word -> 2 * FRAME_BYTES + word.length()).sum();
      }
      int room = Math.clamp(Math.min(maxBytes - FRAME_BYTES, budget.left()) - bytes, 0, maxBytes);
      Optional<byte[]> encoded = ReplyEncoder.encode(reply, context.protocol(), room);
      bytes += FRAME_BYTES + encoded.map(all -> all.length).orElse(room);
      if (encoded.isEmpty() || budget.left() < bytes) {
        return Result.withoutEffect(TOO_LARGE, budget.used() + bytes);
      }
      answer.replies().add(new Reply.Encoded(Bytes.of(encoded.get())));
    }
    answer.largeValues().addAll(keyspace.largeValues());
    Map<KeyName, Slot.State> writes = keyspace.writes();
    return new Result(answer, writes, budget.used() + bytes);
  }

  private static Reply run(Keyspace keyspace, List<Bytes> words) {
    return COMMANDS
        .find(words.getFirst())
        .map(spec -> spec.run(keyspace, words))
        .orElseGet(() -> new Reply.Failure("ERR unknown command '" + words.getFirst() + "'"));
  }
}
