package io.trefoil.runtime.report;

import io.trefoil.core.model.report.TimelineEntry;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;

/// The latest entries, numbered in the order of their arrival.
final class Timeline {

  /// An entry with its number, and the name of the node that recorded it.
  record Line(long id, String node, TimelineEntry entry) {}

  private final Deque<Line> lines = new ArrayDeque<>();
  private final int most;
  private long last;

  /// @param last the number before that of the first entry
  Timeline(int most, long last) {
    this.most = most;
    this.last = last;
  }

  void add(String node, TimelineEntry entry) {
    lines.add(new Line(++last, node, entry));
    if (lines.size() > most) {
      lines.remove();
    }
  }

  /// The entries with higher numbers, in the order of their times.
  List<Line> after(long id) {
    return lines.stream()
        .filter(line -> line.id() > id)
        .sorted(Comparator.comparingLong(line -> line.entry().millis()))
        .toList();
  }

  long last() {
    return last;
  }
}
