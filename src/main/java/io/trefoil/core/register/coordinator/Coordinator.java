package io.trefoil.core.register.coordinator;

import io.trefoil.core.clock.AnswerTimes;
import io.trefoil.core.clock.HybridClock;
import io.trefoil.core.machine.Check;
import io.trefoil.core.machine.Event;
import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Peer;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.Value;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Consistency;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.core.register.coordinator.OpenOperation.Client;
import io.trefoil.core.register.protocol.ClusterDirectory;
import io.trefoil.core.register.protocol.RegisterAlarm;
import io.trefoil.core.register.protocol.RegisterMessage.Answer;
import io.trefoil.core.register.protocol.RegisterMessage.Delegate;
import io.trefoil.core.register.protocol.RegisterMessage.Delegated;
import io.trefoil.core.register.protocol.RegisterMessage.WrongEpoch;
import io.trefoil.core.register.protocol.RegisterSettings;
import io.trefoil.core.register.protocol.RegisterTurn;
import io.trefoil.core.register.protocol.RoundId;
import io.trefoil.core.ring.ReplicaSet;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;

/// Runs client operations (docs/internals/protocols/registers.md): a read in one round trip if a
/// quorum agrees, a blind write in one, a change in two. A write that was left unfinished is
/// resolved, or its outcome is unknown.
///
/// Every operation ends by its deadline. If its record was never sent, it is then not done. If its
/// record may have reached a replica, its outcome is unknown.
public final class Coordinator {

  private final int maxOpen;
  private final Set<Rule> rules;
  private final HybridClock clock;
  private final ClusterDirectory directory;
  private final LiveVoters live;
  private final SettleBatcher settler;
  private final OpenOperations operations;
  private final PreparedChange change;
  private final Phase.Parts parts;

  public Coordinator(
      NodeId self,
      ClusterDirectory directory,
      HybridClock clock,
      RandomGenerator random,
      RegisterSettings settings) {
    this.rules = settings.rules();
    this.maxOpen = settings.maxOpenOperations();
    this.clock = clock;
    this.directory = directory;
    KeyQueue queue = new KeyQueue();
    AnswerTimes answerTimes = new AnswerTimes();
    this.live = new LiveVoters(self, directory, answerTimes);
    this.settler = new SettleBatcher(directory);
    this.operations =
        new OpenOperations(
            directory,
            live,
            answerTimes,
            clock,
            settler,
            queue,
            rules,
            settings.memory().bytes() / 2);
    this.change = new PreparedChange(self, directory, operations, live, queue, random, rules);
    this.parts = new Phase.Parts(operations, change, live);
  }

  /// How many operations are open, those that only wait for the last voters included.
  public int openOperations() {
    return operations.openCount();
  }

  /// Whether a client here has waited for longer than that, probably because of load.
  public boolean isClientWaiting(Duration longer, Now now) {
    return operations.isClientWaiting(longer, now);
  }

  /// A client asks.
  public void asked(long number, Request request, RegisterTurn turn) {
    Optional<Outcome.Reason> obstacle = obstacle(request.operation());
    if (obstacle.isPresent()) {
      turn.reply(number, new Outcome.NotDone(obstacle.get()));
      return;
    }
    Optional<OpenOperation> operation = operations.open(new Client.Local(number), request, turn);
    operation.ifPresent(opened -> begin(opened, turn));
    change.runQueued(turn);
  }

  /// Why an operation is refused before it begins, if it is.
  private Optional<Outcome.Reason> obstacle(Operation operation) {
    if (operations.openCount() >= maxOpen) {
      return Optional.of(new Outcome.Reason.Overloaded());
    }
    if (!(operation instanceof Operation.Put(Key key, _, _))) {
      return Optional.empty();
    }
    return directory
        .replicaSet(directory.partitionOf(key))
        .map(live::tooManyFull)
        .filter(full -> !full.isEmpty())
        .map(Outcome.Reason.DiskFull::new);
  }

  /// Another coordinator delegates an operation to this one. A node whose disk may be an earlier
  /// copy does not answer: its run has the number of an earlier one, which may have run the
  /// operation.
  ///
  /// @param waitedMillis how long the message may have waited while this process stood still. Just
  ///   after such a pause, the clock may not show it yet
  public void delegated(Peer from, Delegate delegate, long waitedMillis, RegisterTurn turn) {
    if (delegate.run() != clock.run() || !directory.mayCoordinate()) {
      return;
    }
    Client client = new Client.Remote(from, delegate.roundId());
    long left = delegate.deadlineMillis() - clock.wallMillis(turn.now()) - waitedMillis;
    operations
        .open(client, inTime(delegate, left), turn)
        .ifPresent(
            operation -> {
              if (left <= 0 && rules.contains(Rule.STOP_AT_DEADLINE)) {
                Outcome late = new Outcome.NotDone(new Outcome.Reason.Late());
                operations.finish(operation, late, turn);
              } else {
                change.enter(operation, turn);
              }
            });
    change.runQueued(turn);
  }

  /// The request with the time that its client has left.
  private Request inTime(Delegate delegate, long leftMillis) {
    Request request = delegate.request();
    return rules.contains(Rule.STOP_AT_DEADLINE)
        ? request.within(Math.clamp(leftMillis, 1, request.timeoutMillis()))
        : request;
  }

  /// Whether all voters of a partition are alive and have space.
  public boolean canRepair(int partition) {
    return directory.replicaSet(partition).filter(live::areAllAliveWithSpace).isPresent();
  }

  /// Makes all voters of a key hold the same, if [#canRepair] allows it.
  ///
  /// @return whether it does
  public boolean repair(Key key, RegisterTurn turn) {
    if (!canRepair(directory.partitionOf(key))) {
      return false;
    }
    openRepair(key, turn)
        .ifPresent(operation -> operations.ask(operation, new ReadPhase.Checking(), turn));
    return true;
  }

  /// Writes the present record of a key again, under a ballot above all that was promised.
  public void rewrite(Key key, RegisterTurn turn) {
    openRepair(key, turn).ifPresent(operation -> change.enter(operation, turn));
    change.runQueued(turn);
  }

  /// Writes this node's newer record over an older one, unless the key was written since its
  /// partition went on without this node. If the value has expired, the key is deleted. This method
  /// may be called again while that write is under way.
  public void restore(Key key, Register newer, RegisterTurn turn) {
    Record record = newer.record().orElseThrow();
    long wallMillis = clock.wallMillis(turn.now());
    Operation write =
        record
            .value()
            .filter(_ -> record.visibleAt(wallMillis))
            .<Operation>map(value -> new Operation.Put(key, value, new Condition.Always()))
            .orElseGet(() -> new Operation.Delete(key, new Condition.Always()));
    long left = record.expiresAtMillis() - wallMillis;
    Request request = Request.of(write);
    operations
        .open(new Client.None(), left > 0 ? request.expiringAfter(left) : request, turn)
        .ifPresent(
            operation -> {
              operation.restored = Optional.of(newer);
              change.enter(operation, turn);
            });
    change.runQueued(turn);
  }

  /// Runs an operation of this node itself.
  public void run(Request request, BiConsumer<Outcome, RegisterTurn> then, RegisterTurn turn) {
    operations
        .open(new Client.Own(then), request, turn)
        .ifPresent(operation -> begin(operation, turn));
    change.runQueued(turn);
  }

  private Optional<OpenOperation> openRepair(Key key, RegisterTurn turn) {
    Request request = Request.of(new Operation.Get(key, Consistency.LINEARIZABLE));
    return operations.open(new Client.None(), request, turn);
  }

  /// A map came into force. Open operations continue with its voters.
  public void mapAdopted(RegisterTurn turn) {
    for (OpenOperation operation : operations.all()) {
      boolean moved =
          operation.tally != null
              && operation.tally.voters().epoch() != operations.voters(operation).epoch();
      if (moved && operations.isOpen(operation)) {
        operation.phase.votersChanged(operation, parts, turn);
      }
    }
    change.runQueued(turn);
  }

  /// An answer arrived.
  public void heard(Peer from, Answer answer, RegisterTurn turn) {
    operations
        .find(answer.roundId())
        .ifPresent(operation -> take(operation, from.id(), answer, turn));
    change.runQueued(turn);
  }

  /// An alarm went off.
  public void fired(RegisterAlarm alarm, RegisterTurn turn) {
    switch (alarm) {
      case RegisterAlarm.RepeatDue(RoundId roundId) ->
          operations.find(roundId).ifPresent(operation -> repeatDue(operation, turn));
      case RegisterAlarm.SettleDue() -> settler.flush(turn);
      case RegisterAlarm.CollectionDue(),
          RegisterAlarm.MergeDue(),
          RegisterAlarm.PulseDue(),
          RegisterAlarm.RepairDue(),
          RegisterAlarm.BacklogDue(),
          RegisterAlarm.SweepDue() ->
          Check.that(false, "these wake the replica");
    }
    change.runQueued(turn);
  }

  private void begin(OpenOperation operation, RegisterTurn turn) {
    switch (operation.request.operation()) {
      case Operation.Get(_, var consistency) -> {
        switch (consistency) {
          case LINEARIZABLE -> operations.ask(operation, new ReadPhase.Reading(), turn);
          case ONE -> operations.ask(operation, new ReadPhase.ReadingOne(), turn);
        }
      }
      case Operation.Inspect _ -> operations.ask(operation, new ReadPhase.Inspecting(), turn);
      case Operation.Put(_, Value value, Condition condition) -> {
        if (mayWriteBlindly(operation, condition)) {
          writeBlindly(operation, value, turn);
        } else {
          change.enter(operation, turn);
        }
      }
      case Operation.Delete _ -> change.enter(operation, turn);
    }
  }

  /// If the live voters are no quorum, the write is prepared first. Then no record is sent that
  /// could leave the outcome unknown. A hot key needs all voters: if two blind writes collide, the
  /// outcome of the loser can depend on each of them (decision 0045). A write is also prepared
  /// while the partition waits for a voter, because its record has to say what it replaces.
  private boolean mayWriteBlindly(OpenOperation operation, Condition condition) {
    ReplicaSet voters = operations.voters(operation);
    return condition instanceof Condition.Always
        && operation.request.idempotency() == 0
        && voters.absent().isEmpty()
        && (change.isHot(operation.key()) ? live.areAllAlive(voters) : live.areQuorum(voters));
  }

  private void writeBlindly(OpenOperation operation, Value value, RegisterTurn turn) {
    operations.drawBallot(operation, turn.now());
    if (rules.contains(Rule.RESOLVE_BEFORE_RETRY)) {
      operation.attempting(operations.voters(operation), turn.now());
    }
    Record record =
        new Record(operation.version.orElseThrow(), Optional.of(value), operation.expiresAtMillis);
    operations.ask(operation, new BlindWrite(record), turn);
  }

  private void take(OpenOperation operation, NodeId from, Answer answer, RegisterTurn turn) {
    if (answer instanceof Delegated(_, Outcome outcome)) {
      if (operation.phase.delegate().filter(from::equals).isPresent()) {
        announce(operation, from, true, turn);
        change.delegated(operation, outcome, turn);
      }
    } else if (operation.tally.voters().contains(from)) {
      operations.answered(operation, from, turn);
      operation.tally.add(from, answer);
      announce(operation, from, operation.tally.granted().containsKey(from), turn);
      if (answer instanceof WrongEpoch && operation.phase instanceof ReadPhase) {
        operations.askOthers(operation, turn);
      }
      operation.phase.advance(operation, false, parts, turn);
    }
  }

  private static void announce(
      OpenOperation operation, NodeId voter, boolean granted, RegisterTurn turn) {
    if (operation.client instanceof Client.Local(long number)) {
      turn.announce(new Event.VoterAnswered(number, operation.round, voter, granted));
    }
  }

  /// The round has lasted as long as it may.
  private void repeatDue(OpenOperation operation, RegisterTurn turn) {
    if (turn.nanos() >= operation.deadlineNanos) {
      operations.expire(operation, turn);
      return;
    }
    int round = operation.round;
    operation.phase.advance(operation, true, parts, turn);
    if (operations.isOpen(operation) && operation.round == round) {
      operations.askAgain(operation, turn);
    }
  }
}
