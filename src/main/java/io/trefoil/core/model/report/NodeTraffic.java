package io.trefoil.core.model.report;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToLongFunction;

/// What the clients of one node have asked for in the last minute. The amounts are estimated from
/// samples. No number is negative.
///
/// @param millis the length of the time that the amounts are about
/// @param total of all requests; its name is empty
/// @param keys the busiest keys by each measure
/// @param clients the busiest clients by each measure
/// @param slow the latest slow requests, however old they are
/// @param refused the latest requests that were refused for a limit
public record NodeTraffic(
    long millis,
    Usage total,
    List<Usage> keys,
    List<Usage> clients,
    List<Incident> slow,
    List<Incident> refused) {

  /// How many keys or clients are reported for each of the three measures.
  public static final int TOP = 10;

  /// How many incidents of each kind are reported.
  public static final int MAX_INCIDENTS = 20;

  /// The maximum number of characters in each text. Any valid key fits.
  public static final int MAX_TEXT_LENGTH = 512;

  /// The load that one key or client has caused.
  ///
  /// @param requests each operation of a batch counts, and each Redis command
  /// @param bytes of the values in requests and answers
  /// @param micros the sum of the times from request to answer
  public record Usage(String name, long requests, long bytes, long micros) {

    /// No load.
    public static final Usage NONE = new Usage("", 0, 0, 0);

    /// The three measures.
    public static final List<ToLongFunction<Usage>> MEASURES =
        List.of(Usage::requests, Usage::bytes, Usage::micros);

    /// The sum of both, under this name.
    public Usage plus(Usage other) {
      return new Usage(name, requests + other.requests, bytes + other.bytes, micros + other.micros);
    }

    /// Those that are among the [NodeTraffic#TOP] by some measure, with most time first.
    public static List<Usage> top(Collection<Usage> all) {
      return MEASURES.stream()
          .flatMap(
              measure ->
                  all.stream().sorted(Comparator.comparingLong(measure).reversed()).limit(TOP))
          .distinct()
          .sorted(Comparator.comparingLong(Usage::micros).reversed())
          .toList();
    }
  }

  /// A request that was slow or refused.
  ///
  /// @param millis when it ended, in milliseconds since 1970
  /// @param request what was asked for, such as `transaction`; it names no key
  /// @param key its first key, or its prefix; empty if it has none, or was refused unread
  /// @param micros how long it took; 0 for a refusal
  /// @param count how many similar requests this one is the latest of
  public record Incident(
      long millis,
      String client,
      String request,
      String key,
      String cause,
      long micros,
      long count) {

    /// Cuts texts that are too long.
    public Incident {
      client = cut(client);
      request = cut(request);
      key = cut(key);
      cause = cut(cause);
    }

    /// The same, counting an earlier one too.
    public Incident after(Incident earlier) {
      return new Incident(millis, client, request, key, cause, micros, count + earlier.count);
    }
  }

  /// A text's beginning, of at most [#MAX_TEXT_LENGTH] characters.
  public static String cut(String text) {
    return text.length() <= MAX_TEXT_LENGTH
        ? text
        : text.substring(0, text.offsetByCodePoints(MAX_TEXT_LENGTH, -1));
  }
}
