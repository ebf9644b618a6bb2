package io.trefoil.core.map.council;

import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;

/// A random number in a council member's answers. A node that shows it has got one of them.
///
/// It changes every [#LIFE], and the one before stays valid for as long. So a packet that somebody
/// recorded is soon worth nothing.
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

  /// Whether one of these was given a short time ago.
  boolean isIn(List<Long> shown, long nanos) {
    return shown.contains(current(nanos)) || shown.contains(before);
  }

  /// 0 stands for no nonce.
  private long draw() {
    long drawn = random.nextLong();
    return drawn == 0 ? 1 : drawn;
  }
}
