package io.trefoil.core.stabilization.server;

import io.trefoil.core.machine.Check;
import io.trefoil.core.model.Ballot;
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
import io.trefoil.core.stabilization.protocol.StabilizationMessage.Compared;
import io.trefoil.core.stabilization.protocol.StabilizationMessage.EpochMismatch;
import io.trefoil.core.stabilization.protocol.StabilizationMessage.Fetch;
import io.trefoil.core.stabilization.protocol.StabilizationMessage.Page;
import io.trefoil.core.stabilization.protocol.StabilizationSettings;
import io.trefoil.core.stabilization.protocol.StabilizationTurn;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Consumer;

/// The source's side of a session: answers what this node's replicas hold. A few questions are
/// worked on at a time, others wait, and when the queue is full further ones are dropped. The
/// client repeats its question.
///
/// Only a voter of the same epoch that is allowed to vote answers. It accepts nothing of earlier
/// epochs any more, so its replica holds everything that it accepted in them.
public final class SyncServer {

  private static final int MAX_WAITING = 256;

  /// After a comparison by this node, differences seen by the same co-voter are ignored for this
  /// time. Under load two replicas always differ by the writes under way.
  private static final Duration RECENT = Duration.ofSeconds(10);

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

  /// A question. A repeated question is equal to the first.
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

  /// A co-voter sent its sums and asks for those of this node.
  public void compare(Peer from, Compare compare, StabilizationTurn turn) {
    Optional<SyncState> state = stateFor(from, compare, compare.partition(), compare.epoch(), turn);
    if (state.isPresent()) {
      if (state.get().observedRun(from.id(), compare.run())) {
        queue.catchingUp(turn);
      }
      Question question = new Question(from, compare, state.get());
      if (answerFromMemory(question, compare, turn)) {
        waiting.remove(question);
      } else {
        enqueue(question, turn);
      }
    }
  }

  /// Answers with the kept sums, if there are any.
  ///
  /// @return whether it has answered
  private boolean answerFromMemory(Question question, Compare compare, StabilizationTurn turn) {
    SyncState state = question.state();
    Optional<BucketSums> known =
        isCurrent(state) && !local.isDamaged(state.partition) && compare.without().isEmpty()
            ? table.sumsOf(state)
            : Optional.empty();
    known.ifPresent(sums -> answerWithSums(question, compare, sums, turn.nanos(), turn));
    return known.isPresent();
  }

  /// Whether the voters have not changed since this state began.
  private boolean isCurrent(SyncState state) {
    return table.find(state.partition).filter(now -> now == state).isPresent();
  }

  /// A co-voter asks for a page of registers.
  public void fetch(Peer from, Fetch fetch, StabilizationTurn turn) {
    stateFor(from, fetch, fetch.partition(), fetch.epoch(), turn)
        .ifPresent(state -> enqueue(new Question(from, fetch, state), turn));
  }

  /// The state of the replica to answer from. If there is none, the question is answered with an
  /// epoch mismatch, and the result is empty.
  private Optional<SyncState> stateFor(
      Peer from, StabilizationMessage message, int partition, long epoch, StabilizationTurn turn) {
    Optional<SyncState> fitting =
        table
            .find(partition, epoch)
            .filter(state -> directory.mayVote(turn.now()))
            .filter(state -> state.set.contains(from.id()))
            .filter(state -> !local.isDamaged(state.partition));
    if (fitting.isEmpty()) {
      long own = table.find(partition).map(state -> state.set.epoch()).orElse(0L);
      turn.send(from, new EpochMismatch(message.number(), directory.mayVote(turn.now()) ? own : 0));
    }
    return fitting;
  }

  private void enqueue(Question question, StabilizationTurn turn) {
    if (!working.contains(question) && waiting.size() < MAX_WAITING) {
      waiting.add(question);
    } else {
      letAskerGoFirst(question.state(), turn);
    }
  }

  /// Takes up as many waiting questions as allowed.
  public void fill(StabilizationTurn turn) {
    Set<WorkKind> paused = EnumSet.noneOf(WorkKind.class);
    Iterator<Question> next = waiting.iterator();
    while (next.hasNext() && working.size() < settings.sessions()) {
      Question question = next.next();
      WorkKind kind = question.kind();
      if (paused.contains(kind) || !pacer.mayWork(kind, new PaceDue(kind), turn)) {
        paused.add(kind);
        continue;
      }
      next.remove();
      if (!isCurrent(question.state())) {
        answer(question, new EpochMismatch(question.message().number(), 0), turn);
        continue;
      }
      switch (question.message()) {
        case Compare compare -> {
          if (!answerFromMemory(question, compare, turn)) {
            ReplicaDigest none = table.beginDigest(question.state(), compare.without());
            sum(question, compare, none, turn.nanos(), turn);
          }
        }
        case Fetch fetch -> sendPage(question, fetch, turn);
        case Compared _, Page _, EpochMismatch _ ->
            Check.that(false, "only questions are worked on");
      }
    }
  }

  /// Sums up the rest of the replica and answers.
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

  /// Reads a page of the requested buckets or keys, and answers.
  private void sendPage(Question question, Fetch fetch, StabilizationTurn turn) {
    int partition = fetch.partition();
    read(
        question,
        wanted(fetch),
        (registers, last, later) -> {
          var entries = registers.stream().map(stored -> stored.copiedIn(fetch.epoch())).toList();
          Optional<Key> next = last ? Optional.empty() : PartitionScanner.lastKey(registers);
          Ballot floor = local.floor(partition);
          answer(question, new Page(fetch.number(), fetch.after(), entries, next, floor), later);
        },
        turn);
  }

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

  /// Answers with this node's sums, and uses the client's sums for this node's own state. If both
  /// replicas are equal, everything that the client had accepted is here, and everything accepted
  /// here before is there. If they differ, the client may hold something that is missing here.
  ///
  /// @param sinceNanos the sums include all that was accepted here before this time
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
      if (!state.wasComparedAfter(client, turn.nanos() - RECENT.toNanos())) {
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

  /// Reads the next part, unless the voters have changed meanwhile, because then the replica may be
  /// erased.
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
          if (isCurrent(question.state())) {
            pacer.worked(question.kind(), turn.nanos(), later.now());
            part.read(registers, last, later);
          } else {
            refuse.accept(later);
          }
        },
        refuse,
        turn);
  }

  /// Answers a question that was worked on, with something else than sums.
  private void answer(Question question, StabilizationMessage answer, StabilizationTurn turn) {
    turn.send(question.from(), answer);
    table.find(question.state().partition).ifPresent(state -> letAskerGoFirst(state, turn));
    working.remove(question);
  }

  /// Delays this node's own comparison of a partition, unless votes depend on it. The asker is
  /// about to fetch what it lacks. After that the replicas are probably equal, and nothing has to
  /// be fetched from it.
  private void letAskerGoFirst(SyncState state, StabilizationTurn turn) {
    if (state.isComplete() && state.needsComparison()) {
      queue.postpone(state.partition, turn);
    } else {
      queue.add(state);
    }
  }
}
