package io.trefoil.core.listing.server;

import io.trefoil.core.clock.HybridClock;
import io.trefoil.core.listing.protocol.ListingMessage.Summaries;
import io.trefoil.core.listing.protocol.ListingMessage.Summarize;
import io.trefoil.core.listing.protocol.ListingMessage.Summary;
import io.trefoil.core.listing.protocol.ListingTurn;
import io.trefoil.core.machine.Event;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.HiddenKeys;
import io.trefoil.core.model.IdempotencyRow;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Peer;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.StoredRegister;
import io.trefoil.core.model.table.Selection;
import io.trefoil.core.register.protocol.ClusterDirectory;
import io.trefoil.core.register.protocol.ReplicaDamage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.LongSupplier;

/// Summarizes a range of keys in this node's replicas, one partition after the other. It leaves out
/// whatever it cannot summarize quickly and exactly, and the asker then lists those keys.
public final class SummaryServer {

  /// How many questions are worked on at a time. Each holds one page of registers.
  private static final int MAX_QUESTIONS = 8;

  private static final int PAGE_BYTES = 256 << 10;

  /// About how many bytes are read for one question.
  private static final int MAX_BYTES = 64 << 20;

  private final LongSupplier requestIds;
  private final ClusterDirectory directory;
  private final ReplicaDamage replicas;
  private final HybridClock clock;
  private final Set<Rule> rules;

  /// The questions, by the request id of their scan.
  private final Map<Long, Work> scans = new LinkedHashMap<>();

  private static final class Work {
    final Peer asker;
    final Summarize question;
    final List<Summary> done = new ArrayList<>();

    /// Those that have not been begun.
    final Queue<Integer> partitions;

    /// The summary of the partition that is being read, as far as it has come.
    Summary partial = new Summary(0, 0, 0, 0);

    long readBytes;

    Work(Peer asker, Summarize question) {
      this.asker = asker;
      this.question = question;
      this.partitions = new ArrayDeque<>(question.partitions());
    }
  }

  public SummaryServer(
      LongSupplier requestIds,
      ClusterDirectory directory,
      ReplicaDamage replicas,
      HybridClock clock,
      Set<Rule> rules) {
    this.requestIds = requestIds;
    this.directory = directory;
    this.replicas = replicas;
    this.clock = clock;
    this.rules = rules;
  }

  /// Begins to read for a question. It gets one answer.
  public void asked(Peer from, Summarize question, ListingTurn turn) {
    var work = new Work(from, question);
    if (scans.size() < MAX_QUESTIONS && directory.mayVote(turn.now())) {
      beginPartition(work, turn);
    } else {
      answer(work, turn);
    }
  }

  /// Whether a scan is one of this class.
  public boolean awaits(long requestId) {
    return scans.containsKey(requestId);
  }

  private void beginPartition(Work work, ListingTurn turn) {
    if (work.partitions.isEmpty()) {
      answer(work, turn);
    } else {
      work.partial = new Summary(work.partitions.remove(), 0, 0, 0);
      read(work, work.question.after(), turn);
    }
  }

  private void read(Work work, Key after, ListingTurn turn) {
    if (work.readBytes >= MAX_BYTES || work.question.epoch() != directory.epoch()) {
      answer(work, turn);
      return;
    }
    long requestId = requestIds.getAsLong();
    scans.put(requestId, work);
    var selection =
        new Selection.OfPartition(
            work.partial.partition(),
            Optional.of(after),
            key -> !HiddenKeys.contains(key) && !IdempotencyRow.isRow(key),
            Optional.of(work.question.end()));
    turn.scan(requestId, selection, PAGE_BYTES);
  }

  /// Adds a page of registers to its summary, and goes on.
  public void scanned(
      long requestId, List<StoredRegister> registers, boolean last, ListingTurn turn) {
    Work work = scans.remove(requestId);
    work.readBytes += StoredRegister.bytesOf(registers);
    Optional<Summary> summary = add(work.partial, registers, clock.wallMillis(turn.now()));
    if (summary.isPresent() && !last) {
      work.partial = summary.get();
      read(work, registers.getLast().key(), turn);
    } else {
      summary.ifPresent(work.done::add);
      beginPartition(work, turn);
    }
  }

  /// The summary with more registers; empty if one is locked or has expired. Only a read can tell
  /// whether such a key has a value.
  private Optional<Summary> add(Summary before, List<StoredRegister> registers, long wallMillis) {
    long keys = before.keys();
    long bytes = before.bytes();
    long hash = before.hash();
    for (StoredRegister stored : registers) {
      Record record = stored.register().record().orElse(null);
      if (record == null) {
        continue;
      }
      if (record.lock().isPresent() || record.isExpiredAt(wallMillis)) {
        return Optional.empty();
      }
      if (record.value().isPresent()) {
        keys++;
        bytes += stored.key().bytes() + record.valueBytes();
      }
      if (record.value().isPresent() || rules.contains(Rule.SUMMARIZE_DELETIONS)) {
        hash += stored.recordHash();
      }
    }
    return Optional.of(new Summary(before.partition(), keys, bytes, hash));
  }

  /// Marks a replica as damaged, and goes on with the next one.
  public void unreadable(long requestId, int partition, ListingTurn turn) {
    if (replicas.damage(partition)) {
      turn.announce(new Event.ReplicaDamaged(partition));
    }
    beginPartition(scans.remove(requestId), turn);
  }

  /// Under a new map, replicas may have been erased while they were read.
  private void answer(Work work, ListingTurn turn) {
    boolean hasSameMap = work.question.epoch() == directory.epoch();
    work.done.removeIf(summary -> !hasSameMap || replicas.isDamaged(summary.partition()));
    turn.send(work.asker, new Summaries(work.question.number(), work.done));
  }
}
