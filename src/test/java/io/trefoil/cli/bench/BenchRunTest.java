package io.trefoil.cli.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.cli.FakeStore;
import io.trefoil.cli.bench.BenchPlan.Load;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BenchRunTest {

  /// The clock jumps at each reading, as if the process stood still between any two of them.
  @ParameterizedTest
  @CsvSource({"50, 30", "50, 300", "50, 3000", "3, 30"})
  void everyRequestThatWasDueIsCounted(int perSecond, long stallMillis) throws IOException {
    var nanos = new AtomicLong();
    long stallNanos = Duration.ofMillis(stallMillis).toNanos();
    try (FakeStore store = new FakeStore()) {
      var load = new Load.Open(4, perSecond, Duration.ZERO, Duration.ofSeconds(1));

      BenchResult result = BenchRun.of(plan(store, load), () -> nanos.addAndGet(stallNanos));

      assertEquals(perSecond, result.operations());
      assertTrue(result.perSecond() <= perSecond, "the whole second counts");
    }
  }

  @Test
  void aStallAtTheStartLeavesSomethingToMeasure() throws IOException {
    var nanos = new AtomicLong();
    Duration second = Duration.ofSeconds(1);
    try (FakeStore store = new FakeStore()) {
      BenchPlan plan = plan(store, new Load.Closed(4, Duration.ZERO, second));

      assertEquals(1, BenchRun.of(plan, () -> nanos.addAndGet(second.toNanos())).operations());
    }
  }

  private static BenchPlan plan(FakeStore store, Load load) {
    List<URI> endpoints = List.of(URI.create(store.endpoint()));
    Duration timeout = Duration.ofMinutes(5);
    return new BenchPlan(endpoints, List.of(), Optional.empty(), timeout, 50, 10, 1, load);
  }
}
