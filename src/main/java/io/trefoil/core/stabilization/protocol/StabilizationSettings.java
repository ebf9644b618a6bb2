package io.trefoil.core.stabilization.protocol;

import io.trefoil.core.machine.Rule;
import java.util.Set;

/// The settings of the stabilization machine.
///
/// @param run the number of this run. It rises by one with each start of the node, which keeps the
///   numbers of comparisons unique and lets other voters notice a restart
/// @param policy the operator's settings
/// @param sessions the limit on concurrent work. It applies separately to the sessions of each
///   kind, to the requests that a source reads for, and to erasures
/// @param pageBytes the approximate size of one page, and of one read from disk
/// @param rules the rules in force; all of them outside the simulator
public record StabilizationSettings(
    long run, CopyPolicy policy, int sessions, int pageBytes, Set<Rule> rules) {

  private static final int SESSIONS = 32;
  private static final int PAGE_BYTES = 256 << 10;

  /// The operator's policy, with the defaults of 32 sessions and pages of 256 KiB.
  public static StabilizationSettings of(long run, CopyPolicy policy, Set<Rule> rules) {
    return new StabilizationSettings(run, policy, SESSIONS, PAGE_BYTES, rules);
  }
}
