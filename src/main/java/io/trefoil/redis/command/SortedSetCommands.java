package io.trefoil.redis.command;

import static io.trefoil.redis.CommandGroup.SORTED_SET;

import io.trefoil.redis.Arguments;
import io.trefoil.redis.Bytes;
import io.trefoil.redis.CommandException;
import io.trefoil.redis.CommandSpec;
import io.trefoil.redis.KeyPositions;
import io.trefoil.redis.Keyspace;
import io.trefoil.redis.Reply;
import io.trefoil.redis.Slot;
import io.trefoil.redis.collection.IndexRange;
import io.trefoil.redis.collection.ScoredMember;
import io.trefoil.redis.collection.ScoredSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Commands on sorted sets.
public final class SortedSetCommands {
  /// The commands.
  public static final List<CommandSpec> ALL =
      List.of(
          SORTED_SET.writes("ZADD", -4, ScoreUpdate::add),
          SORTED_SET.writes("ZINCRBY", 4, ScoreUpdate::increment),
          SORTED_SET.writes("ZREM", -3, SortedSetCommands::remove),
          SORTED_SET.reads("ZCARD", 2, (slot, _) -> Reply.of(ScoredSet.in(slot).size())),
          SORTED_SET.reads("ZSCORE", 3, (slot, rest) -> score(slot, rest.next())),
          SORTED_SET.reads("ZMSCORE", -3, SortedSetCommands::scores),
          SORTED_SET.reads("ZRANK", -3, (slot, rest) -> rank(slot, rest, false)),
          SORTED_SET.reads("ZREVRANK", -3, (slot, rest) -> rank(slot, rest, true)),
          count("ZCOUNT", RangeBy.SCORE),
          count("ZLEXCOUNT", RangeBy.LEX),
          range("ZRANGE", RangeBy.RANK, false),
          range("ZREVRANGE", RangeBy.RANK, true),
          range("ZRANGEBYSCORE", RangeBy.SCORE, false),
          range("ZREVRANGEBYSCORE", RangeBy.SCORE, true),
          range("ZRANGEBYLEX", RangeBy.LEX, false),
          range("ZREVRANGEBYLEX", RangeBy.LEX, true),
          removeRange("ZREMRANGEBYRANK", RangeBy.RANK),
          removeRange("ZREMRANGEBYSCORE", RangeBy.SCORE),
          removeRange("ZREMRANGEBYLEX", RangeBy.LEX),
          SORTED_SET.writes("ZPOPMIN", -2, (slot, rest) -> pop(slot, rest, false)),
          SORTED_SET.writes("ZPOPMAX", -2, (slot, rest) -> pop(slot, rest, true)),
          SORTED_SET.reads("ZRANDMEMBER", -2, (slot, rest) -> draw(slot, rest)),
          ScoredCombination.replying(SetOperation.UNION),
          ScoredCombination.storing(SetOperation.UNION),
          ScoredCombination.replying(SetOperation.INTER),
          ScoredCombination.storing(SetOperation.INTER),
          ScoredCombination.replying(SetOperation.DIFF),
          ScoredCombination.storing(SetOperation.DIFF),
          SORTED_SET.reads("ZINTERCARD", -3, KeyPositions.COUNTED, ScoredCombination::countCommon),
          SORTED_SET.writes("ZRANGESTORE", -5, KeyPositions.TWO, SortedSetCommands::storeRange),
          SORTED_SET.writes("ZMPOP", -4, KeyPositions.COUNTED, SortedSetCommands::popFromAny),
          SORTED_SET.reads("ZSCAN", -3, CollectionScan.of(ScoredSet::in)));

  private SortedSetCommands() {}

  private static Reply remove(Slot slot, Arguments arguments) {
    ScoredSet set = ScoredSet.in(slot);
    var members = arguments.rest().stream().distinct().flatMap(name -> set.get(name).stream());
    return Reply.of(set.remove(members.toList()).size());
  }

  private static Reply score(Slot slot, Bytes name) {
    return ScoredSet.in(slot).get(name).map(SortedSetCommands::scoreOf).orElse(Reply.NULL);
  }

  private static Reply scores(Slot slot, Arguments arguments) {
    return new Reply.Array(arguments.rest().stream().map(name -> score(slot, name)).toList());
  }

  private static Reply rank(Slot slot, Arguments arguments, boolean isReversed) {
    if (arguments.remaining() > 2) {
      throw CommandException.arity(arguments.command());
    }
    Bytes name = arguments.next();
    boolean withScore = arguments.accept("WITHSCORE");
    arguments.end();
    ScoredSet set = ScoredSet.in(slot);
    Optional<ScoredMember> member = set.get(name);
    if (member.isEmpty()) {
      return withScore ? Reply.NULL_ARRAY : Reply.NULL;
    }
    int lower = set.rank(member.get());
    Reply rank = Reply.of(isReversed ? set.size() - 1 - lower : lower);
    return withScore ? Reply.array(rank, scoreOf(member.get())) : rank;
  }

  private static CommandSpec count(String name, RangeBy by) {
    return SORTED_SET.reads(
        name, 4, (slot, rest) -> Reply.of(by.select(slot, rest.next(), rest.next(), false).size()));
  }

  private static CommandSpec range(String name, RangeBy by, boolean isReversed) {
    return SORTED_SET.reads(
        name, -4, (slot, rest) -> new RangeQuery(by, isReversed).run(slot, rest));
  }

  private static CommandSpec removeRange(String name, RangeBy by) {
    return SORTED_SET.writes(
        name,
        4,
        (slot, rest) -> {
          List<ScoredMember> range = by.select(slot, rest.next(), rest.next(), false);
          return Reply.of(ScoredSet.in(slot).remove(range).size());
        });
  }

  private static Reply pop(Slot slot, Arguments arguments, boolean isReversed) {
    boolean hasCount = CountArguments.isGiven(arguments);
    long count = hasCount ? CountArguments.natural(arguments) : 1;
    List<ScoredMember> popped = take(slot, count, isReversed);
    return hasCount ? reply(popped, true) : new Reply.Array(namesAndScores(popped));
  }

  private static List<ScoredMember> take(Slot slot, long count, boolean isReversed) {
    ScoredSet set = ScoredSet.in(slot);
    return set.remove(IndexRange.outermost(count, false, set.size()).in(set.ranked(isReversed)));
  }

  private static Reply popFromAny(Keyspace keys, Arguments arguments) {
    MultiPop pop = MultiPop.read(arguments, "MIN", "MAX");
    return pop.run(
        keys,
        slot ->
            new Reply.Array(
                take(slot, pop.count(), pop.atEnd()).stream()
                    .map(member -> Reply.array(Reply.of(member.name()), scoreOf(member)))
                    .toList()));
  }

  private static Reply storeRange(Keyspace keys, Arguments arguments) {
    Slot target = keys.slot(arguments.next());
    return store(
        target,
        List.copyOf(
            new RangeQuery(RangeBy.RANK, false).select(keys.slot(arguments.next()), arguments)));
  }

  static Reply store(Slot target, List<ScoredMember> members) {
    target.replace(() -> ScoredSet.in(target).put(members));
    return Reply.of(members.size());
  }

  private static Reply draw(Slot slot, Arguments arguments) {
    if (!arguments.hasNext()) {
      return RandomDraw.single(names(RandomDraw.ONE.from(ScoredSet.in(slot).ranked(false), slot)));
    }
    RandomDraw draw = RandomDraw.read(arguments, "WITHSCORES");
    return reply(draw.from(ScoredSet.in(slot).ranked(false), slot), draw.isPaired());
  }

  static Reply reply(List<ScoredMember> members, boolean withScores) {
    return withScores ? new Reply.Pairs(namesAndScores(members)) : Reply.bulks(names(members));
  }

  private static List<Bytes> names(List<ScoredMember> members) {
    return members.stream().map(ScoredMember::name).toList();
  }

  private static List<Reply> namesAndScores(List<ScoredMember> members) {
    return members.stream()
        .flatMap(member -> Stream.of(Reply.of(member.name()), scoreOf(member)))
        .toList();
  }

  private static Reply scoreOf(ScoredMember member) {
    return new Reply.Real(member.score());
  }
}
