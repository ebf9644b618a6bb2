package io.trefoil.cli.batch;

import io.trefoil.cli.client.Answer;
import io.trefoil.cli.client.HttpCall;
import io.trefoil.cli.client.OutcomeKind;
import io.trefoil.cli.client.RequestProblem;
import io.trefoil.cli.client.StoreClient;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/// Repeats a request until it is done or refused, or until the time of its [RetryPolicy] is over.
/// Requests start at different nodes, which spreads the load.
public final class RetryingClient {

  private final StoreClient client;
  private final RetryPolicy retryPolicy;

  /// Whether the last request gave up without reaching any node. The next request then asks each
  /// node only once.
  private volatile boolean areNodesLost;

  /// Sends requests with a client.
  public RetryingClient(StoreClient client, RetryPolicy retryPolicy) {
    this.client = client;
    this.retryPolicy = retryPolicy;
  }

  /// The final result of a request.
  ///
  /// @param repetitions how often it was repeated
  public record Result(Answer answer, int repetitions) {}

  /// One attempt to do something.
  interface Attempt {

    /// Asks one node.
    Answer at(URI endpoint) throws InterruptedException;
  }

  /// Sends a request, and repeats it if necessary.
  ///
  /// @param start the index of the first node, modulo the number of nodes
  public Result send(HttpCall call, long start) throws InterruptedException {
    return repeat(endpoint -> client.send(endpoint, call), start);
  }

  /// Repeats an attempt until it succeeds, cannot succeed, or the time is over. If the outcome of
  /// an attempt was unknown, it stays so when nothing is done later.
  Result repeat(Attempt attempted, long start) throws InterruptedException {
    List<URI> endpoints = client.endpoints();
    long patience = areNodesLost ? 0 : retryPolicy.limit().toNanos();
    long begun = System.nanoTime();
    Optional<Answer> unknown = Optional.empty();
    for (int attempt = 0; ; attempt++) {
      URI endpoint = endpoints.get((int) ((start + attempt) % endpoints.size()));
      Answer answer = attempted.at(endpoint);
      unknown = isFailure(answer, OutcomeKind.UNKNOWN) ? Optional.of(answer) : unknown;
      boolean roundOver = (attempt + 1) % endpoints.size() == 0;
      long waited = System.nanoTime() - begun;
      if (!(answer instanceof Answer.Failed(RequestProblem problem))
          || !mayRepeat(problem)
          || (roundOver && waited >= patience)
          || (unknown.isPresent() && waited >= retryPolicy.unknownLimit().toNanos())) {
        boolean isNone = isFailure(answer, OutcomeKind.NONE);
        areNodesLost = isNone && answer instanceof Answer.Failed(var last) && last.status() == 0;
        return new Result(isNone ? unknown.orElse(answer) : answer, attempt);
      }
      if (roundOver) {
        pause((attempt + 1) / endpoints.size() - 1, problem);
      }
    }
  }

  private static boolean isFailure(Answer answer, OutcomeKind outcome) {
    return answer instanceof Answer.Failed(RequestProblem problem) && problem.outcome() == outcome;
  }

  /// Whether a request may be sent again after this problem.
  boolean mayRepeat(RequestProblem problem) {
    return problem.isWorthRepeating()
        || (retryPolicy.unknownLimit().isPositive() && problem.outcome() == OutcomeKind.UNKNOWN);
  }

  private void pause(int round, RequestProblem problem) throws InterruptedException {
    Duration pause = retryPolicy.pause(round, problem.retryAfter(), ThreadLocalRandom.current());
    Thread.sleep(pause);
  }
}
