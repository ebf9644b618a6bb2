package io.trefoil.core.snapshot.reader;

import io.trefoil.core.machine.Backoff;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.Check;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.SnapshotRequest;
import io.trefoil.core.register.protocol.ClusterDirectory;
import io.trefoil.core.snapshot.protocol.SnapshotAlarm;
import io.trefoil.core.snapshot.protocol.SnapshotMessage;
import io.trefoil.core.snapshot.protocol.SnapshotMessage.Located;
import io.trefoil.core.snapshot.protocol.SnapshotTurn;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;

/// Reads pages of snapshots for the clients of this node. A page needs nothing from the one before,
/// so a client may ask another node each time.
public final class SnapshotReader {

  /// How many pages are built at once. Further requests are refused as overloaded.
  private static final int MAX_PAGES = 16;

  /// After this time a page ends with what it has.
  private static final long PAGE_NANOS = 1_000_000_000;

  private static final long TIMEOUT_NANOS = SnapshotRequest.TIMEOUT_MILLIS * 1_000_000;
  private static final Backoff BACKOFF = new Backoff(200_000_000, TIMEOUT_NANOS);

  private final NodeId self;
  private final LongSupplier numbers;
  private final ClusterDirectory directory;
  private final Set<Rule> rules;
  private final Map<Long, PartLookup> lookups = new LinkedHashMap<>();
  private final LockedKey.Verdicts verdicts = new LockedKey.Verdicts();

  public SnapshotReader(
      NodeId self, LongSupplier numbers, ClusterDirectory directory, Set<Rule> rules) {
    this.self = self;
    this.numbers = numbers;
    this.directory = directory;
    this.rules = rules;
  }

  /// Begins a page. The request gets exactly one reply.
  public void read(long requestNumber, SnapshotRequest.Read request, SnapshotTurn turn) {
    if (lookups.values().stream().map(lookup -> lookup.page).distinct().count() >= MAX_PAGES) {
      turn.reply(requestNumber, new Outcome.NotDone(new Outcome.Reason.Overloaded()));
    } else {
      advance(
          new PageBuilder(requestNumber, request, turn.nanos(), directory, verdicts, rules), turn);
    }
  }

  private void advance(PageBuilder page, SnapshotTurn turn) {
    List<PartLookup.Range> needed = page.advance();
    if (needed.isEmpty() || page.hasProgress() && turn.nanos() - page.beganNanos >= PAGE_NANOS) {
      turn.reply(page.requestNumber, page.build());
    } else {
      for (PartLookup.Range range : needed) {
        var lookup = new PartLookup(numbers.getAsLong(), page, range, self);
        lookups.put(lookup.number, lookup);
        ask(lookup, turn);
      }
    }
  }

  private void ask(PartLookup lookup, SnapshotTurn turn) {
    send(lookup.questions(), turn);
    long repeat = turn.nanos() + BACKOFF.afterRepeats(lookup.repeats);
    turn.wakeAt(
        new SnapshotAlarm.ReaderDue(lookup.number),
        Math.min(repeat, lookup.page.beganNanos + TIMEOUT_NANOS));
  }

  private void send(Map<NodeId, SnapshotMessage> questions, SnapshotTurn turn) {
    for (var question : questions.entrySet()) {
      if (directory.isReachable(question.getKey())) {
        turn.send(directory.peer(question.getKey()), question.getValue());
      }
    }
  }

  /// Takes the owner's answer, and asks the holders.
  public void located(Located answer, SnapshotTurn turn) {
    PartLookup lookup = lookups.get(answer.number());
    if (lookup != null && lookup.locate(answer)) {
      ask(lookup, turn);
    }
  }

  /// Takes a holder's answer, and goes on with the page if it was the last one.
  public void fetched(NodeId holder, SnapshotMessage answer, SnapshotTurn turn) {
    PartLookup lookup = lookups.get(answer.number());
    if (lookup == null) {
      return;
    }
    send(lookup.add(holder, answer), turn);
    if (lookup.questions().isEmpty()) {
      end(lookup, turn);
      lookup.page.found(lookup.range, lookup.merge());
      if (lookupsOf(lookup.page).isEmpty()) {
        advance(lookup.page, turn);
      }
    }
  }

  /// Fails a page whose snapshot, or a part of it, no longer exists.
  public void gone(long number, SnapshotTurn turn) {
    PartLookup lookup = lookups.get(number);
    if (lookup != null) {
      fail(lookup.page, new Outcome.NoSnapshot(), turn);
    }
  }

  /// Asks again, or fails the page at its deadline. If a needed node is down, the snapshot is lost,
  /// because no other part may take its place. A node without a lease does not say that: it may be
  /// the one that is cut off.
  public void due(long number, SnapshotTurn turn) {
    PartLookup lookup = lookups.get(number);
    if (lookup == null) {
      return;
    }
    if (turn.nanos() - lookup.page.beganNanos < TIMEOUT_NANOS) {
      lookup.repeats++;
      ask(lookup, turn);
    } else if (directory.mayVote(turn.now())
        && !lookup.questions().keySet().stream().allMatch(directory::isReachable)) {
      gone(number, turn);
    } else {
      fail(lookup.page, new Outcome.NotDone(new Outcome.Reason.TimedOut()), turn);
    }
  }

  private void fail(PageBuilder page, Outcome outcome, SnapshotTurn turn) {
    lookupsOf(page).forEach(lookup -> end(lookup, turn));
    turn.reply(page.requestNumber, outcome);
  }

  private List<PartLookup> lookupsOf(PageBuilder page) {
    return lookups.values().stream().filter(lookup -> lookup.page == page).toList();
  }

  private void end(PartLookup lookup, SnapshotTurn turn) {
    PartLookup removed = lookups.remove(lookup.number);
    Check.that(removed == lookup, "a lookup ends once");
    turn.cancel(new SnapshotAlarm.ReaderDue(lookup.number));
  }
}
