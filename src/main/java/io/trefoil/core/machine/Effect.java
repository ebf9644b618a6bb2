package io.trefoil.core.machine;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.Peer;
import io.trefoil.core.model.table.Selection;
import io.trefoil.core.operation.Outcome;
import java.time.Duration;

/// What a machine asks its host to do.
///
/// @param <M> the protocol's messages
/// @param <A> its alarms
/// @param <W> what it writes to disk
public sealed interface Effect<M, A, W> {

  /// Send a message. It may be lost, duplicated or delayed.
  record Send<M, A, W>(Peer to, M message) implements Effect<M, A, W> {}

  /// Set an alarm. Setting an equal alarm again replaces the first.
  record Wake<M, A, W>(A alarm, Duration after) implements Effect<M, A, W> {}

  /// Cancel an alarm, if it is set.
  record Cancel<M, A, W>(A alarm) implements Effect<M, A, W> {}

  /// Make a write durable, then answer [Input.Persisted]. Writes become durable in the order in
  /// which they are emitted.
  record Persist<M, A, W>(long requestId, W write) implements Effect<M, A, W> {}

  /// Read a register from disk, with all earlier writes. Then give [Input.Fetched], or
  /// [Input.Unreadable] if it is damaged.
  record Fetch<M, A, W>(long requestId, int partition, Key key) implements Effect<M, A, W> {}

  /// Read a page of registers from disk. Then give [Input.Scanned], or [Input.Unreadable] if data
  /// is damaged. All earlier writes are durable by then.
  ///
  /// @param maxBytes approximate size of the page; at least one register is read
  record Scan<M, A, W>(long requestId, Selection selection, int maxBytes)
      implements Effect<M, A, W> {}

  /// Answer a client.
  record Reply<M, A, W>(long number, Outcome outcome) implements Effect<M, A, W> {}

  /// Publish an event: for metrics, logs, the event feed and the other machines.
  record Announce<M, A, W>(Event event) implements Effect<M, A, W> {}
}
