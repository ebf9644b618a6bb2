package io.trefoil.storage.commit;

import io.trefoil.core.model.Register;
import io.trefoil.core.model.table.ScanPage;

/// Receives the results of a [CommitLoop], always on the node's event loop.
public interface StoreListener {

  /// A write is committed, and so are all writes submitted before it.
  void persisted(long requestId);

  /// A register was read.
  void fetched(long requestId, Register register);

  /// A page of registers was read.
  void scanned(long requestId, ScanPage scanPage);

  /// A register is damaged, and with it this node's replica of the partition. The store remembers
  /// that.
  ///
  /// @param partition the partition
  /// @param reason a message for the log
  void unreadable(long requestId, int partition, String reason);

  /// A group of writes was committed.
  ///
  /// @param writes how many
  /// @param nanos how long the commit took, the sync included
  void committed(int writes, long nanos);

  /// The store failed, and nothing will be completed any more. Called once.
  ///
  /// @param reason a message for the log
  void failed(String reason);
}
