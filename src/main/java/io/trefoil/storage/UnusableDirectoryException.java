package io.trefoil.storage;

import java.io.IOException;
import java.nio.file.Path;

/// A node cannot or must not start from this data directory. The message is meant for the operator
/// that names the directory.
public final class UnusableDirectoryException extends IOException {

  private static final long serialVersionUID = 1;

  /// Explains what is wrong with a directory.
  ///
  /// @param predicate the message after the directory's name, without its full stop
  public UnusableDirectoryException(Path directory, String predicate) {
    super("The data directory " + directory.toAbsolutePath() + " " + predicate + ".");
  }

  /// Explains what is wrong with a directory, with the message of the cause.
  public UnusableDirectoryException(Path directory, String predicate, Throwable cause) {
    super(
        "The data directory "
            + directory.toAbsolutePath()
            + " "
            + predicate
            + ": "
            + cause.getMessage()
            + ".",
        cause);
  }
}
