package io.trefoil.core.listing.server;

import io.trefoil.core.listing.protocol.ListingMessage.Count;
import io.trefoil.core.listing.protocol.ListingMessage.Counting;
import io.trefoil.core.listing.protocol.ListingMessage.Summaries;
import io.trefoil.core.listing.protocol.ListingMessage.Summary;
import io.trefoil.core.listing.protocol.ListingTurn;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.Check;
import io.trefoil.core.model.Peer;
import io.trefoil.core.model.table.IndexSums;
import io.trefoil.core.model.table.Selection;
import io.trefoil.core.model.table.ViewWrite;
import io.trefoil.core.register.protocol.ClusterDirectory;
import io.trefoil.core.register.protocol.KeyTotals;
import io.trefoil.core.register.protocol.ReplicaChecksums;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;

/// Counts the keys of this node's replicas, without reading a register.
///
/// In one turn, it notes the checksums of all replicas and freezes a view of the store, so that
/// both have the same writes. Then it adds up the view's index, page by page. The answer needs at
/// least one scan, and so waits until all those writes are durable. It leaves out whatever it
/// cannot count exactly, and the asker lists those partitions.
public final class SummaryServer {

  /// How many questions are worked on at a time. Each takes about 50 bytes for each partition.
  private static final int MAX_QUESTIONS = 32;

  /// A page takes some tens of milliseconds, for which other scans wait.
  static final int PAGE_ROWS = 50_000;

  private static final long NOBODY_WAITS = 0;

  private final LongSupplier requestIds;
  private final ClusterDirectory directory;
  private final ReplicaChecksums checksums;
  private final Set<Rule> rules;

  /// The questions, by the request id of their scans.
  private final Map<Long, Work> scans = new LinkedHashMap<>();

  /// @param noted the summaries without the index: of the plain keys, if they count
  /// @param read the sums of the pages so far
  private record Work(Peer asker, Count question, List<Summary> noted, IndexSums read) {}

  public SummaryServer(
      LongSupplier requestIds,
      ClusterDirectory directory,
      ReplicaChecksums checksums,
      Set<Rule> rules) {
    this.requestIds = requestIds;
    this.directory = directory;
    this.checksums = checksums;
    this.rules = rules;
  }

  /// Begins to count for a question. It gets one answer.
  public void asked(Peer from, Count question, ListingTurn turn) {
    if (scans.size() >= MAX_QUESTIONS
        || question.epoch() != directory.epoch()
        || !directory.mayVote(turn.now())) {
      turn.send(from, Summaries.none(question.number()));
      return;
    }
    long requestId = requestIds.getAsLong();
    var sums = new IndexSums(directory.partitions());
    scans.put(requestId, new Work(from, question, noteChecksums(question), sums));
    turn.persist(NOBODY_WAITS, new ViewWrite.Freeze(viewOf(requestId)));
    read(requestId, turn);
  }

  private List<Summary> noteChecksums(Count question) {
    List<Summary> noted = new ArrayList<>();
    for (int partition = 0;
        partition < directory.partitions() && noted.size() < ReplicaChecksums.MAX_IN_MESSAGE;
        partition++) {
      if (checksums.checksum(partition).orElse(null)
              instanceof ReplicaChecksums.Checksum(long hash, _, KeyTotals totals)
          && (totals.locks() == 0 || !rules.contains(Rule.COUNT_NO_LOCKED_REPLICA))) {
        KeyTotals kept = question.keys().hasPlain() ? totals : KeyTotals.NONE;
        long proof = rules.contains(Rule.COUNT_BY_CHECKSUMS) ? hash : 0;
        noted.add(new Summary(partition, kept.keys(), kept.bytes(), proof));
      }
    }
    return noted;
  }

  private static long viewOf(long requestId) {
    return -requestId;
  }

  private void read(long requestId, ListingTurn turn) {
    Work work = scans.get(requestId);
    var page =
        new Selection.Sizes(
            viewOf(requestId),
            work.question.keys(),
            work.read.end(),
            PAGE_ROWS,
            work.question.wallMillis(),
            directory.partitions());
    turn.scan(requestId, page, 0);
  }

  /// Takes a page of the index, and reads the next one or answers.
  public void scanned(long requestId, IndexSums page, ListingTurn turn) {
    Work work = scans.get(requestId);
    Check.that(work != null, "a count ends with its last scan");
    work.read.append(page);
    if (page.end().isPresent()) {
      turn.send(work.asker, new Counting(work.question.number()));
      read(requestId, turn);
    } else {
      scans.remove(requestId);
      turn.persist(NOBODY_WAITS, new ViewWrite.Discard(viewOf(requestId)));
      turn.send(work.asker, answer(work));
    }
  }

  private static Summaries answer(Work work) {
    IndexSums read = work.read;
    List<Summary> summaries =
        work.noted.stream()
            .filter(noted -> read.isKnown(noted.partition()))
            .map(
                noted ->
                    new Summary(
                        noted.partition(),
                        noted.keys() + read.keys(noted.partition()),
                        noted.bytes() + read.bytes(noted.partition()),
                        noted.hash()))
            .toList();
    return new Summaries(work.question.number(), summaries, read.expired());
  }
}
