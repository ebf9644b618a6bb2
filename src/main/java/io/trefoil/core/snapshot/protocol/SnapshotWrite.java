package io.trefoil.core.snapshot.protocol;

/// What a holder asks of its store. These are writes because their place among the other writes
/// matters. Nothing of them outlasts the process.
public sealed interface SnapshotWrite {

  /// Keeps a view of the registers with all earlier writes, and no later one.
  record Freeze(long part) implements SnapshotWrite {}

  /// Frees a view. No scan of it is under way, and none follows.
  record Discard(long part) implements SnapshotWrite {}
}
