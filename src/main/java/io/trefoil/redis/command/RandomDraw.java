package io.trefoil.redis.command;

import io.trefoil.redis.Arguments;
import io.trefoil.redis.Bytes;
import io.trefoil.redis.CommandException;
import io.trefoil.redis.Reply;
import io.trefoil.redis.Slot;
import io.trefoil.redis.collection.StoredCollection;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// A random choice from a collection.
///
/// @param count at most so many different entries; if negative, exactly so many, which may repeat
/// @param isPaired whether values or scores are wanted, too
record RandomDraw(long count, boolean isPaired) {
  /// One entry.
  static final RandomDraw ONE = new RandomDraw(1, false);

  private static final int MAX_REPEATS = 100_000;

  /// Reads `count [option]`.
  static RandomDraw read(Arguments arguments, String option) {
    RandomDraw draw = new RandomDraw(CountArguments.signed(arguments), arguments.accept(option));
    arguments.end();
    if (draw.isPaired && Math.abs(draw.count) > Long.MAX_VALUE / 2) {
      throw new CommandException("ERR value is out of range");
    }
    return draw;
  }

  /// Draws from the entries of a collection.
  <T> List<T> from(List<T> entries, Slot slot) {
    if (entries.isEmpty()) {
      return List.of();
    }
    if (count < -MAX_REPEATS) {
      throw new CommandException(
          "ERR value is out of range, a count must not be below " + -MAX_REPEATS);
    }
    slot.charge(StoredCollection.ELEMENT_WORK * Math.max(entries.size(), -count));
    List<T> pool = new ArrayList<>(entries);
    if (count < 0) {
      return slot.random().ints(-count, 0, pool.size()).mapToObj(pool::get).toList();
    }
    if (count >= pool.size()) {
      return List.copyOf(pool);
    }
    for (int i = 0; i < count; i++) {
      Collections.swap(pool, i, slot.random().nextInt(i, pool.size()));
    }
    return List.copyOf(pool.subList(0, (int) count));
  }

  /// The reply of a command without a count.
  static Reply single(List<Bytes> drawn) {
    return Reply.of(drawn.stream().findFirst());
  }
}
