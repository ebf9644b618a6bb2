package io.trefoil.core.register.replica;

import static io.trefoil.core.register.replica.AnnouncedOperations.announceChanges;

import io.trefoil.core.clock.HybridClock;
import io.trefoil.core.machine.Event;
import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.DedupState;
import io.trefoil.core.model.HybridTimestamp;
import io.trefoil.core.model.IdempotencyRow;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.OperationKind;
import io.trefoil.core.model.Peer;
import io.trefoil.core.model.Receipt;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.Version;
import io.trefoil.core.register.protocol.ClusterDirectory;
import io.trefoil.core.register.protocol.KeyLocation;
import io.trefoil.core.register.protocol.Proposal;
import io.trefoil.core.register.protocol.RegisterMessage.Accept;
import io.trefoil.core.register.protocol.RegisterMessage.Accepted;
import io.trefoil.core.register.protocol.RegisterMessage.Ask;
import io.trefoil.core.register.protocol.RegisterMessage.Holders;
import io.trefoil.core.register.protocol.RegisterMessage.Outbid;
import io.trefoil.core.register.protocol.RegisterMessage.Prepare;
import io.trefoil.core.register.protocol.RegisterMessage.Promised;
import io.trefoil.core.register.protocol.RegisterMessage.Read;
import io.trefoil.core.register.protocol.RegisterMessage.Recall;
import io.trefoil.core.register.protocol.RegisterMessage.Reported;
import io.trefoil.core.register.protocol.RegisterMessage.Settle;
import io.trefoil.core.register.protocol.RegisterMessage.Settled;
import io.trefoil.core.register.protocol.RegisterMessage.StoreOutcomes;
import io.trefoil.core.register.protocol.RegisterMessage.TooFarAhead;
import io.trefoil.core.register.protocol.RegisterMessage.WrongEpoch;
import io.trefoil.core.register.protocol.RegisterTurn;
import io.trefoil.core.register.protocol.RegisterWrite;
import io.trefoil.core.register.replica.RegisterCache.Entry;
import io.trefoil.core.register.replica.TombstoneCollector.Tombstone;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/// The acceptor: one node's replica of each register it votes for
/// (docs/internals/protocols/registers.md).
///
/// Prepares and accepts are checked against the newest state, in the order in which they arrive,
/// and are answered when their own state is on disk. Reads are answered from the disk's state. So a
/// read does not wait for a sync, and does not show an accept that a crash could still undo.
///
/// A replica votes only in the partition's epoch that it knows, only while it holds a lease, and
/// begins no term at or below its replica's floor.
public final class Replica {

  /// How long an expired value is kept, so that it has expired for every reader: much longer than
  /// the clocks of two nodes differ.
  public static final Duration EXPIRY_GRACE = Duration.ofSeconds(5);

  /// After this time a tombstone is looked at again, because clocks may have been set.
  private static final Duration MAX_WAIT = Duration.ofMinutes(3);

  private final ClusterDirectory directory;
  private final HybridClock clock;
  private final Set<Rule> rules;
  private final ReplicaTable replicaTable;
  private final RegisterStore store;
  private final PendingKeys pending;
  private final TombstoneCollector collector;

  /// The partitions that are being copied, with the tombstones that wait only for that.
  private final Map<Integer, Map<Key, Tombstone>> copying = new TreeMap<>();

  private final AnnouncedOperations announcedOperations = new AnnouncedOperations();
  private final LargeAnswers largeAnswers = new LargeAnswers();
  private final Retention retention;
  private final IdempotencyTable idempotencyTable;
  private final DisplacedValues displaced;
  private boolean refusesValues;

  public Replica(
      ClusterDirectory directory,
      HybridClock clock,
      Set<Rule> rules,
      ReplicaTable replicaTable,
      RegisterStore store,
      PendingKeys pending,
      IdempotencyTable idempotencyTable,
      TombstoneCollector collector,
      Retention retention,
      DisplacedValues displaced) {
    this.displaced = displaced;
    this.collector = collector;
    this.retention = retention;

    this.clock = clock;
    this.directory = directory;
    this.rules = rules;
    this.replicaTable = replicaTable;
    this.store = store;
    this.pending = pending;
    this.idempotencyTable = idempotencyTable;
  }

  /// A node that waits for an answer.
  ///
  /// @param sinceNanos when its request arrived
  private record Caller(Peer peer, long sinceNanos) {}

  /// A request of a coordinator or a proposer. A replica that may not vote does not answer.
  public void asked(Peer from, Ask ask, RegisterTurn turn) {
    asked(new Caller(from, turn.nanos()), ask, turn);
  }

  private void asked(Caller from, Ask ask, RegisterTurn turn) {
    KeyLocation location = ask.location();
    if (!directory.mayVote(turn.now()) || IdempotencyRow.isRow(location.key())) {
      return;
    }
    long epoch = replicaTable.votingEpoch(location);
    if (epoch == 0 || epoch != location.epoch() && rules.contains(Rule.REFUSE_OTHER_EPOCH)) {
      turn.send(from.peer(), new WrongEpoch(ask.roundId(), epoch));
      return;
    }
    Optional<Entry> entry = store.find(location.key());
    boolean needsDisk = entry.isEmpty() || !(ask instanceof Read);
    if (needsDisk && store.isBehind()) {
      return;
    }
    switch (ask) {
      case StoreOutcomes outcomes -> idempotencyTable.store(from.peer(), outcomes, turn);
      case Recall recall -> idempotencyTable.recall(from.peer(), recall, turn);
      case Ask _ when entry.isEmpty() -> {
        int bytes = ask instanceof Accept accept ? accept.proposal().payloadBytes() : 0;
        store.load(
            location.partition(), location.key(), bytes, later -> asked(from, ask, later), turn);
      }
      case Read read -> report(entry.get(), from, read, turn);
      case Prepare prepare -> promise(entry.get(), from, prepare, turn);
      case Accept accept -> accept(entry.get(), from, accept, turn);
    }
  }

  /// Gives this node's proposer the newest state of a register, now or when it is loaded;
  /// [Register#EMPTY] if this replica cannot vote for it now.
  public void latest(
      KeyLocation location, BiConsumer<Register, RegisterTurn> then, RegisterTurn turn) {
    Optional<Entry> entry = store.find(location.key());
    if (!canVote(location, turn.now())) {
      then.accept(Register.EMPTY, turn);
    } else if (entry.isPresent()) {
      then.accept(entry.get().latest, turn);
    } else {
      store.load(
          location.partition(), location.key(), 0, later -> latest(location, then, later), turn);
    }
  }

  /// Accepts the next step of this node's own term at once, if it has promised nothing since the
  /// last. It answers when it is asked like the other voters.
  ///
  /// @return whether it has accepted
  public boolean acceptNext(
      KeyLocation location, Ballot last, Proposal proposal, RegisterTurn turn) {
    Optional<Entry> entry = store.find(location.key());
    return entry.isPresent()
        && entry.get().latest.promised().equals(last)
        && proposal.ballot().above(last)
        && canVote(location, turn.now())
        && take(entry.get(), proposal, turn.nanos(), turn);
  }

  private boolean canVote(KeyLocation location, Now now) {
    return directory.mayVote(now)
        && replicaTable.votingEpoch(location) == location.epoch()
        && !store.isBehind();
  }

  /// Sets whether this replica stores no values, because its disk is full. It then does not answer
  /// requests to accept one, as if they were lost. Tombstones and expired values are still
  /// accepted: they make space.
  public void refuseValues(boolean isExhausted) {
    refusesValues = isExhausted;
  }

  /// A proposer reports which ballots a quorum or all voters hold.
  public void settled(Settle settle, RegisterTurn turn) {
    for (Settled each : settle.settled()) {
      if (pending.mayBeDeleted(each)
          && store.find(each.key()).isEmpty()
          && replicaTable.votesFor(each)) {
        store.load(
            each.partition(), each.key(), 0, later -> release(each, settle.holders(), later), turn);
      } else {
        release(each, settle.holders(), turn);
      }
      if (settle.holders() == Holders.ALL) {
        pending.settle(each.key(), each.ballot());
      }
    }
  }

  /// Does with a tombstone what its holders allow.
  private void release(Settled settled, Holders holders, RegisterTurn turn) {
    Optional<Entry> entry = store.find(settled.key());
    if (holders == Holders.QUORUM) {
      entry.ifPresent(held -> unlist(held, settled.ballot(), turn));
    } else if (entry.isPresent() && isForgettable(entry.get(), settled.ballot(), turn.now())) {
      collectSoon(entry.get(), turn);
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
    var location =
        new KeyLocation(tombstone.key(), tombstone.partition(), tombstone.ballot().epoch());
    if (replicaTable.votingEpoch(location) != location.epoch()) {
      return;
    }
    Optional<Entry> found = store.find(tombstone.key());
    if (found.isEmpty()) {
      store.load(
          tombstone.partition(), tombstone.key(), later -> collectionDue(tombstone, later), turn);
    } else if (isForgettable(found.get(), tombstone.ballot(), turn.now())
        && tombstone.ballot().at().millis() <= clock.wallMillis(turn.now())) {
      Map<Key, Tombstone> waiting = copying.get(tombstone.partition());
      if (waiting != null) {
        waiting.put(tombstone.key(), tombstone);
      }
      if (waiting != null || dedupStateNeededFor(found.get(), turn.now()).isPositive()) {
        collectLater(found.get(), turn);
      } else {
        collect(found.get(), tombstone.ballot(), turn);
      }
    }
  }

  private void collectSoon(Entry entry, RegisterTurn turn) {
    if (collector.hasWaited(entry.latest, clock.wallMillis(turn.now()))) {
      collectionDue(new Tombstone(entry.partition, entry.key, entry.latest.accepted(), 0, 0), turn);
    } else {
      collectLater(entry, turn);
    }
  }

  private void collectLater(Entry entry, RegisterTurn turn) {
    Duration wait = dedupStateNeededFor(entry, turn.now());
    if (wait.compareTo(collector.delay().multipliedBy(2)) > 0 || collector.isFull()) {
      unlist(entry, entry.latest.accepted(), turn);
    }
    collector.add(entry.partition, entry.key, entry.latest.accepted(), wait, turn);
  }

  /// How long the dedup state of a tombstone is still needed. Its outcomes would go with it (!).
  /// The time of its receipts and its version becomes the floor, so that must be past for all
  /// clocks.
  private Duration dedupStateNeededFor(Entry entry, Now now) {
    DedupState dedupState = entry.latest.dedupState();
    long receipts =
        entry.latest.lastMillis() + collector.delay().toMillis() - clock.wallMillis(now);
    long outcomes =
        rules.contains(Rule.OUTLAST_OUTCOMES)
            ? retention.leftMillis(entry.key, dedupState.outcomesUntilMillis(), now)
            : 0;
    return Duration.ofMillis(Math.min(Math.max(receipts, outcomes), MAX_WAIT.toMillis()));
  }

  /// Begins or ends the copying of a partition from other voters. Their answers may be older than a
  /// tombstone here, so no tombstone is forgotten meanwhile: it keeps the deleted value out. The
  /// floor cannot do that, because it also lies above old records of other keys that are chosen and
  /// still missing here. They go as soon as it ends, or other voters would copy them back.
  public void copying(int partition, boolean isCopying, RegisterTurn turn) {
    if (isCopying) {
      copying.putIfAbsent(partition, new LinkedHashMap<>());
    } else if (copying.containsKey(partition)) {
      copying.remove(partition).values().forEach(each -> collectionDue(each, turn));
    }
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
            || clock.wallMillis(now) - EXPIRY_GRACE.toMillis() < record.expiresAtMillis());
  }

  private void collect(Entry entry, Ballot ballot, RegisterTurn turn) {
    var horizon = HybridTimestamp.ofMillis(entry.latest.lastMillis());
    Ballot floor = ballot.max(new Ballot(ballot.epoch(), horizon, NodeId.NONE, 0));
    store.forget(
        entry,
        replicaTable.raise(entry.partition, rules.contains(Rule.RAISE_FLOOR) ? floor : Ballot.ZERO),
        turn);
  }

  /// A repair only compares ballots, so it gets no value, and waits for what is being written.
  private void report(Entry entry, Caller from, Read read, RegisterTurn turn) {
    if (read.kind() == OperationKind.REPAIR) {
      var ballot = new Reported(read.roundId(), entry.latest.accepted(), Optional.empty());
      store.answer(entry, later -> later.send(from.peer(), ballot), turn);
      return;
    }
    Register register = rules.contains(Rule.PERSIST_BEFORE_ANSWER) ? entry.durable : entry.latest;
    Optional<Record> record = register.record();
    if (turn.followsOperations()
        && read.kind() == OperationKind.READ
        && announcedOperations.first(from.peer().id(), read.roundId())) {
      Optional<Record> seen = record.filter(r -> r.visibleAt(clock.wallMillis(turn.now())));
      long nanos = turn.nanos() - from.sinceNanos();
      turn.announce(
          new Event.ReplicaServed(
              read.kind(), entry.key, entry.partition, seen.isPresent(), seen, nanos));
    }
    Optional<Record> sent = read.isForBallot() ? Optional.empty() : record;
    largeAnswers.send(
        from.peer(), new Reported(read.roundId(), register.accepted(), sent), sent, turn);
  }

  private void promise(Entry entry, Caller from, Prepare prepare, RegisterTurn turn) {
    Register register = entry.latest;
    Ballot ballot = prepare.ballot();
    Ballot floor = replicaTable.floor(entry.partition);
    Ballot bid = register.promised().max(floor);
    boolean isRepeated = ballot.equals(register.promised()) && ballot.above(register.accepted());
    if (!prepare.mayBeAhead() && isTooFarAhead(ballot, bid, turn.now())) {
      turn.send(from.peer(), new TooFarAhead(prepare.roundId(), clock.wallMillis(turn.now())));
    } else if (!isRepeated && !ballot.above(bid)) {
      turn.send(from.peer(), new Outbid(prepare.roundId(), bid));
    } else {
      if (!isRepeated) {
        store.persist(entry, register.promising(ballot), false, turn);
      }
      DedupState dedupState =
          register.record().isPresent()
              ? register.dedupState()
              : DedupState.forgottenUpTo(floor.at().millis());
      var promise =
          new Promised(prepare.roundId(), register.accepted(), register.record(), dedupState);
      store.answer(
          entry, later -> largeAnswers.send(from.peer(), promise, promise.record(), later), turn);
    }
  }

  /// The floor stands for registers that were forgotten. So it does not end the term of one that is
  /// still here.
  private void accept(Entry entry, Caller from, Accept accept, RegisterTurn turn) {
    Register register = entry.latest;
    Ballot ballot = accept.proposal().ballot();
    Ballot floor =
        ballot.sharesTermWith(register.accepted())
            ? Ballot.ZERO
            : replicaTable.floor(entry.partition);
    Ballot bid = register.promised().max(floor);
    boolean isRepeated = ballot.equals(register.accepted());
    if (!isRepeated && isTooFarAhead(ballot, bid, turn.now())) {
      turn.send(from.peer(), new TooFarAhead(accept.roundId(), clock.wallMillis(turn.now())));
    } else if (!isRepeated && (register.promised().above(ballot) || !ballot.above(floor))) {
      turn.send(from.peer(), new Outbid(accept.roundId(), bid));
    } else if (isRepeated || take(entry, accept.proposal(), from.sinceNanos(), turn)) {
      store.answer(entry, later -> later.send(from.peer(), new Accepted(accept.roundId())), turn);
    }
  }

  /// Stores a proposal whose ballot is high enough. One that changes only the dedup state is no
  /// news for watchers, and needs no space for a new value.
  ///
  /// @return false if it cannot be stored now. The proposer will ask again
  private boolean take(Entry entry, Proposal proposal, long sinceNanos, RegisterTurn turn) {
    Record record = proposal.record();
    Record held = entry.latest.record().orElseGet(() -> Record.tombstone(Version.NONE));
    boolean isNews =
        proposal.isRepair()
            || !held.version().equals(record.version())
            || held.value().isPresent() != record.value().isPresent();
    long wallMillis = clock.wallMillis(turn.now());
    if (refusesValues && isNews && record.visibleAt(wallMillis)
        || wouldBeLost(entry, record, wallMillis)) {
      return false;
    }
    DedupState known = entry.latest.dedupState();
    retention.learn(entry.key, known, proposal.dedupState(), turn.now());
    pending.add(entry.partition, entry.key, proposal.ballot(), proposal.payloadBytes(), turn.now());
    store.persist(
        entry, Register.accepting(proposal.ballot(), record, proposal.dedupState()), isNews, turn);
    store.resize(entry);
    for (Receipt receipt : proposal.dedupState().receipts()) {
      if (turn.followsOperations()
          && receipt.untilMillis() > wallMillis
          && !known.covers(receipt)) {
        store.answer(
            entry, later -> announceChanges(entry, receipt, record, sinceNanos, later), turn);
      }
    }
    return true;
  }

  /// Whether the record here is one that its partition went on without. It is first written again,
  /// or kept under another key.
  private boolean wouldBeLost(Entry entry, Record next, long wallMillis) {
    return replicaTable.isNewer(entry.partition, entry.latest, next, wallMillis)
        || replicaTable.isUnknownTo(entry.partition, entry.latest, next, wallMillis)
            && !displaced.isKept(entry.key, entry.latest.record().orElseThrow());
  }

  /// Whether a ballot comes from a clock that is far ahead. It is refused, so that such a clock
  /// cannot lock others out. The limit is counted from the wall clock or from the ballot to beat,
  /// whichever is later: a ballot that was accepted before the clocks were corrected must stay
  /// beatable. A repair is exempt. It may have to beat a promise that a single voter made to a
  /// wrong clock; that voter's replica would otherwise stay incomplete until that time. An
  /// operation that has to beat such a promise for a quorum says so.
  private boolean isTooFarAhead(Ballot ballot, Ballot bid, Now now) {
    long reference = Math.max(clock.wallMillis(now), bid.at().millis());
    return ballot.at().millis() > reference + HybridClock.MAX_AHEAD_MILLIS;
  }
}
