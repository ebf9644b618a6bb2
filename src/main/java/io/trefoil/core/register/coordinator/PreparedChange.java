package io.trefoil.core.register.coordinator;

import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.register.coordinator.ChangePhase.Purpose;
import io.trefoil.core.register.coordinator.OpenOperation.Client;
import io.trefoil.core.register.coordinator.PromiseEvaluator.Decision;
import io.trefoil.core.register.coordinator.PromiseEvaluator.Proposal;
import io.trefoil.core.register.protocol.ClusterDirectory;
import io.trefoil.core.register.protocol.RegisterTurn;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.random.RandomGenerator;

/// A change in two round trips, as in Paxos: prepare, evaluate, propose. Creates, updates, deletes
/// and compare-and-set take this path. So do reads that found disagreement, blind writes that must
/// be resolved, and puts of a hot key while a voter is away.
///
/// A coordinator that is outbid raises its ballot and pauses at random, or delegates the operation
/// to the key's first live voter. There all of them queue up instead of outbidding each other. An
/// operation is delegated once at most, and only before its record was sent. A change is never
/// taken back: a voter that was only slow would still carry it out, after this node had found the
/// condition broken and answered refused (decision 0007).
final class PreparedChange {

  private static final int MAX_PAUSE_DOUBLINGS = 6;

  /// The last tenth of an operation's time is kept for ending it with a known outcome.
  private static final int RESERVE_DIVISOR = 10;

  /// How many hot keys are remembered. More: fewer unknown outcomes, but more puts are slower.
  private static final int HOT_KEYS = 1_024;

  private final NodeId self;
  private final ClusterDirectory directory;
  private final OpenOperations operations;
  private final LiveVoters live;
  private final KeyQueue queue;
  private final RandomGenerator random;
  private final Set<Rule> rules;

  /// The last keys of which a blind write of this coordinator was refused, oldest first.
  private final SequencedSet<Key> hotKeys = new LinkedHashSet<>();

  PreparedChange(
      NodeId self,
      ClusterDirectory directory,
      OpenOperations operations,
      LiveVoters live,
      KeyQueue queue,
      RandomGenerator random,
      Set<Rule> rules) {
    this.self = self;
    this.directory = directory;
    this.operations = operations;
    this.live = live;
    this.queue = queue;
    this.random = random;
    this.rules = rules;
  }

  /// Starts, or queues up if another change of the key is under way here.
  void enter(OpenOperation operation, RegisterTurn turn) {
    if (queue.enter(operation)) {
      prepare(operation, turn);
    } else {
      operations.pause(operation, new ChangePhase.Queued(), operation.left(turn.now()), turn);
    }
  }

  /// Resolves a blind write that a voter refused. Its key is hot from now on.
  void resolve(OpenOperation operation, RegisterTurn turn) {
    hotKeys.addLast(operation.key());
    if (hotKeys.size() > HOT_KEYS) {
      hotKeys.removeFirst();
    }
    operations.raiseFloor(operation, turn.now());
    enter(operation, turn);
  }

  /// Whether a key is among the last ones of which a blind write was refused, however long ago.
  boolean isHot(Key key) {
    return hotKeys.contains(key);
  }

  /// Starts the changes that are first in their queue by now.
  void runQueued(RegisterTurn turn) {
    Optional<OpenOperation> next = queue.next();
    while (next.isPresent()) {
      if (isTooLateToBegin(next.get(), turn.now())) {
        operations.expire(next.get(), turn);
      } else {
        prepare(next.get(), turn);
      }
      next = queue.next();
    }
  }

  /// In a long queue every change would begin just before its deadline, and many would end as
  /// unknown. One whose record was sent before goes on: it may still be resolved.
  private static boolean isTooLateToBegin(OpenOperation operation, Now now) {
    long reserveMillis = operation.request.timeoutMillis() / RESERVE_DIVISOR;
    return !operation.attempted && operation.left(now).toMillis() < reserveMillis;
  }

  /// Asks for promises under a new ballot.
  void prepare(OpenOperation operation, RegisterTurn turn) {
    operations.drawBallot(operation, turn.now());
    operations.ask(operation, new ChangePhase.Preparing(), turn);
  }

  /// Goes on as the promises of a quorum demand.
  void evaluate(OpenOperation operation, RegisterTurn turn) {
    long wallMillis = operations.wallMillis(turn.now());
    switch (new PromiseEvaluator(operation, rules, turn.now(), wallMillis).decide()) {
      case Decision.Finish(Proposal record) -> propose(operation, record, new Purpose.Own(), turn);
      case Decision.Repair(Proposal record) ->
          propose(operation, record, new Purpose.Repair(), turn);
      case Decision.Apply(Proposal record) -> {
        operation.attempting(operation.tally.voters(), turn.now());
        propose(operation, record, new Purpose.Own(), turn);
      }
      case Decision.Confirm(Proposal record, Outcome outcome) ->
          propose(operation, record, new Purpose.Confirming(outcome), turn);
      case Decision.Undetermined() -> undetermined(operation, turn);
      case Decision.Conclude(Outcome outcome) -> operations.finish(operation, outcome, turn);
    }
  }

  /// Each voter may know what the others do not. So all live voters must have answered before the
  /// client is told that the outcome is unknown.
  private void undetermined(OpenOperation operation, RegisterTurn turn) {
    if (operation.tally.isRefused()) {
      contend(operation, turn);
    } else if (live.haveAnswered(operation.tally)) {
      Outcome unknown = new Outcome.Unknown(new Outcome.Reason.Forgotten());
      operations.finish(operation, unknown, turn);
    }
  }

  private void propose(
      OpenOperation operation, Proposal proposal, Purpose purpose, RegisterTurn turn) {
    operations.ask(operation, new ChangePhase.Proposing(proposal, purpose), turn);
  }

  /// A higher ballot won: tries again later, or delegates.
  void contend(OpenOperation operation, RegisterTurn turn) {
    boolean outbid = operation.tally.highestBid().above(operation.ballot);
    operations.raiseFloor(operation, turn.now());
    operation.contentions++;
    Optional<ChangePhase.Delegating> voter =
        outbid ? firstVoter(operation, turn.now()) : Optional.empty();
    if (voter.isPresent()) {
      queue.leave(operation);
      operations.ask(operation, voter.get(), turn);
    } else {
      operations.pause(operation, new ChangePhase.BackingOff(), pauseAtRandom(operation), turn);
    }
  }

  /// The voter that may run the operation instead of this node, if there is one. Its deadline is
  /// earlier than this node's, so that an answer at that deadline still arrives in time.
  private Optional<ChangePhase.Delegating> firstVoter(OpenOperation operation, Now now) {
    if (operation.attempted || !(operation.client instanceof Client.Local)) {
      return Optional.empty();
    }
    long leftMillis = operation.left(now).toMillis();
    long endMillis = operations.wallMillis(now) + leftMillis - leftMillis / RESERVE_DIVISOR;
    return live.firstOf(operations.voters(operation))
        .filter(voter -> !voter.equals(self))
        .map(voter -> new ChangePhase.Delegating(voter, directory.runOf(voter), endMillis))
        .filter(voter -> voter.run() > 0);
  }

  private Duration pauseAtRandom(OpenOperation operation) {
    int mostMillis = 2 << Math.min(operation.contentions, MAX_PAUSE_DOUBLINGS);
    return Duration.ofNanos(1 + random.nextLong(mostMillis * 1_000_000L));
  }

  /// Takes the answer to a [RegisterMessage.Delegate]. A voter that is not ready, or whose clock
  /// says that it is too late, will never run the operation, so this node does.
  void delegated(OpenOperation operation, Outcome outcome, RegisterTurn turn) {
    if (outcome instanceof Outcome.NotDone(Outcome.Reason reason)
        && (reason instanceof Outcome.Reason.NotReady || reason instanceof Outcome.Reason.Late)) {
      enter(operation, turn);
    } else {
      operations.finish(operation, outcome, turn);
    }
  }
}
