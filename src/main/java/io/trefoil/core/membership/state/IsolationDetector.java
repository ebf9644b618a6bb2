package io.trefoil.core.membership.state;

/// Decides whether this node is cut off, rather than its targets dead. It is isolated if more than
/// a third of the last ten targets failed, if two probes in a row got no answer at all, or if it
/// suspects every other member. A node without other members is alone, not isolated.
///
/// Only the first failure of a target counts, the one that makes it suspect. Otherwise one dead
/// member of a three-node cluster, probed every other period, would make the other two isolated
/// until it is declared dead, and an isolated node declares no member dead. The condition about
/// suspects is for clusters so small that a third of ten is never reached.
public final class IsolationDetector {

  private static final int WINDOW = 10;
  private static final int THIRD = WINDOW / 3;

  private static final int SILENT_PROBES = 2;

  private int failures;
  private int silentProbes;

  /// A probe's target answered.
  public void targetAnswered() {
    push(0);
    silentProbes = 0;
  }

  /// A relay answered.
  public void relayAnswered() {
    silentProbes = 0;
  }

  /// A probe got no answer at all, not even from a relay.
  public void probeUnanswered() {
    silentProbes++;
  }

  /// A target that was held alive did not answer.
  void targetFailed() {
    push(1);
  }

  /// Whether this node may be cut off: a probe got no answer at all, and nobody has answered since.
  /// Only the next probe can tell, and with a bad health score a suspicion could expire before
  /// that.
  boolean isInDoubt() {
    return silentProbes > 0;
  }

  /// @param live the number of live members besides this node
  /// @param suspects how many of them are suspect
  boolean isIsolated(int live, int suspects) {
    boolean isCutOff =
        Integer.bitCount(failures) > THIRD || silentProbes >= SILENT_PROBES || suspects == live;
    return live > 0 && isCutOff;
  }

  private void push(int bit) {
    failures = (failures << 1 | bit) & (1 << WINDOW) - 1;
  }
}
