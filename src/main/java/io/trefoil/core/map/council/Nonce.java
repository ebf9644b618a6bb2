package io.trefoil.core.map.council;

import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;

/// A random number that a council member puts into its answers. A node that sends it back proves
/// that it receives this member's answers, which a forger of the node's address does not.
///
/// The nonce changes every [#LIFE], and the previous one stays valid for one more period. So a
/// recorded packet cannot be replayed for long.
final class Nonce {

  static final Duration LIFE = Duration.ofMinutes(1);

  /// The longest time for which a nonce is valid.
  static final Duration MAX_AGE = LIFE.multipliedBy(2);

  private final RandomGenerator random;
  private long current;
  private long before;
  private long sinceNanos;

  Nonce(RandomGenerator random) {
    this.random = random;
    current = draw();
    before = current;
  }

  /// The nonce to give now.
  long current(long nanos) {
    long age = nanos - sinceNanos;
    if (age >= LIFE.toNanos()) {
      before = age >= MAX_AGE.toNanos() ? draw() : current;
      current = draw();
      sinceNanos = nanos;
    }
    return current;
  }

  /// Whether the list contains the current or the previous nonce.
  boolean isIn(List<Long> shown, long nanos) {
    return shown.contains(current(nanos)) || shown.contains(before);
  }

  /// 0 stands for no nonce.
  private long draw() {
    long drawn = random.nextLong();
    return drawn == 0 ? 1 : drawn;
  }
}
