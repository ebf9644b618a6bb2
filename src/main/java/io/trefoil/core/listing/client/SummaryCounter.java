package io.trefoil.core.listing.client;

import io.trefoil.core.listing.protocol.ListingAlarm.CountDue;
import io.trefoil.core.listing.protocol.ListingMessage.Summaries;
import io.trefoil.core.listing.protocol.ListingMessage.Summarize;
import io.trefoil.core.listing.protocol.ListingMessage.Summary;
import io.trefoil.core.listing.protocol.ListingTurn;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.operation.CountRequest;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.register.protocol.ClusterDirectory;
import io.trefoil.core.ring.Quorum;
import io.trefoil.core.ring.ReplicaSet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/// Counts keys without listing them: it asks a quorum of each partition for a summary. If these are
/// equal, the voters hold the same record for every key, which is therefore chosen, as in
/// [PageMerge]. All other partitions are left to a listing, so no question needs to be repeated.
public final class SummaryCounter {

  private final NodeId self;
  private final ClusterDirectory directory;
  private final Map<Long, Count> open = new LinkedHashMap<>();

  /// As in [KeyLister].
  private long lastNumber;

  /// A count under way.
  ///
  /// @param epoch of the map with which it began
  /// @param awaited the voters that have not answered
  /// @param senders who has sent each summary
  private record Count(
      long requestNumber,
      CountRequest request,
      long epoch,
      Set<NodeId> awaited,
      Map<Summary, List<NodeId>> senders) {}

  /// @param run a number that only this run of the node has
  public SummaryCounter(NodeId self, long run, ClusterDirectory directory) {
    this.self = self;
    this.lastNumber = Long.reverse(run) >>> 2;
    this.directory = directory;
  }

  /// Begins a count. The request gets exactly one reply.
  public void begin(long requestNumber, CountRequest request, ListingTurn turn) {
    Map<NodeId, List<Integer>> asked = new LinkedHashMap<>();
    for (int partition = request.from(); partition < request.to(); partition++) {
      for (NodeId voter : directory.replicaSet(partition).map(this::quorumOf).orElse(List.of())) {
        asked.computeIfAbsent(voter, _ -> new ArrayList<>()).add(partition);
      }
    }
    long number = ++lastNumber;
    long epoch = directory.epoch();
    var awaited = new LinkedHashSet<>(asked.keySet());
    open.put(number, new Count(requestNumber, request, epoch, awaited, new LinkedHashMap<>()));
    asked.forEach(
        (voter, partitions) ->
            turn.send(
                directory.peer(voter),
                new Summarize(number, epoch, partitions, request.after(), request.end())));
    turn.wake(
        new CountDue(number), Duration.ofMillis(asked.isEmpty() ? 0 : request.timeoutMillis()));
  }

  /// The fewest live voters that are a quorum, with this node if possible; none if there are none.
  private List<NodeId> quorumOf(ReplicaSet set) {
    List<NodeId> live = new ArrayList<>(set.where(directory::isReachable));
    live.sort(
        Comparator.comparing((NodeId voter) -> !set.old().contains(voter))
            .thenComparing(directory::isDeprioritized)
            .thenComparing(voter -> !voter.equals(self)));
    return IntStream.rangeClosed(1, live.size())
        .mapToObj(size -> live.subList(0, size))
        .filter(some -> Quorum.isMet(set, some))
        .findFirst()
        .orElse(List.of());
  }

  /// Takes a voter's answer, and replies if it was the last one.
  public void heard(NodeId voter, Summaries answer, ListingTurn turn) {
    Count count = open.get(answer.number());
    if (count != null && count.awaited.remove(voter)) {
      for (Summary summary : answer.summaries()) {
        count.senders.computeIfAbsent(summary, _ -> new ArrayList<>()).add(voter);
      }
      if (count.awaited.isEmpty()) {
        turn.cancel(new CountDue(answer.number()));
        conclude(answer.number(), turn);
      }
    }
  }

  /// Replies with the partitions whose quorum agrees. Under a new map there are none, because other
  /// voters may have chosen records meanwhile.
  public void conclude(long number, ListingTurn turn) {
    Count count = open.remove(number);
    Set<Integer> uncounted = new TreeSet<>();
    IntStream.range(count.request.from(), count.request.to()).forEach(uncounted::add);
    long keys = 0;
    long bytes = 0;
    for (Summary summary : count.senders.keySet()) {
      int partition = summary.partition();
      if (count.epoch == directory.epoch()
          && uncounted.contains(partition)
          && Quorum.isMet(
              directory.replicaSet(partition).orElseThrow(), count.senders.get(summary))) {
        uncounted.remove(partition);
        keys += summary.keys();
        bytes += summary.bytes();
      }
    }
    turn.reply(count.requestNumber, new Outcome.Counted(keys, bytes, List.copyOf(uncounted)));
  }
}
