package io.trefoil.quarkus.runtime;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.trefoil.client.RequestObserver;
import io.trefoil.client.RequestProblem;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Optional;

/** Records the client's requests in the Micrometer timer {@code trefoil.client.requests}. */
@Singleton
public class TrefoilMetrics implements RequestObserver {
  private final Meter.MeterProvider<Timer> requests;

  TrefoilMetrics(MeterRegistry registry) {
    requests =
        Timer.builder("trefoil.client.requests")
            .description("Requests to Trefoil, each including its retries")
            .withRegistry(registry);
  }

  @Override
  public void onAnswer(boolean isRead, Optional<RequestProblem> problem, Duration time) {
    String outcome = problem.map(failed -> failed.outcome().word()).orElse("done");
    requests.withTags("kind", isRead ? "read" : "write", "outcome", outcome).record(time);
  }
}
