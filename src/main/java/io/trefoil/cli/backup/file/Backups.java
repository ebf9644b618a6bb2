package io.trefoil.cli.backup.file;

import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.files.FileErrors;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.AccessDeniedException;
import java.text.ParsePosition;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The backups in a target. Each has a folder that is named `TIME-CLUSTERID`. A *series* is the
/// backups with the same cluster id and the same prefix.
public record Backups(BackupTarget target) {

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss.SSS'Z'").withZone(ZoneOffset.UTC);
  private static final Pattern NAME = Pattern.compile("\\d{8}T\\d{6}\\.\\d{3}Z-\\p{XDigit}{16}");

  /// An unfinished backup that is younger may still be running, so it is not deleted.
  private static final Duration ABANDONED = Duration.ofDays(1);

  /// So many histories are read for a new backup, so that a large target does not slow it down.
  private static final int HISTORIES = 64;

  /// The name of a backup that is the target itself.
  static final String ITSELF = ".";

  /// A folder of the target.
  public sealed interface Folder {

    /// Its name in the target.
    String name();

    /// Its [order][BackupHistory#order], or its time if it has no history.
    Instant order();

    /// The id of the cluster that it is a backup of.
    default String clusterId() {
      return name().substring(name().lastIndexOf('-') + 1);
    }
  }

  /// A backup with a valid manifest. Its other files have not been read.
  ///
  /// @param bytes the size of its keys and values
  /// @param history empty for a backup of an earlier release
  public record Finished(
      String name,
      SourceCluster origin,
      String prefix,
      Instant begun,
      long records,
      long bytes,
      Optional<BackupHistory> history)
      implements Folder {

    static Finished of(String name, Manifest manifest, Optional<BackupHistory> history) {
      return new Finished(
          name,
          manifest.origin(),
          manifest.prefix(),
          Instant.parse(manifest.begun()),
          manifest.records(),
          manifest.bytes(),
          history);
    }

    @Override
    public Instant order() {
      return history.map(BackupHistory::order).orElse(begun);
    }

    @Override
    public String clusterId() {
      return origin.clusterId();
    }

    /// The name that its folder had when it was made.
    String originalName() {
      return nameOf(begun, origin);
    }

    /// The descent of its cluster, with the cluster that it replaces if that is missing.
    List<String> descent() {
      List<String> known = history.map(BackupHistory::descent).orElse(List.of());
      return origin.replaces().isEmpty()
              || known.stream().anyMatch(e -> e.endsWith(origin.replaces()))
          ? known
          : Stream.concat(Stream.of(origin.replaces()), known.stream()).toList();
    }

    List<String> series() {
      return List.of(origin.clusterId(), prefix);
    }
  }

  /// A backup that is still running, or was interrupted.
  public record Unfinished(String name, Instant order) implements Folder {}

  /// A backup whose manifest or history cannot be read.
  public record Unreadable(String name, String reason, Instant order) implements Folder {}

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

  /// All backups, in the order in which they were made. A backup that was renamed is among them. If
  /// the target is itself a backup, that is the only one, and its name is [#ITSELF].
  public List<Folder> list() throws IOException {
    if (isItselfABackup()) {
      return List.of(Finished.of(ITSELF, open("").manifest(), Optional.empty()));
    }
    List<Folder> folders = new ArrayList<>();
    for (String name : new TreeSet<>(target.list(""))) {
      read(name).ifPresent(folders::add);
    }
    folders.sort(Comparator.comparing(Folder::order));
    return List.copyOf(folders);
  }

  /// The history of a backup that begins now, and so comes after all that are in the target.
  ///
  /// @param descent that of the cluster
  public BackupHistory historyOfNext(List<String> descent) throws IOException {
    Instant last = Instant.EPOCH;
    for (String name :
        new TreeSet<>(target.list("")).reversed().stream().limit(HISTORIES).toList()) {
      last = Collections.max(List.of(last, orderOf(name)));
    }
    return new BackupHistory(last.plusMillis(1), descent);
  }

  /// The order of a folder, as far as it can be told without its manifest. A folder that is damaged
  /// or archived must not prevent new backups. A timeout does, because each further folder would
  /// wait as long.
  private Instant orderOf(String name) throws InterruptedIOException {
    try {
      Optional<BackupHistory> history = BackupHistory.in(target, name + "/");
      return history.isPresent() ? history.get().order() : timeIn(name);
    } catch (InterruptedIOException timeout) {
      throw timeout;
    } catch (IOException _) {
      return timeIn(name);
    }
  }

  private static Instant timeIn(String name) {
    try {
      return Instant.from(TIME.parse(name, new ParsePosition(0)));
    } catch (DateTimeException _) {
      return Instant.EPOCH;
    }
  }

  /// Empty for what is not a backup, such as `lost+found`.
  private Optional<Folder> read(String name) throws IOException {
    Folder folder;
    try {
      Optional<Manifest> manifest = Backup.in(target, name + "/").map(Backup::manifest);
      if (manifest.isPresent()) {
        return Optional.of(Finished.of(name, manifest.get(), BackupHistory.in(target, name + "/")));
      }
      folder = new Unfinished(name, orderOf(name));
    } catch (DamagedBackupException
        | NewerFormatException
        | AccessDeniedException
        | ArchivedException e) {
      folder = new Unreadable(name, FileErrors.message(e), orderOf(name));
    }
    return Optional.of(folder).filter(_ -> NAME.matcher(name).matches());
  }

  /// Opens a backup of the [#list].
  Backup open(Finished backup) throws IOException {
    return open(backup.name.equals(ITSELF) ? "" : backup.name + "/");
  }

  private Backup open(String folder) throws IOException {
    return Backup.in(target, folder).orElseThrow(this::noBackup);
  }

  CommandFailedException noBackup() {
    return new CommandFailedException(
        ExitCode.USAGE, target.address("") + " holds no finished backup. Nothing was done.");
  }

  static List<Finished> finished(List<Folder> folders) {
    return folders.stream().filter(Finished.class::isInstance).map(Finished.class::cast).toList();
  }

  /// Deletes the backups of a series that the retention does not keep, and the abandoned folders of
  /// its cluster. Renamed backups and unreadable ones stay. So do those that are dated later than
  /// the latest one, or were made later; they do not count either.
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
    Instant order = orderOf(nameOf(now, latest.origin()));
    List<Finished> series =
        finished(own).reversed().stream()
            .filter(backup -> !backup.begun.isAfter(now) && !backup.order().isAfter(order))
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
            case Unfinished(var name, _) -> name.compareTo(abandoned) < 0;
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
