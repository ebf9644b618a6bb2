package io.trefoil.core.register.replica;

import io.trefoil.core.machine.Now;
import io.trefoil.core.model.ChangeResult;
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

/// This voter's part of the idempotency tables: stores, looks up and removes [IdempotencyRow]s.
///
/// The result of a change with an Idempotency-Key is first kept in the key's dedup state, which
/// travels with every proposal. To keep proposals small, the proposer moves older results into
/// rows, one row per result.
///
/// A retry always finds the result. The result leaves the dedup state only after a quorum has
/// stored its row (`Rule.STORE_OUTCOMES_BEFORE_DROPPING`), and the proposer looks rows up in a
/// quorum (`Rule.ASK_IDEMPOTENCY_TABLE`). Two quorums share a voter. Stabilization copies rows like
/// other registers, so this still holds after the voters have changed.
///
/// A row repeats a result that has already been chosen. So rows need no Paxos round, and each voter
/// removes its expired rows on its own.
public final class IdempotencyTable {
  /// The outcome of a transaction can be large. Beyond this size, an answer
  /// [withholds][StoredOutcome#withheld] them, and the transactions take several attempts.
  private static final int MAX_RECALLED_BYTES = 256 << 10;

  private final ReplicaTable replicaTable;
  private final RegisterStore store;
  private final Retention retention;

  public IdempotencyTable(ReplicaTable replicaTable, RegisterStore store, Retention retention) {
    this.replicaTable = replicaTable;
    this.store = store;
    this.retention = retention;
  }

  /// Sends the answer to a request when the last of the request's rows has been handled.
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

  /// Stores the rows of a request, and acknowledges them once all are durable. A row replaces an
  /// existing one only if it is [more recent][StoredOutcome#RECENCY], so a delayed duplicate cannot
  /// overwrite a later use of the same Idempotency-Key.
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

  /// Answers with those of the requested rows that this voter has. A row that is not durable yet is
  /// included, because its result is chosen whether or not this voter keeps it.
  void recall(Peer from, Recall recall, RegisterTurn turn) {
    List<StoredOutcome> found = new ArrayList<>();
    var countdown =
        new Countdown(from, new Recalled(recall.roundId(), found), recall.idempotencies().size());
    for (long idempotency : recall.idempotencies()) {
      withRow(
          rowOf(recall, idempotency),
          (entry, later) -> {
            boolean isFull = StoredOutcome.replyBytes(found) > MAX_RECALLED_BYTES;
            for (StoredOutcome each : entry.latest.dedupState().outcomes()) {
              found.add(
                  isFull && each.result() instanceof ChangeResult.Transacted
                      ? each.withheld()
                      : each);
            }
            countdown.done(later);
          },
          turn);
    }
  }

  /// Lets [Retention] check the expiry times in a register that was copied from another voter.
  public void copied(Key key, Register before, Register after, Now now) {
    retention.learn(key, before.dedupState(), after.dedupState(), now);
  }

  /// Whether a register is a row that [Retention] allows to be removed; false for any other
  /// register.
  public boolean isExpired(Key key, Register register, Now now) {
    return register
        .record()
        .filter(IdempotencyRow::isRow)
        .filter(row -> retention.isOver(key, row.expiresAtMillis(), now))
        .isPresent();
  }

  /// Removes a row if it has expired and is not being written. The row may have to be loaded first.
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

  /// Passes a row to `then`, after loading it if necessary. If the epoch changes or the replica is
  /// found damaged in the meantime, `then` is never called. The request then gets no answer, and
  /// its sender repeats it.
  private void withRow(KeyLocation row, BiConsumer<Entry, RegisterTurn> then, RegisterTurn turn) {
    if (replicaTable.votingEpoch(row) == row.epoch()) {
      store
          .find(row.partition(), row.key(), turn)
          .ifPresentOrElse(
              entry -> then.accept(entry, turn),
              () ->
                  store.load(
                      row.partition(), row.key(), 0, later -> withRow(row, then, later), turn));
    }
  }
}
