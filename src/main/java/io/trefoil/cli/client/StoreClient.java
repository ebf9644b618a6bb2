package io.trefoil.cli.client;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpClient.Redirect;
import java.net.http.HttpClient.Version;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;

/// An HTTP/1.1 client for the store, safe for many threads. Any node can answer any request. A
/// request is sent to the next node only if the last one did nothing, and at most once to each
/// node. Only a connection to the last node that timed out is tried a second time.
public final class StoreClient implements AutoCloseable {

  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);

  private final HttpClient http;
  private final List<URI> endpoints;
  private final Duration timeout;
  private final List<String> headers;

  /// A client without headers of its own.
  public StoreClient(List<URI> endpoints, Duration timeout) {
    this(endpoints, timeout, List.of());
  }

  /// A client. It opens connections when they are needed, and reuses them.
  ///
  /// @param endpoints the nodes to ask, in this order; at least one
  /// @param timeout how long to wait for one answer; should be longer than the node's own timeout
  /// @param headers names and values, alternating, that are sent with each request
  public StoreClient(List<URI> endpoints, Duration timeout, List<String> headers) {
    this.headers = List.copyOf(headers);
    this.endpoints = List.copyOf(endpoints);
    this.timeout = timeout;
    this.http =
        HttpClient.newBuilder()
            .version(Version.HTTP_1_1)
            .followRedirects(Redirect.NEVER)
            .connectTimeout(CONNECT_TIMEOUT)
            .build();
  }

  /// The nodes, in the order given.
  public List<URI> endpoints() {
    return endpoints;
  }

  /// Sends a request to one node after the other, until one answers or may have done something.
  ///
  /// @return the last node's answer
  /// @throws InterruptedException if this thread is told to stop
  public Answer send(HttpCall call) throws InterruptedException {
    Answer answer = send(endpoints.getFirst(), call);
    for (URI next : endpoints.subList(1, endpoints.size())) {
      if (!(answer instanceof Answer.Failed(RequestProblem problem))
          || !problem.isWorthRepeating()) {
        return answer;
      }
      answer = send(next, call);
    }
    // The time for a connection also ends if this process stalls. Nothing was sent then.
    return answer instanceof Answer.Failed(RequestProblem problem)
            && ProblemReader.isConnectTimeout(problem)
        ? send(endpoints.getLast(), call)
        : answer;
  }

  /// Asks one node once.
  ///
  /// @throws InterruptedException if this thread is told to stop
  public Answer send(URI endpoint, HttpCall call) throws InterruptedException {
    try {
      HttpResponse<byte[]> response =
          http.send(call.withAll(headers).to(endpoint, timeout), BodyHandlers.ofByteArray());
      return response.statusCode() / 100 == 2 && ProblemReader.isFromNode(response)
          ? new Answer.Done(
              endpoint, response.statusCode(), response.headers(), response.body(), call.isRead())
          : new Answer.Failed(ProblemReader.of(endpoint, call, response));
    } catch (IOException e) {
      return new Answer.Failed(ProblemReader.of(endpoint, call, e));
    }
  }

  /// Cancels open requests and closes all connections.
  @Override
  public void close() {
    http.shutdownNow();
    http.close();
  }
}
