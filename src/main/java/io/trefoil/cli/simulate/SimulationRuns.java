package io.trefoil.cli.simulate;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.trefoil.runtime.settings.ProgramName;
import io.trefoil.simulation.Report;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Sums up the results of several runs. They can be added in any order and by many threads.
final class SimulationRuns {

  private static final double NANOS_PER_SECOND = 1e9;

  @GuardedBy("this")
  private final List<Report> violated = new ArrayList<>();

  private final long begun = System.nanoTime();

  @GuardedBy("this")
  private Report last;

  @GuardedBy("this")
  private long runs;

  @GuardedBy("this")
  private long events;

  @GuardedBy("this")
  private long packets;

  @GuardedBy("this")
  private long histories;

  @GuardedBy("this")
  private int beyondHelp;

  @GuardedBy("this")
  private Duration virtualTime = Duration.ZERO;

  /// Adds a run.
  synchronized void add(Report report) {
    last = report;
    runs++;
    events += report.events();
    packets += report.packets();
    histories += report.histories();
    beyondHelp += report.isUnrecoverable() ? 1 : 0;
    virtualTime = virtualTime.plus(report.virtualTime());
    if (!report.isClean()) {
      violated.add(report);
      violated.sort(Comparator.comparingLong(each -> each.settings().seed()));
    }
  }

  /// Whether no run had a violation.
  synchronized boolean isClean() {
    return violated.isEmpty();
  }

  /// The number of runs with a violation.
  synchronized int violated() {
    return violated.size();
  }

  /// The run that ended last.
  synchronized Report last() {
    return last;
  }

  /// The summary as text.
  synchronized List<String> lines() {
    List<String> lines = new ArrayList<>();
    lines.add(
        ("%,d runs, %,d violated: %,d events, %,d packets, %,d histories,"
                + " %,d s of virtual time in %.1f s")
            .formatted(
                runs,
                violated.size(),
                events,
                packets,
                histories,
                virtualTime.toSeconds(),
                seconds()));
    if (beyondHelp > 0) {
      lines.add(
          "%,d runs lost more disks than the store can survive, so they did not have to recover"
              .formatted(beyondHelp));
    }
    if (!isClean()) {
      lines.add("the first violated run:");
      lines.addAll(ProgramName.in(violated.getFirst().summary()).lines().toList());
      lines.add("violated seeds: " + String.join(" ", seeds()));
    }
    return lines;
  }

  /// The summary as JSON.
  synchronized ObjectNode json() {
    ObjectNode json =
        JsonNodeFactory.instance
            .objectNode()
            .put("runs", runs)
            .put("violated", violated.size())
            .put("events", events)
            .put("packets", packets)
            .put("histories", histories)
            .put("beyondHelp", beyondHelp)
            .put("virtualSeconds", virtualTime.toSeconds())
            .put("seconds", seconds());
    if (runs == 1) {
      json.put("trace", "%016x".formatted(last.traceHash()));
    }
    for (Report report : violated) {
      json.withArray("violations")
          .addObject()
          .put("seed", report.settings().seed())
          .put("what", report.violations().getFirst().toString())
          .put("command", report.settings().command());
    }
    return json;
  }

  @GuardedBy("this")
  private List<String> seeds() {
    return violated.stream()
        .map(report -> Long.toString(report.settings().seed()))
        .distinct()
        .toList();
  }

  private double seconds() {
    return (System.nanoTime() - begun) / NANOS_PER_SECOND;
  }
}
