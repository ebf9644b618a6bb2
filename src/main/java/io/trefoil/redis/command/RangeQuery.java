package io.trefoil.redis.command;

import io.trefoil.redis.Arguments;
import io.trefoil.redis.Bytes;
import io.trefoil.redis.CommandException;
import io.trefoil.redis.Reply;
import io.trefoil.redis.Slot;
import io.trefoil.redis.collection.IndexRange;
import io.trefoil.redis.collection.ScoredMember;
import io.trefoil.redis.collection.ScoredSet;
import java.util.List;

/// One ZRANGE or ZRANGESTORE, or one of the older commands whose name says the order and the kind
/// of range.
final class RangeQuery {
  private RangeBy by;
  private boolean isReversed;
  private boolean withScores;
  private long offset;
  private long limit = -1;

  RangeQuery(RangeBy by, boolean isReversed) {
    this.by = by;
    this.isReversed = isReversed;
  }

  Reply run(Slot slot, Arguments arguments) {
    List<ScoredMember> found = select(slot, arguments);
    return SortedSetCommands.reply(found, withScores);
  }

  List<ScoredMember> select(Slot slot, Arguments arguments) {
    Bytes start = arguments.next();
    Bytes stop = arguments.next();
    while (arguments.hasNext()) {
      readOption(arguments);
    }
    check();
    List<ScoredMember> range = by.select(slot, start, stop, isReversed);
    List<ScoredMember> found = by == RangeBy.RANK ? range : limited(range);
    ScoredSet.in(slot).visit(found.size());
    return found;
  }

  private void readOption(Arguments arguments) {
    boolean isStored = arguments.command().equals("zrangestore");
    boolean mayChoose = isStored || arguments.command().equals("zrange");
    if (!isStored && arguments.accept("WITHSCORES")) {
      withScores = true;
    } else if (arguments.remaining() > 2 && arguments.accept("LIMIT")) {
      offset = arguments.nextLong();
      limit = arguments.nextLong();
    } else if (mayChoose && !isReversed && arguments.accept("REV")) {
      isReversed = true;
    } else if (mayChoose && by == RangeBy.RANK && arguments.accept("BYSCORE")) {
      by = RangeBy.SCORE;
    } else if (mayChoose && by == RangeBy.RANK && arguments.accept("BYLEX")) {
      by = RangeBy.LEX;
    } else {
      throw CommandException.syntax();
    }
  }

  private void check() {
    if (limit != -1 && by == RangeBy.RANK) {
      throw new CommandException(
          "ERR syntax error, LIMIT is only supported in combination with either BYSCORE or BYLEX");
    }
    if (withScores && by == RangeBy.LEX) {
      throw new CommandException(
          "ERR syntax error, WITHSCORES not supported in combination with BYLEX");
    }
  }

  private List<ScoredMember> limited(List<ScoredMember> range) {
    List<ScoredMember> rest =
        offset < 0 ? List.of() : IndexRange.of(offset, -1, range.size()).in(range);
    return limit < 0 ? rest : IndexRange.outermost(limit, false, rest.size()).in(rest);
  }
}
