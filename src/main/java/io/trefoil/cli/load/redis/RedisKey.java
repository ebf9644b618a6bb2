package io.trefoil.cli.load.redis;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trefoil.cli.console.OneLine;
import io.trefoil.core.model.Value;
import io.trefoil.redis.Bytes;
import io.trefoil.redis.CommandException;
import io.trefoil.redis.Slot;
import io.trefoil.redis.WorkBudget;
import io.trefoil.redis.program.Program;
import io.trefoil.service.StoredKeys;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// A key of the server, with the commands that read it.
///
/// @param type as TYPE names it
record RedisKey(int database, Bytes name, String type) {

  static final String TOO_LARGE = "its value would be above the limit of 1 MiB";

  /// As in backups, this stands for all later expiries too.
  private static final Instant LATEST = Instant.parse("9999-12-31T23:59:59.999Z");

  /// How a type is measured and read there, and created here.
  private record Commands(String length, String read, String write) {}

  private static final Map<String, Commands> TYPES =
      Map.of(
          "string", new Commands("STRLEN", "GET", "SET"),
          "hash", new Commands("HLEN", "HGETALL", "HSET"),
          "list", new Commands("LLEN", "LRANGE 0 -1", "RPUSH"),
          "set", new Commands("SCARD", "SMEMBERS", "SADD"),
          "zset", new Commands("ZCARD", "ZREVRANGE 0 -1 WITHSCORES", "ZADD"));

  List<Bytes> lengthCommand() {
    return command(commands().length);
  }

  List<Bytes> readCommand() {
    return command(commands().read);
  }

  /// A command with this key as its first argument.
  List<Bytes> command(String text) {
    List<Bytes> words = new ArrayList<>(Stream.of(text.split(" ")).map(Bytes::of).toList());
    words.add(1, name);
    return words;
  }

  private Commands commands() {
    if (!TYPES.containsKey(type)) {
      throw new CommandException("Trefoil does not have the type " + type);
    }
    return TYPES.get(type);
  }

  /// The record that a node would store, as a line for `trefoil load`.
  ///
  /// @param prefix stands before the name, which stays in its database
  /// @param content the reply to [#readCommand]
  /// @throws CommandException if the value is too large
  /// @throws io.trefoil.service.problem.ProblemException if the name is too long
  String line(String prefix, List<Bytes> content, Optional<Instant> expires) {
    var fullName = new ByteArrayOutputStream();
    fullName.writeBytes(prefix.getBytes(StandardCharsets.UTF_8));
    fullName.writeBytes(name.array());
    List<Bytes> write = command(commands().write);
    // ZADD takes each score before its member.
    write.addAll(type.equals("zset") ? content.reversed() : content);
    Value value =
        Program.of(List.of(write))
            .run(_ -> Optional.empty(), 1, WorkBudget.MAX_WORK)
            .writes()
            .values()
            .stream()
            .findAny()
            .flatMap(Slot.State::value)
            .orElseThrow(() -> new CommandException(TOO_LARGE));
    ObjectNode json =
        JsonNodeFactory.instance
            .objectNode()
            .put("key", StoredKeys.of(database, fullName.toByteArray()).text())
            .put("base64", value.bytes())
            .put("contentType", value.contentType());
    expires.ifPresent(end -> json.put("expires", (end.isAfter(LATEST) ? LATEST : end).toString()));
    return OneLine.json(json);
  }

  @Override
  public String toString() {
    return "'%s' of database %d".formatted(OneLine.of(name.text()), database);
  }
}
