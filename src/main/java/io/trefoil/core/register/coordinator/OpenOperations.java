package io.trefoil.core.register.coordinator;

import io.trefoil.core.clock.AnswerTimes;
import io.trefoil.core.clock.HybridClock;
import io.trefoil.core.machine.Event;
import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Peer;
import io.trefoil.core.model.Value;
import io.trefoil.core.model.Version;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.core.register.coordinator.OpenOperation.Attempt;
import io.trefoil.core.register.coordinator.OpenOperation.Client;
import io.trefoil.core.register.protocol.ClusterDirectory;
import io.trefoil.core.register.protocol.RegisterAlarm;
import io.trefoil.core.register.protocol.RegisterMessage;
import io.trefoil.core.register.protocol.RegisterMessage.Delegated;
import io.trefoil.core.register.protocol.RegisterMessage.Holders;
import io.trefoil.core.register.protocol.RegisterMessage.Settled;
import io.trefoil.core.register.protocol.RegisterTurn;
import io.trefoil.core.register.protocol.RoundId;
import io.trefoil.core.ring.ReplicaSet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The open operations of a coordinator, and what all of them have in common: a round of questions
/// with its repetitions, the answer to the client, and the end.
final class OpenOperations {

  private static final Duration STUCK = Duration.ofSeconds(1);
  private static final int RETRY_DOUBLINGS = 4;

  private final ClusterDirectory directory;
  private final LiveVoters live;
  private final HybridClock clock;
  private final SettleBatcher settler;
  private final KeyQueue queue;
  private final Set<Rule> rules;
  private final Delegations delegations = new Delegations();
  private final AnswerTimes answerTimes;
  private final Map<Long, OpenOperation> open = new LinkedHashMap<>();
  private final long mostLingeringBytes;
  private long lingeringBytes;

  /// @param mostLingeringBytes how many bytes of values are kept for voters that are slower than a
  ///   quorum. The others are repaired later
  OpenOperations(
      ClusterDirectory directory,
      LiveVoters live,
      AnswerTimes answerTimes,
      HybridClock clock,
      SettleBatcher settler,
      KeyQueue queue,
      Set<Rule> rules,
      long mostLingeringBytes) {
    this.mostLingeringBytes = mostLingeringBytes;
    this.directory = directory;
    this.live = live;
    this.answerTimes = answerTimes;
    this.clock = clock;
    this.settler = settler;
    this.queue = queue;
    this.rules = rules;
  }

  int openCount() {
    return open.size();
  }

  /// Whether a client here has waited for longer than that because of load. One that has waited for
  /// more than a second lacks voters; load is not the reason.
  boolean isClientWaiting(Duration longer, Now now) {
    for (OpenOperation operation : open.values()) {
      long waitedNanos = now.nanos() - operation.begunNanos();
      if (waitedNanos < longer.toNanos()) {
        return false;
      }
      if (operation.isClientWaiting() && waitedNanos < STUCK.toNanos()) {
        return true;
      }
    }
    return false;
  }

  /// All that are open.
  List<OpenOperation> all() {
    return List.copyOf(open.values());
  }

  /// Whether an operation is still open.
  boolean isOpen(OpenOperation operation) {
    return open.get(operation.number) == operation;
  }

  /// The open operation that an answer or alarm belongs to, if it is still in that round.
  Optional<OpenOperation> find(RoundId roundId) {
    OpenOperation operation = open.get(roundId.operation());
    return operation != null && operation.round == roundId.round()
        ? Optional.of(operation)
        : Optional.empty();
  }

  /// Opens an operation, unless it was delegated to this node and is known already.
  Optional<OpenOperation> open(Client client, Request request, RegisterTurn turn) {
    if (client instanceof Client.Remote(Peer peer, RoundId roundId)
        && !delegations.begin(peer, roundId, turn)) {
      return Optional.empty();
    }
    int partition = directory.partitionOf(request.operation().key());
    OpenOperation operation =
        new OpenOperation(
            clock.number(), client, request, partition, turn.now(), clock.wallMillis(turn.now()));
    if (directory.replicaSet(partition).isEmpty() || !directory.mayCoordinate()) {
      answer(operation, new Outcome.NotDone(new Outcome.Reason.NotReady()), turn);
      return Optional.empty();
    }
    open.put(operation.number, operation);
    return Optional.of(operation);
  }

  /// The voters as the map has them now.
  ReplicaSet voters(OpenOperation operation) {
    return directory.replicaSet(operation.partition).orElseThrow();
  }

  /// Draws the ballot for the next attempt; the first one drawn is the operation's version. It is
  /// above the attempt that it resolves, even if this node's clock was set back since: a record
  /// sent blindly under a higher ballot would win later, over what this one settles.
  void drawBallot(OpenOperation operation, Now now) {
    Ballot resolved = operation.attempt.map(Attempt::ballot).orElse(Ballot.ZERO);
    operation.ballot = clock.draw(voters(operation).epoch(), operation.floor.max(resolved), now);
    operation.isFarAhead = operation.ballot.at().millis() > reachMillis(now);
    if (operation.version.isEmpty()) {
      operation.version = Optional.of(new Version(operation.ballot));
    }
  }

  /// Raises the floor of the next ballot to the ballots that this round's refusals named. A ballot
  /// from a clock far ahead is ignored while the other live voters are a quorum: they would refuse
  /// to follow. A repair does not ignore it: it needs every voter, and they do follow a repair.
  void raiseFloor(OpenOperation operation, Now now) {
    if (operation.isRepair()) {
      operation.floor = operation.floor.max(operation.tally.highestBid());
      return;
    }
    Ballot bid = operation.tally.bidToBeat(reachMillis(now), live);
    operation.floor = operation.tally.isTooFarAhead() ? bid : operation.floor.max(bid);
  }

  /// Every replica follows ballots up to this time, in milliseconds since 1970.
  private long reachMillis(Now now) {
    return clock.wallMillis(now) + HybridClock.MAX_AHEAD_MILLIS;
  }

  /// The corrected wall clock, in milliseconds since 1970.
  long wallMillis(Now now) {
    return clock.wallMillis(now);
  }

  /// Begins a round: a new phase whose question is asked. The first wait depends only on the other
  /// nodes, because this one usually answers sooner.
  void ask(OpenOperation operation, Phase phase, RegisterTurn turn) {
    begin(operation, phase);
    operation.askedNanos = turn.nanos();
    operation.asked = phase.recipients(operation.tally, live);
    send(operation, operation.asked, turn);
    Duration usual = retryAfter(operation, live.othersOf(operation.asked));
    wake(operation, phase.firstWait(usual, operation.left(turn.now())), turn);
  }

  /// Asks the voters that were left out in this round, and waits for them anew. That counts as a
  /// repetition: their answers do not show how long they take.
  void askOthers(OpenOperation operation, RegisterTurn turn) {
    List<NodeId> others = takeLeftOut(operation);
    if (!others.isEmpty()) {
      operation.repeats++;
      send(operation, others, turn);
      wake(operation, retryAfter(operation, others), turn);
    }
  }

  /// The voters that were not asked in this round. From now on they count as asked.
  private static List<NodeId> takeLeftOut(OpenOperation operation) {
    List<NodeId> others = new ArrayList<>(operation.phase.unanswered(operation.tally));
    others.removeAll(operation.asked);
    operation.asked = operation.tally.voters().all();
    return others;
  }

  /// Repeats the question of this round to the voters that should have answered by now, and asks
  /// those that were left out.
  void askAgain(OpenOperation operation, RegisterTurn turn) {
    operation.repeats++;
    long waited = turn.nanos() - operation.askedNanos;
    List<NodeId> unanswered = operation.phase.unanswered(operation.tally);
    List<NodeId> overdue =
        unanswered.stream()
            .filter(operation.asked::contains)
            .filter(voter -> answerTimes.timeoutNanos(voter) <= waited)
            .toList();
    overdue.forEach(answerTimes::lost);
    send(operation, overdue, turn);
    send(operation, takeLeftOut(operation), turn);
    wake(operation, retryAfter(operation, unanswered), turn);
  }

  /// A voter answered the question of this round.
  void answered(OpenOperation operation, NodeId voter, RegisterTurn turn) {
    if (operation.repeats == 0) {
      answerTimes.observe(voter, turn.nanos() - operation.askedNanos);
    }
  }

  /// Sends every question of an operation, but none after the client's time is over. So a node that
  /// was frozen does not continue an operation that its client has given up (!).
  private void send(OpenOperation operation, List<NodeId> to, RegisterTurn turn) {
    boolean late = operation.isOver(turn.now()) && rules.contains(Rule.STOP_AT_DEADLINE);
    if (to.isEmpty() || late) {
      return;
    }
    RegisterMessage question = operation.phase.question(operation, turn.now());
    for (NodeId voter : to) {
      if (operation.client instanceof Client.Local(long number)) {
        turn.announce(new Event.VoterAsked(number, operation.round, voter, nameOf(question)));
      }
      turn.send(directory.peer(voter), question);
    }
  }

  private static Event.Question nameOf(RegisterMessage question) {
    return switch (question) {
      case RegisterMessage.Read _ -> Event.Question.READ;
      case RegisterMessage.Prepare _ -> Event.Question.PREPARE;
      case RegisterMessage.Accept _ -> Event.Question.ACCEPT;
      case RegisterMessage.Delegate _ -> Event.Question.DELEGATE;
      case RegisterMessage.Settle _, RegisterMessage.Answer _ ->
          throw new IllegalStateException("not a question: " + question);
    };
  }

  /// Begins a round without a question. It lasts until an alarm or the deadline.
  void pause(OpenOperation operation, Phase phase, Duration after, RegisterTurn turn) {
    begin(operation, phase);
    wake(operation, after, turn);
  }

  /// A quorum accepted the operation's record. It is done, unless its client waits for all voters.
  /// In both cases the next operation on the key may begin.
  void acknowledge(OpenOperation operation, RegisterTurn turn) {
    if (operation.request.ack() == Request.Ack.ALL && !operation.tally.isUnanimous()) {
      queue.leave(operation);
      operation.phase = new Phase.AwaitingAll(operation.phase);
    } else {
      finishLingering(operation, operation.done(), turn);
    }
  }

  /// Answers the client and ends the operation.
  void finish(OpenOperation operation, Outcome outcome, RegisterTurn turn) {
    answer(operation, outcome, turn);
    close(operation, turn);
  }

  /// Ends an operation whose deadline has passed.
  void expire(OpenOperation operation, RegisterTurn turn) {
    operation.phase.expired(operation).ifPresent(outcome -> answer(operation, outcome, turn));
    close(operation, turn);
  }

  /// Answers the client. The voters that have not answered are asked for a while longer.
  void finishLingering(OpenOperation operation, Outcome outcome, RegisterTurn turn) {
    answer(operation, outcome, turn);
    queue.leave(operation);
    operation.phase = new Phase.Lingering(operation.phase);
    lingeringBytes += operation.phase.valueBytes();
    if (!rules.contains(Rule.COLLECT_WHAT_ALL_HOLD)) {
      settle(operation, operation.ballot, turn);
    }
    if (lingeringBytes > mostLingeringBytes) {
      close(operation, turn);
    } else {
      spread(operation, turn);
    }
  }

  /// Ends a lingering operation once every voter has accepted, or no other can be reached now.
  void spread(OpenOperation operation, RegisterTurn turn) {
    Tally tally = operation.tally;
    if (tally.isUnanimous()) {
      settle(operation, operation.ballot, turn);
      close(operation, turn);
    } else if (tally.isRefused() || live.haveAnswered(tally)) {
      close(operation, turn);
    }
  }

  /// Ends a repair whose key all voters hold under one ballot, or have forgotten in the meantime.
  void agreed(OpenOperation operation, RegisterTurn turn) {
    Ballot ballot = operation.tally.highestAccepted();
    if (!ballot.equals(Ballot.ZERO)) {
      settle(operation, ballot, turn);
    }
    close(operation, turn);
  }

  private void settle(OpenOperation operation, Ballot ballot, RegisterTurn turn) {
    settler.add(
        Holders.ALL,
        operation.tally.voters().all(),
        new Settled(operation.key(), operation.partition, ballot),
        turn);
  }

  /// Ends an operation whose client was answered.
  void close(OpenOperation operation, RegisterTurn turn) {
    queue.leave(operation);
    if (open.remove(operation.number) == null) {
      return;
    }
    if (operation.phase.isClientAnswered()) {
      lingeringBytes -= operation.phase.valueBytes();
      if (!operation.tally.isUnanimous() && operation.phase.proposesTombstone()) {
        settler.add(
            Holders.QUORUM,
            operation.tally.granted().keySet(),
            new Settled(operation.key(), operation.partition, operation.ballot),
            turn);
      }
    }
    if (operation.client instanceof Client.Local(long number)) {
      turn.announce(new Event.OperationClosed(number));
    }
  }

  private void begin(OpenOperation operation, Phase phase) {
    operation.phase = phase;
    operation.round++;
    operation.repeats = 0;
    operation.tally = new Tally(voters(operation));
  }

  private static void wake(OpenOperation operation, Duration after, RegisterTurn turn) {
    Duration left = operation.left(turn.now());
    turn.wake(
        new RegisterAlarm.RepeatDue(operation.roundId()), after.compareTo(left) < 0 ? after : left);
  }

  /// How long the next answer is waited for: the shortest timeout of the awaited voters, and each
  /// time at least twice as long. Large values get longer, for their transfer.
  private Duration retryAfter(OpenOperation operation, List<NodeId> awaited) {
    int doublings = Math.min(operation.repeats, RETRY_DOUBLINGS);
    long least = AnswerTimes.LEAST_NANOS << doublings;
    long transferMillis = Value.transferMillis(operation.questionBytes());
    long shortest = answerTimes.shortestTimeoutNanos(awaited);
    return Duration.ofNanos(Math.max(least, shortest)).plusMillis(transferMillis << doublings);
  }

  private void answer(OpenOperation operation, Outcome outcome, RegisterTurn turn) {
    switch (operation.client) {
      case Client.Local(long number) -> turn.reply(number, outcome);
      case Client.Remote(Peer peer, RoundId roundId) ->
          delegations.end(peer, new Delegated(roundId, outcome), turn);
      case Client.None() -> {
        // A repair has no client.
      }
      case Client.Own(var then) -> then.accept(outcome, turn);
    }
  }
}
