package io.trefoil.core.model.table;

/// Creates or frees a *view*: the content of a store at one moment, for scans that take many turns.
/// These are writes because their place among the other writes matters. Nothing of them outlasts
/// the process. Snapshots number their views upwards from 1, and counts downwards from -1.
public sealed interface ViewWrite {

  /// Keeps a view with all earlier writes, and no later one.
  record Freeze(long view) implements ViewWrite {}

  /// Frees a view. No scan of it is under way, and none follows.
  record Discard(long view) implements ViewWrite {}
}
