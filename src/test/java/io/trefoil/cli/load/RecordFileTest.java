package io.trefoil.cli.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.trefoil.cli.console.Doubts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecordFileTest {

  private static final Path OPEN_FILES = Path.of("/proc/self/fd");

  @Test
  void aFileThatIsRefusedIsClosed(@TempDir Path folder) throws IOException {
    assumeTrue(Files.isDirectory(OPEN_FILES));
    Path file = folder.toRealPath().resolve("records");
    Files.write(file, "a\tb\n".getBytes(StandardCharsets.UTF_16LE));
    for (FileFormat format : FileFormat.values()) {
      assertThrows(
          IOException.class,
          () ->
              RecordFile.open(
                  file, format, DocumentLayout.NONE, false, _ -> {}, new Doubts(false, _ -> {})));
    }
    Files.writeString(file, "no list");
    assertThrows(
        IOException.class,
        () ->
            RecordFile.open(
                file,
                FileFormat.ETCD,
                DocumentLayout.NONE,
                false,
                _ -> {},
                new Doubts(false, _ -> {})));

    assertEquals(List.of(), openFiles().filter(file::equals).toList());
  }

  private static Stream<Path> openFiles() throws IOException {
    try (Stream<Path> links = Files.list(OPEN_FILES)) {
      return links.flatMap(RecordFileTest::target).toList().stream();
    }
  }

  /// The link of the list itself may be gone.
  private static Stream<Path> target(Path link) {
    try {
      return Stream.of(Files.readSymbolicLink(link));
    } catch (IOException _) {
      return Stream.empty();
    }
  }
}
