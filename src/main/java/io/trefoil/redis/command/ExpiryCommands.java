package io.trefoil.redis.command;

import static io.trefoil.redis.CommandGroup.KEY;

import io.trefoil.redis.Arguments;
import io.trefoil.redis.Bytes;
import io.trefoil.redis.CommandException;
import io.trefoil.redis.CommandSpec;
import io.trefoil.redis.Numbers;
import io.trefoil.redis.Reply;
import io.trefoil.redis.Slot;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.Stream;

/// Commands that set and tell when a value ends.
public final class ExpiryCommands {
  /// The commands.
  public static final List<CommandSpec> ALL =
      List.of(
          KEY.writes("EXPIRE", -3, (slot, rest) -> expire(slot, rest, ExpiryUnit.EX)),
          KEY.writes("PEXPIRE", -3, (slot, rest) -> expire(slot, rest, ExpiryUnit.PX)),
          KEY.writes("EXPIREAT", -3, (slot, rest) -> expire(slot, rest, ExpiryUnit.EXAT)),
          KEY.writes("PEXPIREAT", -3, (slot, rest) -> expire(slot, rest, ExpiryUnit.PXAT)),
          KEY.reads("TTL", 2, (slot, _) -> tell(slot, ExpiryUnit.EX)),
          KEY.reads("PTTL", 2, (slot, _) -> tell(slot, ExpiryUnit.PX)),
          KEY.reads("EXPIRETIME", 2, (slot, _) -> tell(slot, ExpiryUnit.EXAT)),
          KEY.reads("PEXPIRETIME", 2, (slot, _) -> tell(slot, ExpiryUnit.PXAT)),
          KEY.writes("PERSIST", 2, (slot, _) -> Reply.of(slot.persist())));

  private enum Only {
    NX,
    XX,
    GT,
    LT;

    boolean allows(long current, long next) {
      return switch (this) {
        case NX -> current == 0;
        case XX -> current != 0;
        case GT -> current != 0 && next > current;
        case LT -> current == 0 || next < current;
      };
    }
  }

  private ExpiryCommands() {}

  private static Reply expire(Slot slot, Arguments arguments, ExpiryUnit unit) {
    Bytes amount = arguments.next();
    EnumSet<Only> conditions = conditions(arguments);
    long time = unit.toTime(Numbers.toLong(amount), slot, arguments);
    boolean isAllowed =
        slot.exists()
            && conditions.stream().allMatch(only -> only.allows(slot.expiresAtMillis(), time));
    if (isAllowed) {
      slot.expireAt(time);
    }
    return Reply.of(isAllowed);
  }

  private static EnumSet<Only> conditions(Arguments arguments) {
    EnumSet<Only> conditions = EnumSet.noneOf(Only.class);
    for (Bytes word : arguments.rest()) {
      conditions.add(
          Stream.of(Only.values())
              .filter(only -> word.is(only.name()))
              .findFirst()
              .orElseThrow(() -> new CommandException("ERR Unsupported option " + word)));
    }
    if (conditions.contains(Only.NX) && conditions.size() > 1) {
      throw new CommandException(
          "ERR NX and XX, GT or LT options at the same time are not compatible");
    }
    if (conditions.contains(Only.GT) && conditions.contains(Only.LT)) {
      throw new CommandException("ERR GT and LT options at the same time are not compatible");
    }
    return conditions;
  }

  private static Reply tell(Slot slot, ExpiryUnit unit) {
    if (!slot.exists()) {
      return Reply.of(-2);
    }
    return Reply.of(slot.expiresAtMillis() == 0 ? -1 : unit.amount(slot));
  }
}
