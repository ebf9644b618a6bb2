package io.trefoil.quarkus.runtime;

import io.trefoil.client.Trefoil;
import io.trefoil.client.TrefoilException;
import io.trefoil.client.http.Answer;
import io.trefoil.client.http.HttpCall;
import io.trefoil.client.http.Transport;
import jakarta.inject.Singleton;
import java.time.Duration;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.Readiness;

/**
 * Is up if any node is ready and accepts the application's token. It reads no key, because the
 * token may be limited to a prefix.
 */
@Readiness
@Singleton
public class TrefoilHealthCheck implements HealthCheck {
  /** Half of the timeout that Quarkus gives to the probes of Kubernetes. */
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private static final HttpCall READY =
      HttpCall.of("OPTIONS", "/", new byte[0]).repeated(HttpCall.Repeat.READ);

  private final Transport nodes;

  TrefoilHealthCheck(Trefoil store) {
    this.nodes = store.unwrap(Transport.class).withTimeout(TIMEOUT);
  }

  @Override
  public HealthCheckResponse call() {
    var response = HealthCheckResponse.named("Trefoil connection health check");
    try {
      nodes.send(READY).orElseThrow(TrefoilException::of);
      Answer.Done answer = nodes.send(HttpCall.get("/v1/whoami")).orElseThrow(TrefoilException::of);
      return response.up().withData("node", answer.header(Answer.COORDINATOR)).build();
    } catch (TrefoilException e) {
      return response.down().withData("reason", e.getMessage()).build();
    }
  }
}
