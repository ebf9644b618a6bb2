package io.trefoil.core.listing.client;

import io.trefoil.core.clock.HybridClock;
import io.trefoil.core.listing.protocol.ListingAlarm.CountDue;
import io.trefoil.core.listing.protocol.ListingMessage.Count;
import io.trefoil.core.listing.protocol.ListingMessage.Summaries;
import io.trefoil.core.listing.protocol.ListingMessage.Summary;
import io.trefoil.core.listing.protocol.ListingTurn;
import io.trefoil.core.model.Check;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.table.Indexed;
import io.trefoil.core.operation.CountRequest;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.register.protocol.ClusterDirectory;
import io.trefoil.core.ring.Quorum;
import io.trefoil.core.ring.ReplicaSet;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.stream.IntStream;

/// Counts keys without listing them: it asks all voters for a summary of each replica. If those of
/// a quorum are equal, these voters hold the same record for every key, which is therefore chosen,
/// as in [PageMerge]. All other partitions are left to a listing, so no question is repeated.
///
/// The voters answer for the moment of the question, under this node's map. So later maps do not
/// matter.
public final class SummaryCounter {

  /// How many counts are under way at a time. Further ones wait, because a voter that is asked too
  /// much would leave all partitions to listings.
  private static final int MAX_COUNTS = 4;

  /// Once a quorum of every partition has answered, the other voters may be silent for this long.
  private static final Duration GRACE = Duration.ofMillis(250);

  private final ClusterDirectory directory;
  private final HybridClock clock;
  private final Map<Long, OpenCount> open = new LinkedHashMap<>();
  private final Queue<OpenCount> waiting = new ArrayDeque<>();

  /// As in [KeyLister].
  private long lastNumber;

  private static final class OpenCount {
    final long requestNumber;
    final CountRequest request;
    final Set<NodeId> awaited = new LinkedHashSet<>();
    final List<NodeId> answered = new ArrayList<>();

    /// Who has sent each summary that is not that of a quorum yet.
    final Map<Summary, List<NodeId>> senders = new LinkedHashMap<>();

    final BitSet uncounted = new BitSet();
    final List<Key> expired = new ArrayList<>();

    /// The voters of each partition when the question was sent.
    List<ReplicaSet> sets = List.of();

    long keys;
    long bytes;

    OpenCount(long requestNumber, CountRequest request) {
      this.requestNumber = requestNumber;
      this.request = request;
    }
  }

  /// @param run a number that only this run of the node has
  public SummaryCounter(long run, ClusterDirectory directory, HybridClock clock) {
    this.lastNumber = Long.reverse(run) >>> 2;
    this.directory = directory;
    this.clock = clock;
  }

  /// Begins a count. The request gets exactly one reply.
  public void begin(long requestNumber, CountRequest request, ListingTurn turn) {
    if (directory.partitions() == 0) {
      turn.reply(requestNumber, new Outcome.NotDone(Outcome.Reason.NotReady.NO_MAP));
    } else if (open.size() < MAX_COUNTS) {
      ask(new OpenCount(requestNumber, request), turn);
    } else {
      waiting.add(new OpenCount(requestNumber, request));
    }
  }

  private void ask(OpenCount count, ListingTurn turn) {
    count.sets =
        IntStream.range(0, directory.partitions())
            .mapToObj(partition -> directory.replicaSet(partition).orElseThrow())
            .toList();
    count.uncounted.set(0, count.sets.size());
    if (directory.version() >= Indexed.SIZES_VERSION) {
      count.sets.forEach(set -> count.awaited.addAll(set.all()));
      count.awaited.removeIf(voter -> !directory.isReachable(voter));
    }
    long number = ++lastNumber;
    open.put(number, count);
    var question =
        new Count(number, directory.epoch(), count.request.keys(), clock.wallMillis(turn.now()));
    count.awaited.forEach(voter -> turn.send(directory.peer(voter), question));
    goOn(number, turn);
  }

  /// Takes a voter's answer.
  public void heard(NodeId voter, Summaries answer, ListingTurn turn) {
    OpenCount count = open.get(answer.number());
    if (count == null || !count.awaited.remove(voter)) {
      return;
    }
    count.answered.add(voter);
    var completed = new BitSet();
    for (Summary summary : answer.summaries()) {
      if (count.uncounted.get(summary.partition()) && completesQuorum(count, voter, summary)) {
        completed.set(summary.partition());
        count.uncounted.clear(summary.partition());
        count.keys += summary.keys();
        count.bytes += summary.bytes();
      }
    }
    answer.expired().stream()
        .filter(key -> completed.get(directory.partitionOf(key)))
        .forEach(count.expired::add);
    goOn(answer.number(), turn);
  }

  private static boolean completesQuorum(OpenCount count, NodeId voter, Summary summary) {
    List<NodeId> senders = count.senders.computeIfAbsent(summary, _ -> new ArrayList<>(2));
    senders.add(voter);
    return Quorum.isMet(count.sets.get(summary.partition()), senders);
  }

  /// Concludes a count that needs no more answers, or gives its voters time from now on.
  public void goOn(long number, ListingTurn turn) {
    OpenCount count = open.get(number);
    if (count == null) {
      return;
    }
    if (count.awaited.isEmpty() || count.uncounted.isEmpty()) {
      turn.cancel(new CountDue(number));
      conclude(number, turn);
    } else if (count.uncounted.stream()
        .allMatch(partition -> Quorum.isMet(count.sets.get(partition), count.answered))) {
      turn.wake(new CountDue(number), GRACE);
    } else {
      turn.wake(new CountDue(number), Duration.ofMillis(count.request.timeoutMillis()));
    }
  }

  /// Replies with the partitions whose quorum agrees.
  public void conclude(long number, ListingTurn turn) {
    OpenCount count = open.remove(number);
    Check.that(count != null, "a count is concluded once");
    List<Integer> uncounted = count.uncounted.stream().boxed().toList();
    turn.reply(
        count.requestNumber,
        new Outcome.Counted(count.keys, count.bytes, uncounted, List.copyOf(count.expired)));
    if (!waiting.isEmpty()) {
      ask(waiting.remove(), turn);
    }
  }
}
