package io.trefoil.core.model;

/// The state of a node in the membership protocol. Within one incarnation, a later constant
/// overrides an earlier one.
public enum MemberState {
  /// The node answers.
  ALIVE,
  /// The node has announced that it will be back within a stated time. Requests avoid it, but its
  /// partitions do not move.
  RESTARTING,
  /// The node did not answer a probe, and has a few seconds to refute the suspicion.
  SUSPECT,
  /// The node did not refute a suspicion in time.
  DEAD,
  /// The node has announced that it left for good.
  LEFT
}
