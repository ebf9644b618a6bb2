package io.trefoil.service;

import io.smallrye.mutiny.Uni;
import io.trefoil.core.model.HiddenKeys;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.report.NodeTraffic.Incident;
import io.trefoil.core.model.report.NodeTraffic.Usage;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.runtime.report.TrafficMeter;
import io.trefoil.service.problem.OutcomeProblems;
import io.trefoil.service.problem.ProblemException;
import java.util.Collection;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/// Tells the node's [TrafficMeter] of the requests of both protocols, and counts the operations
/// that admission control refuses. The warm-up leaves no trace, and hidden keys are not named.
public final class TrafficRecorder {

  /// A request that takes this long is slow.
  private static final long SLOW_MICROS = 250_000;

  /// A request with so many bytes is always counted. A few of them may outweigh all others.
  private static final long LARGE_BYTES = 64 << 10;

  private final TrafficMeter meter;
  private final Refusals overloads = new Refusals("operations-at-once");

  TrafficRecorder(TrafficMeter meter) {
    this.meter = meter;
  }

  /// Records a request that was refused, if a limit was the cause.
  ///
  /// @param request what was asked for, without any key
  /// @param key its first key, or its prefix; empty if that is not known
  public void refused(Caller caller, String request, String key, ProblemException refusal) {
    if (refusal.isOfLimit() && !caller.isWarmUp()) {
      meter.refused(incident(caller, request, key, refusal.getMessage(), 0));
    }
  }

  /// Records an operation that has ended.
  ///
  /// @param commands how many operations or Redis commands it carries
  void ended(CallerSource source, Request request, int commands, Outcome outcome) {
    long micros = source.micros();
    count(source, request, commands, outcome, micros);
    if (micros >= SLOW_MICROS) {
      Operation operation = request.operation();
      String key = HiddenKeys.contains(operation.key()) ? "" : operation.key().text();
      String name =
          operation instanceof Operation.Call ? "Redis command" : operation.kind().label();
      slow(source, name, key, causeOf(source, request, outcome));
    }
  }

  /// Records operations that ran together. They share the time.
  void ended(CallerSource source, List<Request> requests, List<Outcome> outcomes) {
    long micros = source.micros();
    for (int i = 0; i < requests.size(); i++) {
      count(source, requests.get(i), 1, outcomes.get(i), micros / requests.size());
    }
    if (micros >= SLOW_MICROS && !requests.isEmpty()) {
      Request first = requests.getFirst();
      String cause = causeOf(source, first, outcomes.getFirst());
      slow(
          source,
          "batch",
          first.operation().key().text(),
          "It had %d operations. %s".formatted(requests.size(), cause));
    }
  }

  /// Records work that is no operation, such as a page of a listing, when it ends.
  ///
  /// @param prefix empty if it has none
  /// @param subject what it counts for among the keys, such as [#underPrefix]
  <T> Uni<T> timed(
      Caller caller,
      String request,
      String prefix,
      String subject,
      ToLongFunction<T> bytes,
      Uni<T> work) {
    var source = new CallerSource(caller, false);
    return work.invoke(
        result -> {
          long micros = source.micros();
          count(caller, subject, 1, bytes.applyAsLong(result), micros);
          if (micros >= SLOW_MICROS) {
            slow(source, request, prefix, "It waited for the answers of the nodes.");
          }
        });
  }

  /// The name under which requests for a prefix are ranked.
  static String underPrefix(String prefix) {
    return prefix + "*";
  }

  /// Begins a request that may end without any operation, because it is refused or needs none. Run
  /// the result when it ends: that counts it, unless something else was counted for its caller
  /// meanwhile. A stream or a long wait counts as no longer than a slow request.
  ///
  /// @param subject gives its key, or else the name of the request
  public Runnable begin(Caller caller, Supplier<String> subject) {
    int before = caller.counted.get();
    long beganNanos = System.nanoTime();
    return () -> {
      if (caller.counted.get() == before) {
        long micros = (System.nanoTime() - beganNanos) / 1_000;
        count(caller, subject.get(), 1, 0, Math.min(micros, SLOW_MICROS));
      }
    };
  }

  /// Counts load for a caller and a subject.
  void count(Caller caller, String subject, int requests, long bytes, long micros) {
    caller.counted.incrementAndGet();
    int weight = weightOf(bytes, micros);
    if (weight > 0 && !caller.isWarmUp()) {
      meter.count(
          new Usage(caller.nameAndHost(), requests, bytes, micros), List.of(subject), weight);
    }
  }

  private void count(
      CallerSource source, Request request, int commands, Outcome outcome, long micros) {
    if (source.caller().isWarmUp()) {
      return;
    }
    source.caller().counted.incrementAndGet();
    if (outcome instanceof Outcome.NotDone(Outcome.Reason.Overloaded _)) {
      overloads.count(source.client());
    }
    long bytes = bytesOf(request, outcome);
    int weight = weightOf(bytes, micros);
    if (weight > 0) {
      Collection<Key> keys =
          request.operation() instanceof Operation.Transaction transaction
              ? transaction.keys()
              : List.of(request.operation().key());
      meter.count(
          new Usage(source.caller().nameAndHost(), commands, bytes, micros),
          keys.stream().filter(key -> !HiddenKeys.contains(key)).map(Key::text).toList(),
          weight);
    }
  }

  /// How many requests this one stands for; 0 if it is not counted.
  private int weightOf(long bytes, long micros) {
    return bytes >= LARGE_BYTES || micros >= SLOW_MICROS ? 1 : meter.sample();
  }

  private static long bytesOf(Request request, Outcome outcome) {
    return (long) request.operation().valueBytes() + outcome.foundBytes() + outcome.replyBytes();
  }

  private void slow(CallerSource source, String request, String key, String cause) {
    if (!source.caller().isWarmUp()) {
      meter.slow(incident(source.caller(), request, key, cause, source.micros()));
    }
  }

  private static Incident incident(
      Caller caller, String request, String key, String cause, long micros) {
    return new Incident(
        System.currentTimeMillis(), caller.nameAndHost(), request, key, cause, micros, 1);
  }

  /// Where most of the time went, as far as the node that got the request can tell.
  private static String causeOf(CallerSource source, Request request, Outcome outcome) {
    if (outcome instanceof Outcome.NotDone(var reason)) {
      return OutcomeProblems.notDone(reason).getMessage();
    }
    if (outcome instanceof Outcome.Unknown(var reason)) {
      return OutcomeProblems.unknown(reason).getMessage();
    }
    long waited = source.waitedMillis();
    if (2_000 * waited >= source.micros()) {
      return 2 * source.delayMillis >= waited
          ? "It waited %d ms for the client's rate limit.".formatted(source.delayMillis)
          : "It waited %d ms for its turn, because the node was busy.".formatted(waited);
    }
    long bytes = bytesOf(request, outcome);
    return (bytes >= LARGE_BYTES ? "It carried %d KiB. ".formatted(bytes >> 10) : "")
        + "It waited for the replicas, or for other requests on its key.";
  }
}
