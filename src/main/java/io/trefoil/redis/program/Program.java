package io.trefoil.redis.program;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnsafeByteOperations;
import io.trefoil.core.model.Record;
import io.trefoil.redis.Bytes;
import io.trefoil.redis.CommandSpec;
import io.trefoil.redis.CommandTable;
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
import io.trefoil.wire.proto.RedisProto;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/// Redis commands on one key that take effect atomically: a single command, consecutive commands of
/// a pipeline, or a transaction. As in Redis, a command that fails does not undo the others. But if
/// the program exceeds its [WorkBudget] or the limit for replies, none of them takes effect.
///
/// @param key as the client named it
/// @param commands each with all its words, beginning with the name
/// @param protocol 2 or 3: the version of RESP for the replies
/// @param seed the seed of all random choices, so that running the program again repeats them
/// @param maxValueBytes the maximum size of a value, in bytes
public record Program(
    Bytes key, List<List<Bytes>> commands, int protocol, long seed, int maxValueBytes) {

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

  /// The reply to every command of a program whose replies or work are above their limit.
  public static final Reply.Encoded REPLIES_TOO_LARGE =
      new Reply.Encoded(
          Bytes.of("-ERR too large a reply or too much work at once; nothing was written\r\n"));

  /// The maximum number of bytes that protobuf adds to each reply.
  private static final int FRAME_BYTES = 4;

  /// What a program did.
  ///
  /// @param state what the key holds afterwards
  /// @param replies one for each command
  /// @param work in the unit of [WorkBudget], including one for each byte of the replies
  public record Result(Slot.State state, List<Reply.Encoded> replies, long work) {
    /// The replies in one array, for [Program#unpack]. It is empty if the program exceeded a limit.
    public byte[] packedReplies() {
      return replies.stream().allMatch(REPLIES_TOO_LARGE::equals)
          ? new byte[0]
          : toProto(replies.stream().map(Reply.Encoded::bytes).toList()).toByteArray();
    }
  }

  /// Whether any of its commands may write.
  public boolean writes() {
    return commands.stream()
        .anyMatch(words -> COMMANDS.find(words.getFirst()).filter(CommandSpec::writes).isPresent());
  }

  /// Runs the commands with the largest budget. The same arguments always give the same result,
  /// unless a script reaches its deadline (see [WorkBudget]).
  ///
  /// @param record what the key's register contains; it may have expired
  /// @param nowMillis the cluster's time, in milliseconds since 1970
  public Result run(Optional<Record> record, long nowMillis) {
    return run(record, nowMillis, WorkBudget.MAX_WORK);
  }

  /// Runs the commands with a budget of `maxWork`. If that is not enough, nothing is written, and
  /// the result's work is above the budget. The caller can then try again with a larger one.
  public Result run(Optional<Record> record, long nowMillis, long maxWork) {
    var budget = new WorkBudget(maxWork);
    var context = new Slot.Context(key, protocol, seed, maxValueBytes, COMMANDS);
    var slot = new Slot(context, record, nowMillis, budget);
    Slot.State before = slot.state();
    List<Reply.Encoded> replies = new ArrayList<>(commands.size());
    int maxBytes = writes() ? MAX_WRITE_REPLY_BYTES : MAX_READ_REPLY_BYTES;
    int bytes = 0;
    for (List<Bytes> words : commands) {
      int room = (int) Math.min(maxBytes - FRAME_BYTES, budget.left()) - bytes;
      Optional<byte[]> reply = ReplyEncoder.encode(run(slot, words), protocol, room);
      bytes += FRAME_BYTES + reply.map(encoded -> encoded.length).orElse(room);
      if (reply.isEmpty() || budget.left() < bytes) {
        return new Result(before, tooLarge(), budget.used() + bytes);
      }
      replies.add(new Reply.Encoded(Bytes.of(reply.get())));
    }
    Slot.State after = slot.state();
    return new Result(after, replies, budget.used() + bytes);
  }

  private static Reply run(Slot slot, List<Bytes> words) {
    return COMMANDS
        .find(words.getFirst())
        .map(spec -> spec.run(slot, words))
        .orElseGet(() -> new Reply.Failure("ERR unknown command '" + words.getFirst() + "'"));
  }

  private List<Reply.Encoded> tooLarge() {
    return Collections.nCopies(commands.size(), REPLIES_TOO_LARGE);
  }

  /// The replies in [Result#packedReplies], one for each command.
  ///
  /// @throws IllegalArgumentException if the bytes are malformed
  public List<Reply.Encoded> unpack(byte[] packed) {
    try {
      return packed.length == 0
          ? tooLarge()
          : fromProto(RedisProto.ByteStrings.parseFrom(packed)).stream()
              .map(Reply.Encoded::new)
              .toList();
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException("the replies of a program are malformed", e);
    }
  }

  /// The program as protobuf.
  public byte[] encode() {
    var proto =
        RedisProto.RedisProgram.newBuilder()
            .setKey(UnsafeByteOperations.unsafeWrap(key.array()))
            .setProtocol(protocol)
            .setSeed(seed)
            .setMaxValueBytes(maxValueBytes);
    commands.forEach(words -> proto.addCommands(toProto(words)));
    return proto.build().toByteArray();
  }

  /// The reverse of [#encode].
  ///
  /// @throws IllegalArgumentException if the bytes are malformed
  public static Program decode(byte[] bytes) {
    try {
      var proto = RedisProto.RedisProgram.parseFrom(bytes);
      return new Program(
          Bytes.of(proto.getKey().toByteArray()),
          proto.getCommandsList().stream().map(Program::fromProto).toList(),
          proto.getProtocol(),
          proto.getSeed(),
          proto.getMaxValueBytes());
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException("the program is malformed", e);
    }
  }

  private static RedisProto.ByteStrings toProto(List<Bytes> items) {
    var proto = RedisProto.ByteStrings.newBuilder();
    items.forEach(item -> proto.addItems(UnsafeByteOperations.unsafeWrap(item.array())));
    return proto.build();
  }

  private static List<Bytes> fromProto(RedisProto.ByteStrings proto) {
    return proto.getItemsList().stream().map(item -> Bytes.of(item.toByteArray())).toList();
  }
}
