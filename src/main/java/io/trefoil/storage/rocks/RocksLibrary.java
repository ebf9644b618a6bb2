package io.trefoil.storage.rocks;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.rocksdb.RocksDB;
import org.rocksdb.util.Environment;

/// Loads RocksDB's native library. By default RocksDB copies it (17 MB) to the temporary folder at
/// every start, and a killed process leaves it there. So this class keeps one copy in the data
/// directory. `ROCKSDB_SHAREDLIB_DIR` names another folder. If neither works, RocksDB uses its
/// default.
///
/// The names of the files are computed when needed and not kept in static fields: a native
/// executable would contain the names for the machine that it was built on.
public final class RocksLibrary {

  @GuardedBy("RocksLibrary.class")
  private static boolean isLoaded;

  private RocksLibrary() {}

  /// Loads the library, once per process.
  ///
  /// @param folder where the copy is kept
  public static synchronized void load(Path folder) {
    if (!isLoaded) {
      loadFrom(folder);
      isLoaded = true;
    }
  }

  /// Loads the library without leaving a copy. One that is in the folder already is used.
  ///
  /// @throws IOException if no temporary copy can be made
  public static synchronized void loadWithoutCopy(Path folder) throws IOException {
    if (isLoaded || hasCopy(folder)) {
      load(folder);
      return;
    }
    Path temporary = Files.createTempDirectory("trefoil-native");
    try {
      load(temporary);
    } finally {
      Files.deleteIfExists(temporary.resolve(loaded()));
      Files.delete(temporary);
    }
  }

  private static void loadFrom(Path folder) {
    if (System.getenv("ROCKSDB_SHAREDLIB_DIR") == null) {
      try {
        copyTo(folder);
        RocksDB.loadLibrary(List.of(folder.toAbsolutePath().toString()));
        return;
      } catch (IOException | UncheckedIOException | UnsatisfiedLinkError _) {
        // The folder may forbid execution, or another class loader may hold this very file.
      }
    }
    RocksDB.loadLibrary();
  }

  private static void copyTo(Path folder) throws IOException {
    if (hasCopy(folder)) {
      return;
    }
    Files.createDirectories(folder);
    Path draft = Files.createTempFile(folder, loaded(), ".new");
    try (InputStream in = packaged().openStream()) {
      Files.copy(in, draft, StandardCopyOption.REPLACE_EXISTING);
    }
    Files.move(draft, folder.resolve(loaded()), StandardCopyOption.ATOMIC_MOVE);
  }

  private static boolean hasCopy(Path folder) throws IOException {
    Path copy = folder.resolve(loaded());
    return Files.exists(copy)
        && Files.size(copy) == packaged().openConnection().getContentLengthLong();
  }

  private static URL packaged() throws FileNotFoundException {
    String name = Environment.getJniLibraryFileName("rocksdb");
    URL found = RocksDB.class.getClassLoader().getResource(name);
    if (found == null) {
      throw new FileNotFoundException(name + " is no part of this program");
    }
    return found;
  }

  /// The name that `RocksDB.loadLibrary(List)` looks for, which is another than the packaged one.
  private static String loaded() {
    return Environment.getJniLibraryFileName("rocksdbjni");
  }
}
