package io.trefoil.core.model;

/// The kind of a batch. A coordinator has one batch in flight for each key *and lane*. With a
/// single lane, a write that waits for a lock would hold up the release of that lock.
///
/// A round serves the lanes in the order below, so ordinary operations get their turn between any
/// two transactions.
public enum Lane {
  /// Steps that commit or end a lock. They never wait.
  RELEASE,
  /// The reads and changes of single keys.
  ORDINARY,
  /// Requests for a lock.
  LOCK,
  /// No batch has this lane. Its [Receipt] is a *bar*: it has the number of an attempt, and keeps
  /// that attempt and the coordinator's earlier ones from staging a lock.
  BAR
}
