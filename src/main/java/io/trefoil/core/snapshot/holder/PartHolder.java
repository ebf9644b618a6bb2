package io.trefoil.core.snapshot.holder;

import io.trefoil.core.clock.HybridClock;
import io.trefoil.core.machine.Event;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.Check;
import io.trefoil.core.model.IdempotencyRow;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Peer;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.StoredRegister;
import io.trefoil.core.model.table.ViewWrite;
import io.trefoil.core.register.protocol.ClusterDirectory;
import io.trefoil.core.register.protocol.ReplicaChecksums;
import io.trefoil.core.register.protocol.ReplicaDamage;
import io.trefoil.core.snapshot.protocol.SnapshotAlarm;
import io.trefoil.core.snapshot.protocol.SnapshotMessage.Checksums;
import io.trefoil.core.snapshot.protocol.SnapshotMessage.FetchRecords;
import io.trefoil.core.snapshot.protocol.SnapshotMessage.Gone;
import io.trefoil.core.snapshot.protocol.SnapshotMessage.Keep;
import io.trefoil.core.snapshot.protocol.SnapshotMessage.Kept;
import io.trefoil.core.snapshot.protocol.SnapshotMessage.Pause;
import io.trefoil.core.snapshot.protocol.SnapshotMessage.Paused;
import io.trefoil.core.snapshot.protocol.SnapshotMessage.Records;
import io.trefoil.core.snapshot.protocol.SnapshotTimes;
import io.trefoil.core.snapshot.protocol.SnapshotTurn;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;

/// Keeps this node's parts of snapshots, and says when the node is paused.
///
/// The node is paused from the moment at which it freezes a part until the owner answers. A part
/// whose pause ends in any other way is dropped ([Rule#CONFIRM_PAUSE]): the node may then vote for
/// a write that its part lacks, while another node has yet to freeze its own part.
public final class PartHolder {

  private static final int MAX_PARTS = 64;

  /// How many questions may wait for the disk. Further ones are dropped, and their readers repeat
  /// them.
  private static final int MAX_SCANS = 16;

  /// The approximate size of an answer. Its last record may exceed that.
  private static final int PAGE_BYTES = 256 << 10;

  private static final long NOBODY_WAITS = 0;

  private final LongSupplier numbers;
  private final ClusterDirectory directory;
  private final ReplicaDamage replicas;
  private final ReplicaChecksums checksums;
  private final HybridClock clock;
  private final Set<Rule> rules;
  private final Map<Long, Part> parts = new LinkedHashMap<>();
  private final Map<Long, Scan> scans = new LinkedHashMap<>();

  /// The parts for which the node is paused.
  private final Set<Long> pausing = new LinkedHashSet<>();

  private long pauseBeganNanos;
  private long pausedNanos;
  private long requestIds;

  private record Part(Peer owner, Pause question, Paused answer, PartChecksums checksums) {}

  private record Scan(Peer reader, FetchRecords question) {

    long part() {
      return question.selection().part();
    }
  }

  public PartHolder(
      LongSupplier numbers,
      ClusterDirectory directory,
      ReplicaDamage replicas,
      ReplicaChecksums checksums,
      HybridClock clock,
      Set<Rule> rules) {
    this.numbers = numbers;
    this.directory = directory;
    this.replicas = replicas;
    this.checksums = checksums;
    this.clock = clock;
    this.rules = rules;
  }

  /// Whether the node must hold back its votes.
  public boolean isPaused() {
    return !pausing.isEmpty() && rules.contains(Rule.PAUSE_VOTES);
  }

  /// The number of parts.
  public int parts() {
    return parts.size();
  }

  /// The sum of all pauses that have ended, in nanoseconds.
  public long pausedNanos() {
    return pausedNanos;
  }

  /// Pauses and freezes a part. The answer need not wait for the disk, because the order of the
  /// writes decides what the part contains.
  public void pause(Peer owner, Pause question, SnapshotTurn turn) {
    if (parts.values().stream()
        .anyMatch(part -> part.owner.id().equals(owner.id()) && part.question.equals(question))) {
      return;
    }
    if (parts.size() >= MAX_PARTS || !votesIn(question.epoch(), turn)) {
      turn.send(owner, new Gone(question.number()));
      return;
    }
    long number = numbers.getAsLong();
    var answer =
        new Paused(
            question.number(),
            number,
            clock.wallMillis(turn.now()),
            List.copyOf(replicas.damaged()));
    Check.that(!parts.containsKey(number), "each part has a number of its own");
    int noted = directory.version() < Checksums.VERSION ? 0 : directory.partitions();
    parts.put(number, new Part(owner, question, answer, new PartChecksums(checksums, noted)));
    pauseBeganNanos = pausing.isEmpty() ? turn.nanos() : pauseBeganNanos;
    pausing.add(number);
    turn.persist(NOBODY_WAITS, new ViewWrite.Freeze(number));
    due(number, turn);
  }

  /// Under another map, or without a lease, the partitions may have quorums that this node's pause
  /// does not stop.
  private boolean votesIn(long epoch, SnapshotTurn turn) {
    return directory.epoch() == epoch && directory.mayVote(turn.now())
        || !rules.contains(Rule.PAUSE_UNDER_ONE_MAP);
  }

  /// Repeats the answer during the pause, and drops a part whose owner is silent. Pauses that
  /// overlap share one time limit.
  public void due(long number, SnapshotTurn turn) {
    boolean isPausing = pausing.contains(number);
    if (isPausing && turn.nanos() - pauseBeganNanos < SnapshotTimes.MAX_PAUSE.toNanos()) {
      turn.send(parts.get(number).owner, parts.get(number).answer);
      turn.wake(new SnapshotAlarm.HolderDue(number), SnapshotTimes.REPEAT);
    } else if (isPausing && !rules.contains(Rule.CONFIRM_PAUSE)) {
      lease(number, turn);
    } else {
      drop(number, turn);
    }
  }

  /// Ends the pause for a part, or renews its lease.
  public void keep(Peer owner, Keep keep, SnapshotTurn turn) {
    Part part = parts.get(keep.part());
    if (part == null || pausing.contains(keep.part()) && !votesIn(part.question.epoch(), turn)) {
      drop(keep.part(), turn);
      turn.send(owner, new Gone(keep.number()));
    } else {
      Map<Integer, Long> hashes =
          pausing.contains(keep.part()) ? part.checksums.hashes() : Collections.emptyMap();
      lease(keep.part(), turn);
      turn.send(owner, new Kept(keep.number()));
      if (!hashes.isEmpty()) {
        turn.send(owner, new Checksums(keep.number(), keep.part(), hashes));
      }
    }
  }

  private void lease(long number, SnapshotTurn turn) {
    Check.that(parts.containsKey(number), "only a frozen part is kept");
    endPause(number, turn);
    turn.wake(new SnapshotAlarm.HolderDue(number), SnapshotTimes.LEASE);
  }

  /// Frees a part, if there is one with this number.
  public void drop(long number, SnapshotTurn turn) {
    if (parts.remove(number) != null) {
      endPause(number, turn);
      turn.cancel(new SnapshotAlarm.HolderDue(number));
      discardIfUnused(number, turn);
    }
  }

  private void endPause(long number, SnapshotTurn turn) {
    if (pausing.remove(number) && pausing.isEmpty()) {
      pausedNanos += turn.nanos() - pauseBeganNanos;
    }
  }

  /// The store may free a view only when no other thread reads it.
  private void discardIfUnused(long number, SnapshotTurn turn) {
    if (!parts.containsKey(number)
        && scans.values().stream().noneMatch(scan -> scan.part() == number)) {
      Check.that(!pausing.contains(number), "no pause outlasts its part");
      turn.persist(NOBODY_WAITS, new ViewWrite.Discard(number));
    }
  }

  /// Starts to read records. That needs no lease, and the partition may have moved away since.
  public void fetch(Peer reader, FetchRecords question, SnapshotTurn turn) {
    var scan = new Scan(reader, question);
    if (!parts.containsKey(scan.part())) {
      turn.send(reader, new Gone(question.number()));
    } else if (scans.size() < MAX_SCANS && !scans.containsValue(scan)) {
      scans.put(++requestIds, scan);
      turn.scan(requestIds, question.selection(), PAGE_BYTES);
    }
  }

  /// Answers with the result of a scan. If the disk differs from its checksum, this snapshot fails,
  /// and the node computes its checksums again.
  public void scanned(
      long requestId, List<StoredRegister> registers, boolean last, SnapshotTurn turn) {
    Scan scan = scans.remove(requestId);
    Part part = parts.get(scan.part());
    if (part == null) {
      turn.send(scan.reader, new Gone(scan.question.number()));
    } else if (part.checksums.verify(scan.question.selection(), registers, last)
        || !rules.contains(Rule.VERIFY_WHAT_IS_SENT)) {
      Records page = page(scan.question.number(), registers, last);
      turn.send(scan.reader, scan.question.isForDigest() ? page.digest() : page);
    } else {
      checksums.distrustDisk();
      turn.send(scan.reader, new Gone(scan.question.number()));
    }
    discardIfUnused(scan.part(), turn);
  }

  /// Tombstones are part of a page, because they outvote older values, and may have locks.
  private static Records page(long number, List<StoredRegister> registers, boolean last) {
    List<StoredRegister> records = new ArrayList<>(registers.size());
    for (StoredRegister stored : registers) {
      Register register = stored.register();
      if (register.record().isPresent() && !IdempotencyRow.isRow(stored.key())) {
        records.add(
            new StoredRegister(
                stored.key(), Register.accepting(register.accepted(), register.record().get())));
      }
    }
    Optional<Key> end = last ? Optional.empty() : Optional.of(registers.getLast().key());
    return new Records(number, records, end);
  }

  /// Handles damaged data. This snapshot is lost, and the next one does without the replica.
  public void unreadable(long requestId, int partition, SnapshotTurn turn) {
    if (replicas.damage(partition)) {
      turn.announce(new Event.ReplicaDamaged(partition));
    }
    Scan scan = scans.remove(requestId);
    turn.send(scan.reader, new Gone(scan.question.number()));
    discardIfUnused(scan.part(), turn);
  }
}
