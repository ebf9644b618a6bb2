package io.trefoil.core.register.coordinator;

import io.trefoil.core.clock.HybridClock;
import io.trefoil.core.machine.Event;
import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.ChangeResult;
import io.trefoil.core.model.Check;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Lane;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Receipt;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Value;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.core.operation.TransactionStep;
import io.trefoil.core.register.proposer.Proposer;
import io.trefoil.core.register.protocol.ClusterDirectory;
import io.trefoil.core.register.protocol.RegisterAlarm;
import io.trefoil.core.register.protocol.RegisterMessage.Applied;
import io.trefoil.core.register.protocol.RegisterMessage.Declined;
import io.trefoil.core.register.protocol.RegisterMessage.Delayed;
import io.trefoil.core.register.protocol.RegisterMessage.Submit;
import io.trefoil.core.register.protocol.RegisterMessage.Vote;
import io.trefoil.core.register.protocol.RegisterTurn;
import io.trefoil.core.register.protocol.TimeoutCause;
import io.trefoil.core.register.quorum.Deadline;
import io.trefoil.core.register.quorum.RoundTrips;
import io.trefoil.core.ring.ReplicaSet;
import java.util.ArrayDeque;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;

/// Sends this node's changes to their proposers, and retries until each change has a result or has
/// timed out.
///
/// Each key has at most one batch in flight in each [Lane]. Operations that arrive meanwhile wait,
/// and form the next batch. This keeps the changes of a key in order, and makes batches grow with
/// the load. If the proposer stays silent, the same batch goes to the next voter, and finally to
/// this node's own proposer.
///
/// ## Why a retry never applies a change twice
///
/// The key's register stores a *receipt* with the number and the results of each coordinator's last
/// batch. The receipt is accepted together with the record. A proposer that finds a receipt for the
/// batch returns the stored results instead of applying the changes again (`Rule.KEEP_RECEIPTS`).
/// So a batch can be sent to any proposer, any number of times. One receipt per coordinator is
/// enough, because batch numbers rise and only one batch per key is in flight.
///
/// A receipt is dropped some time after its batch's deadline, and the register's *horizon* then
/// rises to that deadline. A proposer declines a batch whose deadline is not after the horizon,
/// because it cannot tell whether the batch was applied (`Rule.RESPECT_HORIZON`).
///
/// The receipt protects only retries under the same batch number. So a change moves to a new batch
/// only when it is certain that the old batch has not applied it and never will; see [#applied] and
/// [#declined].
public final class Batcher {

  /// How often a batch is sent to one proposer at most. This limits the wait for a proposer that
  /// still responds, but never produces a result.
  private static final int MAX_SENDINGS = 6;

  private final NodeId self;
  private final ClusterDirectory directory;
  private final HybridClock clock;
  private final RoundTrips trips;
  private final Proposer own;
  private final Set<Rule> rules;
  private final ProposerChoice choice;
  private final Map<Lane, Map<Key, KeyBatch>> byKey = new EnumMap<>(Lane.class);
  private final Map<Long, KeyBatch> byNumber = new LinkedHashMap<>();

  /// For each partition, the latest horizon for which a batch was declined, in milliseconds since
  /// 1970. After the clocks were set back, horizons can lie in the future. A new batch then asks
  /// for a receipt beyond the horizon, or it would be declined too. Other partitions are not
  /// affected, because a receipt in the future keeps the key's tombstone on disk until then.
  private final Map<Integer, Long> horizonsMillis = new LinkedHashMap<>();

  /// @param own this node's proposer, which is called directly instead of by a message
  public Batcher(
      NodeId self,
      ClusterDirectory directory,
      HybridClock clock,
      RoundTrips trips,
      Proposer own,
      Set<Rule> rules) {
    this.rules = rules;
    this.self = self;
    this.directory = directory;
    this.clock = clock;
    this.trips = trips;
    this.own = own;
    this.choice = new ProposerChoice(self, trips.live());
    for (Lane lane : Lane.values()) {
      byKey.put(lane, new LinkedHashMap<>());
    }
  }

  /// Whether this node has a batch in flight for a key.
  boolean isBusy(Key key) {
    return byKey.get(Lane.ORDINARY).containsKey(key);
  }

  /// Sends an operation at once if its key has no batch in flight, and otherwise queues it for the
  /// next batch.
  ///
  /// @param valueBytes the size of the key's current value, or 0 if unknown. A large value
  ///   lengthens the wait for the proposer
  void add(OpenOperation operation, int valueBytes, RegisterTurn turn) {
    KeyBatch batch = byKey.get(operation.lane()).get(operation.topic.key());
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
    long horizonMillis = horizonsMillis.getOrDefault(waiting.element().topic.partition(), 0L);
    long fromMillis = Math.max(horizonMillis, clock.wallMillis(turn.now()));
    var batch = new KeyBatch(clock.number(), waiting, fromMillis, turn.now());
    batch.bytes += valueBytes;
    KeyBatch other = byKey.get(batch.lane).put(batch.topic.key(), batch);
    Check.that(other == null, "a key has one batch in flight in each lane");
    byNumber.put(batch.number, batch);
    chooseProposer(batch, turn);
    send(batch, turn);
  }

  /// If this node's proposer is waiting for a lock, it also aborts it. Clients may have come here
  /// because the first voter is the one that is stuck.
  private void chooseProposer(KeyBatch batch, RegisterTurn turn) {
    boolean staysHere =
        batch.proposers.isEmpty()
            && isOfResolver(batch)
            && own.failureReason(batch.topic.key()).isPresent();
    batch.proposers.add(
        staysHere
            ? self
            : choice.next(
                batch.topic.key(),
                trips.voters(batch.topic.partition()),
                batch.proposers,
                turn.now()));
    batch.sendings = 0;
  }

  private static boolean isOfResolver(KeyBatch batch) {
    return batch.operations.getFirst().request.operation() instanceof TransactionStep step
        && step.isOfResolver();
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
    batch.repeatNanos = turn.nanos() + timeoutNanos(batch) + transferNanos(batch);
    wake(batch, turn);
    trace(batch, number -> new Event.VoterAsked(number, 0, proposer, Event.Question.SUBMIT), turn);
    Submit submit = batch.message(clock.wallMillis(turn.now()), turn.now());
    // Once a batch has left this node, any of its changes may be applied without our knowledge. Our
    // own proposer asks before each change, so there we know which ones it has taken.
    if (proposer.equals(self)) {
      own.submitOwn(submit, (place, now) -> admit(batch, place, now), turn);
    } else {
      batch.changes.forEach(change -> change.mayBeApplied = true);
      turn.send(directory.peer(proposer), submit);
    }
  }

  /// Decides whether this node's own proposer may apply the change at index `place` of a batch. It
  /// may not if the change has timed out, or if the batch has ended: the change may then be part of
  /// a later batch, and would be applied twice.
  private boolean admit(KeyBatch batch, int place, Now now) {
    OpenOperation change = batch.changes.get(place);
    boolean isWanted =
        byNumber.containsKey(batch.number)
            && !change.isAnswered()
            && !trips.isTooLate(change.deadline(), now);
    change.mayBeApplied |= isWanted;
    return isWanted;
  }

  private long timeoutNanos(KeyBatch batch) {
    return choice.timeoutNanos(
        trips.voters(batch.topic.partition()),
        batch.proposers,
        batch.topic.deadline().leftNanos(batch.made));
  }

  private static long transferNanos(KeyBatch batch) {
    return Value.transferMillis(batch.bytes) * 1_000_000;
  }

  /// Handles a proposer's results: answers the clients, and starts the key's next batch.
  ///
  /// The proposer may have applied only the first changes, for example because the next one had
  /// timed out. The receipt makes that cut final for every proposer, so the remaining operations
  /// can safely move to the next batch.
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
    if (place < batch.operations.size()) {
      shed(batch, turn);
    }
    // Large replies stay on the voters' disks until our next receipt replaces them. If no change is
    // waiting to do that, tell the proposer that it can remove them.
    if (Receipt.areLarge(applied.results())
        && batch.waiting.stream().noneMatch(OpenOperation::isChange)) {
      turn.send(
          directory.peer(from),
          Submit.release(batch.topic.key(), clock.number(), clock.wallMillis(turn.now())));
    }
    int foundBytes = applied.found().map(Record::valueBytes).orElse(0);
    end(batch, Math.max(foundBytes, ChangeResult.replyBytes(applied.results())), turn);
  }

  /// This node's replica votes for a ballot. If a batch waits for that ballot's proposer, the vote
  /// also goes to [#voted]. It travels as a message, so that a snapshot's pause holds it back like
  /// every vote. Between near nodes there are no early answers, so it would be of no use.
  public void voting(Key key, Ballot ballot, RegisterTurn turn) {
    if (ballot.node().equals(self) || directory.distanceMillis() == 0) {
      return;
    }
    for (Map<Key, KeyBatch> ofLane : byKey.values()) {
      KeyBatch batch = ofLane.get(key);
      if (batch != null && batch.proposers.contains(ballot.node())) {
        var own = new Applied(batch.number, ballot, 1, List.of(), Optional.empty());
        turn.send(directory.peer(self), new Vote(own));
      }
    }
  }

  /// Takes a proposer's early answer once this node has voted for the same ballot. Until then the
  /// answer is on one disk only, and a round of the other two voters could replace it
  /// ([Rule#COUNT_OWN_VOTE]).
  public void voted(NodeId from, Vote vote, RegisterTurn turn) {
    KeyBatch batch = byNumber.get(vote.answer().batch());
    if (batch == null) {
      return;
    }
    if (from.equals(self)) {
      batch.ownVote = vote.answer().ballot();
    } else if (from.equals(vote.answer().ballot().node())) {
      batch.earlyAnswer = Optional.of(vote.answer());
    }
    batch
        .earlyAnswer
        .filter(
            early -> early.ballot().equals(batch.ownVote) || !rules.contains(Rule.COUNT_OWN_VOTE))
        .ifPresent(chosen -> applied(chosen.ballot().node(), chosen, turn));
  }

  /// The proposer could apply only a part of a batch, so the key is overloaded. Refuses the waiting
  /// programs that have used half of their time, as [Admission] does. If they were sent again, they
  /// could time out on their way, and have an unknown outcome.
  private static void shed(KeyBatch batch, RegisterTurn turn) {
    for (OpenOperation each : List.copyOf(batch.waiting)) {
      if (each.request.operation() instanceof Operation.Call
          && each.deadline().isHalfOver(turn.now())) {
        each.fail(new Outcome.Reason.Overloaded(), turn);
      }
    }
    batch.waiting.removeIf(OpenOperation::isAnswered);
  }

  private void answer(
      OpenOperation change, ChangeResult result, Applied applied, RegisterTurn turn) {
    change.applied = applied;
    if (change.request.ack() == Request.Ack.ALL && result instanceof ChangeResult.Written) {
      change.setAside();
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

  /// Handles a proposer's notice that it is still working on a batch, by waiting longer. Switching
  /// to another proposer would not help: that one would outbid the first, and transfer the value
  /// again.
  public void delayed(NodeId from, Delayed delayed) {
    KeyBatch batch = byNumber.get(delayed.batch());
    if (batch != null && batch.proposers.getLast().equals(from)) {
      batch.isDelayed = true;
      long excused =
          (delayed.isPostponed() ? batch.sentNanos : batch.made.nanos())
              + delayed.waitMillis() * 1_000_000L;
      batch.operations.forEach(each -> each.excusedUntilNanos = excused);
      if (delayed.isPostponed()) {
        batch.operations.forEach(OpenOperation::setAside);
        batch.waiting.forEach(OpenOperation::setAside);
      }
      long waitNanos = timeoutNanos(batch) + delayed.waitMillis() * 1_000_000L;
      batch.repeatNanos = Math.max(batch.repeatNanos, batch.sentNanos + waitNanos);
    }
  }

  /// Handles a proposer's refusal of a batch. If the refusal names no horizon, only that proposer
  /// is unable to take the batch, and the next one is tried.
  ///
  /// Otherwise the batch is not after the key's horizon, which can happen when clocks were set
  /// back. No proposer will apply the batch from now on. But one may have applied it earlier, and
  /// the receipt may have been dropped since. We can rule that out only if a single proposer ever
  /// got the batch, and vouches for the batch's whole lifetime. Then the changes move to a new
  /// batch, which lies after the horizon. If not, each change that may have been applied ends with
  /// an unknown outcome.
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
    horizonsMillis.merge(batch.topic.partition(), declined.horizonMillis(), Math::max);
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

  /// Handles the alarm of a batch: fails the operations on its key that have timed out, and sends
  /// the batch again if its proposer has not answered in time.
  public void due(long number, RegisterTurn turn) {
    KeyBatch batch = byNumber.get(number);
    if (batch == null) {
      return;
    }
    expire(batch, List.copyOf(batch.waiting), turn);
    batch.waiting.removeIf(OpenOperation::isAnswered);
    if (!expire(batch, batch.operations, turn)) {
      end(batch, 0, turn);
    } else if (turn.nanos() >= batch.withdrawalNanos) {
      // The last proposer may have the change in its own replica, and be unable to send it.
      batch.withdrawalNanos = Long.MAX_VALUE;
      chooseProposer(batch, turn);
      send(batch, turn);
    } else if (turn.nanos() < batch.repeatNanos) {
      wake(batch, turn);
    } else if (batch.withdrawalNanos != Long.MAX_VALUE) {
      send(batch, turn); // No other proposer gets the change, so that none gets stuck with it.
    } else {
      repeat(batch, turn);
    }
  }

  /// Sends an unanswered batch again, to the same proposer or to the next one.
  ///
  /// A small batch travels in a datagram, which may simply be lost, so the proposer is suspected
  /// only after the second attempt. A large batch travels over a stream and has had extra time, so
  /// one attempt is enough.
  private void repeat(KeyBatch batch, RegisterTurn turn) {
    NodeId proposer = batch.proposers.getLast();
    boolean isOverdue = batch.sendings > 1 || transferNanos(batch) > choice.timeoutNanos(proposer);
    if (isOverdue && !batch.isDelayed || batch.sendings >= MAX_SENDINGS) {
      choice.suspect(proposer, batch.sentNanos, turn.now());
    }
    if (batch.sendings >= MAX_SENDINGS || !choice.isAnswering(proposer, turn.now())) {
      chooseProposer(batch, turn);
      hurryResolver(batch, proposer, turn);
    }
    send(batch, turn);
  }

  /// A batch has left a silent proposer. The step that would free its key from an abandoned lock
  /// does not wait for that proposer any longer either, or the batch could time out meanwhile.
  private void hurryResolver(KeyBatch left, NodeId silent, RegisterTurn turn) {
    for (Map<Key, KeyBatch> ofLane : byKey.values()) {
      KeyBatch other = ofLane.get(left.topic.key());
      if (other != null
          && other != left
          && isOfResolver(other)
          && other.proposers.getLast().equals(silent)) {
        other.repeatNanos = turn.nanos();
        wake(other, turn);
      }
    }
  }

  /// Fails those of the operations whose deadline has passed.
  ///
  /// @return whether any of the operations is still unanswered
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

  /// The reason to give a client whose operation has timed out. This node's own proposer knows best
  /// if it is working on the key; otherwise the reason follows from which voters are alive.
  private Outcome.Reason failureReason(KeyBatch batch) {
    if (batch.sendings == 0 && batch.proposers.size() == 1) {
      return new Outcome.Reason.Late();
    }
    Outcome.Reason reason =
        own.failureReason(batch.topic.key()).orElseGet(() -> timeoutCause(batch));
    return reason instanceof Outcome.Reason.TimedOut
        ? trips.whySilent(batch.topic.partition())
        : reason;
  }

  private Outcome.Reason timeoutCause(KeyBatch batch) {
    ReplicaSet voters = trips.voters(batch.topic.partition());
    return TimeoutCause.reason(List.of(voters), trips.live()::contains);
  }

  /// Ends a batch, and starts the key's next batch if operations are waiting.
  private void end(KeyBatch batch, int valueBytes, RegisterTurn turn) {
    KeyBatch inFlight = byKey.get(batch.lane).remove(batch.topic.key());
    Check.that(inFlight == batch, "a batch ends once");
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
