package io.trefoil.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DataDirectoryTest {

  @Test
  void onlyTheNodesUserMayReadANewFolder(@TempDir Path temp) throws IOException {
    Path folder = temp.resolve("data");
    try (DataDirectory _ = DataDirectory.open(folder)) {
      assertEquals(
          "rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(folder)));
    }
  }

  @Test
  void aStartShutsOthersOutOfAnExistingStore(@TempDir Path folder) throws IOException {
    DataDirectory.open(folder).close();
    Path store = Files.createDirectory(folder.resolve("store"));
    Files.setPosixFilePermissions(store, PosixFilePermissions.fromString("rwxr-xr-x"));

    DataDirectory.open(folder).close();

    assertEquals("rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(store)));
  }
}
