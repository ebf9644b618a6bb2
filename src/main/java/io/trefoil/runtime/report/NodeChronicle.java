package io.trefoil.runtime.report;

import io.trefoil.core.machine.Event;
import io.trefoil.core.model.report.TimelineEntry;
import io.trefoil.core.model.report.TimelineEntry.Severity;
import io.trefoil.runtime.CommandResult;
import io.trefoil.runtime.view.GivenOrder;
import io.trefoil.runtime.view.Release;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/// Puts into sentences what only this node knows. These entries are reported to peers.
final class NodeChronicle {

  /// Events that come by the thousand are one entry, written after this much quiet.
  static final long QUIET_MILLIS = 5_000;

  private final String name;
  private final LongSupplier millis;
  private final Consumer<TimelineEntry> timeline;
  private final Map<Frequent, Burst> bursts = new EnumMap<>(Frequent.class);
  private boolean hasLostLease;
  private boolean wasFull;

  private enum Frequent {
    COPIED("copied", Severity.INFO, "%s has copied %,d partition%s."),
    DAMAGED("damaged", Severity.ERROR, "%s has found damage in its copy of %,d partition%s."),
    OTHER_VERSION(
        "other-version",
        Severity.WARNING,
        "%s keeps %,d replaced value%s; see 'trefoil recovery list'.");

    final String kind;
    final Severity severity;
    final String format;

    Frequent(String kind, Severity severity, String format) {
      this.kind = kind;
      this.severity = severity;
      this.format = format;
    }
  }

  private record Burst(long count, long lastMillis) {}

  /// Begins with the start of the node of this name.
  NodeChronicle(String name, LongSupplier millis, Consumer<TimelineEntry> timeline) {
    this.name = name;
    this.millis = millis;
    this.timeline = timeline;
    note("started", Severity.INFO, " has started, with release " + Release.VERSION + ".");
  }

  void announced(Event event) {
    switch (event) {
      case Event.CopyFinished _ -> count(Frequent.COPIED);
      case Event.CopyDamaged _ -> count(Frequent.DAMAGED);
      case Event.OtherVersionKept _ -> count(Frequent.OTHER_VERSION);
      case Event.Isolated(boolean isolated) when isolated ->
          note("isolated", Severity.ERROR, " is cut off: too few of its peers answer.");
      case Event.Isolated _ -> note("isolated", Severity.INFO, " reaches its peers again.");
      case Event.LeaseLost _ -> {
        hasLostLease = true;
        note("lease", Severity.WARNING, " does not vote: most of the council does not answer it.");
      }
      case Event.LeaseHeld _ when hasLostLease -> note("lease", Severity.INFO, " votes again.");
      case Event.ClockSkewed(long skew) when skew == 0 ->
          note("clock", Severity.INFO, "'s clock is right again.");
      case Event.ClockSkewed(long skew) ->
          note(
              "clock",
              Severity.WARNING,
              "'s clock is " + Math.abs(skew) + (skew > 0 ? " ms ahead." : " ms behind."));
      case Event _ -> {
        // Every node sees it, or it does not matter to people.
      }
    }
  }

  void ordered(GivenOrder order, CommandResult result) {
    String outcome =
        switch (result.kind()) {
          case DONE -> "done";
          case REFUSED -> "refused";
          case UNANSWERED -> "unknown";
        };
    String end =
        switch (result.kind()) {
          case DONE -> " was accepted.";
          case REFUSED -> " was refused: " + result.reason() + ".";
          case UNANSWERED -> " has an unknown outcome: " + result.reason() + ".";
        };
    var fields =
        new HashMap<>(Map.of("order", order.order(), "by", order.by(), "outcome", outcome));
    order.member().ifPresent(member -> fields.put("member", member));
    Severity severity = result.kind() == CommandResult.Kind.DONE ? Severity.INFO : Severity.WARNING;
    timeline.accept(
        new TimelineEntry(
            millis.getAsLong(), "order", severity, "The order to " + order.wish() + end, fields));
  }

  /// Follows the disk, and ends the bursts that have become quiet.
  ///
  /// @param isMoving whether partitions still move, so that more copies may follow
  void tick(boolean isDiskFull, boolean isMoving) {
    if (isDiskFull && !wasFull) {
      note("disk", Severity.ERROR, "'s disk is full; it takes no new values.");
    } else if (wasFull && !isDiskFull) {
      note("disk", Severity.INFO, "'s disk has space again.");
    }
    wasFull = isDiskFull;
    for (Frequent what : List.copyOf(bursts.keySet())) {
      boolean isQuiet = Math.abs(millis.getAsLong() - bursts.get(what).lastMillis) >= QUIET_MILLIS;
      if (isQuiet && !(isMoving && what == Frequent.COPIED)) {
        end(what, bursts.remove(what));
      }
    }
  }

  private void count(Frequent what) {
    bursts.merge(
        what,
        new Burst(1, millis.getAsLong()),
        (old, one) -> new Burst(old.count + 1, one.lastMillis));
  }

  private void end(Frequent what, Burst burst) {
    String sentence =
        String.format(Locale.ROOT, what.format, name, burst.count, burst.count == 1 ? "" : "s");
    timeline.accept(
        new TimelineEntry(
            burst.lastMillis, what.kind, what.severity, sentence, Map.of("member", name)));
  }

  private void note(String kind, Severity severity, String news) {
    timeline.accept(
        new TimelineEntry(millis.getAsLong(), kind, severity, name + news, Map.of("member", name)));
  }
}
