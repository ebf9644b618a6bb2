package io.trefoil.runtime.report;

import io.trefoil.core.machine.Event;
import io.trefoil.core.model.report.TimelineEntry;
import io.trefoil.core.model.report.TimelineEntry.Severity;
import io.trefoil.runtime.view.AdminCommand;
import io.trefoil.runtime.view.BulkOperation;
import io.trefoil.runtime.view.Release;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/// Describes in timeline messages what only this node knows. These entries are reported to peers.
final class NodeChronicle {

  /// A burst of similar events becomes one timeline entry, and a recurring problem becomes two: its
  /// start and its end. Each counts as over after this long without a recurrence.
  static final long QUIET_MILLIS = 10_000;

  private static final long WRONG_CLOCK_MILLIS = 250;

  private final String name;
  private final LongSupplier millis;
  private final Consumer<TimelineEntry> timeline;
  private final Map<Frequent, Burst> bursts = new EnumMap<>(Frequent.class);

  /// The entry of the last bulk operation.
  private Optional<TimelineEntry> lastBulk = Optional.empty();

  /// The troubles that were told of, each with the time at which it ended, if it has.
  private final Map<Trouble, Optional<Long>> troubles = new EnumMap<>(Trouble.class);

  private enum Trouble {
    ISOLATED(
        Severity.ERROR,
        " reaches too few of its peers: they are down, or it is cut off.",
        " reaches its peers again."),
    LEASE(
        Severity.WARNING,
        " has lost its lease and does not serve its replicas: most of the council does not answer it.",
        " has its lease again."),
    CLOCK(
        Severity.WARNING, "'s clock differs from those of the others.", "'s clock is right again."),
    DISK(Severity.ERROR, "'s disk is full; it takes no new values.", "'s disk has space again.");

    final String kind = name().toLowerCase(Locale.ROOT);
    final Severity severity;
    final String beginning;
    final String end;

    Trouble(Severity severity, String beginning, String end) {
      this.severity = severity;
      this.beginning = beginning;
      this.end = end;
    }
  }

  private enum Frequent {
    COPIED("copied", Severity.INFO, "%s has copied %,d partition%s."),
    DAMAGED("damaged", Severity.ERROR, "%s has found damage in its replica of %,d partition%s."),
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
      case Event.ReplicaDamaged _ -> count(Frequent.DAMAGED);
      case Event.OtherVersionKept _ -> count(Frequent.OTHER_VERSION);
      case Event.Isolated(boolean isolated) -> set(Trouble.ISOLATED, isolated);
      case Event.LeaseLost _ -> set(Trouble.LEASE, true);
      case Event.LeaseHeld _ -> set(Trouble.LEASE, false);
      case Event _ -> {
        // Every node sees it, or it does not matter to people.
      }
    }
  }

  void adminCommand(AdminCommand command, String outcome, String end) {
    var fields =
        new HashMap<>(Map.of("command", command.name(), "by", command.by(), "outcome", outcome));
    command.member().ifPresent(member -> fields.put("member", member));
    Severity severity = outcome.equals("done") ? Severity.INFO : Severity.WARNING;
    timeline.accept(
        new TimelineEntry(
            millis.getAsLong(),
            "admin-command",
            severity,
            "The command to " + command.wish() + end,
            fields));
  }

  /// A repetition is left out, because a test suite may flush a database many times a second.
  void bulkOperation(BulkOperation operation) {
    var fields = new HashMap<>(Map.of("by", operation.by(), "address", operation.address()));
    fields.put("command", operation.action().name().toLowerCase(Locale.ROOT));
    if (operation.isOfOperator()) {
      fields.put(Timeline.OF_OPERATOR, "true");
    }
    if (!operation.prefix().isEmpty()) {
      fields.put("prefix", operation.prefix());
    }
    String message = "A client has begun to " + operation.wish(false) + ".";
    if (lastBulk
        .filter(last -> last.message().equals(message) && last.fields().equals(fields))
        .filter(last -> !isLongAgo(last.millis()))
        .isEmpty()) {
      var entry =
          new TimelineEntry(
              millis.getAsLong(), Timeline.BULK_OPERATION, Severity.INFO, message, fields);
      lastBulk = Optional.of(entry);
      timeline.accept(entry);
    }
  }

  void backupFinished(String by) {
    String message = "A backup of all keys has finished.";
    var fields = Map.of("by", by, "outcome", "done");
    timeline.accept(
        new TimelineEntry(millis.getAsLong(), "backup", Severity.INFO, message, fields));
  }

  /// Follows the clock. An offset that slow packets can explain is no trouble.
  void clockCompared(long offsetMillis, long errorMillis) {
    set(Trouble.CLOCK, Math.abs(offsetMillis) - errorMillis >= WRONG_CLOCK_MILLIS);
  }

  /// Follows the disk, and ends the bursts and troubles that have become quiet.
  ///
  /// @param isMoving whether partitions still move, so that more replicas may follow
  void tick(boolean isDiskFull, boolean isMoving) {
    set(Trouble.DISK, isDiskFull);
    for (Trouble trouble : List.copyOf(troubles.keySet())) {
      troubles.get(trouble).filter(this::isLongAgo).ifPresent(at -> end(trouble, at));
    }
    for (Frequent what : List.copyOf(bursts.keySet())) {
      boolean isQuiet = isLongAgo(bursts.get(what).lastMillis);
      if (isQuiet && !(isMoving && what == Frequent.COPIED)) {
        end(what, bursts.remove(what));
      }
    }
  }

  private boolean isLongAgo(long time) {
    return Math.abs(millis.getAsLong() - time) >= QUIET_MILLIS;
  }

  private void set(Trouble trouble, boolean isPresent) {
    if (!isPresent) {
      troubles.replace(trouble, Optional.empty(), Optional.of(millis.getAsLong()));
    } else if (troubles.put(trouble, Optional.empty()) == null) {
      note(trouble.kind, trouble.severity, trouble.beginning);
    }
  }

  private void end(Trouble trouble, long at) {
    troubles.remove(trouble);
    timeline.accept(
        new TimelineEntry(
            at, trouble.kind, Severity.INFO, name + trouble.end, Map.of("member", name)));
  }

  private void count(Frequent what) {
    bursts.merge(
        what,
        new Burst(1, millis.getAsLong()),
        (old, one) -> new Burst(old.count + 1, one.lastMillis));
  }

  private void end(Frequent what, Burst burst) {
    String message =
        String.format(Locale.ROOT, what.format, name, burst.count, burst.count == 1 ? "" : "s");
    timeline.accept(
        new TimelineEntry(
            burst.lastMillis, what.kind, what.severity, message, Map.of("member", name)));
  }

  private void note(String kind, Severity severity, String text) {
    timeline.accept(
        new TimelineEntry(millis.getAsLong(), kind, severity, name + text, Map.of("member", name)));
  }
}
