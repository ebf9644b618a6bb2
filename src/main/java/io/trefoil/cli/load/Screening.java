package io.trefoil.cli.load;

import io.trefoil.cli.client.LockKeys;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Keeps the records from a step that cannot be loaded as they are, and reports them.
///
/// @param isLossy whether a record may lose fields
/// @param report counts what the records have lost
record Screening(RecordStep step, boolean isLossy, LoadReport report) implements RecordStep {

  @Override
  public List<RecordResult> apply(List<RecordLine.Entry> entries) throws InterruptedException {
    List<RecordResult> results = new ArrayList<>();
    Map<Long, RecordLine.Entry> passed = new LinkedHashMap<>();
    for (RecordLine.Entry entry : entries) {
      objection(entry).ifPresentOrElse(results::add, () -> passed.put(entry.number(), entry));
    }
    if (!passed.isEmpty()) {
      results.addAll(step.apply(List.copyOf(passed.values())));
    }
    results.stream()
        .filter(result -> result.outcome() == RecordOutcome.DONE)
        .forEach(result -> report.note(passed.get(result.line())));
    results.sort(Comparator.comparingLong(RecordResult::line));
    return results;
  }

  private Optional<RecordResult> objection(RecordLine.Entry entry) {
    if (!isLossy && !entry.lost().isEmpty()) {
      String fields = String.join("' and '", entry.lost());
      return result(
          entry,
          RecordOutcome.REFUSED,
          "its '" + fields + "' cannot be carried over; --lossy loads the record without");
    }
    if (entry.expires().filter(Instant.now()::isAfter).isPresent()) {
      return result(entry, RecordOutcome.SKIPPED, "it has expired");
    }
    if (LockKeys.isLock(entry.key(), entry.expires().map(Instant::toEpochMilli).orElse(0L))) {
      return result(entry, RecordOutcome.SKIPPED, "it is a lock, which only its holder may write");
    }
    return Optional.empty();
  }

  private static Optional<RecordResult> result(
      RecordLine.Entry entry, RecordOutcome outcome, String reason) {
    return Optional.of(new RecordResult(entry.number(), entry.key().text(), outcome, reason, 0, 0));
  }
}
