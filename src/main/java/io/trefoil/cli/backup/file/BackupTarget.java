package io.trefoil.cli.backup.file;

import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.console.OneLine;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The place where backups are kept: a folder, or a path in an S3 bucket. Names are relative to it,
/// with `/` between folders. Safe for many threads.
public interface BackupTarget extends AutoCloseable {

  /// The target with this address. Nothing is read or written yet.
  ///
  /// @param address a folder, or `s3://BUCKET/PATH`
  /// @param timeout how long a request to a server may take, including retries
  /// @throws CommandFailedException if the address is another kind of URL
  static BackupTarget of(String address, Duration timeout) throws IOException {
    Matcher s3 = Pattern.compile("s3://([^/]+)/*(.*?)/*").matcher(address);
    if (s3.matches()) {
      return new S3Target(s3.group(1), s3.group(2), timeout, System.getenv());
    }
    if (address.isEmpty() || address.matches("(?i)s3:.*|[a-z][a-z0-9+.-]*:/.*")) {
      throw new CommandFailedException(
          ExitCode.USAGE,
          "'%s' is no place for backups: name a folder, or s3://BUCKET/PATH"
              .formatted(OneLine.of(address)));
    }
    return new FolderTarget(Path.of(address));
  }

  /// Stores a file durably. If this fails, the file is either complete or absent.
  void put(String name, byte[] content) throws IOException;

  /// The content of a file, which the caller closes; empty if there is no such file.
  Optional<InputStream> get(String name) throws IOException;

  /// The names of the files and folders directly in a folder; none if it does not exist.
  ///
  /// @param folder empty text for the target itself
  List<String> list(String folder) throws IOException;

  /// Deletes a file or an empty folder, if it exists.
  void delete(String name) throws IOException;

  /// The full address of a file or folder, as users write it.
  String address(String name);

  @Override
  default void close() {}
}
