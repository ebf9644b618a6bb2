package io.trefoil.core.map.consensus;

import io.trefoil.core.map.protocol.MapBallot;

/// Which ballots of others are believed. Anybody can send one. If the highest round were believed,
/// no higher ballot would be left, and no map could be decided any more.
///
/// So each message raises the limit by [#STEP] at most. A member whose own round has become high
/// repeats its messages, until the limits of the others have reached that round.
final class RoundLimit {

  private static final long STEP = 1 << 20;

  private long most;

  /// @param promised the highest ballot promised
  RoundLimit(MapBallot promised) {
    most = promised.round() + STEP;
  }

  /// Whether a ballot is believed. If it is not, the limit rises for the next message.
  boolean allows(MapBallot ballot) {
    if (ballot.round() <= most) {
      return true;
    }
    most += STEP;
    return false;
  }
}
