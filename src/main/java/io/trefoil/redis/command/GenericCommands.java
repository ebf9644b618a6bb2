package io.trefoil.redis.command;

import static io.trefoil.redis.CommandGroup.KEY;

import io.trefoil.redis.Arguments;
import io.trefoil.redis.CommandSpec;
import io.trefoil.redis.Reply;
import io.trefoil.redis.Slot;
import java.util.List;

/// Commands on a key of any type. Those that take several keys get the same one each time.
public final class GenericCommands {
  /// The commands.
  public static final List<CommandSpec> ALL =
      List.of(
          KEY.writes("DEL", -2, (slot, _) -> Reply.of(slot.delete())).withKeyStep(1),
          KEY.writes("UNLINK", -2, (slot, _) -> Reply.of(slot.delete())).withKeyStep(1),
          KEY.reads("EXISTS", -2, GenericCommands::count).withKeyStep(1),
          KEY.reads("TOUCH", -2, GenericCommands::count).withKeyStep(1),
          KEY.reads("TYPE", 2, (slot, _) -> new Reply.Status(slot.type().label())));

  private GenericCommands() {}

  private static Reply count(Slot slot, Arguments arguments) {
    return Reply.of(slot.exists() ? 1 + arguments.remaining() : 0);
  }
}
