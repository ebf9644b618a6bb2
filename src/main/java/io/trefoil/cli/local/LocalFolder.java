package io.trefoil.cli.local;

import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.files.LockFile;
import io.trefoil.files.OwnerOnly;
import io.trefoil.runtime.access.TokenTable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// The folder of a local cluster. A marker file shows that `trefoil local` created it; a folder
/// with files but without the marker is never changed. The marker is locked while a cluster runs,
/// so that two clusters cannot use the same folder. The lock ends with the process.
public final class LocalFolder implements AutoCloseable {

  static final String MARKER = ".trefoil-local";

  private final Path folder;
  private final FileChannel channel;

  private LocalFolder(Path folder, FileChannel channel) {
    this.folder = folder;
    this.channel = channel;
  }

  /// Locks a folder for one cluster, and creates it if it does not exist.
  ///
  /// @param fresh whether to delete the data of earlier clusters
  /// @throws CommandFailedException if `trefoil local` did not create it, or another cluster uses
  ///   it
  /// @throws IOException if it cannot be created or emptied
  public static LocalFolder lock(Path folder, boolean fresh) throws IOException {
    createMarker(folder);
    FileChannel marker =
        LockFile.exclusive(folder.resolve(MARKER))
            .orElseThrow(
                () ->
                    new CommandFailedException(
                        ExitCode.REFUSED,
                        folder
                            + " is in use by another 'trefoil local'; stop that one, or choose"
                            + " another folder with --data"));
    if (fresh) {
      empty(folder.toRealPath());
    }
    return new LocalFolder(folder, marker);
  }

  /// The file with the cluster key. It is made if there is none, or if it is empty because the disk
  /// was full.
  ///
  /// @throws IOException if it cannot be written
  public Path peerKeys() throws IOException {
    Path file = folder.resolve("peer-keys");
    if (Files.notExists(file) || Files.size(file) == 0) {
      Files.deleteIfExists(file);
      Files.createFile(file, OwnerOnly.FILE);
      Files.writeString(file, TokenTable.newSecret() + "\n");
    }
    return file;
  }

  /// Releases the folder. Its files stay.
  @Override
  public void close() throws IOException {
    channel.close();
  }

  private static void createMarker(Path folder) throws IOException {
    Path marker = folder.resolve(MARKER);
    if (Files.exists(marker)) {
      return;
    }
    if (Files.exists(folder) && !Files.isDirectory(folder)) {
      throw new CommandFailedException(
          ExitCode.REFUSED, folder + " is not a directory; choose a folder with --data");
    }
    if (Files.exists(folder) && !isEmpty(folder)) {
      throw new CommandFailedException(
          ExitCode.REFUSED,
          folder
              + " holds files that 'trefoil local' did not create; choose another folder with"
              + " --data");
    }
    Files.createDirectories(folder, OwnerOnly.FOLDER);
    Files.writeString(marker, "'trefoil local --fresh' deletes all other files in this folder.\n");
  }

  private static boolean isEmpty(Path folder) throws IOException {
    try (Stream<Path> entries = Files.list(folder)) {
      return entries.findAny().isEmpty();
    }
  }

  private static void empty(Path folder) throws IOException {
    List<Path> entries;
    try (Stream<Path> walk = Files.walk(folder)) {
      entries = walk.sorted(Comparator.reverseOrder()).toList();
    }
    for (Path entry : entries) {
      if (!entry.equals(folder) && !entry.equals(folder.resolve(MARKER))) {
        Files.delete(entry);
      }
    }
  }
}
