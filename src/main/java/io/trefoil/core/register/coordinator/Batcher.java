package io.trefoil.core.register.coordinator;

import io.trefoil.core.clock.HybridClock;
import io.trefoil.core.machine.Event;
import io.trefoil.core.machine.Now;
import io.trefoil.core.model.ChangeResult;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Receipt;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Value;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.core.register.proposer.Proposer;
import io.trefoil.core.register.protocol.ClusterDirectory;
import io.trefoil.core.register.protocol.RegisterAlarm;
import io.trefoil.core.register.protocol.RegisterMessage.Applied;
import io.trefoil.core.register.protocol.RegisterMessage.Declined;
import io.trefoil.core.register.protocol.RegisterMessage.Delayed;
import io.trefoil.core.register.protocol.RegisterMessage.Submit;
import io.trefoil.core.register.protocol.RegisterTurn;
import io.trefoil.core.register.protocol.TimeoutCause;
import io.trefoil.core.register.quorum.Deadline;
import io.trefoil.core.register.quorum.RoundTrips;
import io.trefoil.core.ring.ReplicaSet;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;

/// Has one batch under way for each key. What arrives meanwhile forms the next one.
///
/// The key's register keeps a receipt for the batch. So it may be sent to any proposer, any number
/// of times: first again, and then to the next one.
public final class Batcher {

  /// A proposer that is not silent, but has no result, gets a batch so often.
  private static final int MAX_SENDINGS = 6;

  private final NodeId self;
  private final ClusterDirectory directory;
  private final HybridClock clock;
  private final RoundTrips trips;
  private final Proposer own;
  private final ProposerChoice choice;
  private final Map<Key, KeyBatch> byKey = new LinkedHashMap<>();
  private final Map<Long, KeyBatch> byNumber = new LinkedHashMap<>();

  /// The latest time that was seen. If clocks are set back, receipts are still asked for beyond it,
  /// and so beyond the horizons of all keys.
  private long latestMillis;

  /// @param own the proposer of this node
  public Batcher(
      NodeId self, ClusterDirectory directory, HybridClock clock, RoundTrips trips, Proposer own) {
    this.self = self;
    this.directory = directory;
    this.clock = clock;
    this.trips = trips;
    this.own = own;
    this.choice = new ProposerChoice(self, trips.live());
  }

  boolean isBusy(Key key) {
    return byKey.containsKey(key);
  }

  /// @param valueBytes the size of the key's value, if it is known
  void add(OpenOperation operation, int valueBytes, RegisterTurn turn) {
    KeyBatch batch = byKey.get(operation.topic.key());
    if (batch == null) {
      var waiting = new ArrayDeque<OpenOperation>(1);
      waiting.add(operation);
      begin(waiting, valueBytes, turn);
    } else {
      batch.waiting.add(operation);
      if (operation.deadline().nanos() < batch.alarmNanos) {
        wake(batch, turn);
      }
    }
  }

  private void begin(ArrayDeque<OpenOperation> waiting, int valueBytes, RegisterTurn turn) {
    latestMillis = Math.max(latestMillis, clock.wallMillis(turn.now()));
    var batch = new KeyBatch(clock.number(), waiting, latestMillis, turn.now());
    batch.bytes += valueBytes;
    byKey.put(batch.topic.key(), batch);
    byNumber.put(batch.number, batch);
    chooseProposer(batch, turn);
    send(batch, turn);
  }

  private void chooseProposer(KeyBatch batch, RegisterTurn turn) {
    batch.proposers.add(
        choice.next(trips.voters(batch.topic.partition()), batch.proposers, turn.now()));
    batch.sendings = 0;
  }

  private void send(KeyBatch batch, RegisterTurn turn) {
    if (!expire(batch, batch.operations, turn)) {
      end(batch, 0, turn);
      return;
    }
    NodeId proposer = batch.proposers.getLast();
    batch.sendings++;
    batch.isDelayed = false;
    batch.sentNanos = turn.nanos();
    batch.repeatNanos =
        turn.nanos()
            + choice.timeoutNanos(trips.voters(batch.topic.partition()), batch.proposers)
            + transferNanos(batch);
    wake(batch, turn);
    trace(batch, number -> new Event.VoterAsked(number, 0, proposer, Event.Question.SUBMIT), turn);
    Submit submit = batch.message(clock.wallMillis(turn.now()), turn.now());
    if (proposer.equals(self)) {
      own.submitOwn(submit, (place, now) -> admit(batch, place, now), turn);
    } else {
      batch.changes.forEach(change -> change.mayBeApplied = true);
      turn.send(directory.peer(proposer), submit);
    }
  }

  /// The change may be part of a later batch by now.
  private boolean admit(KeyBatch batch, int place, Now now) {
    OpenOperation change = batch.changes.get(place);
    boolean isWanted =
        byNumber.containsKey(batch.number)
            && !change.isAnswered()
            && !trips.isTooLate(change.deadline(), now);
    change.mayBeApplied |= isWanted;
    return isWanted;
  }

  private static long transferNanos(KeyBatch batch) {
    return Value.transferMillis(batch.bytes) * 1_000_000;
  }

  /// A proposer has the results of a batch. Changes beyond them go into the next one.
  public void applied(NodeId from, Applied applied, RegisterTurn turn) {
    choice.heard(from);
    KeyBatch batch = byNumber.get(applied.batch());
    if (batch == null || !batch.proposers.contains(from)) {
      return;
    }
    choice.answered(from, batch.isDelayed ? batch.made.nanos() : batch.sentNanos, turn.now());
    trace(batch, number -> new Event.VoterAnswered(number, 0, from, true), turn);
    Iterator<ChangeResult> results = applied.results().iterator();
    int place = 0;
    for (OpenOperation operation : batch.operations) {
      if (!operation.isChange()) {
        operation.answer(new Outcome.Found(applied.found(), clock.wallMillis(turn.now())), turn);
      } else if (results.hasNext()) {
        answer(operation, results.next(), applied, turn);
      } else {
        break;
      }
      place++;
    }
    batch.giveBack(place);
    if (Receipt.areLarge(applied.results())
        && batch.waiting.stream().noneMatch(OpenOperation::isChange)) {
      turn.send(
          directory.peer(from),
          Submit.release(batch.topic.key(), clock.number(), clock.wallMillis(turn.now())));
    }
    int foundBytes = applied.found().map(Record::valueBytes).orElse(0);
    end(batch, Math.max(foundBytes, ChangeResult.replyBytes(applied.results())), turn);
  }

  private void answer(
      OpenOperation change, ChangeResult result, Applied applied, RegisterTurn turn) {
    if (change.request.ack() == Request.Ack.ALL && result instanceof ChangeResult.Written) {
      new AllVotersWait(trips, change, result, applied).ask(turn);
    } else if (result instanceof ChangeResult.Invalid(var cause) && cause.isTransient()) {
      List<NodeId> full = trips.live().tooManyFull(trips.voters(change.topic.partition()));
      change.answer(
          new Outcome.NotDone(
              cause == ChangeResult.Cause.DISK_FULL
                  ? new Outcome.Reason.DiskFull(full)
                  : new Outcome.Reason.TimeUnknown()),
          turn);
    } else {
      change.answer(Outcome.of(result, applied.acknowledgements()), turn);
    }
  }

  /// A proposer is slow, not silent. Another one would only outbid it, and move the value again.
  public void delayed(NodeId from, Delayed delayed) {
    KeyBatch batch = byNumber.get(delayed.batch());
    if (batch != null && batch.proposers.getLast().equals(from)) {
      batch.isDelayed = true;
      long waitNanos =
          choice.timeoutNanos(from) + Value.transferMillis(delayed.valueBytes()) * 1_000_000;
      batch.repeatNanos = Math.max(batch.repeatNanos, batch.sentNanos + waitNanos);
    }
  }

  /// A proposer does not apply a batch. One below the horizon never will be. If it never was
  /// either, its changes go into the next batch. That happens after clocks were set back.
  public void declined(NodeId from, Declined declined, RegisterTurn turn) {
    KeyBatch batch = byNumber.get(declined.batch());
    if (batch == null || !batch.proposers.getLast().equals(from)) {
      return;
    }
    trace(batch, number -> new Event.VoterAnswered(number, 0, from, false), turn);
    if (declined.horizonMillis() == 0) {
      chooseProposer(batch, turn);
      send(batch, turn);
      return;
    }
    latestMillis = Math.max(latestMillis, declined.horizonMillis());
    long ageMillis = Now.longestElsewhere(turn.now().nanosSince(batch.made)) / 1_000_000;
    boolean wasNeverApplied =
        batch.proposers.size() == 1 && declined.unappliedMillis() > ageMillis + 1;
    for (OpenOperation change : batch.changes) {
      if (change.mayBeApplied && !wasNeverApplied) {
        change.fail(new Outcome.Reason.Forgotten(), turn);
      }
    }
    batch.giveBack(0);
    end(batch, 0, turn);
  }

  /// A batch has waited long enough, or the time of a client of its key is over.
  public void due(long number, RegisterTurn turn) {
    KeyBatch batch = byNumber.get(number);
    if (batch == null) {
      return;
    }
    expire(batch, List.copyOf(batch.waiting), turn);
    batch.waiting.removeIf(OpenOperation::isAnswered);
    if (!expire(batch, batch.operations, turn)) {
      end(batch, 0, turn);
    } else if (turn.nanos() < batch.repeatNanos) {
      wake(batch, turn);
    } else {
      repeat(batch, turn);
    }
  }

  /// One datagram may be lost. A large batch goes by a stream, and has had more time.
  private void repeat(KeyBatch batch, RegisterTurn turn) {
    NodeId proposer = batch.proposers.getLast();
    boolean isOverdue = batch.sendings > 1 || transferNanos(batch) > choice.timeoutNanos(proposer);
    if (isOverdue && !batch.isDelayed || batch.sendings >= MAX_SENDINGS) {
      choice.suspect(proposer, batch.sentNanos, turn.now());
    }
    if (batch.sendings >= MAX_SENDINGS || !choice.isAnswering(proposer, turn.now())) {
      chooseProposer(batch, turn);
    }
    send(batch, turn);
  }

  /// Answers the operations whose time is over.
  ///
  /// @return whether one still waits
  private boolean expire(KeyBatch batch, List<OpenOperation> operations, RegisterTurn turn) {
    boolean isAwaited = false;
    for (OpenOperation operation : operations) {
      Deadline deadline = operation.deadline();
      if (!operation.isAnswered()
          && (deadline.leftNanos(turn.now()) == 0 || trips.isTooLate(deadline, turn.now()))) {
        operation.fail(failureReason(batch), turn);
      }
      isAwaited |= !operation.isAnswered();
    }
    return isAwaited;
  }

  private Outcome.Reason failureReason(KeyBatch batch) {
    if (batch.sendings == 0 && batch.proposers.size() == 1) {
      return new Outcome.Reason.Late();
    }
    return own.failureReason(batch.topic.key()).orElseGet(() -> timeoutCause(batch));
  }

  private Outcome.Reason timeoutCause(KeyBatch batch) {
    ReplicaSet voters = trips.voters(batch.topic.partition());
    return TimeoutCause.reason(List.of(voters), trips.live()::contains);
  }

  private void end(KeyBatch batch, int valueBytes, RegisterTurn turn) {
    byKey.remove(batch.topic.key());
    byNumber.remove(batch.number);
    turn.cancel(new RegisterAlarm.BatchDue(batch.number));
    if (!batch.waiting.isEmpty()) {
      begin(batch.waiting, valueBytes, turn);
    }
  }

  private static void wake(KeyBatch batch, RegisterTurn turn) {
    batch.alarmNanos = batch.dueNanos();
    turn.wakeAt(new RegisterAlarm.BatchDue(batch.number), batch.alarmNanos);
  }

  private static void trace(KeyBatch batch, LongFunction<Event> step, RegisterTurn turn) {
    for (OpenOperation operation : batch.operations) {
      operation.topic.client().ifPresent(number -> turn.announce(step.apply(number)));
    }
  }
}
