package io.trefoil.cli.backup.file;

import io.trefoil.core.model.RestoreState;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A finished backup, for reading.
///
/// @param folder its folder in the target, with a slash at its end; empty if it is the target
///   itself
/// @param manifest the description of its files
public record Backup(BackupTarget target, String folder, Manifest manifest) {

  /// Reads the manifest in a folder; empty if there is none.
  ///
  /// @throws NewerFormatException if a newer program wrote it
  /// @throws DamagedBackupException if the manifest was changed or damaged
  static Optional<Backup> in(BackupTarget target, String folder) throws IOException {
    String name = folder + Manifest.NAME;
    Optional<InputStream> found = target.get(name);
    if (found.isEmpty()) {
      return Optional.empty();
    }
    try (InputStream content = found.get()) {
      return Optional.of(new Backup(target, folder, Manifest.read(target.address(name), content)));
    }
  }

  /// The [descent][RestoreState#descent] of a cluster that is restored from it.
  ///
  /// @throws DamagedBackupException if its history is damaged
  public List<String> descentOfSuccessor() throws IOException {
    var self = Backups.Finished.of(folder, manifest, BackupHistory.in(target, folder));
    return Stream.concat(Stream.of(self.originalName()), self.descent().stream())
        .limit(RestoreState.MAX_DESCENT)
        .toList();
  }

  /// Its full address.
  public String address() {
    return target.address(folder);
  }

  /// Opens one of its files.
  ///
  /// @throws DamagedBackupException if the file is missing, or does not begin as it should
  public RecordsReader open(FileSummary file) throws IOException {
    String address = target.address(folder + file.name());
    InputStream content =
        target
            .get(folder + file.name())
            .orElseThrow(() -> new DamagedBackupException(address + " is missing"));
    return new RecordsReader(address, content, file, manifest.origin());
  }

  /// Takes records.
  @FunctionalInterface
  public interface Action<E extends Exception> {
    void accept(SavedRecord record) throws IOException, E;
  }

  /// Reads all records, and compares the files with the manifest.
  ///
  /// @throws DamagedBackupException if a file is missing or damaged
  public <E extends Exception> void forEach(Action<E> action) throws IOException, E {
    for (FileSummary file : manifest.files()) {
      forEach(file, action);
    }
  }

  /// The same for one file.
  public <E extends Exception> void forEach(FileSummary file, Action<E> action)
      throws IOException, E {
    try (RecordsReader reader = open(file)) {
      for (var next = reader.next(); next.isPresent(); next = reader.next()) {
        action.accept(next.get());
      }
    }
  }
}
