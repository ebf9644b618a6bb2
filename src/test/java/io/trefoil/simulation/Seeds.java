package io.trefoil.simulation;

import java.util.stream.LongStream;

/// The seeds of a simulated test: from `-Dtrefoil.seed` (0) on, as many as `-Dtrefoil.seeds` says,
/// or a few that suit a normal build.
public final class Seeds {

  private static final int SCENARIO = 20;

  private Seeds() {}

  /// For a scripted case, which ends the same with every seed.
  public static long any() {
    return Long.getLong("trefoil.seed", 0);
  }

  /// For scenarios with expected numbers.
  public static LongStream scenario() {
    return some(SCENARIO);
  }

  /// How many of a test's random runs this build makes: all, but in the quick build a fifth.
  public static int scaled(int runs) {
    return Math.ceilDiv(runs, Integer.getInteger("trefoil.runs-divisor", 1));
  }

  /// That number of seeds, [scaled][#scaled], unless `-Dtrefoil.seeds` is set.
  public static LongStream some(int count) {
    long first = any();
    return LongStream.range(first, first + Integer.getInteger("trefoil.seeds", scaled(count)));
  }
}
