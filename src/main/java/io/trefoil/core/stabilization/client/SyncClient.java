package io.trefoil.core.stabilization.client;

import io.trefoil.core.machine.Backoff;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.Check;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Peer;
import io.trefoil.core.model.StoredRegister;
import io.trefoil.core.pacing.Pacer;
import io.trefoil.core.pacing.WorkKind;
import io.trefoil.core.register.protocol.ClusterDirectory;
import io.trefoil.core.register.protocol.LocalReplicas;
import io.trefoil.core.register.protocol.PartitionReplica;
import io.trefoil.core.stabilization.client.SyncSession.Step.Comparing;
import io.trefoil.core.stabilization.client.SyncSession.Step.Fetching;
import io.trefoil.core.stabilization.client.SyncSession.Step.Installing;
import io.trefoil.core.stabilization.client.SyncSession.Step.Reading;
import io.trefoil.core.stabilization.copy.PartitionScanner;
import io.trefoil.core.stabilization.copy.ReplicaDigest;
import io.trefoil.core.stabilization.copy.SyncState;
import io.trefoil.core.stabilization.copy.SyncTable;
import io.trefoil.core.stabilization.protocol.BucketSums;
import io.trefoil.core.stabilization.protocol.StabilizationAlarm.BudgetDue;
import io.trefoil.core.stabilization.protocol.StabilizationAlarm.PaceDue;
import io.trefoil.core.stabilization.protocol.StabilizationAlarm.RepeatDue;
import io.trefoil.core.stabilization.protocol.StabilizationMessage.Compare;
import io.trefoil.core.stabilization.protocol.StabilizationMessage.Compared;
import io.trefoil.core.stabilization.protocol.StabilizationMessage.EpochMismatch;
import io.trefoil.core.stabilization.protocol.StabilizationMessage.Fetch;
import io.trefoil.core.stabilization.protocol.StabilizationMessage.Page;
import io.trefoil.core.stabilization.protocol.StabilizationSettings;
import io.trefoil.core.stabilization.protocol.StabilizationTurn;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;

/// The asker's side of a session, which syncs the local replica of one partition with one source.
/// 1. Get the local checksums, from memory or by reading the replica, and send them in a [Compare].
/// 2. If buckets differ, fetch the suspects in them, and compare again ([Difference]).
/// 3. If that does not help, or the partition is moving, fetch the differing buckets whole.
///
/// Registers arrive in pages, and the next page is requested only when the previous one is durable.
/// Every request is repeated until it is answered. A session that fails loses nothing, because the
/// checksums let the next session skip what has been copied.
///
/// ## Why a finished session means "synced"
///
/// At the end, everything that the source had accepted when the session began is durable here. For
/// each key, one of two things has happened. Either the key was fetched, and the newer record was
/// kept. Or its bucket had equal checksums, so this node held the same register as the source. The
/// source computes each answer after it has received the request, in the same epoch. And the local
/// replica cannot lose a record in the meantime, because ballots only rise, and no tombstone is
/// removed while the session is open ([LocalReplicas#copying]).
public final class SyncClient {

  /// Even the first wait is longer than a busy source needs, because a repetition that crosses the
  /// answer makes the source send the page twice.
  private static final Backoff BACKOFF = new Backoff(200_000_000, 1_600_000_000);

  /// After this many timeouts, the session fails if membership considers the source unreachable.
  private static final int REPEATS_TO_UNREACHABLE = 2;

  /// How long a reachable source may take for one answer. It may have to read a whole replica.
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  /// How long a page may take to become durable. A page is stuck if one of its keys must be
  /// rewritten and has no quorum. The session then fails, so that it does not block other
  /// partitions.
  private static final Duration MAX_INSTALL_TIME = Duration.ofSeconds(10);

  /// The memory limit for all pages that are requested and not yet durable, as a number of full
  /// pages.
  private static final int FULL_PAGES = 8;

  /// The same limit in bytes for catching up while there are clients. The pacer pauses only after
  /// the work, so this bounds how long a client waits behind it.
  private static final int BYTES_BESIDE_CLIENTS = 32 << 10;

  private final StabilizationSettings settings;
  private final ClusterDirectory directory;
  private final LocalReplicas local;
  private final SyncTable table;
  private final SyncSessions sessions;
  private final PartitionScanner scanner;
  private final Pacer pacer;

  /// The sessions that want to request a page, and wait for memory or for the pacer.
  private final Queue<SyncSession> awaitingBudget = new ArrayDeque<>();

  private long copiedBytes;

  /// The estimated size of a page, from recent pages. It lets more sessions fetch at once while
  /// pages are small. To protect the memory limit, it rises at once and falls slowly.
  private long usualPageBytes;

  public SyncClient(
      StabilizationSettings settings,
      ClusterDirectory directory,
      LocalReplicas local,
      SyncTable table,
      SyncSessions sessions,
      PartitionScanner scanner,
      Pacer pacer) {
    this.settings = settings;
    this.directory = directory;
    this.local = local;
    this.table = table;
    this.sessions = sessions;
    this.scanner = scanner;
    this.pacer = pacer;
    this.usualPageBytes = settings.pageBytes();
  }

  /// The size in bytes of the registers that this node has fetched from other voters since it
  /// started.
  public long copiedBytes() {
    return copiedBytes;
  }

  /// Requests as many pages, and then opens as many sessions, as the limits and the pacer allow.
  /// Called after every input.
  public void fill(StabilizationTurn turn) {
    askForPages(turn);
    for (var next = sessions.openNext(turn); next.isPresent(); next = sessions.openNext(turn)) {
      sumAndCompare(next.get(), turn);
    }
  }

  /// Handles the source's checksums. If no unfinished bucket differs, the session takes over the
  /// source's floor and ends. An answer that no session is waiting for is ignored.
  public void compared(Peer from, Compared compared, StabilizationTurn turn) {
    Optional<SyncSession> found = sessions.find(compared.number(), from);
    if (found.isEmpty() || !(found.get().step instanceof Comparing(BucketSums own, _))) {
      return;
    }
    SyncSession session = found.get();
    session.sourceRun = session.sourceRun == 0 ? compared.run() : session.sourceRun;
    long mask = own.differing(compared.sums()) & session.difference.mask();
    // Rows of the idempotency tables are never pending, so a difference in their bucket does not
    // keep pending keys from being cleared.
    if ((mask & ~BucketSums.IDEMPOTENCY_ROWS) == 0 && session.difference.provesEqual()) {
      sessions.foundEqual(session.state, session.source, session.begunNanos);
    }
    if (mask != 0) {
      session.state.markOutOfSync(session.source);
      differs(session, mask, compared.suspects(), turn);
    } else {
      install(session, List.of(), compared.floor(), later -> sessions.finish(session, later), turn);
    }
  }

  /// Decides what to fetch after a comparison has found a difference. While the partition moves, a
  /// whole replica may be missing, so the buckets are fetched without trying suspects first.
  ///
  /// The source's suspects become suspects here too, because a third voter may also differ in them.
  /// They are dated just before the session, so that this session's success can already clear them.
  private void differs(SyncSession session, long mask, List<Key> theirs, StabilizationTurn turn) {
    int partition = session.state.partition;
    Set<Key> suspects = new LinkedHashSet<>(local.suspects(partition));
    List<Key> unknown = theirs.stream().filter(key -> !suspects.contains(key)).toList();
    local.suspect(partition, unknown, session.begunNanos - 1);
    suspects.addAll(unknown);
    List<Key> wanted = session.difference.narrow(mask, suspects);
    if (session.state.set.isMoving() || session.difference.needsBuckets()) {
      fetch(session, new Fetching(mask, Optional.empty(), List.of()), turn);
    } else if (wanted.isEmpty()) {
      compareAgain(session, turn);
    } else {
      fetch(session, new Fetching(mask, Optional.empty(), wanted), turn);
    }
  }

  /// Installs a page from the source. A duplicate of an earlier page is ignored.
  public void page(Peer from, Page page, StabilizationTurn turn) {
    Optional<SyncSession> found = sessions.find(page.number(), from);
    if (found.isEmpty()
        || !(found.get().step instanceof Fetching step)
        || !step.after().equals(page.after())) {
      return;
    }
    SyncSession session = found.get();
    long bytes = StoredRegister.bytesOf(page.entries());
    copiedBytes += bytes;
    session.state.copiedBytes += bytes;
    boolean isLimited =
        settings.policy().limitsIdleNodes() || !page.isIdle() || pacer.hasClients(turn.now());
    // The request was charged as a full page. Correct that to what counts against the limit.
    pacer.copied((isLimited ? bytes : 0) - settings.pageBytes(), turn.now());
    usualPageBytes =
        Math.clamp(bytes, usualPageBytes - usualPageBytes / FULL_PAGES, settings.pageBytes());
    Optional<Key> next = page.next();
    install(
        session, page.entries(), page.floor(), later -> proceed(session, step, next, later), turn);
  }

  /// Handles a refusal by failing the session. The partition is tried again later, when the node
  /// with the older map has probably learned the newer one.
  public void epochMismatch(Peer from, EpochMismatch epochMismatch, StabilizationTurn turn) {
    sessions.find(epochMismatch.number(), from).ifPresent(session -> sessions.fail(session, turn));
  }

  /// Continues the session whose page has become durable. A request id that no session is waiting
  /// for is ignored.
  public void persisted(long requestId, StabilizationTurn turn) {
    Optional<SyncSession> session = sessions.installing(requestId);
    if (session.isPresent() && session.get().step instanceof Installing(_, var then)) {
      pacer.worked(session.get().kind, session.get().sinceNanos, turn.now());
      then.accept(turn);
    }
  }

  /// Handles a session's timeout: repeats the request, or fails the session if the source seems to
  /// be gone or a page is stuck.
  public void repeatDue(long number, StabilizationTurn turn) {
    Optional<SyncSession> found = sessions.find(number);
    if (found.isEmpty()) {
      return;
    }
    SyncSession session = found.get();
    session.repeats++;
    if (session.step instanceof Installing || hasFailed(session, turn)) {
      sessions.fail(session, turn);
    } else {
      ask(session, turn);
    }
  }

  private boolean hasFailed(SyncSession session, StabilizationTurn turn) {
    boolean isLost =
        session.repeats >= REPEATS_TO_UNREACHABLE && !directory.isReachable(session.source);
    return isLost || turn.nanos() - session.sinceNanos > TIMEOUT.toNanos();
  }

  /// Sends the requests for pages that the limits on memory, rate and scans, and the pacer allow
  /// now.
  private void askForPages(StabilizationTurn turn) {
    if (awaitingBudget.isEmpty()) {
      return;
    }
    List<SyncSession> withPage = sessions.withPage();
    long pages = withPage.size();
    long catchingUp = withPage.stream().filter(each -> each.kind != WorkKind.MISSING).count();
    long scans = withPage.stream().filter(SyncSession::isScanning).count();
    Set<WorkKind> paused = EnumSet.noneOf(WorkKind.class);
    Iterator<SyncSession> next = awaitingBudget.iterator();
    while (next.hasNext()
        && pages * usualPageBytes < (long) FULL_PAGES * settings.pageBytes()
        && pacer.mayCopy(new BudgetDue(), turn)) {
      SyncSession session = next.next();
      WorkKind kind = session.kind;
      if (!sessions.isOpen(session)) {
        next.remove();
      } else if (paused.contains(kind) || !pacer.mayWork(kind, new PaceDue(kind), turn)) {
        paused.add(kind);
      } else if (kind != WorkKind.MISSING
          && pacer.hasClients(turn.now())
          && catchingUp * usualPageBytes >= BYTES_BESIDE_CLIENTS) {
        paused.add(kind);
      } else if (!session.isScanning() || scans < settings.policy().sessions()) {
        next.remove();
        pages++;
        catchingUp += kind == WorkKind.MISSING ? 0 : 1;
        scans += session.isScanning() ? 1 : 0;
        session.hasPage = true;
        pacer.copied(settings.pageBytes(), turn.now());
        ask(session, turn);
      }
    }
  }

  /// Starts the session's next comparison under a new number, so that a late answer to the previous
  /// comparison cannot be mistaken for its result.
  private void compareAgain(SyncSession session, StabilizationTurn turn) {
    session.hasPage = false;
    sessions.renumber(session, turn);
    sumAndCompare(session, turn);
  }

  private void sumAndCompare(SyncSession session, StabilizationTurn turn) {
    List<Key> without =
        session.difference.leaveOut(key -> local.isPendingSince(key, session.begunNanos));
    Optional<BucketSums> kept = table.sumsOf(session.state);
    if (kept.isPresent() && without.isEmpty()) {
      compare(session, new Comparing(kept.get(), without), turn);
    } else {
      ReplicaDigest digest = table.beginDigest(session.state, without);
      session.hasReadAll |= digest.isWhole();
      read(
          session,
          digest,
          later -> compare(session, new Comparing(digest.sums(), without), later),
          turn);
    }
  }

  /// Reads the rest of a digest part by part, and then calls `then`.
  private void read(
      SyncSession session,
      ReplicaDigest digest,
      Consumer<StabilizationTurn> then,
      StabilizationTurn turn) {
    session.enter(new Reading(), turn);
    turn.cancel(new RepeatDue(session.number));
    scanner.read(
        digest.rest(),
        (registers, last, later) -> {
          pacer.worked(session.kind, turn.nanos(), later.now());
          if (!sessions.isOpen(session)) {
            return;
          }
          table.addToDigest(digest, registers, last);
          if (last) {
            then.accept(later);
          } else {
            read(session, digest, then, later);
          }
        },
        later -> sessions.find(session.number).ifPresent(open -> sessions.fail(open, later)),
        turn);
  }

  private void compare(SyncSession session, Comparing step, StabilizationTurn turn) {
    if (session.state.isSoleVoter()) {
      sessions.foundEqual(session.state, session.source, session.begunNanos);
      sessions.finish(session, turn);
    } else {
      session.enter(step, turn);
      ask(session, turn);
    }
  }

  /// Makes registers and the source's floor durable here, and then calls `then`.
  private void install(
      SyncSession session,
      List<StoredRegister> entries,
      Ballot floor,
      Consumer<StabilizationTurn> then,
      StabilizationTurn turn) {
    int partition = session.state.partition;
    if (entries.isEmpty() && !PartitionReplica.raises(floor, local.floor(partition))) {
      then.accept(turn);
    } else {
      long requestId = scanner.requestId();
      session.enter(new Installing(requestId, then), turn);
      turn.wake(new RepeatDue(session.number), MAX_INSTALL_TIME);
      local.install(partition, entries, floor, requestId);
    }
  }

  /// Chooses the session's next step after a page has become durable.
  private void proceed(
      SyncSession session, Fetching done, Optional<Key> next, StabilizationTurn turn) {
    if (next.isPresent()) {
      fetch(session, new Fetching(done.mask(), next, done.keys()), turn);
    } else if (!done.keys().isEmpty()) {
      compareAgain(session, turn);
    } else if (done.mask() != BucketSums.IDEMPOTENCY_ROWS && areSumsInDoubt(session)) {
      table.forgetSums(session.state);
      ReplicaDigest fresh = table.beginDigest(session.state, List.of());
      read(session, fresh, later -> sessions.finish(session, later), turn);
    } else {
      sessions.finish(session, turn);
    }
  }

  /// Whether the kept checksums should be recomputed from disk, because buckets differed and yet
  /// fetching them changed nothing here.
  ///
  /// The source may simply be behind. But the kept checksums may also be wrong, because the disk
  /// has silently lost something, and the replicas would then differ in every comparison. During a
  /// move this check is skipped, because the replicas are compared again when the move ends.
  private boolean areSumsInDoubt(SyncSession session) {
    return !session.hasReadAll
        && !session.state.set.isMoving()
        && table.writes(session.state) == session.writesBefore;
  }

  private void fetch(SyncSession session, Fetching step, StabilizationTurn turn) {
    session.enter(step, turn);
    turn.cancel(new RepeatDue(session.number));
    session.hasPage = false;
    awaitingBudget.add(session);
  }

  private void ask(SyncSession session, StabilizationTurn turn) {
    SyncState state = session.state;
    Peer source = directory.peer(session.source);
    long epoch = state.set.epoch();
    switch (session.step) {
      case Comparing step -> turn.send(source, question(session, step));
      case Fetching(long mask, Optional<Key> after, List<Key> keys) ->
          turn.send(source, new Fetch(session.number, state.partition, epoch, mask, after, keys));
      case Reading _, Installing _ ->
          Check.that(false, "a session that reads or installs asks no question");
    }
    turn.wakeAt(
        new RepeatDue(session.number), turn.nanos() + BACKOFF.afterRepeats(session.repeats));
  }

  private Compare question(SyncSession session, Comparing step) {
    int partition = session.state.partition;
    long epoch = session.state.set.epoch();
    Ballot floor = local.floor(partition);
    return new Compare(
        session.number, partition, epoch, settings.run(), step.sums(), floor, step.without());
  }
}
