package io.trefoil.redis;

import java.util.ArrayList;
import java.util.List;

/// Where the keys of a command stand among its words. The name of the command has the index 0.
///
/// @param first the index of the first key with a fixed place; 0 if there is none
/// @param last the index of the last such key; -1 for the end of the command
/// @param step the distance between these keys
/// @param countAt the index of a number that says how many keys follow it; 0 if there is none
public record KeyPositions(int first, int last, int step, int countAt) {
  /// The first argument.
  public static final KeyPositions ONE = new KeyPositions(1, 1, 1, 0);

  /// The first two arguments.
  public static final KeyPositions TWO = new KeyPositions(1, 2, 1, 0);

  /// All arguments.
  public static final KeyPositions EVERY = new KeyPositions(1, -1, 1, 0);

  /// Keys, each followed by a value.
  public static final KeyPositions PAIRS = new KeyPositions(1, -1, 2, 0);

  /// A count, and so many keys.
  public static final KeyPositions COUNTED = new KeyPositions(0, 0, 0, 1);

  /// A target key, a count, and so many keys.
  public static final KeyPositions TARGET_AND_COUNTED = new KeyPositions(1, 1, 1, 2);

  /// A script, a count, and so many keys.
  public static final KeyPositions SCRIPT = new KeyPositions(0, 0, 0, 2);

  /// The keys among the words of a command whose arity is right. A wrong count names no keys.
  public List<Bytes> in(List<Bytes> words) {
    List<Bytes> keys = new ArrayList<>(1);
    for (int i = first; first > 0 && i <= (last < 0 ? words.size() - 1 : last); i += step) {
      keys.add(words.get(i));
    }
    long count = countAt == 0 ? 0 : Numbers.parseLong(words.get(countAt)).orElse(0);
    if (count > 0 && count < words.size() - countAt) {
      keys.addAll(words.subList(countAt + 1, countAt + 1 + (int) count));
    }
    return keys;
  }
}
