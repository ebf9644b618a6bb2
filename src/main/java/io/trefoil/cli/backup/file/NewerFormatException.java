package io.trefoil.cli.backup.file;

import java.io.IOException;

/// A backup was written by a newer version of this program.
public final class NewerFormatException extends IOException {

  private static final long serialVersionUID = 1L;

  /// A file of a newer format.
  NewerFormatException(String file, int format) {
    super(
        ("%s has format %d, but this version reads formats up to %d: use the version that"
                + " wrote it, or a newer one")
            .formatted(file, format, Frames.FORMAT));
  }
}
