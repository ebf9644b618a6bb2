package io.trefoil.core.register.proposer;

import io.trefoil.core.machine.Now;
import io.trefoil.core.register.protocol.RegisterAlarm;
import io.trefoil.core.register.protocol.RegisterTurn;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.SequencedSet;

/// Shares a node's event loop between long programs and all other work.
///
/// Programs, such as Redis commands and scripts, run on the event loop, where nothing can interrupt
/// them. Most are quick, but a command on a large collection takes milliseconds, and a stream of
/// such commands would starve all other keys and the node's own protocols.
///
/// While the lane is open, any program may run to its end. After [#SLICE_WORK] of long programs the
/// lane closes, and rests for twice as long as they ran. So long programs get a third of the loop.
/// While the lane is closed, a program is abandoned after [#QUICK_WORK], and its key joins the
/// line. The keys in the line get a *slot*, which is one round without that limit, in the order of
/// their arrival. The lane opens again when the line is empty.
///
/// Work is counted by the interpreter, in estimated nanoseconds.
public final class SlowLane {

  /// A program that needs no more work than this never waits.
  public static final long QUICK_WORK = 250_000;

  /// After so much work a round starts no further program, and the lane rests.
  static final long SLICE_WORK = 10_000_000;

  private static final int REST_FACTOR = 2;

  /// If a key has not used its slot after this time, the next key gets one. With a shorter time,
  /// slots would overlap on a node whose rounds are slow.
  private static final Duration SLOT_TIMEOUT = Duration.ofSeconds(1);

  /// If a slice seems to have taken longer than this, the process was paused.
  private static final long MAX_SLICE_NANOS = Duration.ofMillis(500).toNanos();

  /// On a busy machine, work takes longer than its estimate. A machine cannot read the clock in the
  /// middle of a turn, so we set an alarm this soon, and see how late it comes.
  private static final Duration SOON = Duration.ofMillis(1);

  private static final RegisterAlarm DUE = new RegisterAlarm.SlowLaneDue();

  /// The queue of a key, or a transaction, as the lane sees it.
  public interface Waiter {

    /// Whether a client still waits for the key. If none does, the key needs no slot.
    boolean hasClients(Now now);

    /// The key is no longer blocked, and may start its next round.
    void proceed(RegisterTurn turn);
  }

  private final SequencedSet<Place> line = new LinkedHashSet<>();

  private boolean isOpen = true;

  /// The work for which the lane has not rested yet.
  private long debt;

  /// When the last of that work began, on the monotonic clock.
  private long workedNanos;

  /// A place for a waiter, which is not in line yet.
  public Place placeFor(Waiter waiter) {
    return new Place(waiter);
  }

  /// Handles the lane's alarm: begins a rest, gives the next key its slot, or opens the lane.
  void due(RegisterTurn turn) {
    if (debt >= SLICE_WORK) {
      long took = Math.min(turn.nanos() - workedNanos, MAX_SLICE_NANOS);
      turn.wake(DUE, Duration.ofNanos(REST_FACTOR * Math.max(debt, took)));
      debt = 0;
      return;
    }
    turn.wake(DUE, SLOT_TIMEOUT);
    while (!line.isEmpty()) {
      if (line.removeFirst().grantSlot(turn)) {
        return;
      }
    }
    turn.cancel(DUE);
    isOpen = true;
  }

  /// Adds work to the debt. While the lane is open, the time since the last work counts as rest.
  private void charge(long work, RegisterTurn turn) {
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

  private enum Access {
    /// The key runs rounds, but long programs only while the lane is open.
    NORMAL,
    /// All batches of the key were postponed, so another round would be in vain.
    BLOCKED,
    /// The key has a slot: its next round may run long programs.
    GRANTED
  }

  /// One key's use of the lane.
  public final class Place {
    private final Waiter waiter;
    private Access access = Access.NORMAL;

    private Place(Waiter waiter) {
      this.waiter = waiter;
    }

    /// Whether a round that evaluates now may run programs beyond [#QUICK_WORK].
    public boolean mayRunLong() {
      return isOpen || access == Access.GRANTED;
    }

    boolean isBlocked() {
      return access == Access.BLOCKED;
    }

    /// Whether the key is blocked, or is about to use its slot.
    boolean isInLine() {
      return access != Access.NORMAL;
    }

    /// The key has new work or new room, so another round is worth a try. It keeps its position.
    void unblock() {
      if (isBlocked()) {
        access = Access.NORMAL;
      }
    }

    /// A round has run its programs, which uses up the key's slot if it had one.
    ///
    /// @param longWork the work of the programs that were not quick
    public void spent(long longWork, RegisterTurn turn) {
      if (access == Access.GRANTED || longWork > 0) {
        charge(longWork, turn);
      }
      if (access == Access.GRANTED) {
        access = Access.NORMAL;
      }
    }

    /// Joins the line, because a round has postponed batches.
    ///
    /// @param isBlocked whether the key has no other batches
    public void join(boolean isBlocked, RegisterTurn turn) {
      access = isBlocked ? Access.BLOCKED : Access.NORMAL;
      line.add(this);
      if (isOpen) {
        close(turn);
      }
    }

    /// The key has no more work. An unused slot passes to the next key.
    void leave(RegisterTurn turn) {
      spent(0, turn);
      line.remove(this);
    }

    /// @return whether the key still wanted the slot
    private boolean grantSlot(RegisterTurn turn) {
      boolean isWanted = waiter.hasClients(turn.now());
      access = isWanted ? Access.GRANTED : Access.NORMAL;
      waiter.proceed(turn);
      return isWanted;
    }
  }
}
