package io.trefoil.core.register.proposer;

import io.trefoil.core.register.protocol.RegisterAlarm;
import io.trefoil.core.register.protocol.RegisterTurn;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.SequencedSet;

/// Shares a node's event loop between programs that run long, and all other work.
///
/// While the lane is open, any program may run to its end. After a slice of such work it closes,
/// and rests for twice as long. Programs then get only [#QUICK_WORK]. Keys that need more wait
/// here. They are served in the order of their arrival, with a rest after each slice.
///
/// Work is in the estimated nanoseconds of the interpreter.
final class SlowLane {

  /// A program that needs no more than this never waits.
  static final long QUICK_WORK = 250_000;

  /// After so much work a round begins no further program, and the lane rests.
  static final long SLICE_WORK = 10_000_000;

  private static final int REST_FACTOR = 2;

  /// A key that has not used its turn by then holds up the next one no longer. With less, turns
  /// would overlap on a node whose rounds are slow.
  private static final Duration TURN = Duration.ofSeconds(1);

  /// If work seems to have taken longer, the process stood still.
  private static final long MAX_NANOS = Duration.ofMillis(500).toNanos();

  /// On a busy machine work outlasts its estimate. An alarm so soon after it shows by how much.
  private static final Duration SOON = Duration.ofMillis(1);

  private static final RegisterAlarm DUE = new RegisterAlarm.SlowLaneDue();

  private final SequencedSet<KeyQueue> waiting = new LinkedHashSet<>();

  private boolean isOpen = true;

  /// The work for which it has not rested yet, and when the last of it began.
  private long debt;

  private long workedNanos;

  boolean isOpen() {
    return isOpen;
  }

  /// A key waits for a turn.
  void join(KeyQueue queue, RegisterTurn turn) {
    waiting.add(queue);
    if (isOpen) {
      close(turn);
    }
  }

  void leave(KeyQueue queue) {
    waiting.remove(queue);
  }

  /// A round that was free to run long programs has spent so much on them.
  void spent(long work, RegisterTurn turn) {
    long rested = isOpen ? (turn.nanos() - workedNanos) / (1 + REST_FACTOR) : 0;
    debt = Math.clamp(debt - rested, 0, debt) + work;
    workedNanos = turn.nanos();
    if (!isOpen || debt >= SLICE_WORK) {
      close(turn);
    }
  }

  private void close(RegisterTurn turn) {
    isOpen = false;
    turn.wake(DUE, SOON);
  }

  /// Begins a rest, gives the next key its turn, or opens the lane.
  void due(RegisterTurn turn) {
    if (debt >= SLICE_WORK) {
      long took = Math.min(turn.nanos() - workedNanos, MAX_NANOS);
      turn.wake(DUE, Duration.ofNanos(REST_FACTOR * Math.max(debt, took)));
      debt = 0;
      return;
    }
    turn.wake(DUE, TURN);
    while (!waiting.isEmpty()) {
      if (waiting.removeFirst().giveTurn(turn)) {
        return;
      }
    }
    turn.cancel(DUE);
    isOpen = true;
  }
}
