package io.trefoil.core.map.protocol;

/// What membership says about a node now. It may be wrong. So it may be a reason to propose a map,
/// but it never replaces a vote.
///
/// @param member the node as it describes itself, with an active status
/// @param presence whether it answers
/// @param forNanos how long it has not answered; 0 if it does
/// @param isFull whether its disk takes no new values
/// @param isStarting whether it has just started, and is not ready for clients yet
/// @param maxVersion the newest cluster version that it allows; 0 if that is not known
public record Liveness(
    MapMember member,
    Presence presence,
    long forNanos,
    boolean isFull,
    boolean isStarting,
    int maxVersion) {
  /// A node that is not starting, and whose version is not known.
  public Liveness(MapMember member, Presence presence, long forNanos, boolean isFull) {
    this(member, presence, forNanos, isFull, false, 0);
  }

  /// Whether a node answers.
  public enum Presence {
    /// It answers.
    ALIVE,
    /// It does not answer at the moment, or it announced a restart. Requests avoid it, and no
    /// partition moves.
    UNREACHABLE,
    /// It has not answered for long enough to be declared dead.
    DEAD,
    /// It announced that it left for good.
    LEFT
  }
}
