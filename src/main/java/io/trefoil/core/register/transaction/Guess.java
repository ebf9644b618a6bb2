package io.trefoil.core.register.transaction;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.OperationKind;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Version;
import io.trefoil.core.register.protocol.KeyLocation;
import io.trefoil.core.register.protocol.RegisterMessage.Ask;
import io.trefoil.core.register.protocol.RegisterMessage.Read;
import io.trefoil.core.register.protocol.RegisterTurn;
import io.trefoil.core.register.protocol.RoundId;
import io.trefoil.core.register.quorum.RoundTrip;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/// Takes the records of a transaction's keys from the nearest replica of each, for a [StagedRun].
/// They may be stale, or may never be chosen.
///
/// It gives up at a locked key, which would refuse the offer, and at values that are too large.
final class Guess {
  private final TransactionSteps steps;
  private final OpenTransaction transaction;
  private final Map<Key, Record> records = new LinkedHashMap<>();
  private int bytes;
  private boolean isUsable = true;

  Guess(TransactionSteps steps, OpenTransaction transaction) {
    this.steps = steps;
    this.transaction = transaction;
  }

  /// @param then gets a record or a tombstone for each key, or nothing; never during this call
  void make(BiConsumer<Optional<Map<Key, Record>>, RegisterTurn> then, RegisterTurn turn) {
    new FanOut<>(
            transaction.keys(),
            () -> isUsable,
            this::look,
            later -> then.accept(Optional.of(records).filter(_ -> isUsable), later))
        .within(steps.memory)
        .run(turn);
  }

  private void look(Key key, Consumer<RegisterTurn> done, RegisterTurn turn) {
    RoundTrip.Topic topic =
        steps.topic(key, transaction.operation.deadline(), transaction.operation.topic.client());
    long epoch = steps.context.trips().voters(topic.partition()).epoch();
    steps
        .context
        .replica()
        .atHand(new KeyLocation(key, topic.partition(), epoch), turn)
        .ifPresentOrElse(
            own -> found(key, own.record(), done), () -> new Look(topic, done).ask(turn));
  }

  private void found(Key key, Optional<Record> held, Consumer<RegisterTurn> done) {
    Record record = held.orElse(Record.tombstone(Version.NONE));
    bytes += record.valueBytes();
    isUsable &= record.lock().isEmpty() && bytes <= StagedRun.MAX_BYTES;
    if (isUsable) {
      records.put(key, record);
    }
    steps.later(done);
  }

  /// Asks one voter, which may be this node, once. If that is late or refuses, the locks are taken
  /// without a guess.
  private final class Look extends RoundTrip {
    private final Consumer<RegisterTurn> done;

    Look(Topic topic, Consumer<RegisterTurn> done) {
      super(steps.context.trips(), topic);
      this.done = done;
    }

    @Override
    protected Ask question(RoundId roundId, KeyLocation location) {
      return new Read(roundId, location, OperationKind.TRANSACTION, false);
    }

    @Override
    protected List<NodeId> recipients() {
      return List.of(trips.live().nearestOf(tally.voters()).getFirst());
    }

    @Override
    protected void advance(boolean late, RegisterTurn turn) {
      close(turn);
      isUsable &= tally.grants() > 0;
      found(topic.key(), tally.newestRecord(), done);
    }

    @Override
    protected void expired(RegisterTurn turn) {
      isUsable = false;
      steps.later(done);
    }
  }
}
