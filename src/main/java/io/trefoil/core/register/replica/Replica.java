package io.trefoil.core.register.replica;

import io.trefoil.core.clock.HybridClock;
import io.trefoil.core.machine.Event;
import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.IdempotencyLog;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Peer;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.table.Indexed;
import io.trefoil.core.operation.OperationKind;
import io.trefoil.core.register.protocol.ClusterDirectory;
import io.trefoil.core.register.protocol.KeyLocation;
import io.trefoil.core.register.protocol.OperationHistory;
import io.trefoil.core.register.protocol.OperationInfo;
import io.trefoil.core.register.protocol.PartitionCopy;
import io.trefoil.core.register.protocol.RegisterMessage.Accept;
import io.trefoil.core.register.protocol.RegisterMessage.Accepted;
import io.trefoil.core.register.protocol.RegisterMessage.Ask;
import io.trefoil.core.register.protocol.RegisterMessage.Holders;
import io.trefoil.core.register.protocol.RegisterMessage.Outbid;
import io.trefoil.core.register.protocol.RegisterMessage.Prepare;
import io.trefoil.core.register.protocol.RegisterMessage.Promised;
import io.trefoil.core.register.protocol.RegisterMessage.Read;
import io.trefoil.core.register.protocol.RegisterMessage.Reported;
import io.trefoil.core.register.protocol.RegisterMessage.Settle;
import io.trefoil.core.register.protocol.RegisterMessage.Settled;
import io.trefoil.core.register.protocol.RegisterMessage.TooFarAhead;
import io.trefoil.core.register.protocol.RegisterMessage.WrongEpoch;
import io.trefoil.core.register.protocol.RegisterTurn;
import io.trefoil.core.register.protocol.RegisterWrite;
import io.trefoil.core.register.replica.RegisterCache.Entry;
import io.trefoil.core.register.replica.RegisterStore.Continuation;
import io.trefoil.core.register.replica.TombstoneCollector.Tombstone;
import io.trefoil.core.ring.ReplicaSet;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/// The acceptor: one node's copies of the registers it votes for
/// (docs/internals/protocols/registers.md).
///
/// Prepares and accepts are checked against the newest state, in the order in which they arrive,
/// and are answered when their own state is on disk. Reads are answered from the disk's state. So a
/// read does not wait for a sync, and does not show an accept that a crash could still undo.
///
/// A replica votes only in the partition's epoch that it knows, only while it holds a lease, and
/// never at or below its copy's floor.
public final class Replica {

  /// How long an expired value is kept, so that it has expired for every reader: much longer than
  /// the clocks of two nodes differ.
  public static final Duration EXPIRY_GRACE = Duration.ofSeconds(5);

  private final NodeId self;
  private final ClusterDirectory directory;
  private final HybridClock clock;
  private final Set<Rule> rules;
  private final CopyTable copies;
  private final RegisterStore store;
  private final PendingKeys pending;
  private final TombstoneCollector collector;
  private final SortedSet<Integer> copying = new TreeSet<>();
  private final AnnouncedOperations announcedOperations = new AnnouncedOperations();
  private final LargeAnswers largeAnswers = new LargeAnswers();
  private final AcceptHistory history;
  private final OutcomeAges outcomeAges;
  private final DisplacedValues displaced;
  private boolean refusesValues;

  public Replica(
      NodeId self,
      ClusterDirectory directory,
      HybridClock clock,
      Set<Rule> rules,
      CopyTable copies,
      RegisterStore store,
      PendingKeys pending,
      AcceptHistory history,
      TombstoneCollector collector,
      OutcomeAges outcomeAges,
      DisplacedValues displaced) {
    this.displaced = displaced;
    this.collector = collector;
    this.outcomeAges = outcomeAges;
    this.self = self;
    this.clock = clock;
    this.directory = directory;
    this.rules = rules;
    this.copies = copies;
    this.store = store;
    this.pending = pending;
    this.history = history;
  }

  /// A coordinator that waits for an answer.
  ///
  /// @param sinceNanos when its request arrived
  private record Caller(Peer peer, long sinceNanos) {}

  /// A request of a coordinator. A replica that may not vote does not answer.
  public void asked(Peer from, Ask ask, RegisterTurn turn) {
    asked(new Caller(from, turn.nanos()), ask, turn);
  }

  private void asked(Caller from, Ask ask, RegisterTurn turn) {
    if (!directory.mayVote(turn.now()) || refusesValues && carriesValue(ask, turn.now())) {
      return;
    }
    KeyLocation location = ask.location();
    long epoch = votingEpoch(location);
    if (epoch != location.epoch() && (epoch == 0 || rules.contains(Rule.REFUSE_OTHER_EPOCH))) {
      turn.send(from.peer(), new WrongEpoch(ask.roundId(), epoch));
      return;
    }
    Optional<Entry> entry = store.find(location.key());
    boolean needsDisk = entry.isEmpty() || !(ask instanceof Read);
    if (needsDisk && store.isBehind()) {
      return;
    }
    if (entry.isPresent()) {
      serve(entry.get(), from, ask, turn);
    } else {
      int bytes = ask instanceof Accept accept ? accept.record().valueBytes() : 0;
      store.load(
          location.partition(), location.key(), bytes, later -> asked(from, ask, later), turn);
    }
  }

  /// Sets whether this replica stores no values, because its disk is full. It then does not answer
  /// requests to accept one, as if they were lost. Tombstones and expired values are still
  /// accepted: they make space.
  public void refuseValues(boolean isExhausted) {
    refusesValues = isExhausted;
  }

  /// A coordinator reports which ballots a quorum or all voters hold.
  public void settled(Settle settle, RegisterTurn turn) {
    for (Settled each : settle.settled()) {
      Continuation release = later -> release(each, settle.holders(), later);
      if (pending.mayBeDeleted(each) && store.find(each.key()).isEmpty()) {
        store.load(each.partition(), each.key(), 0, release, turn);
      } else {
        release.resume(turn);
      }
      if (settle.holders() == Holders.ALL) {
        pending.settle(each.key(), each.ballot());
      }
    }
  }

  /// Does with a tombstone what its holders allow.
  private void release(Settled settled, Holders holders, RegisterTurn turn) {
    Optional<Entry> entry = store.find(settled.key());
    switch (holders) {
      case ALL ->
          entry
              .filter(held -> isForgettable(held, settled.ballot(), turn.now()))
              .ifPresent(held -> collectLater(held, turn));
      case QUORUM -> entry.ifPresent(held -> unlist(held, settled.ballot(), turn));
    }
  }

  /// Listings need not pass a deleted key once its deletion is chosen.
  private void unlist(Entry entry, Ballot ballot, RegisterTurn turn) {
    Register register = entry.latest;
    if (register.accepted().equals(ballot)
        && register.record().filter(record -> record.value().isEmpty()).isPresent()) {
      store.write(new RegisterWrite.Unlisted(entry.partition, entry.key), _ -> {}, turn);
    }
  }

  /// Forgets the tombstones that have waited long enough. One whose ballot lies in the future, from
  /// a clock that was ahead, stays until then: it would raise the floor above the ballots of all
  /// other keys, and each of their writes would be refused once.
  public void collectionDue(RegisterTurn turn) {
    collector.due(tombstone -> collectionDue(tombstone, turn), turn);
  }

  private void collectionDue(Tombstone tombstone, RegisterTurn turn) {
    KeyLocation location =
        new KeyLocation(tombstone.key(), tombstone.partition(), tombstone.ballot().epoch());
    if (votingEpoch(location) != location.epoch()) {
      return;
    }
    Optional<Entry> found = store.find(tombstone.key());
    if (found.isEmpty()) {
      store.load(
          tombstone.partition(), tombstone.key(), later -> collectionDue(tombstone, later), turn);
    } else if (isForgettable(found.get(), tombstone.ballot(), turn.now())
        && tombstone.ballot().at().millis() <= clock.wallMillis(turn.now())) {
      if (copying.contains(tombstone.partition())) {
        collectLater(found.get(), turn);
      } else {
        collect(found.get(), tombstone.ballot(), turn);
      }
    }
  }

  private void collectLater(Entry entry, RegisterTurn turn) {
    Duration wait = outcomesLeft(entry, turn.now());
    if (wait.isPositive() || collector.isFull()) {
      unlist(entry, entry.latest.accepted(), turn);
    }
    collector.add(entry.partition, entry.key, entry.latest.accepted(), wait, turn);
  }

  /// How long the outcomes stored with a tombstone are still needed. They would go with it (!).
  private Duration outcomesLeft(Entry entry, Now now) {
    return rules.contains(Rule.OUTLAST_OUTCOMES)
        ? outcomeAges.left(entry.latest.log(), now)
        : Duration.ZERO;
  }

  /// Begins or ends the copying of a partition from other voters. Their answers may be older than a
  /// tombstone here, so no tombstone is forgotten meanwhile: it keeps the deleted value out. The
  /// floor cannot do that, because it also lies above old records of other keys that are chosen and
  /// still missing here.
  public void copying(int partition, boolean isCopying) {
    if (isCopying) {
      copying.add(partition);
    } else {
      copying.remove(partition);
    }
  }

  private boolean carriesValue(Ask ask, Now now) {
    return ask instanceof Accept accept && accept.record().visibleAt(clock.wallMillis(now));
  }

  /// Whether a tombstone or an expired value that all present voters hold may be forgotten. It must
  /// still be the newest state here, and no higher ballot may have been promised. It is kept while
  /// the partition waits for an absent voter, so that the value of that voter does not return.
  private boolean isForgettable(Entry entry, Ballot ballot, Now now) {
    Register register = entry.latest;
    return register.accepted().equals(ballot)
        && register.promised().equals(ballot)
        && entry.unpersisted == 0
        && register.record().filter(record -> !isNeeded(record, now)).isPresent()
        && directory
            .replicaSet(entry.partition)
            .filter(set -> !set.isMoving() && set.absent().isEmpty())
            .isPresent();
  }

  /// An expired value is still needed for a moment: readers whose clocks are behind may see it.
  private boolean isNeeded(Record record, Now now) {
    return record.value().isPresent()
        && (record.expiresAtMillis() == 0
            || clock.wallMillis(now) < record.expiresAtMillis() + EXPIRY_GRACE.toMillis());
  }

  private void collect(Entry entry, Ballot ballot, RegisterTurn turn) {
    PartitionCopy copy =
        copies.raise(entry.partition, rules.contains(Rule.RAISE_FLOOR) ? ballot : Ballot.ZERO);
    store.forget(
        entry, new RegisterWrite.Collected(copy, entry.key, Indexed.of(entry.latest)), turn);
  }

  /// This node's epoch for a key's partition; 0 if it does not vote for it, cannot because its copy
  /// is damaged, or if the key is not of that partition at all.
  private long votingEpoch(KeyLocation location) {
    Optional<ReplicaSet> voters = directory.replicaSet(location.partition());
    boolean votes =
        voters.isPresent()
            && voters.get().contains(self)
            && !copies.isDamaged(location.partition())
            && directory.partitionOf(location.key()) == location.partition();
    return votes ? voters.get().epoch() : 0;
  }

  private void serve(Entry entry, Caller from, Ask ask, RegisterTurn turn) {
    switch (ask) {
      case Read read -> report(entry, from, read, turn);
      case Prepare prepare -> promise(entry, from, prepare, turn);
      case Accept accept -> accept(entry, from, accept, turn);
    }
  }

  private void report(Entry entry, Caller from, Read read, RegisterTurn turn) {
    Register register = rules.contains(Rule.PERSIST_BEFORE_ANSWER) ? entry.durable : entry.latest;
    Optional<Record> seen =
        register.record().filter(r -> r.visibleAt(clock.wallMillis(turn.now())));
    announce(from, read, read.kind(), seen.isPresent(), seen, turn);
    // A repair first compares ballots. Values can be large, and a busy node is behind with repairs.
    Optional<Record> told =
        read.kind() == OperationKind.REPAIR ? Optional.empty() : register.record();
    largeAnswers.send(
        from.peer(), new Reported(read.roundId(), register.accepted(), told), told, turn);
  }

  private void promise(Entry entry, Caller from, Prepare prepare, RegisterTurn turn) {
    Register register = entry.latest;
    Ballot ballot = prepare.ballot();
    Ballot bid = register.promised().max(copies.floor(entry.partition));
    boolean repairs = prepare.operationInfo().kind() == OperationKind.REPAIR;
    if (!repairs && isTooFarAhead(ballot, bid, turn.now())) {
      turn.send(from.peer(), new TooFarAhead(prepare.roundId(), clock.wallMillis(turn.now())));
    } else if (ballot.equals(register.promised()) && ballot.above(register.accepted())) {
      store.answer(
          entry, later -> send(from, promised(register, prepare, later.now()), later), turn);
    } else if (!ballot.above(bid)) {
      turn.send(from.peer(), new Outbid(prepare.roundId(), bid));
    } else {
      boolean refuses = refuses(prepare.operationInfo(), register, turn.now());
      Promised promise = promised(register, prepare, turn.now());
      store.persist(entry, register.promising(ballot), turn);
      store.answer(
          entry,
          later -> {
            if (refuses) {
              OperationKind kind = prepare.operationInfo().kind();
              announce(from, prepare, kind, false, register.record(), later);
            }
            send(from, promise, later);
          },
          turn);
    }
  }

  private void send(Caller to, Promised promise, RegisterTurn turn) {
    largeAnswers.send(to.peer(), promise, promise.record(), turn);
  }

  private Promised promised(Register register, Prepare prepare, Now now) {
    int partition = prepare.location().partition();
    OperationHistory remembered = history.of(prepare.operationInfo(), now);
    return new Promised(
        prepare.roundId(),
        register.accepted(),
        register.record(),
        outcomeAges.remaining(register.log(), now),
        remembered.within(copies.memoryMillis(partition, now)));
  }

  private void accept(Entry entry, Caller from, Accept accept, RegisterTurn turn) {
    Register register = entry.latest;
    Ballot ballot = accept.ballot();
    Ballot floor = copies.floor(entry.partition);
    Ballot bid = register.promised().max(floor);
    long wallMillis = clock.wallMillis(turn.now());
    if (ballot.equals(register.accepted())) {
      store.answer(entry, later -> later.send(from.peer(), new Accepted(accept.roundId())), turn);
    } else if (copies.isNewer(entry.partition, register, accept.record(), wallMillis)) {
      // The older record must not replace this one. It will be replaced by it.
      return;
    } else if (isTooFarAhead(ballot, bid, turn.now())) {
      turn.send(from.peer(), new TooFarAhead(accept.roundId(), wallMillis));
    } else if (isOutbid(accept, register) || !ballot.above(floor)) {
      turn.send(from.peer(), new Outbid(accept.roundId(), bid));
    } else if (copies.isUnknownTo(entry.partition, register, accept.record(), wallMillis)
        && !displaced.isKept(entry.key, register.record().orElseThrow())) {
      // The value here is first kept under another key. The coordinator will ask again.
      return;
    } else {
      Record record = accept.record();
      take(entry, Register.accepting(ballot, record, logAfter(accept, register, turn.now())), turn);
      store.answer(
          entry,
          later -> {
            announce(from, accept, accept.kind(), true, Optional.of(record), later);
            later.send(from.peer(), new Accepted(accept.roundId()));
          },
          turn);
    }
  }

  /// A prepared accept replaces the log. A blind one has not read it, and leaves it as it is (!).
  private IdempotencyLog logAfter(Accept accept, Register before, Now now) {
    IdempotencyLog log =
        switch (accept.acceptMode()) {
          case BLIND -> rules.contains(Rule.KEEP_OUTCOMES) ? before.log() : IdempotencyLog.EMPTY;
          case PREPARED -> new IdempotencyLog(accept.ballot(), accept.outcomes());
        };
    return outcomeAges.remaining(log, now);
  }

  private void take(Entry entry, Register accepted, RegisterTurn turn) {
    Record record = accepted.record().orElseThrow();
    history.remember(record.version(), accepted.accepted(), turn.now());
    pending.add(entry.partition, entry.key, accepted.accepted(), record.valueBytes(), turn.now());
    store.persist(entry, accepted, turn);
    store.resize(entry);
  }

  private boolean isOutbid(Accept accept, Register register) {
    int order = accept.ballot().compareTo(register.promised());
    return switch (accept.acceptMode()) {
      case BLIND ->
          rules.contains(Rule.BLIND_ABOVE_PROMISE)
              ? order <= 0
              : !accept.ballot().above(register.accepted());
      case PREPARED -> order < 0;
    };
  }

  /// Whether a ballot comes from a clock that is far ahead. It is refused, so that such a clock
  /// cannot lock others out. The limit is counted from the wall clock or from the ballot to beat,
  /// whichever is later: a ballot that was accepted before the clocks were corrected must stay
  /// beatable. A repair is exempt. It may have to beat a promise that a single voter made to a
  /// wrong clock; that voter's copy would otherwise stay incomplete until that time. An operation
  /// that has to beat such a promise for a quorum says that it is a repair.
  private boolean isTooFarAhead(Ballot ballot, Ballot bid, Now now) {
    long reference = Math.max(clock.wallMillis(now), bid.at().millis());
    return ballot.at().millis() > reference + HybridClock.MAX_AHEAD_MILLIS;
  }

  private boolean refuses(OperationInfo operationInfo, Register register, Now now) {
    return operationInfo.kind() != OperationKind.READ
        && !operationInfo.condition().holdsFor(register.record(), clock.wallMillis(now));
  }

  private void announce(
      Caller from,
      Ask ask,
      OperationKind kind,
      boolean success,
      Optional<Record> record,
      RegisterTurn turn) {
    boolean asked = kind != OperationKind.REPAIR && kind != OperationKind.INSPECT;
    if (asked && announcedOperations.first(from.peer().id(), ask.roundId())) {
      KeyLocation location = ask.location();
      long nanos = turn.nanos() - from.sinceNanos();
      turn.announce(
          new Event.ReplicaServed(
              kind, location.key(), location.partition(), success, record, nanos));
    }
  }
}
