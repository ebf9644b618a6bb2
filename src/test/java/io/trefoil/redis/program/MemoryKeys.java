package io.trefoil.redis.program;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.model.Record;
import io.trefoil.core.model.Version;
import io.trefoil.redis.KeyName;
import io.trefoil.redis.Reply;
import io.trefoil.redis.WorkBudget;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// Keys in a map, on which programs run without a node.
public final class MemoryKeys {

  private final Map<KeyName, Record> records = new HashMap<>();

  /// Runs a program, and stores what it writes.
  public Program.Result run(Program program, long nowMillis) {
    records.values().removeIf(record -> !record.visibleAt(nowMillis));
    Program.Result result =
        program.run(name -> Optional.ofNullable(records.get(name)), nowMillis, WorkBudget.MAX_WORK);
    assertTrue(program.writes() || result.writes().isEmpty(), program::toString);
    result
        .writes()
        .forEach(
            (name, state) ->
                records.put(
                    name, new Record(Version.NONE, state.value(), state.expiresAtMillis())));
    return result;
  }

  /// The replies in RESP, with spaces for line ends; or the error of a program that has failed.
  public static String text(ProgramAnswer answer) {
    return switch (answer) {
      case ProgramAnswer.Replies(var replies, _, _) ->
          replies.stream()
              .map(reply -> reply.bytes().toString())
              .collect(Collectors.joining())
              .replace("\r\n", " ")
              .strip();
      case ProgramAnswer.Failed(String error) -> "-" + error;
      case ProgramAnswer.NeedsKey(KeyName key) -> "needs " + key.name();
    };
  }

  /// The replies of a program that has taken effect.
  public static List<Reply.Encoded> replies(Program.Result result) {
    return assertInstanceOf(ProgramAnswer.Replies.class, result.answer()).replies();
  }
}
