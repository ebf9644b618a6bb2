package io.trefoil.api.memory;

import java.util.LinkedHashMap;
import java.util.SequencedMap;

/// How large the next value that a client reads will probably be: the mean of its last ones.
/// Thread-safe.
public final class ReadSizes {

  /// More are not remembered. The one that read longest ago then counts as a new one.
  static final int MOST_CLIENTS = 10_000;

  /// The mean follows each new value by this part of the difference.
  private static final int MEAN_OF = 8;

  /// A smaller mean counts as 0, and is not remembered.
  private static final int LEAST_BYTES = 1 << 10;

  private final SequencedMap<String, Integer> means = new LinkedHashMap<>();

  /// The mean in bytes; 0 for a new client.
  public synchronized int of(String client) {
    return means.getOrDefault(client, 0);
  }

  /// A client has read a value of so many bytes.
  public synchronized void observe(String client, int bytes) {
    int before = of(client);
    int mean = before + (bytes - before) / MEAN_OF;
    if (mean < LEAST_BYTES) {
      means.remove(client);
      return;
    }
    means.putLast(client, mean);
    if (means.size() > MOST_CLIENTS) {
      means.pollFirstEntry();
    }
  }
}
