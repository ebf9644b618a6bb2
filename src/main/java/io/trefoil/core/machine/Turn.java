package io.trefoil.core.machine;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.Peer;
import io.trefoil.core.model.table.Selection;
import io.trefoil.core.operation.Outcome;
import java.time.Duration;

/// The handling of one input: the time, and where the effects go. Every machine passes it to the
/// methods that it calls. A machine's own subclass only binds the three types.
///
/// @param <M> the protocol's messages
/// @param <A> its alarms
/// @param <W> what it writes to disk
public class Turn<M, A, W> {

  private final Now now;
  private final Sink<M, A, W> out;

  /// @param now the time of the input
  /// @param out receives the effects, in order
  public Turn(Now now, Sink<M, A, W> out) {
    this.now = now;
    this.out = out;
  }

  /// When the input came.
  public final Now now() {
    return now;
  }

  /// The same on the monotonic clock.
  public final long nanos() {
    return now.nanos();
  }

  /// Emits an [Effect.Send].
  public final void send(Peer to, M message) {
    out.emit(new Effect.Send<>(to, message));
  }

  /// Emits an [Effect.Wake].
  public final void wake(A alarm, Duration after) {
    out.emit(new Effect.Wake<>(alarm, after));
  }

  /// Sets an alarm for a time on the monotonic clock; one that has passed means at once.
  public final void wakeAt(A alarm, long nanos) {
    wake(alarm, Duration.ofNanos(Math.max(0, nanos - now.nanos())));
  }

  /// Emits an [Effect.Cancel].
  public final void cancel(A alarm) {
    out.emit(new Effect.Cancel<>(alarm));
  }

  /// Emits an [Effect.Persist].
  public final void persist(long requestId, W write) {
    out.emit(new Effect.Persist<>(requestId, write));
  }

  /// Emits an [Effect.Fetch].
  public final void fetch(long requestId, int partition, Key key) {
    out.emit(new Effect.Fetch<>(requestId, partition, key));
  }

  /// Emits an [Effect.Scan].
  public final void scan(long requestId, Selection selection, int maxBytes) {
    out.emit(new Effect.Scan<>(requestId, selection, maxBytes));
  }

  /// Emits an [Effect.Reply].
  public final void reply(long number, Outcome outcome) {
    out.emit(new Effect.Reply<>(number, outcome));
  }

  /// Emits an [Effect.Announce].
  public final void announce(Event event) {
    out.emit(new Effect.Announce<>(event));
  }

  /// The same as [Sink#followsOperations].
  public final boolean followsOperations() {
    return out.followsOperations();
  }
}
