package io.trefoil.core.listing.client;

import io.trefoil.core.clock.HybridClock;
import io.trefoil.core.listing.protocol.ListingAlarm.RepeatDue;
import io.trefoil.core.listing.protocol.ListingMessage.HeldKeys;
import io.trefoil.core.listing.protocol.ListingMessage.ListKeys;
import io.trefoil.core.listing.protocol.ListingTurn;
import io.trefoil.core.machine.Command;
import io.trefoil.core.machine.Event;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Peer;
import io.trefoil.core.model.table.ListedPage;
import io.trefoil.core.model.table.Unavailable;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.register.protocol.ClusterDirectory;
import io.trefoil.core.ring.ReplicaSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Lists keys for the clients of this node: asks all voters what they hold, and announces the page
/// as soon as a quorum of every partition has answered. A partial listing does not wait for
/// partitions that cannot have one.
public final class KeyLister {

  private static final long FIRST_REPEAT_NANOS = 100_000_000;
  private static final int DOUBLINGS = 3;

  /// Each voter is asked for its share of the page, and a little more, because the shares differ.
  private static final int EXTRA_KEYS = 16;

  private final ClusterDirectory directory;
  private final HybridClock clock;
  private final Set<Rule> rules;
  private final Map<Long, Listing> open = new LinkedHashMap<>();

  /// One listing under way.
  private static final class Listing {
    final Command.ListKeys command;
    final long deadlineNanos;
    final Map<NodeId, HeldKeys> answers = new LinkedHashMap<>();
    int repeats;

    Listing(Command.ListKeys command, long nowNanos) {
      this.command = command;
      this.deadlineNanos = nowNanos + command.timeoutMillis() * 1_000_000;
    }
  }

  public KeyLister(ClusterDirectory directory, HybridClock clock, Set<Rule> rules) {
    this.directory = directory;
    this.clock = clock;
    this.rules = rules;
  }

  /// Starts a listing.
  public void begin(Command.ListKeys command, ListingTurn turn) {
    if (directory.partitions() == 0) {
      fail(command, Outcome.Reason.NotReady.NO_MAP, turn);
    } else if (open.size() >= Command.ListKeys.MAX_CONCURRENT) {
      fail(command, new Outcome.Reason.Overloaded(), turn);
    } else {
      Listing listing = new Listing(command, turn.nanos());
      open.put(command.number(), listing);
      if (!command.isPartial() || !conclude(listing, turn)) {
        ask(listing, turn);
      }
    }
  }

  /// A voter answered.
  public void heard(Peer from, HeldKeys keys, ListingTurn turn) {
    Listing listing = open.get(keys.number());
    if (listing != null) {
      listing.answers.put(from.id(), keys);
      conclude(listing, turn);
    }
  }

  /// A map came into force. Answers of nodes that had it before may count now.
  public void mapAdopted(ListingTurn turn) {
    List.copyOf(open.values()).forEach(listing -> conclude(listing, turn));
  }

  /// Too few voters answered in time.
  public void due(long number, ListingTurn turn) {
    Listing listing = open.get(number);
    if (listing == null || listing.command.isPartial() && conclude(listing, turn)) {
      return;
    }
    if (turn.nanos() >= listing.deadlineNanos) {
      open.remove(number);
      fail(listing.command, merge(listing).failureReason(), turn);
    } else {
      listing.repeats++;
      ask(listing, turn);
    }
  }

  /// Announces the page if the answers are enough, and says whether they are.
  private boolean conclude(Listing listing, ListingTurn turn) {
    PageMerge merge = merge(listing);
    boolean isEnough = listing.command.isPartial() ? merge.hasAllAvailable() : merge.isComplete();
    if (isEnough) {
      Command.ListKeys command = listing.command;
      open.remove(command.number());
      turn.cancel(new RepeatDue(command.number()));
      ListedPage page = merge.page(command.most(), clock.wallMillis(turn.now()));
      turn.announce(
          new Event.KeysListed(
              command.number(),
              page.keys(),
              page.next(),
              command.isPartial() ? merge.unavailable() : Unavailable.NONE));
    }
    return isEnough;
  }

  private PageMerge merge(Listing listing) {
    return new PageMerge(directory, listing.command.scope(), listing.answers, rules);
  }

  /// Asks the voters that have not answered with the map that is in force now.
  private void ask(Listing listing, ListingTurn turn) {
    Command.ListKeys command = listing.command;
    var voters = new LinkedHashSet<NodeId>();
    PageMerge.partitions(directory, command.scope())
        .forEach(partition -> voters.addAll(set(partition).all()));
    // Every voter may hold keys of every folder.
    boolean hasFolders = !command.scope().level().delimiter().isEmpty();
    int most = hasFolders ? command.most() : shareOf(command.most(), voters.size());
    var question = new ListKeys(command.number(), command.scope(), command.after(), most);
    for (NodeId voter : voters) {
      HeldKeys answer = listing.answers.get(voter);
      if (answer == null || answer.epoch() < directory.epoch()) {
        turn.send(directory.peer(voter), question);
      }
    }
    long pause = FIRST_REPEAT_NANOS << Math.min(listing.repeats, DOUBLINGS);
    long due = Math.min(turn.nanos() + pause, listing.deadlineNanos);
    turn.wakeAt(new RepeatDue(command.number()), due);
  }

  private int shareOf(int most, int voters) {
    int each = set(0).all().size();
    return Math.min(most, EXTRA_KEYS + (int) Math.ceilDiv(5L * most * each, 4L * voters));
  }

  private ReplicaSet set(int partition) {
    return directory.replicaSet(partition).orElseThrow();
  }

  private static void fail(Command.ListKeys command, Outcome.Reason reason, ListingTurn turn) {
    turn.announce(new Event.ListingFailed(command.number(), reason));
  }
}
