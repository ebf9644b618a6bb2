package io.trefoil.cli.backup.file;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.console.OneLine;
import io.trefoil.core.model.SnapshotId;
import io.trefoil.files.AtomicFile;
import io.trefoil.files.LockFile;
import io.trefoil.files.OwnerOnly;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/// The folder of a backup that is being made. It has a marker file, which is locked so that only
/// one process uses the folder.
public final class BackupFolder implements AutoCloseable {

  private static final String MARKER = ".trefoil-backup";
  static final String BEGUN = "begun.json";
  private static final ObjectMapper JSON = new ObjectMapper();

  private final Path path;
  private final FileChannel marker;

  /// The start of a backup: its cluster, the prefix of its keys, the epoch, and the time and the id
  /// of its snapshot.
  public record Start(
      SourceCluster origin, String prefix, long epoch, String at, String snapshot) {}

  private BackupFolder(Path path, FileChannel marker) {
    this.path = path;
    this.marker = marker;
  }

  /// Opens a folder for a new backup, or to continue one.
  ///
  /// @throws CommandFailedException if the folder has other files, or another process uses it
  public static BackupFolder open(Path path) throws IOException {
    if (Files.exists(path) && !Files.isDirectory(path)) {
      throw new CommandFailedException(ExitCode.USAGE, path + " is not a directory");
    }
    if (Files.exists(path.resolve(MARKER)) || isEmpty(path)) {
      Files.createDirectories(path, OwnerOnly.FOLDER);
    } else {
      throw new CommandFailedException(ExitCode.USAGE, path + " is not empty and holds no backup");
    }
    return LockFile.exclusive(path.resolve(MARKER))
        .map(marker -> new BackupFolder(path, marker))
        .orElseThrow(
            () ->
                new CommandFailedException(
                    ExitCode.REFUSED, "another process is writing a backup in " + path));
  }

  /// The manifest of a finished backup; empty if it is not finished.
  ///
  /// @throws CommandFailedException if the finished backup is of another cluster or prefix
  /// @throws DamagedBackupException if one of its files is missing or damaged
  public Optional<Manifest> finished(SourceCluster origin, String prefix) throws IOException {
    if (!Files.exists(path.resolve(Manifest.NAME))) {
      return Optional.empty();
    }
    Backup backup = Backup.open(path);
    requireSame(backup.manifest().origin(), origin, "a finished");
    requireSame(backup.manifest().prefix(), prefix);
    backup.check(prefix, _ -> {});
    return Optional.of(backup.manifest());
  }

  /// The start of the unfinished backup in this folder; empty if there is none, or if it names no
  /// snapshot.
  ///
  /// @throws CommandFailedException if it is of another cluster or prefix
  public Optional<Start> unfinished(SourceCluster origin, String prefix) throws IOException {
    if (!Files.exists(path.resolve(BEGUN))) {
      return Optional.empty();
    }
    Start before = read(path.resolve(BEGUN));
    requireSame(before.origin(), origin, "an unfinished");
    requireSame(before.prefix(), prefix);
    return SnapshotId.parse(before.snapshot()).map(_ -> before);
  }

  /// Starts a backup. The files of an unfinished one are deleted first, so that the folder never
  /// has files of two snapshots.
  public void begin(Start start) throws IOException {
    try (var earlier = Files.newDirectoryStream(path, "partitions-*.records*")) {
      for (Path records : earlier) {
        Files.delete(records);
      }
    }
    AtomicFile.write(path.resolve(BEGUN), json(start));
  }

  private void requireSame(String saved, String prefix) {
    if (!saved.equals(prefix)) {
      throw new CommandFailedException(
          ExitCode.REFUSED,
          "%s holds a backup of %s, not of %s; use another folder"
              .formatted(path, keysOf(saved), keysOf(prefix)));
    }
  }

  private static String keysOf(String prefix) {
    return prefix.isEmpty() ? "all keys" : "the keys under '" + OneLine.of(prefix) + "'";
  }

  private void requireSame(SourceCluster saved, SourceCluster origin, String state) {
    if (!saved.equals(origin)) {
      throw new CommandFailedException(
          ExitCode.REFUSED,
          "%s holds %s backup of cluster '%s' (%s), but this is cluster '%s' (%s)"
              .formatted(
                  path,
                  state,
                  saved.cluster(),
                  saved.clusterId(),
                  origin.cluster(),
                  origin.clusterId()));
    }
  }

  /// The file for the records of these partitions.
  public Path file(PartitionRange partitionRange) {
    return path.resolve(partitionRange.fileName());
  }

  /// The summary of the file for these partitions; empty if it is missing or damaged.
  public Optional<FileSummary> saved(PartitionRange partitionRange, SourceCluster origin)
      throws IOException {
    Path file = file(partitionRange);
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    try (RecordsReader reader = new RecordsReader(file)) {
      while (reader.next().isPresent()) {
        // Only whether the file can be read matters.
      }
      return reader.isOf(origin) && reader.range().equals(partitionRange)
          ? Optional.of(reader.summary())
          : Optional.empty();
    } catch (DamagedBackupException _) {
      return Optional.empty();
    }
  }

  /// Writes the manifest, which makes the backup complete.
  public void finish(Manifest manifest) throws IOException {
    manifest.write(path);
    Files.delete(path.resolve(BEGUN));
  }

  @Override
  public void close() throws IOException {
    marker.close();
  }

  private static byte[] json(Start start) throws IOException {
    return JSON.writerWithDefaultPrettyPrinter()
        .writeValueAsBytes(
            JSON.createObjectNode()
                .put("cluster", start.origin().cluster())
                .put("clusterId", start.origin().clusterId())
                .put("partitions", start.origin().partitions())
                .put("prefix", start.prefix())
                .put("epoch", start.epoch())
                .put("begun", start.at())
                .put("snapshot", start.snapshot()));
  }

  private static Start read(Path file) throws IOException {
    JsonNode json;
    try {
      json = JSON.readTree(Files.readAllBytes(file));
    } catch (JacksonException _) {
      throw new DamagedBackupException(file + " is not JSON; delete it to start over");
    }
    SourceCluster origin =
        new SourceCluster(
            json.path("cluster").asText(),
            json.path("clusterId").asText(),
            json.path("partitions").asInt());
    return new Start(
        origin,
        json.path("prefix").asText(),
        json.path("epoch").asLong(),
        json.path("begun").asText(),
        json.path("snapshot").asText());
  }

  private static boolean isEmpty(Path path) throws IOException {
    if (!Files.exists(path)) {
      return true;
    }
    try (Stream<Path> files = Files.list(path)) {
      return files.findAny().isEmpty();
    }
  }
}
