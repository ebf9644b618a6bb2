package io.trefoil.core.register.quorum;

import io.trefoil.core.clock.AnswerTimes;
import io.trefoil.core.machine.Event;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Value;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.register.protocol.KeyLocation;
import io.trefoil.core.register.protocol.RegisterAlarm;
import io.trefoil.core.register.protocol.RegisterMessage.Answer;
import io.trefoil.core.register.protocol.RegisterMessage.Ask;
import io.trefoil.core.register.protocol.RegisterMessage.WrongEpoch;
import io.trefoil.core.register.protocol.RegisterTurn;
import io.trefoil.core.register.protocol.RoundId;
import io.trefoil.core.register.protocol.TimeoutCause;
import io.trefoil.core.ring.Quorum;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;

/// One question to the voters of a key. It is repeated until it is closed, or its deadline has
/// passed. A subclass says what is asked, and which answers are enough.
public abstract class RoundTrip {

  private static final int RETRY_DOUBLINGS = 4;

  /// What a question is about, and for how long it is asked.
  ///
  /// @param client the number of the request in whose trace it shows, if there is one
  public record Topic(Key key, int partition, Deadline deadline, OptionalLong client) {}

  protected final RoundTrips trips;
  protected final Topic topic;

  /// The answers of the present voters.
  protected Tally tally;

  /// How often the question was repeated to them.
  protected int repeats;

  RoundId id;
  private List<NodeId> asked = List.of();
  private long askedNanos;

  protected RoundTrip(RoundTrips trips, Topic topic) {
    this.trips = trips;
    this.topic = topic;
    this.id = new RoundId(trips.number(), 0);
  }

  /// What is asked.
  protected abstract Ask question(RoundId roundId, KeyLocation location);

  /// What all but the first voter are asked, as long as others are left out.
  protected Ask shortQuestion(Ask question) {
    return question;
  }

  /// Looks at the answers so far, and closes the round trip if they are enough.
  ///
  /// @param late whether it has lasted long enough to go on without the missing answers
  protected abstract void advance(boolean late, RegisterTurn turn);

  /// The deadline has passed, and the round trip is closed.
  protected abstract void expired(RegisterTurn turn);

  /// The partition has other voters. They are asked again.
  protected void votersChanged(RegisterTurn turn) {
    ask(turn);
  }

  /// The voters that are asked first.
  protected List<NodeId> recipients() {
    return trips.live().quorumOf(tally.voters());
  }

  /// Whether an answer is counted. If not, its voter is asked again.
  protected boolean counts(Answer answer) {
    return true;
  }

  /// The size of the value in the question, in bytes.
  protected int valueBytes() {
    return 0;
  }

  /// Asks the present voters. The first wait depends only on the other nodes, because this one
  /// usually answers sooner. Voters that were left out get half of the time at least.
  public final void ask(RegisterTurn turn) {
    id = new RoundId(id.operation(), id.round() + 1);
    tally = new Tally(trips.voters(topic.partition));
    repeats = 0;
    askedNanos = turn.nanos();
    asked = recipients();
    trips.add(this);
    send(asked, turn);
    long wait = waitNanos(trips.live().othersOf(asked));
    boolean areAllAsked = asked.size() == tally.voters().all().size();
    wake(areAllAsked ? wait : Math.min(wait, topic.deadline.leftNanos(turn.now()) / 2), turn);
  }

  /// Why it has not ended so far.
  public final Outcome.Reason failureReason() {
    if (tally.isRefused() && Quorum.isPossibleWithout(tally.voters(), tally.missing())) {
      return tally.isTooFarAhead() ? new Outcome.Reason.ClockOff() : new Outcome.Reason.Contended();
    }
    return TimeoutCause.reason(
        List.of(tally.voters()), voter -> tally.hasAnswered(voter) || trips.live().contains(voter));
  }

  /// Asks no more.
  protected final void close(RegisterTurn turn) {
    trips.remove(this);
    turn.cancel(new RegisterAlarm.RepeatDue(id));
  }

  /// Asks the voters that were left out, and waits for them again. That counts as a repetition:
  /// their answers do not show how long they take.
  protected final void askOthers(RegisterTurn turn) {
    List<NodeId> others = takeLeftOut();
    if (!others.isEmpty()) {
      repeats++;
      send(others, turn);
      wake(waitNanos(others), turn);
    }
  }

  final void heard(NodeId voter, Answer answer, RegisterTurn turn) {
    if (!tally.voters().contains(voter) || !counts(answer)) {
      return;
    }
    if (repeats == 0) {
      trips.answerTimes().observe(voter, turn.nanos() - askedNanos);
    }
    tally.add(voter, answer);
    if (topic.client.isPresent()) {
      boolean granted = tally.granted().containsKey(voter);
      turn.announce(new Event.VoterAnswered(topic.client.getAsLong(), id.round(), voter, granted));
    }
    if (answer instanceof WrongEpoch) {
      askOthers(turn);
    }
    advance(false, turn);
  }

  final void due(RegisterTurn turn) {
    if (topic.deadline.leftNanos(turn.now()) == 0 || trips.isTooLate(topic.deadline, turn.now())) {
      close(turn);
      expired(turn);
      return;
    }
    advance(true, turn);
    if (trips.isOpen(this)) {
      askAgain(turn);
    }
  }

  /// Asks the voters that should have answered by now, and those that were left out.
  private void askAgain(RegisterTurn turn) {
    repeats++;
    long waited = turn.nanos() - askedNanos;
    List<NodeId> overdue = tally.missing();
    overdue.removeIf(
        voter -> !asked.contains(voter) || trips.answerTimes().timeoutNanos(voter) > waited);
    overdue.forEach(trips.answerTimes()::lost);
    send(overdue, turn);
    send(takeLeftOut(), turn);
    wake(waitNanos(tally.missing()), turn);
  }

  private List<NodeId> takeLeftOut() {
    List<NodeId> others = tally.missing();
    others.removeAll(asked);
    asked = tally.voters().all();
    return others;
  }

  private void send(List<NodeId> voters, RegisterTurn turn) {
    if (voters.isEmpty() || trips.isTooLate(topic.deadline, turn.now())) {
      return;
    }
    Ask question =
        question(id, new KeyLocation(topic.key, topic.partition, tally.voters().epoch()));
    for (NodeId voter : voters) {
      if (topic.client.isPresent()) {
        turn.announce(
            new Event.VoterAsked(topic.client.getAsLong(), id.round(), voter, Event.Question.READ));
      }
      boolean isShort =
          repeats == 0
              && voters.size() < tally.voters().all().size()
              && !voter.equals(voters.getFirst());
      turn.send(trips.peer(voter), isShort ? shortQuestion(question) : question);
    }
  }

  private void wake(long afterNanos, RegisterTurn turn) {
    long nanos = Math.min(afterNanos, topic.deadline.leftNanos(turn.now()));
    turn.wake(new RegisterAlarm.RepeatDue(id), Duration.ofNanos(nanos));
  }

  /// How long the next answer is waited for: the shortest timeout of the awaited voters, and each
  /// time at least twice as long. Large values get longer, for their transfer.
  private long waitNanos(List<NodeId> awaited) {
    int doublings = Math.min(repeats, RETRY_DOUBLINGS);
    long shortest = trips.answerTimes().shortestTimeoutNanos(awaited);
    long transfer = Value.transferMillis(valueBytes()) * 1_000_000;
    return Math.max(AnswerTimes.MIN_NANOS << doublings, shortest) + (transfer << doublings);
  }
}
