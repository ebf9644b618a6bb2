package io.trefoil.redis.command;

import io.trefoil.redis.Arguments;
import io.trefoil.redis.Bytes;
import io.trefoil.redis.CommandException;
import io.trefoil.redis.Reply;
import io.trefoil.redis.Slot;
import io.trefoil.redis.collection.ScoredMember;
import io.trefoil.redis.collection.ScoredSet;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// One ZADD or ZINCRBY.
final class ScoreUpdate {
  private enum Flag {
    NX,
    XX,
    GT,
    LT,
    CH,
    INCR
  }

  private record Wish(double score, Bytes name) {}

  private final EnumSet<Flag> flags;
  private final List<Wish> wishes = new ArrayList<>();

  private ScoreUpdate(EnumSet<Flag> flags, Arguments arguments) {
    this.flags = flags;
    for (var flag = flag(arguments); flag.isPresent(); flag = flag(arguments)) {
      flags.add(flag.get());
    }
    check(arguments.remaining());
    while (arguments.hasNext()) {
      wishes.add(new Wish(arguments.nextDouble(), arguments.next()));
    }
  }

  static Reply add(Slot slot, Arguments arguments) {
    return new ScoreUpdate(EnumSet.noneOf(Flag.class), arguments).applyTo(ScoredSet.in(slot));
  }

  static Reply increment(Slot slot, Arguments arguments) {
    return new ScoreUpdate(EnumSet.of(Flag.INCR), arguments).applyTo(ScoredSet.in(slot));
  }

  private static Optional<Flag> flag(Arguments arguments) {
    return Stream.of(Flag.values()).filter(flag -> arguments.accept(flag.name())).findFirst();
  }

  private void check(int words) {
    if (words == 0 || words % 2 != 0) {
      throw CommandException.syntax();
    }
    if (has(Flag.NX) && has(Flag.XX)) {
      throw new CommandException("ERR XX and NX options at the same time are not compatible");
    }
    if (Stream.of(Flag.GT, Flag.LT, Flag.NX).filter(this::has).count() > 1) {
      throw new CommandException(
          "ERR GT, LT, and/or NX options at the same time are not compatible");
    }
    if (has(Flag.INCR) && words > 2) {
      throw new CommandException("ERR INCR option supports a single increment-element pair");
    }
  }

  /// The changes are collected first, so that all of them fit or none is made.
  private Reply applyTo(ScoredSet set) {
    Map<Bytes, ScoredMember> changes = new LinkedHashMap<>();
    Optional<Double> score = Optional.empty();
    int counted = 0;
    for (Wish wish : wishes) {
      var old = Optional.ofNullable(changes.get(wish.name())).or(() -> set.get(wish.name()));
      score = nextScore(old, wish.score());
      if (score.isPresent() && (old.isEmpty() || old.get().score() != score.get())) {
        changes.put(wish.name(), ScoredMember.of(wish.name(), score.get()));
        counted += old.isEmpty() || has(Flag.CH) ? 1 : 0;
      }
    }
    set.put(changes.values());
    return has(Flag.INCR)
        ? score.<Reply>map(Reply.Real::new).orElse(Reply.NULL)
        : Reply.of(counted);
  }

  /// Empty if a flag forbids it.
  private Optional<Double> nextScore(Optional<ScoredMember> member, double given) {
    if (has(member.isPresent() ? Flag.NX : Flag.XX)) {
      return Optional.empty();
    }
    if (member.isEmpty()) {
      return Optional.of(given);
    }
    double old = member.get().score();
    double next = has(Flag.INCR) ? old + given : given;
    if (Double.isNaN(next)) {
      throw new CommandException("ERR resulting score is not a number (NaN)");
    }
    boolean isForbidden = (has(Flag.GT) && next <= old) || (has(Flag.LT) && next >= old);
    return isForbidden ? Optional.empty() : Optional.of(next);
  }

  private boolean has(Flag flag) {
    return flags.contains(flag);
  }
}
