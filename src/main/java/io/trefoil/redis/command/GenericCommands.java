package io.trefoil.redis.command;

import static io.trefoil.redis.CommandGroup.KEY;
import static io.trefoil.redis.KeyPositions.EVERY;
import static io.trefoil.redis.KeyPositions.ONE;
import static io.trefoil.redis.KeyPositions.TWO;

import io.trefoil.redis.Arguments;
import io.trefoil.redis.Bytes;
import io.trefoil.redis.CommandException;
import io.trefoil.redis.CommandSpec;
import io.trefoil.redis.KeyName;
import io.trefoil.redis.Keyspace;
import io.trefoil.redis.Reply;
import io.trefoil.redis.Slot;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/// Commands on keys of any type.
public final class GenericCommands {
  /// The commands.
  public static final List<CommandSpec> ALL =
      List.of(
          KEY.writes("DEL", -2, EVERY, counting(Slot::delete)),
          KEY.writes("UNLINK", -2, EVERY, counting(Slot::delete)),
          KEY.reads("EXISTS", -2, EVERY, counting(Slot::exists)),
          KEY.reads("TOUCH", -2, EVERY, counting(Slot::exists)),
          KEY.reads("TYPE", 2, (slot, _) -> new Reply.Status(slot.type().label())),
          KEY.writes("RENAME", 3, TWO, (keys, rest) -> rename(keys, rest, true)),
          KEY.writes("RENAMENX", 3, TWO, (keys, rest) -> rename(keys, rest, false)),
          KEY.writes("COPY", -3, TWO, GenericCommands::copy),
          KEY.writes("MOVE", 3, ONE, GenericCommands::move));

  private GenericCommands() {}

  private static BiFunction<Keyspace, Arguments, Reply> counting(Predicate<Slot> action) {
    return (keys, arguments) ->
        Reply.of(arguments.rest().stream().map(keys::slot).filter(action).count());
  }

  private static Reply rename(Keyspace keys, Arguments arguments, boolean mayReplace) {
    Slot source = keys.slot(arguments.next());
    Slot target = keys.slot(arguments.next());
    if (!source.exists()) {
      throw new CommandException("ERR no such key");
    }
    boolean isMoved = source != target && copy(source, target, mayReplace) && source.delete();
    return mayReplace ? Reply.OK : Reply.of(isMoved);
  }

  private static Reply copy(Keyspace keys, Arguments arguments) {
    Slot source = keys.slot(arguments.next());
    Bytes target = arguments.next();
    int database = keys.context().database();
    boolean mayReplace = false;
    while (arguments.hasNext()) {
      switch (arguments.next().upper()) {
        case "REPLACE" -> mayReplace = true;
        case "DB" -> database = database(arguments);
        default -> throw CommandException.syntax();
      }
    }
    return Reply.of(copy(source, keys.slot(new KeyName(database, target)), mayReplace));
  }

  private static Reply move(Keyspace keys, Arguments arguments) {
    Bytes name = arguments.next();
    Slot source = keys.slot(name);
    return Reply.of(
        copy(source, keys.slot(new KeyName(database(arguments), name)), false) && source.delete());
  }

  private static boolean copy(Slot source, Slot target, boolean mayReplace) {
    if (source == target) {
      throw new CommandException("ERR source and destination objects are the same");
    }
    boolean isCopied = source.exists() && (mayReplace || !target.exists());
    if (isCopied) {
      target.copyFrom(source);
    }
    return isCopied;
  }

  private static int database(Arguments arguments) {
    long index = arguments.nextLong();
    if (index != (int) index) {
      throw new CommandException(
          "ERR value is out of range, value must between -2147483648 and 2147483647");
    }
    if (index < 0 || index >= KeyName.DATABASES) {
      throw new CommandException("ERR DB index is out of range");
    }
    return (int) index;
  }
}
