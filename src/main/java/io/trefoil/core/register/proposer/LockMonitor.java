package io.trefoil.core.register.proposer;

import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.KeyLock;
import io.trefoil.core.model.LockId;
import io.trefoil.core.model.TransactionId;
import io.trefoil.core.register.protocol.RegisterAlarm;
import io.trefoil.core.register.protocol.RegisterMessage;
import io.trefoil.core.register.protocol.RegisterTurn;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;

/// Watches the locks that this node's proposer has seen, so that none stays for ever.
///
/// Most locks are gone within milliseconds, and cost no message. The coordinator of an older lock
/// is asked regularly whether its transaction is still running. If it says no, or is silent for
/// half a second, the lock is *abandoned*. So is a lock that others wait for while its transaction
/// makes no progress ([Rule#ABORT_STALLED]). That may be a mistake, which costs the transaction a
/// retry.
///
/// Deadlocks are prevented by wound-wait (Rosenkrantz, Stearns and Lewis, 1978): a younger
/// transaction waits for an older one, and an older one makes a younger one give up its locks.
public final class LockMonitor {
  static final Duration TICK = Duration.ofMillis(100);
  static final int MAX_SILENT_TICKS = 5;

  /// A step of a transaction may take this many of the timeouts for a round trip to a quorum.
  private static final int TIMEOUTS_PER_STEP = 4;

  private static final int MAX_GIVEN_UP = 256;

  private final ProposerContext context;
  private final Map<Key, Watched> watched = new LinkedHashMap<>();

  /// The transactions that were asked at the last tick, and the answers so far.
  private Map<TransactionId, Optional<RegisterMessage.Heartbeat>> answers = new LinkedHashMap<>();

  /// The latest transactions that were given up. Their other locks are often found later, a few at
  /// a time, and need not wait again.
  private final SequencedSet<TransactionId> givenUp = new LinkedHashSet<>();

  private boolean isTicking;

  private static final class Watched {
    final LockId id;
    final KeyLock lock;
    final TransactionId owner;
    int silentTicks;
    boolean isAwaited;
    long stalledMillis;

    Watched(Key key, KeyLock lock) {
      this.id = new LockId(key, lock.version());
      this.lock = lock.withoutContent();
      this.owner = lock.owner();
    }
  }

  LockMonitor(ProposerContext context) {
    this.context = context;
  }

  /// Notes the lock that a round leaves on its key, or that it leaves none.
  void observe(Key key, Evaluation round, RegisterTurn turn) {
    KeyLock lock = round.proposal().record().lock().orElse(null);
    if (lock == null) {
      watched.remove(key);
      return;
    }
    Watched known = watched.get(key);
    if (known == null || !known.id.version().equals(lock.version())) {
      watched.put(key, new Watched(key, lock));
      tickSoon(turn);
    }
    watched.get(key).isAwaited |= !round.postponed().isEmpty();
    if (context.rules().contains(Rule.WOUND_YOUNGER) && holdsUpOlder(lock, round.postponed())) {
      inquire(lock.owner(), true, turn);
    }
  }

  private static boolean holdsUpOlder(KeyLock lock, List<Submission> waiting) {
    return !waiting.isEmpty()
        && waiting.stream()
            .flatMap(each -> each.lockRequest().stream())
            .anyMatch(request -> request.owner().compareTo(lock.owner()) < 0);
  }

  /// Handles the answer of a transaction's coordinator.
  public void heard(RegisterMessage.Heartbeat heartbeat) {
    answers.replace(heartbeat.transaction(), Optional.of(heartbeat));
  }

  /// Handles [RegisterAlarm.InquiriesDue].
  ///
  /// @return the abandoned locks of each transaction, by their keys. They are no longer watched
  public Collection<SequencedMap<Key, KeyLock>> tick(RegisterTurn turn) {
    Map<TransactionId, SequencedMap<Key, KeyLock>> abandoned = new LinkedHashMap<>();
    Map<TransactionId, Optional<RegisterMessage.Heartbeat>> asked = new LinkedHashMap<>();
    for (Watched lock : List.copyOf(watched.values())) {
      var answer = answers.getOrDefault(lock.owner, Optional.empty());
      Optional<Boolean> isRunning = answer.map(RegisterMessage.Heartbeat::isRunning);
      lock.stalledMillis =
          answer.map(RegisterMessage.Heartbeat::stalledMillis).orElse(lock.stalledMillis)
              + TICK.toMillis();
      boolean isNew = lock.silentTicks == 0;
      lock.silentTicks = isRunning.isPresent() ? 1 : lock.silentTicks + 1;
      if (!isRunning.orElseGet(() -> mayBeRunning(lock, turn)) || isStalled(lock)) {
        watched.remove(lock.id.key());
        givenUp.addLast(lock.owner);
        abandoned
            .computeIfAbsent(lock.owner, _ -> new LinkedHashMap<>())
            .put(lock.id.key(), lock.lock);
      } else if (!isNew) {
        asked.put(lock.owner, Optional.empty());
      }
    }
    while (givenUp.size() > MAX_GIVEN_UP) {
      givenUp.removeFirst();
    }
    answers = asked;
    asked.keySet().forEach(owner -> inquire(owner, false, turn));
    isTicking = false;
    tickSoon(turn);
    return abandoned.values();
  }

  /// The limit follows the speed of the key's quorum as this node sees it. So it grows if all nodes
  /// are overloaded or far apart, but not if only the coordinator is slow.
  private boolean isStalled(Watched lock) {
    if (!lock.isAwaited
        || lock.stalledMillis < MAX_SILENT_TICKS * TICK.toMillis()
        || !context.rules().contains(Rule.ABORT_STALLED)) {
      return false;
    }
    long timeoutNanos =
        context.trips().quorumTimeoutNanos(context.directory().partitionOf(lock.id.key()));
    return lock.stalledMillis >= TIMEOUTS_PER_STEP * timeoutNanos / 1_000_000;
  }

  /// An overloaded coordinator answers late. Aborting its transactions would only add to its load.
  private boolean mayBeRunning(Watched lock, RegisterTurn turn) {
    long sinceNanos = turn.nanos() - MAX_SILENT_TICKS * TICK.toNanos();
    return lock.silentTicks < MAX_SILENT_TICKS && !givenUp.contains(lock.owner)
        || context.trips().isAnswering(lock.owner.coordinator(), sinceNanos, turn.now());
  }

  private void inquire(TransactionId owner, boolean mustYield, RegisterTurn turn) {
    turn.send(
        context.directory().peer(owner.coordinator()),
        new RegisterMessage.Inquire(owner, mustYield));
  }

  private void tickSoon(RegisterTurn turn) {
    if (!isTicking && !watched.isEmpty()) {
      isTicking = true;
      turn.wake(new RegisterAlarm.InquiriesDue(), TICK);
    }
  }
}
