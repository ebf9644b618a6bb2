package io.trefoil.runtime.report;

import io.trefoil.core.model.report.TimelineEntry;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The latest entries, numbered in the order of their arrival.
///
/// A flood of entries must not push out the others. So the bulk operations of operators, and those
/// of other clients, each have a section of their own, with a quarter of the room. A full section
/// drops the oldest of the entries that have most in common with the rest: their kind, or the
/// client, address and top folder of a bulk operation.
final class Timeline {

  /// The kind of the entry for a client's work on many keys.
  static final String BULK_OPERATION = "bulk-operation";

  /// The field that marks the bulk operation of an operator.
  static final String OF_OPERATOR = "operator";

  /// Nodes notice the same change of a member within this time of each other.
  private static final long SIGHTING_MILLIS = 10_000;

  /// An entry with its number, and the name of the node that recorded it.
  record Line(long id, String node, TimelineEntry entry) {}

  private final Section events;
  private final Section bulkOfOperators;
  private final Section bulkOfOthers;
  private long last;

  /// @param last the number before that of the first entry
  Timeline(int most, long last) {
    this.events = new Section(most / 2);
    this.bulkOfOperators = new Section(most / 4);
    this.bulkOfOthers = new Section(most / 4);
    this.last = last;
  }

  /// Whether an entry tells what became of a member. Each other node has such an entry of its own.
  static boolean isSighting(TimelineEntry entry) {
    return entry.kind().equals("member") || entry.kind().equals("status");
  }

  /// A sighting is left out if another node's is there already.
  void add(String node, TimelineEntry entry) {
    if (isSighting(entry)
        && events.lines.stream()
            .map(Kept::line)
            .filter(line -> !line.node.equals(node) && line.entry.message().equals(entry.message()))
            .anyMatch(line -> Math.abs(line.entry.millis() - entry.millis()) < SIGHTING_MILLIS)) {
      return;
    }
    Section bulk = entry.fields().containsKey(OF_OPERATOR) ? bulkOfOperators : bulkOfOthers;
    Section section = entry.kind().equals(BULK_OPERATION) ? bulk : events;
    section.add(new Line(++last, node, entry));
  }

  /// The entries with higher numbers, in the order of their times.
  List<Line> after(long id) {
    return Stream.of(events, bulkOfOperators, bulkOfOthers)
        .flatMap(section -> section.lines.stream())
        .map(Kept::line)
        .filter(line -> line.id() > id)
        .sorted(
            Comparator.<Line>comparingLong(line -> line.entry().millis())
                .thenComparingLong(Line::id))
        .toList();
  }

  long last() {
    return last;
  }

  private record Kept(Line line, List<String> traits) {}

  private static final class Section {
    private final List<Kept> lines = new ArrayList<>();

    /// How many lines have each trait.
    private final Map<String, Integer> counts = new HashMap<>();

    private final int most;

    Section(int most) {
      this.most = most;
    }

    void add(Line line) {
      lines.add(new Kept(line, traitsOf(line.entry())));
      lines.getLast().traits.forEach(trait -> counts.merge(trait, 1, Integer::sum));
      if (lines.size() > most) {
        List<Integer> likeness = lines.stream().map(this::likenessOf).toList();
        Kept dropped = lines.remove(likeness.indexOf(Collections.max(likeness)));
        dropped.traits.forEach(
            trait -> counts.compute(trait, (_, count) -> count == 1 ? null : count - 1));
      }
    }

    private int likenessOf(Kept kept) {
      return kept.traits.stream().mapToInt(counts::get).sum();
    }

    private static List<String> traitsOf(TimelineEntry entry) {
      Map<String, String> fields = entry.fields();
      if (!entry.kind().equals(BULK_OPERATION)) {
        return List.of(entry.kind());
      }
      return List.of(
          "by " + fields.get("by"),
          "at " + fields.get("address"),
          "in " + fields.getOrDefault("prefix", "").split("[/:]", 2)[0]);
    }
  }
}
