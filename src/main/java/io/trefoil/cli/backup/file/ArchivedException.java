package io.trefoil.cli.backup.file;

import java.io.IOException;

/// A file of a backup is in a storage class that cannot be read at once, such as Glacier.
final class ArchivedException extends IOException {

  private static final long serialVersionUID = 1L;

  ArchivedException(String file, Throwable cause) {
    super(file + " is archived; retrieve its backup from the archive first", cause);
  }
}
