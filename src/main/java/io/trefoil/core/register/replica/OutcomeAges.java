package io.trefoil.core.register.replica;

import io.trefoil.core.machine.Now;
import io.trefoil.core.model.IdempotencyLog;
import io.trefoil.core.model.IdempotencyLog.Entry;
import io.trefoil.core.model.Version;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// For how long one replica has known each outcome in its logs. An outcome expires when that is the
/// retention time. No clocks are compared, so a wrong one makes nothing expire early. After a
/// restart the replica counts from the beginning, and keeps old outcomes longer than needed.
public final class OutcomeAges {

  /// After this many retention times the age of an outcome is forgotten, too. Until then the
  /// outcome does not count as new when it comes from another replica.
  private static final int MEMORY = 3;

  /// About what the age of one outcome takes.
  static final int ENTRY_BYTES = 200;

  private final long retentionNanos;
  private final int capacity;

  /// Since when each outcome is known, oldest first.
  private final Map<Version, Long> sinceNanos = new LinkedHashMap<>();

  /// @param retention how long an outcome is remembered
  /// @param capacityBytes about how much memory the ages may take. An outcome whose age finds no
  ///   room counts as new, so it is only kept longer
  public OutcomeAges(Duration retention, long capacityBytes) {
    this.capacity = Math.toIntExact(capacityBytes / ENTRY_BYTES);
    this.retentionNanos = retention.toNanos();
  }

  /// The log without what has expired.
  IdempotencyLog remaining(IdempotencyLog log, Now now) {
    if (log.entries().isEmpty()) {
      return log;
    }
    List<Entry> rest = log.entries().stream().filter(entry -> leftNanos(entry, now) > 0).toList();
    return rest.size() == log.entries().size() ? log : new IdempotencyLog(log.ballot(), rest);
  }

  /// How long the last outcome of a log is still needed; zero if none is.
  Duration left(IdempotencyLog log, Now now) {
    long most = log.entries().stream().mapToLong(entry -> leftNanos(entry, now)).max().orElse(0);
    return Duration.ofNanos(Math.max(0, most));
  }

  private long leftNanos(Entry entry, Now now) {
    Long since = sinceNanos.get(entry.version());
    if (since != null) {
      return since + retentionNanos - now.nanos();
    }
    forget(now);
    if (sinceNanos.size() < capacity) {
      sinceNanos.put(entry.version(), now.nanos());
    }
    return retentionNanos;
  }

  /// If there is no room, an outcome is forgotten as soon as it has expired, but not before. Else
  /// under load no outcome would ever reach its age, and the logs would fill up.
  private void forget(Now now) {
    Iterator<Long> oldest = sinceNanos.values().iterator();
    while (oldest.hasNext() && now.nanos() - oldest.next() > longestNanos()) {
      oldest.remove();
    }
  }

  private long longestNanos() {
    return sinceNanos.size() < capacity ? MEMORY * retentionNanos : retentionNanos;
  }
}
