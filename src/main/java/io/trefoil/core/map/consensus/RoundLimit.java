package io.trefoil.core.map.consensus;

import io.trefoil.core.map.protocol.MapBallot;

/// Limits how fast the round in ballots from other nodes can grow. If a node accepted a false
/// ballot with the highest possible round, no higher ballot would be left, and no map could ever be
/// decided again.
///
/// So a ballot above the limit is ignored, and only raises the limit by [#STEP]. A real member with
/// a high round repeats its messages, so the limit soon catches up with it.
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
