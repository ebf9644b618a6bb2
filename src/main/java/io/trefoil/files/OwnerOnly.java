package io.trefoil.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;

/// The permissions of what only the user of this process may read.
public final class OwnerOnly {

  /// For a new folder.
  public static final FileAttribute<?> FOLDER = permissions("rwx------");

  /// For a new file.
  public static final FileAttribute<?> FILE = permissions("rw-------");

  private OwnerOnly() {}

  /// Takes all rights to a folder from other users. Does nothing if it does not exist.
  public static void restrict(Path folder) throws IOException {
    var wanted = PosixFilePermissions.fromString("rwx------");
    if (Files.isDirectory(folder) && !Files.getPosixFilePermissions(folder).equals(wanted)) {
      Files.setPosixFilePermissions(folder, wanted);
    }
  }

  private static FileAttribute<?> permissions(String letters) {
    return PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(letters));
  }
}
