package io.trefoil.runtime.view;

import io.trefoil.core.model.report.NodeTraffic;
import io.trefoil.core.model.report.NodeTraffic.Incident;
import io.trefoil.core.model.report.NodeTraffic.Usage;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What the clients of the whole cluster ask for, for `GET /v1/cluster/traffic`. The amounts are
/// estimated from samples.
///
/// @param seconds the length of the time that the amounts are about: the last minute at most
/// @param total of all requests; it has no name
/// @param keys the ten busiest keys by each measure, with most time first
/// @param clients the same for the clients
/// @param slow the latest slow requests, the newest first
/// @param refused the latest requests that were refused for a limit, the newest first
/// @param missing the names of the members whose traffic is not known
public record TrafficView(
    double seconds,
    Load total,
    List<Load> keys,
    List<Load> clients,
    List<Line> slow,
    List<Line> refused,
    List<String> missing) {

  /// The load that one key or client has caused.
  ///
  /// @param name empty if the viewer may not know it
  /// @param requests each operation of a batch counts, and each Redis command
  /// @param bytes of the values in requests and answers
  /// @param seconds the sum of the times from request to answer
  public record Load(Optional<String> name, long requests, long bytes, double seconds) {

    private static Load of(Usage usage) {
      return new Load(
          Optional.of(usage.name()).filter(name -> !name.isEmpty()),
          usage.requests(),
          usage.bytes(),
          usage.micros() / 1e6);
    }

    private Load named(Function<String, Optional<String>> shown) {
      return new Load(name.flatMap(shown), requests, bytes, seconds);
    }
  }

  /// A request that was slow or refused.
  ///
  /// @param time when it ended, in ISO 8601
  /// @param node the name of the member that got it
  /// @param client empty if the viewer may not know it
  /// @param key its first key, or its prefix; empty if it has none, or was refused unread
  /// @param seconds how long it took; empty for a refusal
  /// @param count how many similar requests this one is the latest of
  public record Line(
      String time,
      String node,
      Optional<String> client,
      String request,
      Optional<String> key,
      String cause,
      Optional<Double> seconds,
      long count) {

    private static Line of(String node, Incident incident) {
      return new Line(
          Instant.ofEpochMilli(incident.millis()).toString(),
          node,
          Optional.of(incident.client()),
          incident.request(),
          Optional.of(incident.key()).filter(key -> !key.isEmpty()),
          incident.cause(),
          Optional.of(incident.micros() / 1e6).filter(seconds -> seconds > 0),
          incident.count());
    }
  }

  /// Sums up reports.
  ///
  /// @param reports by the name of their member
  public static TrafficView of(Map<String, NodeTraffic> reports, List<String> missing) {
    Collection<NodeTraffic> all = reports.values();
    Usage total = all.stream().map(NodeTraffic::total).reduce(Usage.NONE, Usage::plus);
    return new TrafficView(
        all.stream().mapToLong(NodeTraffic::millis).max().orElse(0) / 1e3,
        Load.of(total),
        top(all.stream().flatMap(report -> report.keys().stream()), key -> standsOut(key, total)),
        top(all.stream().flatMap(report -> report.clients().stream()), _ -> true),
        latest(reports, NodeTraffic::slow),
        latest(reports, NodeTraffic::refused),
        missing);
  }

  private static List<Load> top(Stream<Usage> parts, Predicate<Usage> isShown) {
    Map<String, Usage> sums = parts.collect(Collectors.toMap(Usage::name, it -> it, Usage::plus));
    return Usage.top(sums.values()).stream().filter(isShown).map(Load::of).toList();
  }

  /// Whether a key has a hundredth of the total by some measure. The others are chance samples.
  private static boolean standsOut(Usage key, Usage total) {
    return Usage.MEASURES.stream()
        .anyMatch(measure -> measure.applyAsLong(key) > measure.applyAsLong(total) / 100);
  }

  private static List<Line> latest(
      Map<String, NodeTraffic> reports, Function<NodeTraffic, List<Incident>> kind) {
    return reports.entrySet().stream()
        .flatMap(
            each -> kind.apply(each.getValue()).stream().map(it -> Map.entry(each.getKey(), it)))
        .sorted(Map.Entry.comparingByValue(Comparator.comparingLong(Incident::millis).reversed()))
        .limit(NodeTraffic.MAX_INCIDENTS)
        .map(each -> Line.of(each.getKey(), each.getValue()))
        .toList();
  }

  /// The shares of the first key and the first client.
  public ClusterView.Busiest busiest() {
    return new ClusterView.Busiest(shareOfFirst(keys), shareOfFirst(clients));
  }

  private double shareOfFirst(List<Load> loads) {
    return loads.isEmpty() || total.seconds == 0
        ? 0
        : Math.min(1, loads.getFirst().seconds / total.seconds);
  }

  /// The same view without the names that a viewer may not know.
  public TrafficView seenBy(Viewer viewer) {
    return new TrafficView(
        seconds,
        total,
        keys.stream().map(each -> each.named(viewer::key)).toList(),
        clients.stream().map(each -> each.named(viewer::client)).toList(),
        visible(slow, viewer),
        visible(refused, viewer),
        missing);
  }

  /// A cause may quote a key. So a line without a known key is only for readers of all keys.
  private static List<Line> visible(List<Line> lines, Viewer viewer) {
    return lines.stream()
        .filter(line -> viewer.mayRead().test(line.key.orElse("")))
        .map(
            line ->
                new Line(
                    line.time,
                    line.node,
                    line.client.flatMap(viewer::client),
                    line.request,
                    line.key,
                    line.cause,
                    line.seconds,
                    line.count))
        .toList();
  }
}
