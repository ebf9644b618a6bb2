package io.trefoil.runtime.report;

import io.trefoil.core.model.OperationKind;
import io.trefoil.core.model.report.IntervalCounts;
import io.trefoil.core.operation.Outcome;
import io.trefoil.runtime.view.StatsView;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/// Counts the operations of the last five minutes by interval. The histograms of all nodes have the
/// same buckets, so their sum gives the percentiles of the cluster.
final class OperationHistory {

  private static final double BUCKETS_PER_DOUBLING = 8;
  private static final double SECONDS = IntervalCounts.MILLIS / 1e3;

  /// A ring, with one more place for the interval that has not ended.
  private final Sum[] sums = new Sum[IntervalCounts.KEPT + 1];

  private static final class Sum {
    final long interval;
    final long[] latencies = new long[IntervalCounts.BUCKETS];
    long reads;
    long writes;
    long failures;

    Sum(long interval) {
      this.interval = interval;
    }
  }

  /// Counts an operation of a client. "Not found" and a refusal are answers, not failures.
  void count(long interval, OperationKind kind, Outcome outcome, long nanos) {
    if (kind == OperationKind.INSPECT || kind == OperationKind.REPAIR) {
      return;
    }
    Sum sum = open(interval);
    sum.reads += kind == OperationKind.READ ? 1 : 0;
    sum.writes += kind == OperationKind.READ ? 0 : 1;
    sum.failures +=
        outcome instanceof Outcome.NotDone || outcome instanceof Outcome.Unknown ? 1 : 0;
    long bucket = Math.round(BUCKETS_PER_DOUBLING * Math.log(nanos / 1e3) / Math.log(2));
    sum.latencies[Math.clamp(bucket, 0, IntervalCounts.BUCKETS - 1)]++;
  }

  /// Adds what a node has counted.
  void add(IntervalCounts counts) {
    Sum sum = open(counts.interval());
    sum.reads += counts.reads();
    sum.writes += counts.writes();
    sum.failures += counts.failures();
    for (int i = 0; i < counts.latencies().size(); i++) {
      sum.latencies[i] += counts.latencies().get(i);
    }
  }

  /// The intervals with operations, from one and before another.
  List<IntervalCounts> counts(long from, long until) {
    return LongStream.range(from, until)
        .limit(IntervalCounts.KEPT)
        .mapToObj(this::find)
        .flatMap(Optional::stream)
        .map(OperationHistory::countsOf)
        .toList();
  }

  /// Rates and percentiles of an interval.
  StatsView.Sample sample(long interval) {
    long end = (interval + 1) * IntervalCounts.MILLIS;
    return find(interval)
        .map(
            sum ->
                new StatsView.Sample(
                    end,
                    sum.reads / SECONDS,
                    sum.writes / SECONDS,
                    sum.failures / SECONDS,
                    percentileMillis(sum, 50),
                    percentileMillis(sum, 99)))
        .orElseGet(() -> new StatsView.Sample(end, 0, 0, 0, null, null));
  }

  private Sum open(long interval) {
    int place = Math.floorMod(interval, sums.length);
    if (sums[place] == null || sums[place].interval != interval) {
      sums[place] = new Sum(interval);
    }
    return sums[place];
  }

  private Optional<Sum> find(long interval) {
    return Optional.ofNullable(sums[Math.floorMod(interval, sums.length)])
        .filter(sum -> sum.interval == interval);
  }

  private static IntervalCounts countsOf(Sum sum) {
    List<Integer> latencies = Arrays.stream(sum.latencies).mapToObj(count -> (int) count).toList();
    return new IntervalCounts(
        sum.interval, (int) sum.reads, (int) sum.writes, (int) sum.failures, latencies);
  }

  private static double percentileMillis(Sum sum, int percent) {
    long rank = Math.ceilDiv((sum.reads + sum.writes) * percent, 100);
    int bucket = 0;
    while (bucket < IntervalCounts.BUCKETS - 1 && rank > sum.latencies[bucket]) {
      rank -= sum.latencies[bucket++];
    }
    return Math.round(Math.pow(2, bucket / BUCKETS_PER_DOUBLING)) / 1e3;
  }
}
