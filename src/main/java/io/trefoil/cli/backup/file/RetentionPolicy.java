package io.trefoil.cli.backup.file;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Which backups of a series are kept. A backup stays if either rule keeps it.
///
/// @param newest how many of the newest backups stay
/// @param days for how many of the newest days that have a backup the last one stays; days are in
///   UTC
public record RetentionPolicy(int newest, int days) {

  /// The times of the backups that stay.
  ///
  /// @param times those of all backups, beginning with the one that was made last
  Set<Instant> kept(List<Instant> times) {
    Set<Instant> kept = new HashSet<>();
    Set<Instant> daysSeen = new HashSet<>();
    for (Instant time : times) {
      boolean isLastOfItsDay = daysSeen.add(time.truncatedTo(ChronoUnit.DAYS));
      if (kept.size() < newest || isLastOfItsDay && daysSeen.size() <= days) {
        kept.add(time);
      }
    }
    return kept;
  }
}
