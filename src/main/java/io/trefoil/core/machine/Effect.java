package io.trefoil.core.machine;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.Peer;
import io.trefoil.core.model.table.Selection;
import io.trefoil.core.operation.Outcome;
import java.time.Duration;

/// Something that a machine asks its host to do. The machine does not wait for it: a result arrives
/// later, as an [Input]. For the disk, the machine chooses a request id, which the result repeats.
/// Only [Sink#peek] answers at once, so it is no effect.
///
/// @param <M> the protocol's messages
/// @param <A> its alarms
/// @param <W> what it writes to disk
public sealed interface Effect<M, A, W> {

  /// Send a message. It may be lost, duplicated or delayed.
  record Send<M, A, W>(Peer to, M message) implements Effect<M, A, W> {}

  /// Set an alarm, which is delivered as [Input.Fired] after the given time on the monotonic clock.
  /// Setting an equal alarm again replaces the first.
  record Wake<M, A, W>(A alarm, Duration after) implements Effect<M, A, W> {}

  /// Cancel an alarm, if it is set.
  record Cancel<M, A, W>(A alarm) implements Effect<M, A, W> {}

  /// Make a write durable, then answer [Input.Persisted]. Writes become durable in the order in
  /// which they are emitted.
  record Persist<M, A, W>(long requestId, W write) implements Effect<M, A, W> {}

  /// Read one register from disk, as all earlier writes have left it. The result is
  /// [Input.Fetched], or [Input.Unreadable] if the data is damaged.
  record Fetch<M, A, W>(long requestId, int partition, Key key) implements Effect<M, A, W> {}

  /// Read a page of registers from disk. The result is [Input.Scanned], or [Input.Unreadable] if
  /// the data is damaged. It arrives only after all earlier writes are durable, and includes them.
  ///
  /// @param maxBytes the approximate size of the page. At least one register is read, if there is
  ///   any
  record Scan<M, A, W>(long requestId, Selection selection, int maxBytes)
      implements Effect<M, A, W> {}

  /// Answer the client's request that arrived as [Input.Asked] with this number.
  record Reply<M, A, W>(long number, Outcome outcome) implements Effect<M, A, W> {}

  /// Publish an event: for metrics, logs, the event feed and the other machines.
  record Announce<M, A, W>(Event event) implements Effect<M, A, W> {}
}
