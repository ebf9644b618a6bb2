package io.trefoil.api;

import io.quarkus.runtime.StartupEvent;
import io.quarkus.runtime.configuration.ConfigurationException;
import io.quarkus.vertx.http.runtime.VertxHttpConfig;
import io.trefoil.api.http.HttpDate;
import io.trefoil.api.http.ProblemAnswers;
import io.trefoil.runtime.NodeStatus;
import io.trefoil.runtime.settings.SeedDiscovery;
import io.trefoil.runtime.settings.TrefoilSettings;
import io.trefoil.service.problem.Problem;
import io.trefoil.service.problem.ProblemKind;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Router;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/// A second port for health and metrics, `trefoil.health-port`. Besides those it serves only
/// [SeedDiscovery], and always plain HTTP: probes and Prometheus need no certificate where clients
/// use TLS.
@Singleton
public class HealthPort {

  /// Also excludes paths that only look like these until the router normalises them.
  static final Pattern SERVED = Pattern.compile("/q/(metrics|health(/[a-z]+)?)");

  private final Router router;
  private final NodeStatus status;

  /// A port for what this router serves.
  @Inject
  HealthPort(Router router, NodeStatus status) {
    this.status = status;
    this.router = router;
  }

  void start(
      @Observes StartupEvent event, Vertx vertx, TrefoilSettings settings, VertxHttpConfig http) {
    HttpServerOptions options = options(http.idleTimeout()).setHost(http.host());
    settings.healthPort().ifPresent(port -> listen(vertx, options.setPort(port)));
  }

  /// HTTP/1 only, as in [ServerOptions]: the limits for slow and large headers are those of HTTP/1.
  ///
  /// @param idle connections without use are closed after this time, as on the port for clients
  static HttpServerOptions options(Duration idle) {
    return new HttpServerOptions()
        .setHttp2ClearTextEnabled(false)
        .setIdleTimeoutUnit(TimeUnit.MILLISECONDS)
        .setIdleTimeout((int) idle.toMillis());
  }

  private void listen(Vertx vertx, HttpServerOptions options) {
    try {
      vertx
          .createHttpServer(options)
          .requestHandler(this::answer)
          .listen()
          .toCompletionStage()
          .toCompletableFuture()
          .join();
    } catch (CompletionException failure) {
      throw new ConfigurationException(
          "trefoil.health-port: the node cannot listen at %s:%d: %s"
              .formatted(options.getHost(), options.getPort(), failure.getCause().getMessage()));
    }
  }

  private void answer(HttpServerRequest request) {
    if (SERVED.matcher(request.path()).matches()) {
      router.handle(request);
    } else if (request.path().equals(SeedDiscovery.PATH) && status.isBound()) {
      request
          .response()
          .putHeader(HttpHeaders.CONTENT_TYPE, "text/plain; charset=utf-8")
          .end(status.name() + " " + status.host());
    } else {
      request.response().putHeader(HttpHeaders.DATE, HttpDate.now());
      ProblemAnswers.refuse(
          request.response(),
          Problem.of(ProblemKind.NO_SUCH_PATH, "This port serves only health and metrics."));
    }
  }
}
