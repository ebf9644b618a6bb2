package io.trefoil.core.membership.protocol;

import java.util.List;

/// What a member says about its own speed, so that all other members deprioritize the same ones
/// (docs/internals/overload.md). If each judged by its own measurements, they would choose
/// different proposers for a key, and these would outbid each other.
///
/// @param isStarting whether it has just started, and is not ready for clients yet
/// @param isFar whether its distance is much larger than that of most members
/// @param distanceMillis the round trip within which it reaches a majority, 0 to [#MAX_MILLIS]
public record Responsiveness(boolean isStarting, boolean isFar, int distanceMillis) {
  /// A member that is not deprioritized, and has measured nothing yet.
  public static final Responsiveness USUAL = new Responsiveness(false, false, 0);

  /// The largest distance that is published.
  public static final int MAX_MILLIS = 10_000;

  /// Is added to the usual distance, because a few milliseconds are noise.
  private static final int MARGIN_MILLIS = 5;

  /// Whether the member should get work only if it is needed.
  public boolean isDeprioritized() {
    return isStarting || isFar;
  }

  /// The same for a member that is starting, or no longer is.
  public Responsiveness starting(boolean value) {
    return new Responsiveness(value, isFar, distanceMillis);
  }

  /// The same after a new measurement. A member becomes far at three times the median distance, and
  /// stays far down to twice the median, so that it does not flap. Only a minority can be far.
  ///
  /// @param others the distances that other members have published, in milliseconds
  public Responsiveness at(long millis, List<Integer> others) {
    int own = Math.clamp(millis, 0, MAX_MILLIS);
    int median = others.stream().sorted().skip((others.size() + 1) / 2).findFirst().orElse(own);
    return new Responsiveness(isStarting, own > (isFar ? 2 : 3) * (median + MARGIN_MILLIS), own);
  }
}
