package io.trefoil.service;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Metrics;
import io.trefoil.runtime.observe.LogLimit;
import java.time.Duration;
import org.jboss.logging.Logger;

/// Reports the refusals that one limit causes: each in the metric `trefoil.refusals`, and at most
/// one every ten seconds in the log.
final class Refusals {

  private static final Logger LOG = Logger.getLogger(Refusals.class);

  private final String limit;
  private final Counter counter;
  private final LogLimit lines = new LogLimit(Duration.ofSeconds(10));

  Refusals(String limit) {
    this.limit = limit;
    this.counter = counter(limit);
  }

  /// Uses the global registry, because Netty makes the budget of connections without injection.
  static Counter counter(String reason) {
    return Counter.builder("trefoil.refusals")
        .description("Requests that were refused or cut off because of rights or limits")
        .tag("reason", reason)
        .register(Metrics.globalRegistry);
  }

  void count(String client) {
    counter.increment();
    lines
        .next()
        .ifPresent(
            leftOut ->
                LOG.warnf(
                    "Client %s is refused or cut off at the limit '%s'"
                        + " (%d more since the last such line)",
                    AccessLog.printable(client), limit, leftOut));
  }
}
