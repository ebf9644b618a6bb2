package io.trefoil.quarkus.runtime;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.trefoil.client.http.Answer;
import io.trefoil.client.http.HttpCall;
import io.trefoil.client.http.RequestObserver;
import jakarta.inject.Singleton;
import java.time.Duration;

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
  public void onAnswer(HttpCall call, Answer answer, Duration time) {
    String outcome =
        answer instanceof Answer.Failed failed ? failed.problem().outcome().word() : "done";
    requests.withTags("kind", call.isRead() ? "read" : "write", "outcome", outcome).record(time);
  }
}
