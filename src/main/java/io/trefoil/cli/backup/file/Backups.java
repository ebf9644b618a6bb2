package io.trefoil.cli.backup.file;

import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.console.OneLine;
import io.trefoil.files.FileErrors;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The backups in a target. Each has a folder that is named `TIME-CLUSTERID`. A *series* is the
/// backups with the same cluster id and the same prefix.
public record Backups(BackupTarget target) {

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss.SSS'Z'").withZone(ZoneOffset.UTC);
  private static final Pattern NAME = Pattern.compile("\\d{8}T\\d{6}\\.\\d{3}Z-\\p{XDigit}{16}");

  /// An unfinished backup that is younger may still be running, so it is not deleted.
  private static final Duration ABANDONED = Duration.ofDays(1);

  /// A folder of the target.
  public sealed interface Folder {

    /// Its name in the target.
    String name();
  }

  /// A backup with a valid manifest. Its other files have not been read.
  ///
  /// @param bytes the size of its keys and values
  public record Finished(
      String name, SourceCluster origin, String prefix, Instant begun, long records, long bytes)
      implements Folder {

    private static Finished of(String name, Manifest manifest) {
      return new Finished(
          name,
          manifest.origin(),
          manifest.prefix(),
          Instant.parse(manifest.begun()),
          manifest.records(),
          manifest.bytes());
    }

    private List<String> series() {
      return List.of(origin.clusterId(), prefix);
    }
  }

  /// A backup that is still running, or was interrupted.
  public record Unfinished(String name) implements Folder {}

  /// A backup whose manifest cannot be read.
  public record Unreadable(String name, String reason) implements Folder {}

  static String nameOf(Instant begun, SourceCluster origin) {
    return TIME.format(begun) + "-" + origin.clusterId();
  }

  /// Checks that the target can be listed, and is not a backup itself. Otherwise `restore` would
  /// take that backup instead of the newest one.
  public void requireUsable() throws IOException {
    if (isItselfABackup()) {
      throw new CommandFailedException(
          ExitCode.USAGE,
          target.address("") + " is itself a backup; name a place that can hold several");
    }
  }

  private boolean isItselfABackup() throws IOException {
    return target.list("").contains(Manifest.NAME);
  }

  /// All backups, in the order of their names. A backup that was renamed is among them. If the
  /// target is itself a backup, that is the only one, and its name is `.`.
  public List<Folder> list() throws IOException {
    if (isItselfABackup()) {
      return List.of(Finished.of(".", open("").manifest()));
    }
    List<Folder> folders = new ArrayList<>();
    for (String name : new TreeSet<>(target.list(""))) {
      read(name).ifPresent(folders::add);
    }
    return folders;
  }

  /// Empty for what is not a backup, such as `lost+found`.
  private Optional<Folder> read(String name) throws IOException {
    Folder folder;
    try {
      Optional<Manifest> manifest = Backup.in(target, name + "/").map(Backup::manifest);
      if (manifest.isPresent()) {
        return Optional.of(Finished.of(name, manifest.get()));
      }
      folder = new Unfinished(name);
    } catch (DamagedBackupException | NewerFormatException | AccessDeniedException e) {
      folder = new Unreadable(name, FileErrors.message(e));
    }
    return Optional.of(folder).filter(_ -> NAME.matcher(name).matches());
  }

  /// The backup to restore: the target itself if it is a backup, or else the newest one in it. The
  /// series of a cluster that another one has replaced are skipped.
  ///
  /// @param needsAllKeys whether to skip the backups of a prefix, if there are others
  /// @param warnings is told of each newer backup that is not finished
  /// @throws CommandFailedException if there is none, or if the choice is not clear
  public Backup choose(boolean needsAllKeys, Consumer<String> warnings) throws IOException {
    if (isItselfABackup()) {
      return open("");
    }
    List<Folder> folders = list();
    Optional<Finished> newest = newest(finished(folders), needsAllKeys);
    String begun = newest.map(backup -> nameOf(backup.begun, backup.origin)).orElse("");
    for (Folder folder : folders.reversed()) {
      if (folder instanceof Unreadable(var name, var reason) && name.compareTo(begun) > 0) {
        String advice =
            newest
                .map(older -> ". The backup before it is " + target.address(older.name))
                .orElse("");
        throw new CommandFailedException(ExitCode.REFUSED, reason + advice + ". Nothing was done.");
      }
      if (folder instanceof Unfinished(var name) && name.compareTo(begun) > 0) {
        warnings.accept(
            "skipping %s: it is not finished, or its %s is lost"
                .formatted(target.address(name), Manifest.NAME));
      }
    }
    return open(newest.orElseThrow(this::noBackup).name + "/");
  }

  private Backup open(String folder) throws IOException {
    return Backup.in(target, folder).orElseThrow(this::noBackup);
  }

  private CommandFailedException noBackup() {
    return new CommandFailedException(
        ExitCode.USAGE, target.address("") + " holds no finished backup. Nothing was done.");
  }

  private Optional<Finished> newest(List<Finished> all, boolean needsAllKeys) {
    List<Finished> full = all.stream().filter(backup -> backup.prefix.isEmpty()).toList();
    List<Finished> candidates = needsAllKeys && !full.isEmpty() ? full : all;
    Set<List<String>> replaced = new HashSet<>();
    candidates.forEach(backup -> replaced.add(List.of(backup.origin.replaces(), backup.prefix)));
    Map<List<String>, Finished> newest = new LinkedHashMap<>();
    candidates.stream()
        .filter(backup -> !replaced.contains(backup.series()))
        .sorted(Comparator.comparing(Finished::begun))
        .forEach(backup -> newest.put(backup.series(), backup));
    if (newest.size() > 1) {
      throw new CommandFailedException(
          ExitCode.REFUSED,
          target.address("")
              + " holds backups of several clusters or prefixes. Name one backup; the newest of each are:"
              + newest.values().stream().map(this::line).collect(Collectors.joining()));
    }
    return newest.values().stream().findFirst();
  }

  private String line(Finished backup) {
    return "%n  %s (cluster '%s', %,d records%s)"
        .formatted(
            target.address(backup.name),
            backup.origin.cluster(),
            backup.records,
            backup.prefix.isEmpty() ? "" : " under '" + OneLine.of(backup.prefix) + "'");
  }

  private static List<Finished> finished(List<Folder> folders) {
    return folders.stream().filter(Finished.class::isInstance).map(Finished.class::cast).toList();
  }

  /// Deletes the backups of a series that the retention does not keep, and the abandoned folders of
  /// its cluster. Renamed backups and unreadable ones stay.
  ///
  /// @param latest the backup that was just made. It stays, whatever the clocks said
  /// @param deleted takes the address of each deleted folder
  public void prune(Manifest latest, RetentionPolicy retention, Consumer<String> deleted)
      throws IOException {
    Instant now = Instant.parse(latest.begun());
    String id = latest.origin().clusterId();
    List<Folder> own =
        list().stream()
            .filter(folder -> NAME.matcher(folder.name()).matches() && folder.name().endsWith(id))
            .toList();
    List<Finished> series =
        finished(own).stream()
            .filter(backup -> backup.series().equals(List.of(id, latest.prefix())))
            .toList();
    Set<Instant> kept = retention.kept(series.stream().map(Finished::begun).toList());
    String abandoned = nameOf(now.minus(ABANDONED), latest.origin());
    for (Folder folder : own) {
      boolean goes =
          switch (folder) {
            case Finished backup ->
                series.contains(backup)
                    && backup.begun.isBefore(now)
                    && !kept.contains(backup.begun);
            case Unfinished(var name) -> name.compareTo(abandoned) < 0;
            case Unreadable _ -> false;
          };
      if (goes) {
        delete(folder.name());
        deleted.accept(target.address(folder.name()));
      }
    }
  }

  /// Deletes a backup. The manifest goes first, so that a backup that lacks files is never taken
  /// for a complete one.
  void delete(String name) throws IOException {
    target.delete(name + "/" + Manifest.NAME);
    for (String file : target.list(name)) {
      target.delete(name + "/" + file);
    }
    target.delete(name + "/");
  }
}
