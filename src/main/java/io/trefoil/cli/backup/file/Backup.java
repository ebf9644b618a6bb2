package io.trefoil.cli.backup.file;

import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongConsumer;

/// A finished backup, for reading.
///
/// @param folder the folder of the backup
/// @param manifest the description of its files
public record Backup(Path folder, Manifest manifest) {

  /// Opens a backup.
  ///
  /// @throws CommandFailedException if the folder has no finished backup
  /// @throws NewerFormatException if a newer program wrote it
  /// @throws DamagedBackupException if the manifest was changed or damaged
  public static Backup open(Path folder) throws IOException {
    if (Files.isRegularFile(folder) || Files.notExists(folder.resolve(Manifest.NAME))) {
      throw new CommandFailedException(
          ExitCode.USAGE,
          folder + " holds no finished backup: " + whatItIs(folder) + ". Nothing was done.");
    }
    return new Backup(folder, Manifest.read(folder));
  }

  private static String whatItIs(Path folder) {
    if (!Files.isDirectory(folder)) {
      return Files.exists(folder) ? "it is a file, not a folder" : "it does not exist";
    }
    return Files.exists(folder.resolve(BackupFolder.BEGUN))
        ? "its backup is still running, or was interrupted"
        : "it has no " + Manifest.NAME;
  }

  /// Reads all files and compares them with the manifest.
  ///
  /// @param records takes the number of records of each file
  /// @return how many keys begin with the prefix
  /// @throws DamagedBackupException if a file is missing or damaged
  public long check(String prefix, LongConsumer records) throws IOException {
    List<String> names =
        PartitionRange.of(manifest.origin().partitions(), manifest.prefix()).stream()
            .map(PartitionRange::fileName)
            .toList();
    if (!names.equals(manifest.files().stream().map(FileSummary::name).toList())) {
      throw new DamagedBackupException(
          "the manifest of " + folder + " does not list the files of all partitions");
    }
    requireFiles();
    long selected = 0;
    for (FileSummary expected : manifest.files()) {
      selected += check(expected, prefix);
      records.accept(expected.records());
    }
    return selected;
  }

  /// Checks that no file of the manifest is missing.
  ///
  /// @throws DamagedBackupException if one is
  private void requireFiles() throws DamagedBackupException {
    for (FileSummary expected : manifest.files()) {
      Path file = folder.resolve(expected.name());
      if (!Files.exists(file)) {
        throw new DamagedBackupException(file + " is missing");
      }
    }
  }

  /// Opens one of its files.
  public RecordsReader open(FileSummary file) throws IOException {
    return new RecordsReader(folder.resolve(file.name()));
  }

  private long check(FileSummary expected, String prefix) throws IOException {
    Path file = folder.resolve(expected.name());
    try (RecordsReader reader = open(expected)) {
      long selected = 0;
      for (var next = reader.next(); next.isPresent(); next = reader.next()) {
        selected += next.get().key().text().startsWith(prefix) ? 1 : 0;
      }
      if (!reader.isOf(manifest.origin())
          || !reader.range().fileName().equals(expected.name())
          || !reader.summary().equals(expected)) {
        throw new DamagedBackupException(file + " does not match the manifest");
      }
      return selected;
    }
  }
}
