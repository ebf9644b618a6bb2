package io.trefoil.core.machine;

import io.trefoil.core.model.Peer;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.table.ScanPage;
import io.trefoil.core.operation.ClientRequest;
import io.trefoil.core.operation.Source;

/// Everything that can happen to a machine. A machine has no clock, socket or disk of its own: the
/// host turns what happens there into inputs, and carries out the [Effect]s that the machine
/// returns for them.
///
/// @param <M> the protocol's messages
/// @param <A> its alarms
public sealed interface Input<M, A> {

  /// A message arrived.
  ///
  /// @param from the sender, as its packet names it, with the address for an answer
  record Heard<M, A>(Peer from, M message) implements Input<M, A> {}

  /// An alarm set by [Effect.Wake] is due. It is never early, but may be late.
  ///
  /// @param lateNanos how late the alarm is, in nanoseconds
  record Fired<M, A>(A alarm, long lateNanos) implements Input<M, A> {}

  /// The write of an [Effect.Persist] is on disk.
  ///
  /// @param requestId the id that the machine gave to the effect. The other results of storage
  ///   effects carry it too
  record Persisted<M, A>(long requestId) implements Input<M, A> {}

  /// The result of an [Effect.Fetch].
  ///
  /// @param register the register on disk; [Register#EMPTY] if there is none
  record Fetched<M, A>(long requestId, Register register) implements Input<M, A> {}

  /// The result of an [Effect.Scan].
  record Scanned<M, A>(long requestId, ScanPage page) implements Input<M, A> {}

  /// The data of an [Effect.Fetch] or [Effect.Scan] is unreadable: its checksum or its content is
  /// wrong. The store has marked its replica of the partition as damaged, and reports this at every
  /// start.
  ///
  /// @param partition the partition with the damaged data
  record Unreadable<M, A>(long requestId, int partition) implements Input<M, A> {}

  /// A client's request. Exactly one [Effect.Reply] with the same number follows.
  record Asked<M, A>(long number, ClientRequest request, Source source) implements Input<M, A> {

    /// A request of the node's own host.
    public Asked(long number, ClientRequest request) {
      this(number, request, Source.HOST);
    }
  }

  /// A notice from the host or from another machine of the node.
  record Told<M, A>(Notice notice) implements Input<M, A> {}
}
