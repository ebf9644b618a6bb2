package io.trefoil.core.model.table;

import io.trefoil.core.model.Key;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.BinaryOperator;

/// The keys between two bounds, and the order in which a listing visits them. Wherever a listing
/// speaks of "first", "last" or "after", it means the order of this comparator. Only the bounds are
/// always in ascending order, so both directions cover the same keys.
///
/// @param start the lower bound, inclusive; empty for none
/// @param end the upper bound, exclusive; empty for none
/// @param isReverse whether the greatest key comes first
public record KeyRange(Optional<Key> start, Optional<Key> end, boolean isReverse)
    implements Comparator<Key> {

  /// All keys, in ascending order.
  public static final KeyRange ALL = new KeyRange(Optional.empty(), Optional.empty(), false);

  private static final String ABOVE_ALL_KEYS =
      successor(new Key(Character.toString(Character.MAX_CODE_POINT)).lastWithPrefix());

  /// The part of its index that a store reads. The bounds need not be valid keys.
  ///
  /// @param lower inclusive
  /// @param upper exclusive, and never below `lower`
  public record Interval(String lower, String upper) {

    boolean contains(Key key) {
      return Key.compare(lower, key.text()) <= 0 && Key.compare(key.text(), upper) < 0;
    }

    Interval intersection(String otherLower, String otherUpper) {
      BinaryOperator<String> max = BinaryOperator.maxBy(Key::compare);
      BinaryOperator<String> min = BinaryOperator.minBy(Key::compare);
      String from = max.apply(lower, otherLower);
      return new Interval(from, max.apply(from, min.apply(upper, otherUpper)));
    }
  }

  /// @throws IllegalArgumentException if `start` is above `end`. The message is meant for the user
  public KeyRange {
    if (!areInOrder(start, end)) {
      throw new IllegalArgumentException(
          "start is greater than end; start is the lower bound, also in a reverse listing");
    }
  }

  /// Whether two bounds make a range. Equal bounds make an empty one.
  public static boolean areInOrder(Optional<Key> start, Optional<Key> end) {
    return start.isEmpty() || end.isEmpty() || start.get().compareTo(end.get()) <= 0;
  }

  @Override
  public int compare(Key one, Key other) {
    return isReverse ? other.compareTo(one) : one.compareTo(other);
  }

  /// Of all possible keys with a prefix, the one that comes last in this order.
  public Key lastWithPrefix(Key prefix) {
    return isReverse ? prefix : prefix.lastWithPrefix();
  }

  /// The keys of this range that begin with `prefix` and come after `after`.
  public Interval remaining(String prefix, Optional<Key> after) {
    String abovePrefix =
        prefix.isEmpty() ? ABOVE_ALL_KEYS : successor(new Key(prefix).lastWithPrefix());
    Interval all =
        new Interval(start.map(Key::text).orElse(""), end.map(Key::text).orElse(ABOVE_ALL_KEYS))
            .intersection(prefix, abovePrefix);
    if (after.isEmpty()) {
      return all;
    }
    return isReverse
        ? all.intersection("", after.get().text())
        : all.intersection(successor(after.get()), ABOVE_ALL_KEYS);
  }

  /// The least text that is greater than a key.
  private static String successor(Key key) {
    return key.text() + '\0';
  }
}
