package io.trefoil.redis.command;

import static io.trefoil.redis.CommandGroup.SET;

import io.trefoil.redis.Arguments;
import io.trefoil.redis.Bytes;
import io.trefoil.redis.CommandSpec;
import io.trefoil.redis.Reply;
import io.trefoil.redis.Slot;
import io.trefoil.redis.collection.MemberSet;
import java.util.List;

/// Commands on one set.
public final class SetCommands {
  /// The commands.
  public static final List<CommandSpec> ALL =
      List.of(
          SET.writes("SADD", -3, (slot, rest) -> Reply.of(MemberSet.in(slot).add(rest.rest()))),
          SET.writes("SREM", -3, (slot, rest) -> Reply.of(MemberSet.in(slot).remove(rest.rest()))),
          SET.reads("SMEMBERS", 2, (slot, _) -> asSet(MemberSet.in(slot).elements())),
          SET.reads("SCARD", 2, (slot, _) -> Reply.of(MemberSet.in(slot).size())),
          SET.reads("SISMEMBER", 3, (slot, rest) -> has(slot, rest.next())),
          SET.reads("SMISMEMBER", -3, SetCommands::hasEach),
          SET.writes("SPOP", -2, (slot, rest) -> pop(slot, rest)),
          SET.reads("SRANDMEMBER", -2, (slot, rest) -> draw(slot, rest)),
          SET.reads("SSCAN", -3, CollectionScan.of(MemberSet::in)));

  private SetCommands() {}

  private static Reply has(Slot slot, Bytes member) {
    return Reply.of(MemberSet.in(slot).contains(member));
  }

  private static Reply hasEach(Slot slot, Arguments arguments) {
    return new Reply.Array(arguments.rest().stream().map(member -> has(slot, member)).toList());
  }

  private static Reply pop(Slot slot, Arguments arguments) {
    boolean hasCount = CountArguments.isGiven(arguments);
    List<Bytes> drawn = some(slot, hasCount ? CountArguments.natural(arguments) : 1);
    MemberSet.in(slot).remove(drawn);
    return hasCount ? asSet(drawn) : RandomDraw.single(drawn);
  }

  private static Reply draw(Slot slot, Arguments arguments) {
    return CountArguments.isGiven(arguments)
        ? Reply.bulks(some(slot, CountArguments.signed(arguments)))
        : RandomDraw.single(some(slot, 1));
  }

  private static List<Bytes> some(Slot slot, long count) {
    return new RandomDraw(count, false).from(MemberSet.in(slot).elements(), slot);
  }

  private static Reply asSet(List<Bytes> members) {
    return new Reply.SetOf(members.stream().map(Reply::of).toList());
  }
}
