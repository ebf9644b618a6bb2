package io.trefoil.core.listing.client;

import io.trefoil.core.clock.HybridClock;
import io.trefoil.core.listing.protocol.ListingAlarm.RepeatDue;
import io.trefoil.core.listing.protocol.ListingMessage.HeldKeys;
import io.trefoil.core.listing.protocol.ListingMessage.ListKeys;
import io.trefoil.core.listing.protocol.ListingTurn;
import io.trefoil.core.machine.Backoff;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Peer;
import io.trefoil.core.model.table.KeyScope;
import io.trefoil.core.model.table.ListedPage;
import io.trefoil.core.model.table.Unavailable;
import io.trefoil.core.operation.ListRequest;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.register.protocol.ClusterDirectory;
import io.trefoil.core.ring.ReplicaSet;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Lists keys for the clients of this node. It asks all voters which keys they hold, and replies
/// with the page as soon as a quorum of every partition has answered. A partial listing does not
/// wait for partitions that have too few live voters for a quorum.
public final class KeyLister {

  /// The pause before the voters that have not answered are asked again.
  private static final Backoff BACKOFF = new Backoff(100_000_000, 800_000_000);

  /// Added to each voter's share of a page; see [#shareOf].
  private static final int EXTRA_KEYS = 16;

  private final ClusterDirectory directory;
  private final HybridClock clock;
  private final Set<Rule> rules;
  private final Map<Long, Listing> open = new LinkedHashMap<>();

  /// The number that the last listing has in its messages. The numbers of requests start again when
  /// the node restarts, so a late answer to the previous run could pass for an answer to a new
  /// listing. Therefore messages have their own numbers, which start far apart in each run.
  private long lastNumber;

  /// The first partition of each distinct replica set, in the map of [#sampledEpoch].
  private final Map<ReplicaSet, Integer> samples = new LinkedHashMap<>();

  private long sampledEpoch;

  /// One listing under way.
  private static final class Listing {
    final long number;
    final long requestNumber;
    final ListRequest request;
    final long deadlineNanos;
    final Map<NodeId, HeldKeys> answers = new LinkedHashMap<>();
    int repeats;

    Listing(long number, long requestNumber, ListRequest request, long nowNanos) {
      this.number = number;
      this.requestNumber = requestNumber;
      this.request = request;
      this.deadlineNanos = nowNanos + request.timeoutMillis() * 1_000_000;
    }
  }

  /// @param run a number that only this run of the node has
  public KeyLister(long run, ClusterDirectory directory, HybridClock clock, Set<Rule> rules) {
    this.lastNumber = Long.reverse(run) >>> 2;
    this.directory = directory;
    this.clock = clock;
    this.rules = rules;
  }

  /// Starts a listing. The request gets exactly one reply, by its timeout at the latest:
  /// [Outcome.Listed], or [Outcome.NotDone] if this node has no map, has too many open listings, or
  /// hears from no quorum.
  public void begin(long requestNumber, ListRequest request, ListingTurn turn) {
    if (directory.partitions() == 0) {
      turn.reply(requestNumber, new Outcome.NotDone(Outcome.Reason.NotReady.NO_MAP));
    } else if (open.size() >= ListRequest.MAX_CONCURRENT) {
      turn.reply(requestNumber, new Outcome.NotDone(new Outcome.Reason.Overloaded()));
    } else {
      Listing listing = new Listing(++lastNumber, requestNumber, request, turn.nanos());
      open.put(listing.number, listing);
      if (!request.isPartial() || !conclude(listing, turn)) {
        ask(listing, turn);
      }
    }
  }

  /// Takes a voter's answer, which replaces any earlier answer of that voter.
  public void heard(Peer from, HeldKeys keys, ListingTurn turn) {
    Listing listing = open.get(keys.number());
    if (listing != null) {
      listing.answers.put(from.id(), keys);
      conclude(listing, turn);
    }
  }

  /// Checks the open listings against a new map. Answers from voters that had this map before this
  /// node did were set aside, and may count now.
  public void mapAdopted(ListingTurn turn) {
    List.copyOf(open.values()).forEach(listing -> conclude(listing, turn));
  }

  /// Asks again for a listing that still lacks answers, or fails it at its deadline. A partial
  /// listing may be complete by now, if membership has noticed that the missing voters are down.
  public void due(long number, ListingTurn turn) {
    Listing listing = open.get(number);
    if (listing == null || listing.request.isPartial() && conclude(listing, turn)) {
      return;
    }
    if (turn.nanos() >= listing.deadlineNanos) {
      open.remove(number);
      turn.reply(listing.requestNumber, new Outcome.NotDone(merge(listing).failureReason()));
    } else {
      listing.repeats++;
      ask(listing, turn);
    }
  }

  /// Replies with the page if there are enough answers, and returns whether it did.
  private boolean conclude(Listing listing, ListingTurn turn) {
    PageMerge merge = merge(listing);
    boolean isEnough =
        merge.isComplete(samples(listing.request.scope()))
            || listing.request.isPartial() && merge.hasAllAvailable();
    if (isEnough) {
      ListRequest request = listing.request;
      open.remove(listing.number);
      turn.cancel(new RepeatDue(listing.number));
      ListedPage page = merge.page(request.most(), clock.wallMillis(turn.now()));
      turn.reply(
          listing.requestNumber,
          new Outcome.Listed(
              page.keys(),
              page.next(),
              request.isPartial() ? merge.unavailable() : Unavailable.NONE));
    }
    return isEnough;
  }

  private PageMerge merge(Listing listing) {
    return new PageMerge(directory, listing.request.scope(), listing.answers, rules);
  }

  /// Asks the voters that have not answered yet, or that answered with an older map than this
  /// node's.
  private void ask(Listing listing, ListingTurn turn) {
    ListRequest request = listing.request;
    var voters = new LinkedHashSet<NodeId>();
    samples(request.scope()).forEach(partition -> voters.addAll(set(partition).all()));
    // A folder has keys in many partitions, so every voter may name every folder. Its share of the
    // page is then the whole page.
    boolean hasFolders = !request.scope().level().delimiter().isEmpty();
    int most = hasFolders ? request.most() : shareOf(request.most(), voters.size());
    var question = new ListKeys(listing.number, request.scope(), request.after(), most);
    for (NodeId voter : voters) {
      HeldKeys answer = listing.answers.get(voter);
      if (answer == null || answer.epoch() < directory.epoch()) {
        turn.send(directory.peer(voter), question);
      }
    }
    long pause = BACKOFF.afterRepeats(listing.repeats);
    long due = Math.min(turn.nanos() + pause, listing.deadlineNanos);
    turn.wakeAt(new RepeatDue(listing.number), due);
  }

  /// How many keys to ask of each voter for a page of `most` keys. A voter holds about replication
  /// factor / voters of all keys. The page ends where the shortest answer ends, and keys are not
  /// spread evenly, so ask for a quarter more, plus [#EXTRA_KEYS].
  private int shareOf(int most, int voters) {
    int each = set(0).all().size();
    return Math.min(most, EXTRA_KEYS + (int) Math.ceilDiv(5L * most * each, 4L * voters));
  }

  /// One partition for each distinct replica set of a scope. A small cluster has few such sets, and
  /// visiting its thousands of partitions would be most of the work for a short page.
  private Collection<Integer> samples(KeyScope scope) {
    if (scope instanceof KeyScope.OfPartition(int partition)) {
      return List.of(partition);
    }
    if (sampledEpoch != directory.epoch()) {
      sampledEpoch = directory.epoch();
      samples.clear();
      for (int partition = 0; partition < directory.partitions(); partition++) {
        samples.putIfAbsent(set(partition), partition);
      }
    }
    return samples.values();
  }

  private ReplicaSet set(int partition) {
    return directory.replicaSet(partition).orElseThrow();
  }
}
