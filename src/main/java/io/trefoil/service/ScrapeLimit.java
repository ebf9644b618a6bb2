package io.trefoil.service;

import io.smallrye.mutiny.Uni;
import io.vertx.core.Vertx;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.OptionalInt;

/// Limits how often one address may read the metrics. Reading them needs no token, and takes
/// milliseconds on the worker threads that also answer health probes. Without a limit, anybody
/// could make the probes fail.
@Singleton
public final class ScrapeLimit {

  private static final int PER_SECOND = 20;

  private final RateLimit rates;

  @Inject
  ScrapeLimit(Vertx vertx) {
    this.rates =
        new RateLimit(
            vertx,
            OptionalInt.of(PER_SECOND),
            "scrapes-per-second",
            "metrics can be read %d times a second".formatted(PER_SECOND));
  }

  /// Completes when a [ClientNetwork] may read the metrics, or fails with a `ProblemException` if
  /// it asks too often.
  public Uni<Void> admit(String network) {
    return rates.await(network, 1, _ -> Uni.createFrom().voidItem());
  }
}
