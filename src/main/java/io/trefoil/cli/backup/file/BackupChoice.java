package io.trefoil.cli.backup.file;

import io.trefoil.cli.backup.file.Backups.Finished;
import io.trefoil.cli.backup.file.Backups.Folder;
import io.trefoil.cli.backup.file.Backups.Unfinished;
import io.trefoil.cli.backup.file.Backups.Unreadable;
import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.console.OneLine;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// Finds the backup to restore: the last one of a cluster. Only ids tell clusters apart, because
/// unrelated clusters share names, and a rehearsal leaves the same traces as a recovery. If several
/// backups could be meant, the user must choose.
///
/// @param command gives the command that restores a backup, from its address and its cluster's id
public record BackupChoice(BackupTarget target, BinaryOperator<String> command) {

  /// By so much the clocks of a cluster and of this machine may differ without a doubt.
  private static final Duration SKEW = Duration.ofMinutes(1);

  /// The target itself if it is a backup, or else the last one in it.
  ///
  /// @param clusterId the cluster that it must be of; empty for the only one of the target
  /// @param needsAllKeys whether to skip the backups of a prefix, if there are others
  /// @param warnings is told of each later backup that is not finished
  /// @throws CommandFailedException if there is none, or if the choice is not clear
  public Backup choose(Optional<String> clusterId, boolean needsAllKeys, Consumer<String> warnings)
      throws IOException {
    var backups = new Backups(target);
    List<Folder> all = backups.list();
    List<Folder> own =
        all.stream().filter(each -> clusterId.stream().allMatch(each.clusterId()::equals)).toList();
    if (own.stream().map(Folder::clusterId).distinct().count() > 1) {
      throw unclear("holds backups of several clusters", lastOfEach(all, needsAllKeys));
    }
    Optional<Finished> last = last(own, needsAllKeys);
    checkLater(own, last, warnings);
    if (last.isEmpty() && !Backups.finished(all).isEmpty()) {
      throw unclear(
          "holds no backup of cluster " + clusterId.orElseThrow(), lastOfEach(all, needsAllKeys));
    }
    return backups.open(last.orElseThrow(backups::noBackup));
  }

  private Optional<Finished> last(List<Folder> own, boolean needsAllKeys) {
    List<Finished> series = Backups.finished(lastOfEach(own, needsAllKeys));
    if (series.size() > 1) {
      throw unclear("holds backups of several prefixes", series);
    }
    Optional<Finished> last = series.stream().findFirst();
    last.filter(each -> each.history().isEmpty()).ifPresent(each -> requirePast(each, own));
    return last;
  }

  /// The last finished backup of each series, and the last folder of each cluster if it is another
  /// kind.
  private static List<Folder> lastOfEach(List<Folder> folders, boolean needsAllKeys) {
    Map<List<String>, Folder> last = new LinkedHashMap<>();
    for (Folder folder : folders) {
      List<String> cluster = List.of(folder.clusterId());
      last.remove(cluster);
      last.put(folder instanceof Finished backup ? backup.series() : cluster, folder);
    }
    return last.values().stream()
        .filter(
            each ->
                !(needsAllKeys
                    && each instanceof Finished part
                    && !part.prefix().isEmpty()
                    && last.containsKey(List.of(each.clusterId(), ""))))
        .toList();
  }

  /// A backup without a history is the last only by its time. If that is in the future, backups
  /// with the right time may have been made after it.
  private void requirePast(Finished last, List<Folder> own) {
    Instant limit = Instant.now().plus(SKEW);
    List<Finished> past =
        Backups.finished(own).stream()
            .filter(each -> each.series().equals(last.series()) && each.begun().isBefore(limit))
            .toList();
    if (last.begun().isAfter(limit) && !past.isEmpty()) {
      throw unclear(
          "holds a backup from the future: its cluster's clock was wrong, or that of this machine is",
          List.of(past.getLast(), last));
    }
  }

  /// An older backup must not be taken in silence for one that cannot be restored.
  private void checkLater(List<Folder> own, Optional<Finished> last, Consumer<String> warnings) {
    Instant order = last.map(Finished::order).orElse(Instant.MIN);
    for (Folder folder : own.reversed()) {
      if (folder instanceof Unreadable(_, var reason, _) && folder.order().isAfter(order)) {
        String advice =
            last.map(older -> ". The backup before it is " + target.address(older.name()))
                .orElse("");
        throw new CommandFailedException(ExitCode.REFUSED, reason + advice + ". Nothing was done.");
      }
      if (folder instanceof Unfinished && folder.order().isAfter(order)) {
        warnings.accept("skipping " + described(folder));
      }
    }
  }

  private CommandFailedException unclear(String why, Collection<? extends Folder> choices) {
    return new CommandFailedException(
        ExitCode.REFUSED,
        "%s %s. Nothing was done. Choose one:%s"
            .formatted(
                target.address(""),
                why,
                choices.stream()
                    .map(each -> "\n  cluster " + each.clusterId() + ": " + described(each))
                    .collect(Collectors.joining())));
  }

  private String described(Folder folder) {
    String address = target.address(folder.name().equals(Backups.ITSELF) ? "" : folder.name());
    return switch (folder) {
      case Unfinished _ -> address + ": it is not finished, or its " + Manifest.NAME + " is lost";
      case Unreadable(_, var reason, _) -> reason;
      case Finished backup ->
          "'%s', %,d records%s, as of %s%s\n    %s"
              .formatted(
                  OneLine.of(backup.origin().cluster()),
                  backup.records(),
                  backup.prefix().isEmpty() ? "" : " under '" + OneLine.of(backup.prefix()) + "'",
                  backup.begun(),
                  backup.descent().isEmpty()
                      ? ""
                      : ", restored from " + backup.descent().getFirst(),
                  command.apply(address, backup.clusterId()));
    };
  }
}
