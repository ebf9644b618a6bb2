package io.trefoil.service;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Metrics;
import io.trefoil.runtime.observe.LogLimit;
import io.trefoil.runtime.observe.NodeMetrics;
import java.time.Duration;
import java.util.Set;
import org.jboss.logging.Logger;

/// Reports the refusals that one limit causes: each in the metric `trefoil.refusals`, and at most
/// one every ten seconds in the log.
///
/// Unless the limit is a rate, a refusal also counts as overload, in the metric
/// `trefoil.overloaded` and so in the summary of the cluster.
final class Refusals {

  private static final Logger LOG = Logger.getLogger(Refusals.class);

  /// A client that meets one of these limits asks faster than it may, however idle the node is.
  private static final Set<String> RATES =
      Set.of("operations-per-second", "scrapes-per-second", "bulk-operations-per-second");

  private final Counter overloaded;
  private final String limit;
  private final Counter counter;
  private final LogLimit lines = new LogLimit(Duration.ofSeconds(10));

  Refusals(String limit) {
    this(limit, Metrics.globalRegistry);
  }

  /// @param meters takes the count of overload
  Refusals(String limit, MeterRegistry meters) {
    this.overloaded = NodeMetrics.overloaded(meters);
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
    if (!RATES.contains(limit)) {
      overloaded.increment();
    }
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
