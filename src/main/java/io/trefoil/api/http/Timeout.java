package io.trefoil.api.http;

import io.trefoil.service.problem.ProblemException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads timeouts that clients write as `500ms` or `2s`.
public final class Timeout {

  private static final long MAX_MILLIS = 60_000;

  /// Five digits cover 60,000 and cannot overflow.
  private static final Pattern FORM = Pattern.compile("([0-9]{1,5})(ms|s)");

  private Timeout() {}

  /// The timeout in milliseconds.
  ///
  /// @param name the header or parameter, for the error text
  /// @throws ProblemException if the text is malformed or not between 1 ms and 60 s
  public static long parseMillis(String name, String text) {
    Matcher form = FORM.matcher(text);
    long unit = text.endsWith("ms") ? 1 : 1_000;
    long millis = form.matches() ? Long.parseLong(form.group(1)) * unit : 0;
    if (millis < 1 || millis > MAX_MILLIS) {
      throw ProblemException.badRequest(
          "%s is '%s'; it must be 1ms to 60s, as a whole number with 'ms' or 's'."
              .formatted(name, text));
    }
    return millis;
  }
}
