package io.trefoil.core.stabilization.protocol;

import io.trefoil.core.machine.Rule;
import java.util.Set;

/// The settings of the stabilization machine.
///
/// @param run this start's number, which distinguishes its questions from those of earlier runs
/// @param policy the operator's settings
/// @param sessions how many partitions are copied, compared or erased at the same time
/// @param pageBytes the approximate size of one page and of one read
/// @param rules the rules in force; all of them outside the simulator
public record StabilizationSettings(
    long run, CopyPolicy policy, int sessions, int pageBytes, Set<Rule> rules) {

  private static final int SESSIONS = 32;
  private static final int PAGE_BYTES = 256 << 10;

  /// The operator's policy, with defaults for the rest.
  public static StabilizationSettings of(long run, CopyPolicy policy, Set<Rule> rules) {
    return new StabilizationSettings(run, policy, SESSIONS, PAGE_BYTES, rules);
  }
}
