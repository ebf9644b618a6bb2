package io.trefoil.files;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PackagedFileTest {

  private static final byte[] CONTENT = "content ".repeat(10_000).getBytes(StandardCharsets.UTF_8);

  @TempDir private Path folder;

  @Test
  void aCompressedFileIsReadLikeTheOriginal() throws IOException {
    try (URLClassLoader loader = loader()) {
      PackagedFile file = new PackagedFile(loader, "large");
      Files.write(folder.resolve(file.name()), CONTENT);
      assertHasContent(file);

      Files.write(folder.resolve(file.compressedName()), file.compress());
      Files.delete(folder.resolve(file.name()));
      assertHasContent(file);
    }
  }

  @Test
  void aMissingFileIsNamed() throws IOException {
    try (URLClassLoader loader = loader()) {
      PackagedFile file = new PackagedFile(loader, "none");
      assertEquals(
          "none is no part of this program",
          assertThrows(FileNotFoundException.class, file::open).getMessage());
      assertThrows(FileNotFoundException.class, file::size);
    }
  }

  private URLClassLoader loader() throws IOException {
    return new URLClassLoader(new URL[] {folder.toUri().toURL()}, null);
  }

  private static void assertHasContent(PackagedFile file) throws IOException {
    try (InputStream in = file.open()) {
      assertArrayEquals(CONTENT, in.readAllBytes());
    }
    assertEquals(CONTENT.length, file.size());
  }
}
