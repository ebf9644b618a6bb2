package io.trefoil.core.snapshot.protocol;

/// The alarms of the snapshot machine.
public sealed interface SnapshotAlarm {

  /// The owner repeats its questions, renews the leases of the parts, or ends the snapshot.
  record OwnerDue(long snapshot) implements SnapshotAlarm {}

  /// A holder that is paused repeats its answer. Otherwise the lease of the part has ended.
  record HolderDue(long part) implements SnapshotAlarm {}

  /// A reader repeats its question, or gives up.
  record ReaderDue(long lookup) implements SnapshotAlarm {}
}
