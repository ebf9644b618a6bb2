package io.trefoil.cli.backup.file;

import java.io.IOException;

/// A file of a backup is damaged or missing.
public final class DamagedBackupException extends IOException {

  private static final long serialVersionUID = 1L;

  /// Damage at a position in a file.
  ///
  /// @param position the start of the damaged entry, in bytes of the uncompressed content
  /// @param what what is wrong; follows "at byte N:"
  DamagedBackupException(String file, long position, String what) {
    super("%s is damaged at byte %,d: %s".formatted(file, position, what));
  }

  /// Damage of a whole file or of the backup.
  DamagedBackupException(String message) {
    super(message);
  }
}
