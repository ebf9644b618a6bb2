package io.trefoil.api.http;

import io.trefoil.core.model.HybridTimestamp;
import io.trefoil.core.operation.Request;
import io.trefoil.service.problem.ProblemException;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads how long a value shall live, which clients write as `500ms`, `30s`, `10m`, `12h` or `7d`.
public final class TimeToLive {

  /// The shortest: the clocks of two nodes may differ by a few milliseconds.
  static final Duration MIN_TTL = Duration.ofMillis(100);

  /// Eleven digits cannot overflow in any unit.
  private static final Pattern FORM = Pattern.compile("([0-9]{1,11})(ms|s|m|h|d)");

  private TimeToLive() {}

  /// The time in milliseconds.
  ///
  /// @param name the header or field, for the error text
  /// @param most the longest time that is allowed
  /// @throws ProblemException if the text is malformed, or the time too short or too long
  public static long parseMillis(String name, String text, Duration most) {
    long millis = millisOrZero(text);
    if (millis < MIN_TTL.toMillis() || millis > most.toMillis()) {
      throw ProblemException.badRequest(
          ("%s is '%s'; it must be %d ms to %d s (trefoil.limits.ttl), as a whole number with ms,"
                  + " s, m, h or d.")
              .formatted(name, text, MIN_TTL.toMillis(), most.toSeconds()));
    }
    return millis;
  }

  /// The same, up to the longest time that nodes can tell each other.
  public static long parseMillis(String name, String text) {
    long millis = millisOrZero(text);
    if (millis < MIN_TTL.toMillis() || millis > HybridTimestamp.LAST_MILLIS) {
      throw ProblemException.badRequest(
          "%s is '%s'; it must be %d ms to %d d, as up to 11 digits with ms, s, m, h or d."
              .formatted(
                  name, text, MIN_TTL.toMillis(), HybridTimestamp.LAST_MILLIS / unitMillis("d")));
    }
    return millis;
  }

  /// As [#parseMillis], but the text may also be `never`, which is 0.
  public static long parseMillisOrNever(String name, String text, Duration most) {
    return text.equals("never")
        ? 0
        : parseMillis(name + ", which may also be 'never',", text, most);
  }

  /// As [#parseMillis], but the text may also be `keep`, which is [Request#KEEP_TTL].
  public static long parseMillisOrKeep(String name, String text, Duration most) {
    return text.equals("keep") ? Request.KEEP_TTL : parseMillis(name, text, most);
  }

  private static long millisOrZero(String text) {
    Matcher form = FORM.matcher(text);
    return form.matches() ? Long.parseLong(form.group(1)) * unitMillis(form.group(2)) : 0;
  }

  private static long unitMillis(String unit) {
    return switch (unit) {
      case "ms" -> 1;
      case "s" -> Duration.ofSeconds(1).toMillis();
      case "m" -> Duration.ofMinutes(1).toMillis();
      case "h" -> Duration.ofHours(1).toMillis();
      default -> Duration.ofDays(1).toMillis();
    };
  }
}
