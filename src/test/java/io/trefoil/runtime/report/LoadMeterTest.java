package io.trefoil.runtime.report;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.trefoil.core.model.ChangeResult;
import io.trefoil.core.model.report.NodeLoad;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Outcome.Reason;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LoadMeterTest {

  private static final long SECOND = 1_000_000_000;

  private final Counter refused = new SimpleMeterRegistry().counter("refused");
  private long nanos;
  private long cpuNanos = 77 * SECOND;
  private final LoadMeter meter =
      new LoadMeter(refused, () -> cpuNanos, new ProcessUsage(Path.of("/")), 512);

  @Test
  void aClientsOwnErrorsAreServedAndARefusalCountsOnce() {
    meter.count(new Outcome.Found(Optional.empty()));
    meter.count(new Outcome.Refused(Optional.empty()));
    meter.count(new Outcome.Invalid(ChangeResult.Cause.NOT_A_NUMBER));
    meter.count(new Outcome.NotDone(new Reason.TimedOut()));
    meter.count(new Outcome.Unknown(new Reason.Overloaded()));
    meter.count(new Outcome.NotDone(new Reason.Overloaded()));
    refused.increment();
    assertEquals(List.of(3, 1, 2), countsAfter(1));
  }

  @Test
  void whatHappenedIsForgottenAfterSevenSeconds() {
    countsAfter(60);
    refused.increment(9);
    meter.count(new Outcome.Unknown(new Reason.TimedOut()));
    assertEquals(List.of(0, 9, 1), countsAfter(6));
    assertEquals(List.of(0, 0, 0), countsAfter(1));
  }

  @Test
  void cpuUseIsTheAverageOfTheWindowAlsoAfterAPause() {
    cpuNanos += 2 * SECOND;
    nanos += 20 * SECOND;
    meter.sample(nanos);
    NodeLoad load = meter.load(nanos);
    assertEquals(List.of(20_000, 100), List.of(load.millis(), load.cpuMillicores()));
    assertEquals(512, load.memoryLimitBytes());
  }

  private List<Integer> countsAfter(int seconds) {
    for (int i = 0; i < seconds; i++) {
      nanos += SECOND;
      meter.sample(nanos);
    }
    NodeLoad load = meter.load(nanos);
    return List.of(load.served(), load.refused(), load.failed());
  }
}
