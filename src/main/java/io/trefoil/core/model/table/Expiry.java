package io.trefoil.core.model.table;

import io.trefoil.core.model.Key;
import java.util.Comparator;
import java.util.Optional;

/// A key's place in the index of what expires. Ordered by time, then by key.
///
/// The index has two sections. The first has the values that expire, and the locked keys. The
/// second has *remains*, which no client sees: the tombstones of expired values, and the rows of
/// idempotency tables. Remains can pile up, for example while a voter is down. In a section of
/// their own, they do not delay the search for expired values.
///
/// @param atMillis milliseconds since 1970, above 0. For remains, [#REMAINS] is added
public record Expiry(long atMillis, Key key) implements Comparable<Expiry> {

  /// Where the section of the remains begins. It is far above all times.
  public static final long REMAINS = 1L << 60;

  private static final Comparator<Expiry> ORDER =
      Comparator.comparingLong(Expiry::atMillis).thenComparing(Expiry::key);

  /// A place before all keys that are due later than `millis`; empty for 0, where the index begins.
  public static Optional<Expiry> before(long millis) {
    return millis == 0 ? Optional.empty() : Optional.of(new Expiry(millis, new Key("-")));
  }

  @Override
  public int compareTo(Expiry other) {
    return ORDER.compare(this, other);
  }
}
