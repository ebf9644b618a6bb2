package io.trefoil.core.register.replica;

import io.trefoil.core.machine.Now;
import io.trefoil.core.model.IdempotencyRow;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Peer;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.StoredOutcome;
import io.trefoil.core.register.protocol.KeyLocation;
import io.trefoil.core.register.protocol.RegisterMessage.Accepted;
import io.trefoil.core.register.protocol.RegisterMessage.Answer;
import io.trefoil.core.register.protocol.RegisterMessage.Ask;
import io.trefoil.core.register.protocol.RegisterMessage.Recall;
import io.trefoil.core.register.protocol.RegisterMessage.Recalled;
import io.trefoil.core.register.protocol.RegisterMessage.StoreOutcomes;
import io.trefoil.core.register.protocol.RegisterTurn;
import io.trefoil.core.register.replica.RegisterCache.Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/// One replica's [IdempotencyRow]s: stores them, looks them up, and removes them.
///
/// An outcome is on a quorum before it leaves its dedup state, and moves with its partition like a
/// chosen record. So every later quorum has it. A voter that missed it gets it with the next
/// comparison.
public final class IdempotencyTable {

  private final ReplicaTable replicaTable;
  private final RegisterStore store;
  private final Retention retention;

  public IdempotencyTable(ReplicaTable replicaTable, RegisterStore store, Retention retention) {
    this.replicaTable = replicaTable;
    this.store = store;
    this.retention = retention;
  }

  /// Sends an answer when all its rows are done.
  private static final class Countdown {
    private final Peer to;
    private final Answer answer;
    private int left;

    Countdown(Peer to, Answer answer, int rows) {
      this.to = to;
      this.answer = answer;
      this.left = rows;
    }

    void done(RegisterTurn turn) {
      if (--left == 0) {
        turn.send(to, answer);
      }
    }
  }

  void store(Peer from, StoreOutcomes request, RegisterTurn turn) {
    var countdown = new Countdown(from, new Accepted(request.roundId()), request.outcomes().size());
    for (StoredOutcome outcome : request.outcomes()) {
      Register row = IdempotencyRow.of(outcome);
      withRow(
          rowOf(request, outcome.idempotency()),
          (entry, later) -> {
            if (row.accepted().above(entry.latest.promised())) {
              retention.learn(entry.key, entry.latest.dedupState(), row.dedupState(), later.now());
              store.persist(entry, row, false, later);
              store.resize(entry);
            }
            store.answer(entry, countdown::done, later);
          },
          turn);
    }
  }

  void recall(Peer from, Recall recall, RegisterTurn turn) {
    List<StoredOutcome> found = new ArrayList<>();
    var countdown =
        new Countdown(from, new Recalled(recall.roundId(), found), recall.idempotencies().size());
    for (long idempotency : recall.idempotencies()) {
      withRow(
          rowOf(recall, idempotency),
          (entry, later) -> {
            found.addAll(entry.latest.dedupState().outcomes());
            countdown.done(later);
          },
          turn);
    }
  }

  /// A register is copied from another voter.
  public void copied(Key key, Register before, Register after, Now now) {
    retention.learn(key, before.dedupState(), after.dedupState(), now);
  }

  /// Whether a register is a row that is no longer needed.
  public boolean isExpired(Key key, Register register, Now now) {
    return register
        .record()
        .filter(IdempotencyRow::isRow)
        .filter(row -> retention.isOver(key, row.expiresAtMillis(), now))
        .isPresent();
  }

  /// Removes a row, if it is no longer needed.
  public void remove(KeyLocation row, RegisterTurn turn) {
    withRow(
        row,
        (entry, later) -> {
          if (entry.unpersisted == 0 && isExpired(entry.key, entry.latest, later.now())) {
            store.forget(entry, replicaTable.of(entry.partition).orElseThrow(), later);
          }
        },
        turn);
  }

  private static KeyLocation rowOf(Ask ask, long idempotency) {
    KeyLocation owner = ask.location();
    return new KeyLocation(
        IdempotencyRow.keyOf(owner.key(), idempotency), owner.partition(), owner.epoch());
  }

  /// Does nothing if the voters change, or the replica is found damaged, before the row is loaded.
  private void withRow(KeyLocation row, BiConsumer<Entry, RegisterTurn> then, RegisterTurn turn) {
    if (replicaTable.votingEpoch(row) == row.epoch()) {
      store
          .find(row.key())
          .ifPresentOrElse(
              entry -> then.accept(entry, turn),
              () ->
                  store.load(
                      row.partition(), row.key(), 0, later -> withRow(row, then, later), turn));
    }
  }
}
