package io.trefoil.api.kv;

import io.quarkus.vertx.http.runtime.filters.Filters;
import io.quarkus.vertx.http.runtime.security.SecurityHandlerPriorities;
import io.trefoil.api.access.ClientLimit;
import io.trefoil.api.http.ProblemAnswers;
import io.trefoil.api.problem.Problem;
import io.trefoil.api.problem.ProblemKind;
import io.trefoil.runtime.settings.TrefoilSettings;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/// Slows down a client that asks for keys faster than `trefoil.limits.operations-per-second`
/// allows. Its requests wait before their bodies are read, so they hold none of the memory that all
/// clients share.
@Singleton
public class RateLimit {

  /// After the framework has authorized the request, and before keys are listed.
  private static final int PRIORITY = SecurityHandlerPriorities.AUTHORIZATION - 1;

  /// A request that would wait longer is refused.
  private static final Duration PATIENCE = Duration.ofSeconds(1);

  /// The name under which a request's context holds for how many milliseconds it has waited.
  private static final String WAITED = "trefoil.waited";

  private final Optional<ClientRates> rates;

  /// The limit of this node, if it has one.
  @Inject
  RateLimit(TrefoilSettings settings) {
    rates = settings.limits().operationsPerSecond().stream().mapToObj(ClientRates::new).findAny();
  }

  void register(@Observes Filters filters) {
    rates.ifPresent(known -> filters.register(http -> handle(http, known), PRIORITY));
  }

  private static void handle(RoutingContext http, ClientRates rates) {
    if (!http.normalizedPath().startsWith(KeyValueRoute.ROOT)) {
      http.next();
      return;
    }
    long askedNanos = System.nanoTime();
    Optional<Duration> wait = rates.reserve(ClientLimit.clientOf(http), PATIENCE, askedNanos);
    if (wait.isEmpty()) {
      after(refusalDelay(), http, () -> refuse(http));
    } else {
      after(wait.get(), http, () -> http.put(WAITED, millisSince(askedNanos)).next());
    }
  }

  /// A refusal is delayed, too, so that the client does not ask again at once. The delay is random.
  /// Otherwise all connections of the client would ask again at the same moment every second, and
  /// delay other clients.
  private static Duration refusalDelay() {
    long millis = PATIENCE.toMillis();
    return Duration.ofMillis(millis / 2 + ThreadLocalRandom.current().nextLong(millis));
  }

  private static long millisSince(long nanos) {
    return Duration.ofNanos(System.nanoTime() - nanos).toMillis();
  }

  /// Goes on with a request later, unless its client has left by then.
  private static void after(Duration time, RoutingContext http, Runnable next) {
    if (time.toMillis() == 0) {
      next.run();
    } else if (!http.response().closed()) {
      long timer = http.vertx().setTimer(time.toMillis(), _ -> next.run());
      http.addEndHandler(_ -> http.vertx().cancelTimer(timer));
    }
  }

  private static void refuse(RoutingContext http) {
    ProblemAnswers.refuse(
        http.response(),
        Problem.of(
            ProblemKind.OVERLOADED,
            "This client asks too fast (trefoil.limits.operations-per-second). Nothing was done."));
  }

  /// Counts the operations of a batch beyond its first. They delay the client's later requests.
  void countBatch(RoutingContext http, int operations) {
    rates.ifPresent(
        known -> known.count(ClientLimit.clientOf(http), operations - 1, System.nanoTime()));
  }

  /// How much of its timeout a request has used by waiting here.
  static long waitedMillis(RoutingContext http) {
    return http.get(WAITED, 0L);
  }
}
