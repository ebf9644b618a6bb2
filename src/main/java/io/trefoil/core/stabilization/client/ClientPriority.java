package io.trefoil.core.stabilization.client;

import io.trefoil.core.register.protocol.LocalCopies;
import io.trefoil.core.stabilization.protocol.StabilizationAlarm.ClientPriorityDue;
import io.trefoil.core.stabilization.protocol.StabilizationTurn;
import java.time.Duration;

/// Limits comparing and copying to a share of this node's work while one of its clients is kept
/// waiting (decision 0044). Each request of a client earns credit, and each piece of stabilization
/// costs some. So the share is the same on slow and on fast machines. Time earns credit too,
/// because data that is not copied is at risk.
///
/// One credit is the work of reading one small register. Work is paid when it is done, so a large
/// partition is read without a pause, and the pause follows. The client's side and the server's
/// side each have their own credit, so that neither can stop the other.
public final class ClientPriority {

  /// What a client's request earns; the request itself is about 50 credits of work. Higher: stable
  /// sooner, but clients get less meanwhile.
  private static final int CREDIT_PER_REQUEST = 8;

  /// So much time earns one credit. That is about a tenth of a slow core.
  private static final long NANOS_PER_CREDIT = 100_000;

  /// What a session, a question, a reading or a page costs beside its registers.
  private static final int STEP_COST = 10;

  /// What a register costs that is sent, or received and written.
  private static final int COPY_COST = 8;

  /// So many registers are skipped for one credit.
  private static final int SKIPPED_PER_CREDIT = 3;

  /// So many bytes of registers cost 1 more.
  private static final int BYTES_PER_CREDIT = 4 << 10;

  /// The most that is saved. Higher: more work begins at once after a pause.
  private static final int MOST_CREDIT = 500;

  /// The most that is owed. Time alone pays it in five seconds.
  private static final int MOST_DEBT = 50_000;

  /// A node stays busy so many times as long as its clients were found waiting. Even a full node
  /// has many moments in which no client has waited for long (decision 0044).
  private static final int BUSY_FACTOR = 10;

  /// A node stays busy for so long at most after a client was found waiting.
  private static final Duration LONGEST_BUSY = Duration.ofSeconds(1);

  /// When work that waits is tried again.
  private static final Duration PAUSE = Duration.ofMillis(20);

  private final Duration patience;
  private final LocalCopies local;
  private long earned;
  private long credit;
  private long checkedNanos;
  private long busyUntilNanos = Long.MIN_VALUE;

  /// @param patience how long a client may wait before copying slows down
  public ClientPriority(Duration patience, LocalCopies local) {
    this.patience = patience;
    this.local = local;
  }

  /// Whether new work must wait: a client has lately waited for too long, and stabilization has had
  /// its share. If so, an alarm is set for the next try.
  public boolean mustWait(StabilizationTurn turn) {
    long total = CREDIT_PER_REQUEST * local.requests() + turn.nanos() / NANOS_PER_CREDIT;
    credit = Math.clamp(credit + total - earned, -MOST_DEBT, MOST_CREDIT);
    earned = total;
    boolean isHeld = checkBusy(turn.nanos()) && credit <= 0;
    if (isHeld) {
      turn.wake(new ClientPriorityDue(), PAUSE);
    }
    return isHeld;
  }

  /// Whether clients wait, or have waited lately. What is found counts for the time since the last
  /// check, but for one pause at most. So one check is enough for all the work of a turn.
  private boolean checkBusy(long nanos) {
    if (nanos != checkedNanos && local.isClientWaiting(patience)) {
      long waited = Math.clamp(nanos - checkedNanos, 0, PAUSE.toNanos());
      long until = Math.max(nanos, busyUntilNanos) + BUSY_FACTOR * waited;
      busyUntilNanos = Math.min(until, nanos + LONGEST_BUSY.toNanos());
    }
    checkedNanos = nanos;
    return nanos <= busyUntilNanos;
  }

  /// Records that a session began, or that a question was asked or taken up.
  public void stepTaken() {
    credit -= STEP_COST;
  }

  /// Records registers that the disk has read: a part of a copy, or a copy that is erased.
  public void read(long registers, long bytes) {
    credit -= STEP_COST + registers + bytes / BYTES_PER_CREDIT;
  }

  /// Records registers that the disk went through without decoding them.
  public void skipped(long registers, long bytes) {
    credit -= registers / SKIPPED_PER_CREDIT + bytes / BYTES_PER_CREDIT;
  }

  /// Records a page that was sent or has arrived.
  public void copied(int registers, long bytes) {
    credit -= STEP_COST + (long) COPY_COST * registers + bytes / BYTES_PER_CREDIT;
  }
}
