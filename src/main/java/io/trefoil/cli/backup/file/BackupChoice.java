package io.trefoil.cli.backup.file;

import io.trefoil.cli.backup.file.Backups.Finished;
import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.console.OneLine;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// Finds the backup of a target that has the newest data. If that is in doubt, the user must
/// choose.
final class BackupChoice {

  /// By so much the clocks of a cluster and of this machine may differ without a doubt.
  private static final Duration SKEW = Duration.ofMinutes(1);

  private final BackupTarget target;
  private final List<Finished> candidates;

  /// @param all in the order in which they were made
  /// @param needsAllKeys whether to skip the backups of a prefix, if there are others
  BackupChoice(BackupTarget target, List<Finished> all, boolean needsAllKeys) {
    List<Finished> full = all.stream().filter(backup -> backup.prefix().isEmpty()).toList();
    this.target = target;
    this.candidates = needsAllKeys && !full.isEmpty() ? full : all;
  }

  /// The last backup of the only series that no other one continues; empty if there is no backup.
  ///
  /// @throws CommandFailedException if the choice is not clear
  Optional<Finished> newest() {
    Map<List<String>, Finished> last = new LinkedHashMap<>();
    candidates.forEach(backup -> last.put(backup.series(), backup));
    last.values().removeIf(this::isContinued);
    if (last.size() > 1) {
      throw unclear(
          "holds backups of several clusters or prefixes, for example after a rehearsal. Move the unneeded ones away, or name one"
              + " backup; the newest of each are:",
          last.values());
    }
    Optional<Finished> newest = last.values().stream().findFirst();
    newest.filter(backup -> backup.history().isEmpty()).ifPresent(this::requirePlausibleTime);
    return newest;
  }

  /// Whether another cluster has taken over all that a series has saved: it descends from the
  /// series' last backup. A rehearsal descends from an earlier one, because the real cluster has
  /// gone on. If the descent names no backup of the series, the series must at least have ended
  /// before all backups of its successors.
  private boolean isContinued(Finished last) {
    String id = last.origin().clusterId();
    List<Finished> successors =
        candidates.stream()
            .filter(each -> each.prefix().equals(last.prefix()))
            .filter(each -> each.descent().stream().anyMatch(entry -> entry.endsWith(id)))
            .toList();
    List<String> sources =
        successors.stream()
            .flatMap(each -> each.descent().stream())
            .filter(entry -> entry.endsWith("-" + id) && last.prefix().isEmpty())
            .distinct()
            .toList();
    return sources.isEmpty()
        ? !successors.isEmpty() && successors.getFirst().order().isAfter(last.order())
        : sources.stream().anyMatch(source -> isNotBefore(source, last));
  }

  /// A backup that is no longer in the target can only be compared by the time in its name.
  private boolean isNotBefore(String source, Finished last) {
    return candidates.stream().anyMatch(each -> each.originalName().equals(source))
        ? source.equals(last.originalName())
        : source.compareTo(last.originalName()) > 0;
  }

  /// A backup without a history is the newest only by its time. If that is in the future, backups
  /// with the right time may have been made after it.
  private void requirePlausibleTime(Finished newest) {
    Instant limit = Instant.now().plus(SKEW);
    List<Finished> past =
        candidates.stream()
            .filter(each -> each.series().equals(newest.series()) && each.begun().isBefore(limit))
            .toList();
    if (newest.begun().isAfter(limit) && !past.isEmpty()) {
      throw unclear(
          "holds a backup from the future: its cluster's clock was wrong, or that of this machine is."
              + " Name one backup; the newest is probably one of these:",
          List.of(past.getLast(), newest));
    }
  }

  private CommandFailedException unclear(String why, Collection<Finished> choices) {
    String lines = choices.stream().map(this::line).collect(Collectors.joining());
    return new CommandFailedException(ExitCode.REFUSED, target.address("") + " " + why + lines);
  }

  private String line(Finished backup) {
    return "%n  %s (cluster '%s', %,d records%s%s)"
        .formatted(
            target.address(backup.name()),
            backup.origin().cluster(),
            backup.records(),
            backup.prefix().isEmpty() ? "" : " under '" + OneLine.of(backup.prefix()) + "'",
            backup.descent().isEmpty() ? "" : ", restored from " + backup.descent().getFirst());
  }
}
