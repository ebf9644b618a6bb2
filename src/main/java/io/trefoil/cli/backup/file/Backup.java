package io.trefoil.cli.backup.file;

import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.function.Consumer;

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

  /// Reads all records, and compares the files with the manifest.
  ///
  /// @throws DamagedBackupException if a file is missing or damaged
  public void forEach(Consumer<SavedRecord> action) throws IOException {
    for (FileSummary file : manifest.files()) {
      try (RecordsReader reader = open(file)) {
        for (var next = reader.next(); next.isPresent(); next = reader.next()) {
          action.accept(next.get());
        }
      }
    }
  }
}
