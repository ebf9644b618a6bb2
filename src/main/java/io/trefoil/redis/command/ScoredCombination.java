package io.trefoil.redis.command;

import static io.trefoil.redis.CommandGroup.SORTED_SET;

import io.trefoil.redis.Arguments;
import io.trefoil.redis.Bytes;
import io.trefoil.redis.CommandException;
import io.trefoil.redis.CommandSpec;
import io.trefoil.redis.KeyPositions;
import io.trefoil.redis.KeyType;
import io.trefoil.redis.Keyspace;
import io.trefoil.redis.Numbers;
import io.trefoil.redis.Reply;
import io.trefoil.redis.Slot;
import io.trefoil.redis.collection.MemberSet;
import io.trefoil.redis.collection.ScoredMember;
import io.trefoil.redis.collection.ScoredSet;
import io.trefoil.redis.collection.StoredCollection;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.DoubleBinaryOperator;
import java.util.stream.IntStream;

/// One union, intersection or difference of sorted sets. The members of a plain set have the score
/// 1.
final class ScoredCombination {
  /// What a command does with the result.
  private enum Use {
    REPLY,
    STORE,
    COUNT
  }

  private final SetOperation operation;
  private final List<Slot> sources;
  private final List<Set<Bytes>> members;
  private final double[] weights;
  private DoubleBinaryOperator aggregate = Double::sum;
  private boolean withScores;
  private long limit = Long.MAX_VALUE;

  private ScoredCombination(SetOperation operation, Use use, Keyspace keys, Arguments arguments) {
    long count = arguments.nextLong();
    if (count < 1) {
      throw new CommandException(
          "ERR at least 1 input key is needed for '" + arguments.command() + "' command");
    }
    this.operation = operation;
    this.sources = arguments.take(count).stream().map(keys::slot).toList();
    this.members =
        sources.stream()
            .map(
                slot ->
                    slot.type() == KeyType.SET
                        ? MemberSet.in(slot).members()
                        : ScoredSet.in(slot).names())
            .toList();
    this.weights = new double[sources.size()];
    Arrays.fill(weights, 1);
    while (arguments.hasNext()) {
      readOption(use, arguments);
    }
  }

  static CommandSpec replying(SetOperation operation) {
    return SORTED_SET.reads(
        "Z" + operation,
        -3,
        KeyPositions.COUNTED,
        (keys, rest) -> {
          var combination = new ScoredCombination(operation, Use.REPLY, keys, rest);
          return SortedSetCommands.reply(combination.result(), combination.withScores);
        });
  }

  static CommandSpec storing(SetOperation operation) {
    return SORTED_SET.writes(
        "Z" + operation + "STORE",
        -4,
        KeyPositions.TARGET_AND_COUNTED,
        (keys, rest) ->
            SortedSetCommands.store(
                keys.slot(rest.next()),
                new ScoredCombination(operation, Use.STORE, keys, rest).result()));
  }

  static Reply countCommon(Keyspace keys, Arguments arguments) {
    var common = new ScoredCombination(SetOperation.INTER, Use.COUNT, keys, arguments);
    return Reply.of(Math.min(common.limit, SetOperation.INTER.of(common.members).size()));
  }

  private void readOption(Use use, Arguments arguments) {
    boolean hasWeights = operation != SetOperation.DIFF && use != Use.COUNT;
    if (hasWeights && arguments.remaining() > weights.length && arguments.accept("WEIGHTS")) {
      Arrays.setAll(
          weights,
          _ ->
              Numbers.parseDouble(arguments.next())
                  .orElseThrow(() -> new CommandException("ERR weight value is not a float")));
    } else if (hasWeights && arguments.accept("AGGREGATE")) {
      aggregate =
          switch (arguments.next().upper()) {
            case "SUM" -> Double::sum;
            case "MIN" -> Math::min;
            case "MAX" -> Math::max;
            default -> throw CommandException.syntax();
          };
    } else if (use == Use.REPLY && arguments.accept("WITHSCORES")) {
      withScores = true;
    } else if (use == Use.COUNT && arguments.accept("LIMIT")) {
      limit = CountArguments.limit(arguments);
    } else {
      throw CommandException.syntax();
    }
  }

  /// Scores are added from the smallest set to the largest, so that sums are rounded as in Redis.
  private List<ScoredMember> result() {
    Map<Bytes, Double> scores = new LinkedHashMap<>();
    for (int i :
        IntStream.range(0, members.size())
            .boxed()
            .sorted(Comparator.comparingInt(each -> members.get(each).size()))
            .toList()) {
      for (Bytes name : members.get(i)) {
        scores.merge(
            name,
            orZero(weights[i] * score(sources.get(i), name)),
            (one, other) -> orZero(aggregate.applyAsDouble(one, other)));
      }
    }
    return operation.of(members).stream()
        .map(name -> ScoredMember.of(name, scores.get(name)))
        .sorted()
        .toList();
  }

  private static double score(Slot source, Bytes name) {
    source.charge(StoredCollection.ELEMENT_WORK);
    return source.type() == KeyType.SET ? 1 : ScoredSet.in(source).get(name).orElseThrow().score();
  }

  private static double orZero(double score) {
    return Double.isNaN(score) ? 0 : score;
  }
}
