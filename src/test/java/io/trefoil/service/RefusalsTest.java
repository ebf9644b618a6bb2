package io.trefoil.service;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.trefoil.runtime.observe.NodeMetrics;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RefusalsTest {

  @ParameterizedTest
  @CsvSource({"uploads, 1", "computations, 1", "operations-per-second, 0", "scrapes-per-second, 0"})
  void everyLimitButARateCountsAsOverload(String limit, int overloaded) {
    var meters = new SimpleMeterRegistry();
    new Refusals(limit, meters).count("ann");
    assertEquals(overloaded, NodeMetrics.overloaded(meters).count());
  }
}
