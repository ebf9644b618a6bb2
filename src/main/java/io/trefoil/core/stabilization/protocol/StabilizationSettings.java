package io.trefoil.core.stabilization.protocol;

import io.trefoil.core.machine.Rule;
import java.util.Set;

/// The settings of the stabilization machine.
///
/// @param run the number of this run. It rises by one with each start of the node, which keeps the
///   numbers of comparisons unique and lets other voters notice a restart
/// @param policy the operator's settings
/// @param pageBytes the approximate size of one page, and of one read from disk
/// @param rules the rules in force; all of them outside the simulator
public record StabilizationSettings(long run, CopyPolicy policy, int pageBytes, Set<Rule> rules) {

  private static final int PAGE_BYTES = 256 << 10;

  /// The operator's policy, with pages of 256 KiB.
  public static StabilizationSettings of(long run, CopyPolicy policy, Set<Rule> rules) {
    return new StabilizationSettings(run, policy, PAGE_BYTES, rules);
  }
}
