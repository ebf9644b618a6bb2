package io.trefoil.cli.bench;

import io.trefoil.cli.client.ClientTls;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The parameters of a benchmark.
///
/// @param endpoints the nodes; clients are spread over them
/// @param headers names and values, alternating, for every request
/// @param tls what is set for https
/// @param timeout how long to wait for an answer
/// @param readPercent the percentage of reads; the other operations are writes without a condition
/// @param keys the number of different keys, which are chosen with equal probability
/// @param valueBytes the size of each value
/// @param load how operations follow each other
public record BenchPlan(
    List<URI> endpoints,
    List<String> headers,
    Optional<ClientTls> tls,
    Duration timeout,
    int readPercent,
    int keys,
    int valueBytes,
    Load load) {

  /// How operations follow each other.
  public sealed interface Load {

    /// How many connections are used at most.
    int clients();

    /// Each client sends a new request when the last one is answered.
    ///
    /// @param warmUp how long this goes on before the measurement starts, so that the nodes' code
    ///   is compiled
    /// @param duration how long the measurement takes
    record Closed(int clients, Duration warmUp, Duration duration) implements Load {}

    /// Requests are sent at a fixed rate, however long the answers take. The latency of each counts
    /// from when it was due. So if a store stalls, all delayed requests show in the result.
    ///
    /// @param perSecond the number of requests per second
    record Open(int clients, int perSecond, Duration warmUp, Duration duration) implements Load {}

    /// Every key is written once, in order.
    record Fill(int clients) implements Load {}
  }
}
