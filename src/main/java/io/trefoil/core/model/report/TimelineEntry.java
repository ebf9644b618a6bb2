package io.trefoil.core.model.report;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/// One line of the cluster's timeline.
///
/// @param millis the cluster time, in milliseconds since 1970
/// @param kind what happened, as one word for programs
/// @param message what happened, as a text for people. It never names a key or a client
/// @param fields details for programs, by name
public record TimelineEntry(
    long millis, String kind, Severity severity, String message, Map<String, String> fields) {

  /// The maximum number of characters in each text. Longer texts are cut, but any prefix fits.
  public static final int MAX_TEXT_LENGTH = 512;

  /// How much an entry matters.
  public enum Severity {
    INFO,
    WARNING,
    ERROR
  }

  /// Cuts texts that are too long.
  public TimelineEntry {
    kind = cut(kind);
    message = cut(message);
    var kept = new TreeMap<String, String>();
    fields.forEach((name, value) -> kept.put(cut(name), cut(value)));
    fields = Collections.unmodifiableMap(kept);
  }

  private static String cut(String text) {
    if (text.length() <= MAX_TEXT_LENGTH) {
      return text;
    }
    return text.substring(0, text.offsetByCodePoints(MAX_TEXT_LENGTH, -1)) + "…";
  }
}
