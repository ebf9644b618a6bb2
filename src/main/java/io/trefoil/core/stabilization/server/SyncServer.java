package io.trefoil.core.stabilization.server;

import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.Check;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Peer;
import io.trefoil.core.model.table.Selection;
import io.trefoil.core.pacing.Pacer;
import io.trefoil.core.pacing.WorkKind;
import io.trefoil.core.register.protocol.ClusterDirectory;
import io.trefoil.core.register.protocol.LocalReplicas;
import io.trefoil.core.register.protocol.PartitionReplica;
import io.trefoil.core.stabilization.client.SyncSessions;
import io.trefoil.core.stabilization.client.WorkQueue;
import io.trefoil.core.stabilization.copy.PartitionScanner;
import io.trefoil.core.stabilization.copy.ReplicaDigest;
import io.trefoil.core.stabilization.copy.SyncState;
import io.trefoil.core.stabilization.copy.SyncTable;
import io.trefoil.core.stabilization.protocol.BucketSums;
import io.trefoil.core.stabilization.protocol.StabilizationAlarm.PaceDue;
import io.trefoil.core.stabilization.protocol.StabilizationMessage;
import io.trefoil.core.stabilization.protocol.StabilizationMessage.Compare;
import io.trefoil.core.stabilization.protocol.StabilizationMessage.CompareMany;
import io.trefoil.core.stabilization.protocol.StabilizationMessage.Compared;
import io.trefoil.core.stabilization.protocol.StabilizationMessage.ComparedMany;
import io.trefoil.core.stabilization.protocol.StabilizationMessage.EpochMismatch;
import io.trefoil.core.stabilization.protocol.StabilizationMessage.Fetch;
import io.trefoil.core.stabilization.protocol.StabilizationMessage.Fingerprint;
import io.trefoil.core.stabilization.protocol.StabilizationMessage.Page;
import io.trefoil.core.stabilization.protocol.StabilizationSettings;
import io.trefoil.core.stabilization.protocol.StabilizationTurn;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Consumer;

/// The source's side of a session: answers other voters' requests for this node's checksums and
/// registers.
///
/// A comparison is answered at once if the checksums are in memory. Requests that need the disk are
/// queued, and a limited number are worked on at a time. When the queue is full, a request is
/// dropped, and the asker repeats it. Nothing is remembered between the requests of a session.
///
/// ## Why an answer is enough for the asker
///
/// The asker needs everything that this node accepted in earlier epochs. So this node answers only
/// if it is in the asker's epoch of the partition. From then on it refuses accepts of earlier
/// epochs, so none can slip in after the answer (`StabilizerTest.sourceInAnotherEpochIsNoSource`).
/// It must also hold a lease, and its replica must be undamaged. The epoch is checked again after
/// every read, because a new map may have erased the replica in the meantime.
public final class SyncServer {

  private static final int MAX_WAITING = 256;

  /// If this node has itself compared with a voter within this time, a difference in that voter's
  /// checksums does not start another session. Under load, two replicas always differ by the writes
  /// in flight, so two voters would otherwise trigger each other forever.
  private static final Duration MIN_COMPARISON_INTERVAL = Duration.ofSeconds(10);

  private final StabilizationSettings settings;
  private final ClusterDirectory directory;
  private final LocalReplicas local;
  private final SyncTable table;
  private final WorkQueue queue;
  private final SyncSessions sessions;
  private final PartitionScanner scanner;
  private final Pacer pacer;

  private final SequencedSet<Question> waiting = new LinkedHashSet<>();

  private final SequencedSet<Question> working = new LinkedHashSet<>();

  /// A request with the state of its partition when it arrived. A repeated request equals the
  /// original, so it is not queued twice.
  private record Question(Peer from, StabilizationMessage message, SyncState state) {

    WorkKind kind() {
      return state.set.isMoving() ? WorkKind.MISSING : WorkKind.DIFFERING;
    }
  }

  public SyncServer(
      StabilizationSettings settings,
      ClusterDirectory directory,
      LocalReplicas local,
      SyncTable table,
      WorkQueue queue,
      SyncSessions sessions,
      PartitionScanner scanner,
      Pacer pacer) {
    this.settings = settings;
    this.directory = directory;
    this.local = local;
    this.table = table;
    this.queue = queue;
    this.sessions = sessions;
    this.scanner = scanner;
    this.pacer = pacer;
  }

  /// Handles another voter's request for this node's checksums.
  public void compare(Peer from, Compare compare, StabilizationTurn turn) {
    Optional<SyncState> state = stateFor(from, compare, compare.partition(), compare.epoch(), turn);
    if (state.isPresent()) {
      observeRun(state.get(), from, compare.run(), turn);
      Question question = new Question(from, compare, state.get());
      if (answerFromMemory(question, compare, turn)) {
        waiting.remove(question);
      } else {
        enqueue(question, turn);
      }
    }
  }

  /// Answers a comparison with the kept checksums, if they are available and no keys have to be
  /// left out.
  ///
  /// @return whether it has answered
  private boolean answerFromMemory(Question question, Compare compare, StabilizationTurn turn) {
    SyncState state = question.state();
    Optional<BucketSums> known =
        table.isCurrent(state) && !local.isDamaged(state.partition) && compare.without().isEmpty()
            ? table.sumsOf(state)
            : Optional.empty();
    known.ifPresent(sums -> answerWithSums(question, compare, sums, turn.nanos(), turn));
    return known.isPresent();
  }

  /// Tells another voter which of its replicas are equal here, without reading the disk. This node
  /// then counts as synced with the asker in those partitions, too. It does nothing about the
  /// others, because the asker will open a session for each of them.
  public void compareMany(Peer from, CompareMany request, StabilizationTurn turn) {
    List<Integer> equal = new ArrayList<>();
    for (Fingerprint theirs : request.replicas()) {
      sourceFor(from, theirs.partition(), theirs.epoch(), turn)
          .filter(state -> table.fingerprintOf(state).equals(Optional.of(theirs)))
          .ifPresent(
              state -> {
                observeRun(state, from, request.run(), turn);
                sessions.foundEqual(state, from.id(), turn.nanos());
                sessions.synced(state, from.id(), request.run(), turn);
                equal.add(state.partition);
              });
    }
    turn.send(from, new ComparedMany(request.number(), settings.run(), equal));
  }

  private void observeRun(SyncState state, Peer asker, long run, StabilizationTurn turn) {
    if (state.observedRun(asker.id(), run)) {
      queue.catchingUp(turn);
    }
  }

  /// Handles another voter's request for a page of registers.
  public void fetch(Peer from, Fetch fetch, StabilizationTurn turn) {
    stateFor(from, fetch, fetch.partition(), fetch.epoch(), turn)
        .ifPresent(state -> enqueue(new Question(from, fetch, state), turn));
  }

  /// The state of the replica from which a request may be answered. If this node must not answer,
  /// this method sends an [EpochMismatch] and returns empty.
  private Optional<SyncState> stateFor(
      Peer from, StabilizationMessage message, int partition, long epoch, StabilizationTurn turn) {
    Optional<SyncState> fitting = sourceFor(from, partition, epoch, turn);
    if (fitting.isEmpty()) {
      long own = table.find(partition).map(state -> state.set.epoch()).orElse(0L);
      turn.send(from, new EpochMismatch(message.number(), directory.mayVote(turn.now()) ? own : 0));
    }
    return fitting;
  }

  /// The state of a replica, if this node may be the asker's source for it.
  private Optional<SyncState> sourceFor(
      Peer asker, int partition, long epoch, StabilizationTurn turn) {
    return table
        .find(partition, epoch)
        .filter(state -> directory.mayVote(turn.now()))
        .filter(state -> state.set.contains(asker.id()))
        .filter(state -> !local.isDamaged(state.partition));
  }

  private void enqueue(Question question, StabilizationTurn turn) {
    if (!working.contains(question) && waiting.size() < MAX_WAITING) {
      waiting.add(question);
    } else {
      letAskerGoFirst(question.state(), turn);
    }
  }

  /// Starts work on as many queued requests as the limit and the pacer allow. Called after every
  /// input.
  public void fill(StabilizationTurn turn) {
    Set<WorkKind> paused = EnumSet.noneOf(WorkKind.class);
    Iterator<Question> next = waiting.iterator();
    while (next.hasNext() && working.size() < settings.policy().sessions()) {
      Question question = next.next();
      WorkKind kind = question.kind();
      if (paused.contains(kind) || !pacer.mayWork(kind, new PaceDue(kind), turn)) {
        paused.add(kind);
        continue;
      }
      next.remove();
      if (!table.isCurrent(question.state())) {
        answer(question, new EpochMismatch(question.message().number(), 0), turn);
        continue;
      }
      switch (question.message()) {
        case Compare compare -> {
          if (!answerFromMemory(question, compare, turn)) {
            ReplicaDigest digest = table.beginDigest(question.state(), compare.without());
            sum(question, compare, digest, turn.nanos(), turn);
          }
        }
        case Fetch fetch -> sendPage(question, fetch, turn);
        case Compared _, CompareMany _, ComparedMany _, Page _, EpochMismatch _ ->
            Check.that(false, "only requests that need the disk are queued");
      }
    }
  }

  /// Reads the rest of a digest part by part, and then answers the comparison.
  private void sum(
      Question question,
      Compare compare,
      ReplicaDigest digest,
      long sinceNanos,
      StabilizationTurn turn) {
    read(
        question,
        digest.rest(),
        (registers, last, later) -> {
          table.addToDigest(digest, registers, last);
          if (last) {
            answerWithSums(question, compare, digest.sums(), sinceNanos, later);
            working.remove(question);
          } else {
            sum(question, compare, digest, sinceNanos, later);
          }
        },
        turn);
  }

  /// Reads one page of the requested buckets or keys, and sends it.
  private void sendPage(Question question, Fetch fetch, StabilizationTurn turn) {
    int partition = fetch.partition();
    read(
        question,
        wanted(fetch),
        (registers, last, later) -> {
          var entries = registers.stream().map(stored -> stored.copiedIn(fetch.epoch())).toList();
          Optional<Key> next = last ? Optional.empty() : PartitionScanner.lastKey(registers);
          Ballot floor = local.floor(partition);
          boolean isIdle = !pacer.hasClients(later.now());
          answer(
              question,
              new Page(fetch.number(), fetch.after(), entries, next, floor, isIdle),
              later);
        },
        turn);
  }

  /// What to read for a fetch. Named keys and the rows of the idempotency tables can be read
  /// directly. Any other bucket is spread over the whole replica, which must then be scanned.
  private static Selection.InPartition wanted(Fetch fetch) {
    if (!fetch.keys().isEmpty()) {
      return Selection.OfKeys.behind(fetch.partition(), fetch.keys(), fetch.after());
    }
    return fetch.mask() == BucketSums.IDEMPOTENCY_ROWS
        ? Selection.OfPartition.idempotencyRows(fetch.partition(), fetch.after())
        : new Selection.OfPartition(
            fetch.partition(),
            fetch.after(),
            key -> BucketSums.isIn(fetch.mask(), key),
            Optional.empty());
  }

  private List<Key> suspects(SyncState state, long mask) {
    return mask == 0 || state.set.isMoving()
        ? List.of()
        : local.suspects(state.partition).stream()
            .filter(key -> BucketSums.isIn(mask, key))
            .limit(StabilizationMessage.MAX_KEYS)
            .toList();
  }

  /// Sends this node's checksums, and draws this node's own conclusion from the asker's.
  ///
  /// If the checksums are equal, each node has everything that the other had, so this node needs no
  /// session of its own with the asker. That does not hold if keys were left out, or if the asker
  /// has a higher floor, which this node gets only by asking. If the checksums differ, the asker
  /// may hold something that is missing here, so this node plans a session in the other direction.
  ///
  /// @param sinceNanos `own` includes everything that was accepted here before this time
  private void answerWithSums(
      Question question, Compare compare, BucketSums own, long sinceNanos, StabilizationTurn turn) {
    SyncState state = question.state();
    NodeId client = question.from().id();
    Ballot floor = local.floor(state.partition);
    long mask = own.differing(compare.sums());
    turn.send(
        question.from(),
        new Compared(compare.number(), settings.run(), own, floor, suspects(state, mask)));
    if (mask != 0 || !compare.without().isEmpty()) {
      if (!state.wasComparedAfter(client, turn.nanos() - MIN_COMPARISON_INTERVAL.toNanos())) {
        state.markOutOfSync(client);
      }
      letAskerGoFirst(state, turn);
    } else if (PartitionReplica.raises(compare.floor(), floor)) {
      queue.add(state);
    } else {
      sessions.foundEqual(state, client, sinceNanos);
      sessions.synced(state, client, compare.run(), turn);
    }
  }

  /// Reads one part for a request. If the epoch has changed when the read ends, the request is
  /// refused instead: the replica may have been erased, and would look empty. The request is also
  /// refused if the data is unreadable.
  private void read(
      Question question,
      Selection.InPartition selection,
      PartitionScanner.Listener part,
      StabilizationTurn turn) {
    Consumer<StabilizationTurn> refuse =
        later -> answer(question, new EpochMismatch(question.message().number(), 0), later);
    working.add(question);
    scanner.read(
        selection,
        (registers, last, later) -> {
          if (table.isCurrent(question.state())) {
            pacer.worked(question.kind(), turn.nanos(), later.now());
            part.read(registers, last, later);
          } else {
            refuse.accept(later);
          }
        },
        refuse,
        turn);
  }

  /// Ends the work on a request by sending a page or a refusal.
  private void answer(Question question, StabilizationMessage answer, StabilizationTurn turn) {
    turn.send(question.from(), answer);
    table.find(question.state().partition).ifPresent(state -> letAskerGoFirst(state, turn));
    working.remove(question);
  }

  /// Queues this node's own session for a partition, if one is due, but postpones it while another
  /// voter is fetching from here. The replicas will probably be equal afterwards, and nothing will
  /// have to be fetched in return. An incomplete replica does not wait, because a move may depend
  /// on it.
  private void letAskerGoFirst(SyncState state, StabilizationTurn turn) {
    if (state.isComplete() && state.needsComparison()) {
      queue.postpone(state.partition, turn);
    } else {
      queue.add(state);
    }
  }
}
