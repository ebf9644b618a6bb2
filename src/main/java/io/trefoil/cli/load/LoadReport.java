package io.trefoil.cli.load;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.trefoil.cli.console.ExitCode;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/// Counts the results of one pass over records, and keeps a few examples of those that failed. The
/// time is measured from its creation. Safe for many threads.
public final class LoadReport {

  /// How many examples are kept of each outcome.
  public static final int EXAMPLES = 5;

  private static final long MAX_MICROS = TimeUnit.HOURS.toMicros(1);
  private static final double MICROS_PER_MILLI = 1000;
  private static final double NANOS_PER_SECOND = 1e9;

  @GuardedBy("this")
  private final Map<RecordOutcome, Long> counts = new EnumMap<>(RecordOutcome.class);

  @GuardedBy("this")
  private final Map<RecordOutcome, List<String>> examples = new EnumMap<>(RecordOutcome.class);

  @GuardedBy("this")
  private final Map<String, Long> lost = new TreeMap<>();

  @GuardedBy("this")
  private final Histogram micros = new Histogram(MAX_MICROS, 3);

  private final long started = System.nanoTime();

  @GuardedBy("this")
  private long nanos;

  @GuardedBy("this")
  private long repetitions;

  @GuardedBy("this")
  private long empty;

  @GuardedBy("this")
  private long replaced;

  @GuardedBy("this")
  private final List<String> replacedExamples = new ArrayList<>();

  /// Counts one result.
  synchronized void add(RecordResult result) {
    counts.merge(result.outcome(), 1L, Long::sum);
    repetitions += result.repetitions();
    if (result.outcome() == RecordOutcome.DONE && result.line() instanceof RecordLine.Entry entry) {
      micros.recordValue(Math.min(result.micros(), MAX_MICROS));
      entry.lost().forEach(field -> lost.merge(field, 1L, Long::sum));
      empty += entry.value().length == 0 ? 1 : 0;
      if (result.reason().equals(RecordSteps.REPLACED) && replaced++ < EXAMPLES) {
        replacedExamples.add(result.example());
      }
      return;
    }
    List<String> kept = examples.computeIfAbsent(result.outcome(), _ -> new ArrayList<>());
    if (kept.size() < EXAMPLES) {
      kept.add(result.example());
    }
  }

  /// Whether the report names a result that it has counted.
  synchronized boolean names(RecordResult result) {
    return examples.getOrDefault(result.outcome(), List.of()).contains(result.example());
  }

  /// Ends the measurement of the time.
  synchronized void finish() {
    nanos = System.nanoTime() - started;
  }

  /// How many records had this outcome.
  public synchronized long count(RecordOutcome outcome) {
    return counts.getOrDefault(outcome, 0L);
  }

  /// The exit code for the worst outcome.
  public synchronized ExitCode exitCode() {
    ExitCode worst = ExitCode.OK;
    for (RecordOutcome outcome : counts.keySet()) {
      worst = outcome.exitCode();
    }
    return worst;
  }

  /// Whether the source was read to its end, and the cluster has answered for each record.
  synchronized boolean isWhole() {
    return counts.keySet().stream().allMatch(each -> each.compareTo(RecordOutcome.STOPPED) < 0);
  }

  /// How many records had an outcome that makes the command fail.
  synchronized long failures() {
    return counts.keySet().stream()
        .filter(outcome -> outcome.exitCode() != ExitCode.OK)
        .mapToLong(this::count)
        .sum();
  }

  /// A short text for the progress bar.
  synchronized String progress() {
    long done = count(RecordOutcome.DONE) + count(RecordOutcome.KEPT);
    return String.format("%,d records, %,.0f/s", done, done / seconds());
  }

  /// The report as text.
  ///
  /// @param participle what was done with a successful record, such as `written`
  synchronized List<String> lines(String participle) {
    List<String> lines = new ArrayList<>();
    lines.add(
        String.format(
            "%,d records %s in %.1f s: %,.0f/s, p50 %.1f ms, p99 %.1f ms, longest %.1f ms",
            count(RecordOutcome.DONE),
            participle,
            seconds(),
            count(RecordOutcome.DONE) / seconds(),
            millis(micros.getValueAtPercentile(50)),
            millis(micros.getValueAtPercentile(99)),
            millis(micros.getMaxValue())));
    if (repetitions > 0) {
      lines.add(String.format("%,d retries of records", repetitions));
    }
    lost.forEach(
        (field, records) -> lines.add("%,d records lost their '%s'".formatted(records, field)));
    if (replaced > 0) {
      addExamples(lines, "replaced", replaced, replacedExamples);
    }
    examples.forEach(
        (outcome, kept) -> {
          if (outcome == RecordOutcome.STOPPED) {
            lines.add("stopped early; " + kept.getFirst());
          } else {
            addExamples(lines, outcome.word(), count(outcome), kept);
          }
        });
    return lines;
  }

  /// The report as JSON.
  ///
  /// @param participle the name for the count of successful records, such as `written`
  synchronized ObjectNode json(String participle) {
    ObjectNode json =
        JsonNodeFactory.instance
            .objectNode()
            .put("seconds", seconds())
            .put("recordsPerSecond", count(RecordOutcome.DONE) / seconds())
            .put("p50Ms", millis(micros.getValueAtPercentile(50)))
            .put("p99Ms", millis(micros.getValueAtPercentile(99)))
            .put("maxMs", millis(micros.getMaxValue()))
            .put("repetitions", repetitions)
            .put("empty", empty)
            .put("replaced", replaced);
    for (RecordOutcome outcome : RecordOutcome.values()) {
      json.put(outcome == RecordOutcome.DONE ? participle : outcome.word(), count(outcome));
    }
    lost.forEach(json.putObject("lost")::put);
    ObjectNode allExamples = json.putObject("examples");
    examples.forEach((outcome, kept) -> kept.forEach(allExamples.withArray(outcome.word())::add));
    replacedExamples.forEach(example -> allExamples.withArray("replaced").add(example));
    return json;
  }

  static void addExamples(List<String> lines, String word, long count, List<String> kept) {
    lines.add(String.format("%,d %s:", count, word));
    kept.forEach(example -> lines.add("  " + example));
    if (count > kept.size()) {
      lines.add(String.format("  and %,d more", count - kept.size()));
    }
  }

  @GuardedBy("this")
  private double seconds() {
    long elapsed = nanos == 0 ? System.nanoTime() - started : nanos;
    return Math.max(elapsed, 1) / NANOS_PER_SECOND;
  }

  private static double millis(long micros) {
    return micros / MICROS_PER_MILLI;
  }
}
