package io.trefoil.storage;

import io.trefoil.core.model.ClusterVersion;
import io.trefoil.files.AtomicFile;
import io.trefoil.files.FileErrors;
import io.trefoil.files.Folders;
import io.trefoil.files.LockFile;
import io.trefoil.files.OwnerOnly;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/// The folder of one node, used by one process at a time:
///
/// | entry | holds |
/// | --- | --- |
/// | `format` | one line, `trefoil N`: the newest [ClusterVersion] that the folder was used in; 9 stands for 12 |
/// | `lock` | nothing; it is locked while a process uses the folder |
/// | `synced` | how far the database's log was synced |
/// | `store/` | the database |
/// | `damaged` | why the next start must repair the database; usually absent |
/// | `repair/` | the damaged database, while it is being repaired |
/// | `set-aside/` | what repairs could not copy, and the store as it was when others gave it up |
/// | `spare` | nothing of value: space that the store gives up when the disk is full |
/// | `native/` | RocksDB's library, copied once |
///
/// A folder of a version that this build does not support is refused.
public final class DataDirectory implements AutoCloseable {

  /// The format of cluster version 12. Later formats have the number of their cluster version.
  private static final int FIRST_FORMAT = 9;

  private static final Logger LOG = Logger.getLogger(DataDirectory.class);

  private static final String PREFIX = "trefoil ";

  /// Entries that an unused folder may have: what file systems put into the root of a volume, and
  /// what an interrupted first start leaves.
  private static final List<String> IGNORED =
      List.of("lost+found", "lock", "native", "format.part");

  private final Path path;
  private final FileChannel channel;
  private volatile int version = ClusterVersion.OLDEST;

  private DataDirectory(Path path, FileChannel channel) {
    this.path = path;
    this.channel = channel;
  }

  /// Opens a folder and locks it; creates it if it is missing. Releases that are too old for what
  /// this one may write refuse the folder from now on.
  ///
  /// @throws UnusableDirectoryException if the folder cannot be written, is in use, holds other
  ///   files or has another format
  public static DataDirectory open(Path path) throws UnusableDirectoryException {
    DataDirectory directory = checked(new DataDirectory(path, lock(path)));
    try {
      directory.raiseVersion(ClusterVersion.OLDEST);
    } catch (IOException failure) {
      directory.close();
      throw new UnusableDirectoryException(path, "cannot be used: " + FileErrors.reason(failure));
    }
    directory.shutOthersOut();
    return directory;
  }

  /// Opens a folder that a node has used, for reading. Nothing in it is changed.
  ///
  /// @throws UnusableDirectoryException if no node has used it, it is in use or has another format
  public static DataDirectory existing(Path path) throws UnusableDirectoryException {
    if (!isUsed(path)) {
      throw new UnusableDirectoryException(
          path, "is not the data directory of a node: it has no format file");
    }
    return checked(new DataDirectory(path, lockForReading(path)));
  }

  /// Whether a folder has been used by a node.
  public static boolean isUsed(Path path) {
    return Files.exists(path.resolve("format"));
  }

  private static DataDirectory checked(DataDirectory directory) throws UnusableDirectoryException {
    try {
      directory.checkFormat();
      return directory;
    } catch (UnusableDirectoryException unusable) {
      directory.close();
      throw unusable;
    }
  }

  /// Lets only the owner into the folders with keys and values. The directory itself keeps its
  /// mode, because the root of a volume often belongs to another user.
  public void shutOthersOut() {
    for (Path folder : List.of(databaseFolder(), repairFolder(), setAsideFolder())) {
      try {
        OwnerOnly.restrict(folder);
      } catch (IOException failure) {
        LOG.warnf("The mode of %s cannot be set to 0700: %s", folder, FileErrors.reason(failure));
      }
    }
  }

  /// Records durably that the folder is about to get content of this cluster version, so that older
  /// builds refuse it. The recorded version never falls. Only the thread that commits calls this.
  public void raiseVersion(int needed) throws IOException {
    if (needed > version) {
      writeFormat(needed);
      version = needed;
    }
  }

  /// The newest cluster version that the folder was used in. Older releases refuse the folder.
  public int version() {
    return version;
  }

  /// The folder of the database.
  public Path databaseFolder() {
    return path.resolve("store");
  }

  /// The file that says how far the database's log was synced.
  public Path watermarkFile() {
    return path.resolve("synced");
  }

  /// The file whose presence says that the database is damaged.
  public Path damageFile() {
    return path.resolve("damaged");
  }

  /// The folder of a damaged database while it is being repaired.
  public Path repairFolder() {
    return path.resolve("repair");
  }

  /// The folder of all databases that were set aside.
  public Path setAsideFolder() {
    return path.resolve("set-aside");
  }

  /// Moves a damaged database into the [#setAsideFolder].
  ///
  /// @return its new place
  public Path setAside(Path database) throws IOException {
    Path place = placeAside();
    Folders.move(database, place);
    return place;
  }

  /// An unused name in the [#setAsideFolder], which is created if it is missing.
  public Path placeAside() throws IOException {
    Folders.syncParent(Files.createDirectories(setAsideFolder(), OwnerOnly.FOLDER));
    return Folders.unusedIn(setAsideFolder());
  }

  /// The folder for the copy of RocksDB's library.
  public Path libraryFolder() {
    return path.resolve("native");
  }

  /// The folder itself.
  Path path() {
    return path;
  }

  /// Unlocks the folder.
  @Override
  public void close() {
    try {
      channel.close();
    } catch (IOException _) {
      // The lock ends when the process ends.
    }
  }

  private static FileChannel lock(Path path) throws UnusableDirectoryException {
    Optional<FileChannel> lock;
    try {
      Files.createDirectories(path, OwnerOnly.FOLDER);
      lock = LockFile.exclusive(path.resolve("lock"));
    } catch (IOException failure) {
      throw new UnusableDirectoryException(
          path, "cannot be written: " + FileErrors.reason(failure));
    }
    return lock.orElseThrow(() -> inUse(path));
  }

  /// Takes a shared lock without creating a file. A copied folder may lack the file `lock`; no node
  /// can be using it then, and `format` is locked in its place.
  private static FileChannel lockForReading(Path path) throws UnusableDirectoryException {
    Path file = path.resolve("lock");
    Optional<FileChannel> lock;
    try {
      lock = LockFile.shared(Files.exists(file) ? file : path.resolve("format"));
    } catch (IOException failure) {
      throw new UnusableDirectoryException(path, "cannot be read: " + FileErrors.reason(failure));
    }
    return lock.orElseThrow(() -> inUse(path));
  }

  private static UnusableDirectoryException inUse(Path path) {
    return new UnusableDirectoryException(path, "is in use by another process");
  }

  private void checkFormat() throws UnusableDirectoryException {
    Path file = path.resolve("format");
    try {
      if (Files.exists(file)) {
        checkVersion(Files.readString(file).strip());
      } else if (isEmpty()) {
        writeFormat(version);
      } else {
        throw new UnusableDirectoryException(
            path, "holds files that do not belong to a node: choose an empty one");
      }
    } catch (UnusableDirectoryException unusable) {
      throw unusable;
    } catch (IOException failure) {
      throw new UnusableDirectoryException(path, "cannot be used: " + FileErrors.reason(failure));
    }
  }

  private void checkVersion(String line) throws UnusableDirectoryException {
    if (!line.matches(PREFIX + "\\d{1,9}")) {
      throw new UnusableDirectoryException(
          path, "has a damaged format file, which reads '" + line + "'");
    }
    int format = Integer.parseInt(line.substring(PREFIX.length()));
    version = format == FIRST_FORMAT ? ClusterVersion.OLDEST_STORED : format;
    if (!ClusterVersion.isReadable(version)) {
      throw new UnusableDirectoryException(
          path,
          ("has format %d, which this release cannot read: it is for clusters of versions %d to %d."
                  + " Start the node with the release that used the folder last. To change the release, run"
                  + " 'trefoil backup' with that one, and 'trefoil restore' into a new cluster")
              .formatted(format, ClusterVersion.OLDEST_STORED, ClusterVersion.NEWEST));
    }
  }

  private boolean isEmpty() throws IOException {
    try (Stream<Path> entries = Files.list(path)) {
      return entries.map(e -> e.getFileName().toString()).allMatch(IGNORED::contains);
    }
  }

  private void writeFormat(int format) throws IOException {
    String line = PREFIX + format + "\n";
    AtomicFile.write(path.resolve("format"), line.getBytes(StandardCharsets.UTF_8));
  }
}
