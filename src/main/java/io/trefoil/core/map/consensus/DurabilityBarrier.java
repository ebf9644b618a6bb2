package io.trefoil.core.map.consensus;

import io.trefoil.core.map.protocol.MapWrite;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;

/// Writes votes and maps to disk, and delays the actions that must wait until these are durable. So
/// the rule "persist before you answer" is kept in one place.
public final class DurabilityBarrier {

  /// While so many actions wait for the disk, further answers are dropped.
  static final int MAX_WAITING = 10_000;

  private final Queue<Held> held = new ArrayDeque<>();
  private long written;
  private long durable;

  /// Writes.
  public void write(MapWrite write, MapTurn turn) {
    turn.persist(++written, write);
  }

  /// Runs an action as soon as everything written so far is durable. If it already is, at once.
  public void then(MapTurn turn, Consumer<MapTurn> deed) {
    if (durable >= written) {
      deed.accept(turn);
    } else {
      held.add(new Held(written, deed));
    }
  }

  /// As [#then], for the answer to a question that its sender repeats.
  void answer(MapTurn turn, Consumer<MapTurn> send) {
    if (held.size() < MAX_WAITING) {
      then(turn, send);
    }
  }

  /// All writes up to this request id are durable.
  public void persisted(long requestId, MapTurn turn) {
    durable = Math.max(durable, requestId);
    while (!held.isEmpty() && held.peek().after <= durable) {
      held.remove().deed.accept(turn);
    }
  }

  /// @param after the request id of the last write that the action waits for
  private record Held(long after, Consumer<MapTurn> deed) {}
}
