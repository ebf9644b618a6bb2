package io.trefoil.core.model.table;

import io.trefoil.core.model.HiddenKeys;
import io.trefoil.core.model.IdempotencyRow;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.table.KeyRange.Interval;
import java.util.List;
import java.util.Optional;

/// The keys that a count covers. Hidden keys and idempotency rows are never among them.
///
/// @param hasPlain whether it covers all *plain* keys, which lie outside [#RESERVED]. Replicas keep
///   their totals in memory, so no such key has to be read
/// @param scanned the other keys that it covers, which are read from the index
public record CountedKeys(boolean hasPlain, Interval scanned) {

  /// The prefix of the keys that Trefoil gives a meaning to.
  public static final String RESERVED = "trefoil/";

  /// Only the plain keys.
  public static final CountedKeys PLAIN = new CountedKeys(true, new Interval("", ""));

  private static final CountedKeys ALL = new CountedKeys(true, withPrefix(RESERVED));
  private static final Interval HIDDEN = withPrefix(HiddenKeys.PREFIX);

  /// The keys of an interval.
  public static CountedKeys in(Interval interval) {
    return interval.equals(withPrefix("")) ? ALL : new CountedKeys(false, interval);
  }

  /// Whether a key lies outside [#RESERVED].
  public static boolean isPlain(Key key) {
    return !key.text().startsWith(RESERVED);
  }

  public boolean contains(Key key) {
    return hasPlain && isPlain(key)
        || scanned.contains(key) && !HiddenKeys.contains(key) && !IdempotencyRow.isRow(key);
  }

  /// Whether a greater key than this one may be among them.
  public boolean goesOnAfter(Key key) {
    return hasPlain || Key.compare(key.text(), scanned.upper()) < 0;
  }

  /// The parts of the index that must be read after a key, in ascending order. They may be empty.
  public List<Interval> toScan(Optional<Key> after) {
    Interval all = KeyRange.ALL.remaining("", after);
    Interval rest = scanned.intersection(all.lower(), all.upper());
    return List.of(
        rest.intersection("", HIDDEN.lower()), rest.intersection(HIDDEN.upper(), all.upper()));
  }

  private static Interval withPrefix(String prefix) {
    return KeyRange.ALL.remaining(prefix, Optional.empty());
  }
}
