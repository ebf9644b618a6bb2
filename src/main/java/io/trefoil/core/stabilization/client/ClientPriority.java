package io.trefoil.core.stabilization.client;

import io.trefoil.core.register.protocol.LocalCopies;
import io.trefoil.core.stabilization.protocol.StabilizationAlarm.ClientPriorityDue;
import io.trefoil.core.stabilization.protocol.StabilizationTurn;
import java.time.Duration;

/// Limits comparing and copying to a share of this node's work while one of its clients is kept
/// waiting. Each request of a client earns credit, and each piece of stabilization costs some. So
/// the share is the same on slow and on fast machines. Without credit there is still one step in
/// each interval, because data that is not copied is at risk.
public final class ClientPriority {

  /// The interval between two steps without credit. Longer: clients wait less, and copying takes
  /// longer.
  static final Duration STEP = Duration.ofMillis(20);

  /// What a client's request earns. A question or a reading costs 1, which is about a tenth of the
  /// work for a request. Higher: stable sooner, but clients get less meanwhile.
  private static final int CREDIT_PER_REQUEST = 2;

  /// So many bytes of registers cost 1 more: some dozen small ones.
  private static final int BYTES_PER_CREDIT = 8 << 10;

  /// So many received registers cost 1 more, because each is loaded and written.
  private static final int INSTALLS_PER_CREDIT = 2;

  /// The most that is saved or owed.
  private static final int MOST_CREDIT = 128;

  private final Duration patience;
  private final LocalCopies local;
  private long steppedNanos;
  private long requests;
  private long credit;

  /// @param patience how long a client may wait before copying slows down
  public ClientPriority(Duration patience, LocalCopies local) {
    this.patience = patience;
    this.local = local;
  }

  /// Whether a client has waited for too long, and stabilization has had its share.
  public boolean isShareUsed() {
    long earned = CREDIT_PER_REQUEST * (local.requests() - requests);
    requests = local.requests();
    credit = Math.min(MOST_CREDIT, credit + earned);
    return credit <= 0 && local.isClientWaiting(patience);
  }

  /// Whether the next step must wait. If so, an alarm is set for the time when it may go on.
  boolean mustWait(StabilizationTurn turn) {
    long left = STEP.toNanos() - (turn.nanos() - steppedNanos);
    boolean isHeld = isShareUsed() && left > 0;
    if (isHeld) {
      turn.wake(new ClientPriorityDue(), Duration.ofNanos(left));
    }
    return isHeld;
  }

  /// Records that a step was taken: a session began, or asked for a page.
  void stepTaken(StabilizationTurn turn) {
    steppedNanos = turn.nanos();
    handled(0);
  }

  /// Records a question, or a reading with so many bytes of registers.
  public void handled(long bytes) {
    spend(1 + bytes / BYTES_PER_CREDIT);
  }

  /// Records a page that has arrived.
  void received(int registers, long bytes) {
    handled(bytes);
    spend(registers / INSTALLS_PER_CREDIT);
  }

  private void spend(long cost) {
    credit = Math.max(-MOST_CREDIT, credit - cost);
  }
}
