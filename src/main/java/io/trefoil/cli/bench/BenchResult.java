package io.trefoil.cli.bench;

import java.util.Optional;
import org.HdrHistogram.Histogram;

/// The result of a benchmark.
///
/// @param clients the number of simultaneous operations
/// @param reads how long each read took, in microseconds
/// @param writes how long each write took, in microseconds
/// @param failures the number of failed operations
/// @param firstFailure why the first of them failed
/// @param nanos how long the measurement took
public record BenchResult(
    int clients,
    Histogram reads,
    Histogram writes,
    long failures,
    Optional<String> firstFailure,
    long nanos) {

  private static final double NANOS_PER_SECOND = 1e9;

  /// The number of successful operations.
  public long operations() {
    return reads.getTotalCount() + writes.getTotalCount();
  }

  /// The number of successful operations per second.
  public double perSecond() {
    return operations() * NANOS_PER_SECOND / nanos;
  }
}
