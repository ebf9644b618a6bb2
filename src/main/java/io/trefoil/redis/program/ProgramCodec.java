package io.trefoil.redis.program;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import com.google.protobuf.UnsafeByteOperations;
import io.trefoil.core.model.Value;
import io.trefoil.redis.Bytes;
import io.trefoil.redis.KeyName;
import io.trefoil.redis.Keyspace;
import io.trefoil.redis.LargeValue;
import io.trefoil.redis.Publication;
import io.trefoil.redis.Reply;
import io.trefoil.wire.proto.RedisProto;
import java.util.List;
import java.util.Optional;

/// Programs and their answers as protobuf, for the way to a key's proposer and back. Malformed
/// bytes give an [IllegalArgumentException].
public final class ProgramCodec {
  /// A program, and the key of the selected database on which it runs; empty for a hidden key.
  public record OnKey(Program program, Optional<Bytes> key) {}

  private ProgramCodec() {}

  /// The program of an `Operation.Call`.
  public static byte[] encode(Program program, Optional<Bytes> key) {
    Keyspace.Context context = program.context();
    var proto =
        RedisProto.RedisProgram.newBuilder()
            .setDatabase(context.database())
            .setProtocol(context.protocol())
            .setSeed(context.seed())
            .setMaxValueBytes(context.maxValueBytes());
    key.map(ProgramCodec::wrap).ifPresent(proto::setKey);
    context.channels().forEach(prefix -> proto.addChannels(wrap(prefix)));
    program.commands().forEach(words -> proto.addCommands(wrap(words)));
    return proto.build().toByteArray();
  }

  /// The reply of a call or a transaction.
  public static Value encode(ProgramAnswer answer) {
    var proto = RedisProto.RedisAnswer.newBuilder();
    switch (answer) {
      case ProgramAnswer.Replies(var replies, var publications, var largeValues) -> {
        largeValues.forEach(
            each ->
                proto
                    .addLargeValuesBuilder()
                    .setDatabase(each.key().database())
                    .setKey(wrap(each.key().name()))
                    .setSize(each.bytes()));
        replies.forEach(reply -> proto.addReplies(wrap(reply.bytes())));
        publications.forEach(
            each ->
                proto
                    .addPublicationsBuilder()
                    .setCommand(each.command())
                    .setWords(wrap(each.words())));
      }
      case ProgramAnswer.Failed(String error) -> proto.setFailure(error);
      case ProgramAnswer.NeedsKey(KeyName key) ->
          proto.setMissingKey(wrap(key.name())).setMissingDatabase(key.database());
    }
    return Value.of(proto.build().toByteArray());
  }

  /// Any words, such as a request or an answer of a broadcast.
  public static Value encode(List<Bytes> words) {
    return Value.of(wrap(words).toByteArray());
  }

  /// Decodes words.
  public static List<Bytes> words(Value encoded) {
    return copy(parse(RedisProto.ByteStrings.parser(), encoded.bytes()).getItemsList());
  }

  /// Decodes a program.
  public static OnKey program(byte[] bytes) {
    var proto = parse(RedisProto.RedisProgram.parser(), bytes);
    var context =
        new Keyspace.Context(
            proto.getDatabase(),
            proto.getProtocol(),
            proto.getSeed(),
            proto.getMaxValueBytes(),
            copy(proto.getChannelsList()));
    var program =
        new Program(
            proto.getCommandsList().stream().map(words -> copy(words.getItemsList())).toList(),
            context);
    return new OnKey(
        program, proto.hasKey() ? Optional.of(copy(proto.getKey())) : Optional.empty());
  }

  /// Decodes an answer.
  public static ProgramAnswer answer(Value reply) {
    var proto = parse(RedisProto.RedisAnswer.parser(), reply.bytes());
    if (proto.hasFailure()) {
      return new ProgramAnswer.Failed(proto.getFailure());
    }
    if (proto.hasMissingKey()) {
      return new ProgramAnswer.NeedsKey(
          new KeyName(proto.getMissingDatabase(), copy(proto.getMissingKey())));
    }
    return new ProgramAnswer.Replies(
        copy(proto.getRepliesList()).stream().map(Reply.Encoded::new).toList(),
        proto.getPublicationsList().stream()
            .map(each -> new Publication(each.getCommand(), copy(each.getWords().getItemsList())))
            .toList(),
        proto.getLargeValuesList().stream()
            .map(
                each ->
                    new LargeValue(
                        new KeyName(each.getDatabase(), copy(each.getKey())), each.getSize()))
            .toList());
  }

  private static <T> T parse(Parser<T> parser, byte[] bytes) {
    try {
      return parser.parseFrom(bytes);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException("a program or its answer is malformed", e);
    }
  }

  private static ByteString wrap(Bytes bytes) {
    return UnsafeByteOperations.unsafeWrap(bytes.array());
  }

  private static RedisProto.ByteStrings wrap(List<Bytes> words) {
    var proto = RedisProto.ByteStrings.newBuilder();
    words.forEach(word -> proto.addItems(wrap(word)));
    return proto.build();
  }

  private static Bytes copy(ByteString bytes) {
    return Bytes.of(bytes.toByteArray());
  }

  private static List<Bytes> copy(List<ByteString> items) {
    return items.stream().map(ProgramCodec::copy).toList();
  }
}
