package io.trefoil.runtime.view;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.util.List;

/// The state of the cluster in words, as far as the answering node knows it. The first four
/// components are those of the worst finding. It names no key, no client and no path.
///
/// @param level `critical` if keys are unavailable, a disk is full, or half of the requests are not
///   served; `warning` if anything else is amiss; else `ok`, also while a member joins
/// @param message the state, and what it means for the keys
/// @param reason why it is so; null if the cluster is stable and all is well
/// @param advice what to do; null if `reason` is null
/// @param problems every finding that is critical or a warning, the worst first
@RegisterForReflection(registerFullHierarchy = true)
public record ClusterSummary(
    String level, String message, String reason, String advice, List<Finding> problems) {

  /// One thing that is amiss or under way. Its components are as in the summary, but never null.
  @RegisterForReflection
  public record Finding(String level, String message, String reason, String advice) {}

  /// Sums up a view.
  static ClusterSummary of(ClusterView view) {
    var findings = new Findings(view);
    List<Finding> all = findings.all();
    if (all.isEmpty()) {
      return new ClusterSummary("ok", findings.allIsWell(), null, null, all);
    }
    Finding worst = all.getFirst();
    return new ClusterSummary(
        worst.level,
        worst.message,
        worst.reason,
        worst.advice,
        all.stream().filter(each -> !each.level.equals("ok")).toList());
  }
}
