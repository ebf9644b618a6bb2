package io.trefoil.api.http;

import io.netty.util.AsciiString;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Request;
import io.trefoil.core.operation.Request.Ack;
import io.trefoil.service.IdempotencyKey;
import io.trefoil.service.problem.ProblemException;
import io.vertx.core.MultiMap;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// The options of an operation, from the headers of its request. An unknown header that begins with
/// `Trefoil-` is refused, not ignored.
///
/// @param ack how many replicas must acknowledge a write: `Trefoil-Ack`
/// @param idempotency the `Idempotency-Key`
/// @param ttlMillis how long after the request a written value expires: `Trefoil-TTL`; 0 for never,
///   or [Request#KEEP_TTL]
/// @param timeoutMillis the time limit for the answer: `Trefoil-Timeout`
/// @param namesCondition whether it has `If-Match` or `If-None-Match`
public record RequestOptions(
    Ack ack,
    IdempotencyKey idempotency,
    long ttlMillis,
    long timeoutMillis,
    boolean namesCondition) {

  private static final AsciiString ACK = AsciiString.cached("Trefoil-Ack");
  private static final AsciiString TIMEOUT = AsciiString.cached("Trefoil-Timeout");
  private static final AsciiString IDEMPOTENCY_KEY = AsciiString.cached("Idempotency-Key");

  /// The header with the time to live.
  public static final AsciiString TTL = AsciiString.cached("Trefoil-TTL");

  /// The header with the id of the cluster that the request is meant for.
  public static final AsciiString CLUSTER = AsciiString.cached("Trefoil-Cluster");

  private static final AsciiString RESTORE = AsciiString.cached("Trefoil-Restore");
  private static final List<AsciiString> KNOWN = List.of(ACK, TIMEOUT, TTL, CLUSTER, RESTORE);
  private static final String PREFIX = "trefoil-";
  private static final long BATCH_TIMEOUT_MILLIS = 8_000;

  /// Headers whose effect is not supported. If they were ignored, the operation would do something
  /// other than requested.
  private static final List<String> UNSUPPORTED = List.of("If-Unmodified-Since", "Content-Range");

  /// Reads the headers of a request that writes no value.
  ///
  /// @throws ProblemException naming the header that is wrong
  public static RequestOptions of(MultiMap headers) {
    if (headers.contains(TTL)) {
      throw ProblemException.badRequest(
          "The header " + TTL + " is only for POST and PUT, which write a value.");
    }
    return ofWrite(headers, Duration.ZERO);
  }

  /// Reads the headers of a batch or a transaction. Its operations wait for each other, so they
  /// have more time unless the client says otherwise.
  ///
  /// @throws ProblemException naming the header that is wrong
  public static RequestOptions ofBatch(MultiMap headers) {
    if (headers.contains(TTL)) {
      throw ProblemException.badRequest(
          "A batch or transaction takes no header " + TTL + "; give each operation the field ttl.");
    }
    RequestOptions options = of(headers);
    return headers.contains(TIMEOUT)
        ? options
        : new RequestOptions(options.ack, options.idempotency, 0, BATCH_TIMEOUT_MILLIS, false);
  }

  /// Reads the headers of a request that writes a value.
  ///
  /// @param mostTtl the longest time after which a value may expire
  /// @throws ProblemException naming the header that is wrong
  public static RequestOptions ofWrite(MultiMap headers, Duration mostTtl) {
    headers.forEach((name, _) -> requireKnown(name));
    return new RequestOptions(
        single(headers, ACK).map(RequestOptions::ackOf).orElse(Ack.QUORUM),
        single(headers, IDEMPOTENCY_KEY).map(IdempotencyKey::parse).orElse(IdempotencyKey.NONE),
        single(headers, TTL)
            .map(text -> TimeToLive.parseMillisOrKeep("The header " + TTL, text, mostTtl))
            .orElse(0L),
        single(headers, TIMEOUT)
            .map(text -> Timeout.parseMillis("The header " + TIMEOUT, text))
            .orElse(Request.DEFAULT_TIMEOUT_MILLIS),
        Conditions.isIn(headers));
  }

  /// Whether a request has the header `Trefoil-Timeout`.
  public static boolean namesTimeout(MultiMap headers) {
    return headers.contains(TIMEOUT);
  }

  /// Whether a request is part of the restore of a closed cluster: `Trefoil-Restore: true`.
  ///
  /// @throws ProblemException if the header has another value
  public static boolean isRestore(MultiMap headers) {
    String value = headers.get(RESTORE);
    if (value != null && !value.equals("true")) {
      throw ProblemException.badRequest("The header " + RESTORE + " can only be 'true'.");
    }
    return value != null;
  }

  /// A request for an operation with these options.
  public Request request(Operation operation) {
    return new Request(
        operation,
        ack,
        idempotency.hash(),
        idempotency.sequence(),
        ttlMillis,
        timeoutMillis,
        namesCondition);
  }

  private static void requireKnown(String name) {
    for (String unsupported : UNSUPPORTED) {
      if (unsupported.equalsIgnoreCase(name)) {
        throw ProblemException.badRequest(
            "The header " + unsupported + " is not supported by this version.");
      }
    }
    boolean hasPrefix = name.regionMatches(true, 0, PREFIX, 0, PREFIX.length());
    if (hasPrefix && KNOWN.stream().noneMatch(known -> known.contentEqualsIgnoreCase(name))) {
      throw ProblemException.badRequest("The header " + name + " is unknown to this version.");
    }
  }

  private static Optional<String> single(MultiMap headers, AsciiString name) {
    List<String> lines = headers.contains(name) ? headers.getAll(name) : List.of();
    if (lines.size() > 1) {
      throw ProblemException.badRequest(
          "The header " + name + " is given " + lines.size() + " times.");
    }
    return lines.isEmpty() ? Optional.empty() : Optional.of(lines.getFirst());
  }

  private static Ack ackOf(String text) {
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "quorum" -> Ack.QUORUM;
      case "all" -> Ack.ALL;
      default ->
          throw ProblemException.badRequest(
              "The header " + ACK + " is '" + text + "'; it must be 'quorum' or 'all'.");
    };
  }
}
