package io.trefoil.core.machine;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.Peer;
import io.trefoil.core.model.table.Selection;
import io.trefoil.core.operation.Outcome;
import java.time.Duration;

/// A [Sink] that acts on each effect at once, so that it needs no [Effect] as a value.
public interface Actuator<M, A, W> extends Sink<M, A, W> {

  @Override
  void send(Peer to, M message);

  @Override
  void wake(A alarm, Duration after);

  @Override
  void cancel(A alarm);

  @Override
  void persist(long requestId, W write);

  @Override
  void fetch(long requestId, int partition, Key key);

  @Override
  void scan(long requestId, Selection selection, int maxBytes);

  @Override
  void reply(long number, Outcome outcome);

  @Override
  void announce(Event event);

  @Override
  default void emit(Effect<M, A, W> effect) {
    switch (effect) {
      case Effect.Send(Peer to, M message) -> send(to, message);
      case Effect.Wake(A alarm, Duration after) -> wake(alarm, after);
      case Effect.Cancel(A alarm) -> cancel(alarm);
      case Effect.Persist(long requestId, W write) -> persist(requestId, write);
      case Effect.Fetch(long requestId, int partition, Key key) -> fetch(requestId, partition, key);
      case Effect.Scan(long requestId, Selection selection, int maxBytes) ->
          scan(requestId, selection, maxBytes);
      case Effect.Reply(long number, Outcome outcome) -> reply(number, outcome);
      case Effect.Announce(Event event) -> announce(event);
    }
  }
}
