package io.trefoil.redis.command;

import io.trefoil.redis.Bytes;
import io.trefoil.redis.CommandException;
import io.trefoil.redis.Numbers;
import io.trefoil.redis.Slot;
import io.trefoil.redis.collection.IndexRange;
import io.trefoil.redis.collection.ScoredMember;
import io.trefoil.redis.collection.ScoredSet;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/// The three ways to name a part of a sorted set.
enum RangeBy {
  RANK,
  SCORE,
  /// By name. As in Redis, this makes sense only if all scores are equal.
  LEX;

  /// One end of a range.
  ///
  /// @param side below 0 for a member that is lower, above 0 for one that is higher
  private record End(ToIntFunction<ScoredMember> side, boolean isOpen) {
    boolean excludes(ScoredMember member, int outside) {
      int sign = Integer.signum(side.applyAsInt(member));
      return sign == outside || (sign == 0 && isOpen);
    }
  }

  /// A view of the members from `start` to `stop`. If reversed, `start` is the higher one.
  List<ScoredMember> select(Slot slot, Bytes start, Bytes stop, boolean isReversed) {
    if (this == RANK) {
      return IndexRange.of(Numbers.toLong(start), Numbers.toLong(stop), ScoredSet.in(slot).size())
          .in(ScoredSet.in(slot).ranked(isReversed));
    }
    End first = this == SCORE ? score(start) : name(start);
    End last = this == SCORE ? score(stop) : name(stop);
    int onwards = isReversed ? -1 : 1;
    List<ScoredMember> all = ScoredSet.in(slot).ranked(isReversed);
    int from = firstWhere(all, member -> !first.excludes(member, -onwards));
    int to = firstWhere(all, member -> last.excludes(member, onwards));
    return all.subList(from, Math.max(from, to));
  }

  private static int firstWhere(List<ScoredMember> members, Predicate<ScoredMember> holds) {
    int low = 0;
    int high = members.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (holds.test(members.get(middle))) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return low;
  }

  private static End score(Bytes word) {
    boolean isOpen = startsWith(word, '(');
    double score =
        Numbers.parseBound(isOpen ? tail(word) : word)
            .orElseThrow(() -> new CommandException("ERR min or max is not a float"));
    return new End(member -> Double.compare(member.score(), score + 0.0), isOpen);
  }

  private static End name(Bytes word) {
    if (word.is("-") || word.is("+")) {
      return new End(_ -> word.is("-") ? 1 : -1, true);
    }
    if (!startsWith(word, '(') && !startsWith(word, '[')) {
      throw new CommandException("ERR min or max not valid string range item");
    }
    Bytes name = tail(word);
    return new End(member -> member.name().compareTo(name), startsWith(word, '('));
  }

  private static boolean startsWith(Bytes word, char sign) {
    return word.length() > 0 && word.array()[0] == sign;
  }

  private static Bytes tail(Bytes word) {
    return Bytes.of(Arrays.copyOfRange(word.array(), 1, word.length()));
  }
}
