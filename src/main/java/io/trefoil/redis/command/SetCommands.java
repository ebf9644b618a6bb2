package io.trefoil.redis.command;

import static io.trefoil.redis.CommandGroup.SET;

import io.trefoil.redis.Arguments;
import io.trefoil.redis.Bytes;
import io.trefoil.redis.CommandException;
import io.trefoil.redis.CommandSpec;
import io.trefoil.redis.KeyPositions;
import io.trefoil.redis.Keyspace;
import io.trefoil.redis.Reply;
import io.trefoil.redis.Slot;
import io.trefoil.redis.collection.MemberSet;
import java.util.List;
import java.util.Set;

/// Commands on sets.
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
          SET.writes("SMOVE", 4, KeyPositions.TWO, SetCommands::move),
          combining(SetOperation.UNION),
          storing(SetOperation.UNION),
          combining(SetOperation.INTER),
          storing(SetOperation.INTER),
          combining(SetOperation.DIFF),
          storing(SetOperation.DIFF),
          SET.reads("SINTERCARD", -3, KeyPositions.COUNTED, SetCommands::countCommon),
          SET.reads("SSCAN", -3, CollectionScan.of(MemberSet::in)));

  private SetCommands() {}

  private static Reply move(Keyspace keys, Arguments arguments) {
    Slot from = keys.slot(arguments.next());
    Slot to = keys.slot(arguments.next());
    List<Bytes> member = arguments.rest();
    if (!from.exists()) {
      return Reply.of(0);
    }
    MemberSet source = MemberSet.in(from);
    MemberSet target = MemberSet.in(to);
    boolean isMember = source.contains(member.getFirst());
    if (isMember && from != to) {
      target.add(member);
      source.remove(member);
    }
    return Reply.of(isMember);
  }

  private static CommandSpec combining(SetOperation operation) {
    return SET.reads(
        "S" + operation,
        -2,
        KeyPositions.EVERY,
        (keys, rest) -> asSet(operation.of(sets(keys, rest.rest()))));
  }

  private static CommandSpec storing(SetOperation operation) {
    return SET.writes(
        "S" + operation + "STORE",
        -3,
        KeyPositions.EVERY,
        (keys, rest) -> {
          Slot target = keys.slot(rest.next());
          List<Bytes> members = operation.of(sets(keys, rest.rest()));
          target.replace(() -> MemberSet.in(target).add(members));
          return Reply.of(members.size());
        });
  }

  private static Reply countCommon(Keyspace keys, Arguments arguments) {
    long count = CountArguments.positive(arguments, "numkeys");
    if (count > arguments.remaining()) {
      throw new CommandException("ERR Number of keys can't be greater than number of args");
    }
    List<Bytes> names = arguments.take(count);
    long limit = Long.MAX_VALUE;
    while (arguments.accept("LIMIT")) {
      limit = CountArguments.limit(arguments);
    }
    arguments.end();
    return Reply.of(Math.min(limit, SetOperation.INTER.of(sets(keys, names)).size()));
  }

  private static List<Set<Bytes>> sets(Keyspace keys, List<Bytes> names) {
    return names.stream().map(name -> MemberSet.in(keys.slot(name)).members()).toList();
  }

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
