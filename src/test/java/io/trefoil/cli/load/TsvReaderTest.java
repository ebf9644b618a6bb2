package io.trefoil.cli.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.trefoil.cli.console.Doubts;
import io.trefoil.core.model.Key;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TsvReaderTest {

  @TempDir private Path folder;

  @Test
  void theValueIsAllBetweenTheFirstTabAndTheEndOfTheLine() throws IOException {
    assertEquals(
        List.of(
            entry(1, "a", "1"),
            entry(2, "b c", " \"x\"\r\ty "),
            entry(3, "leer", ""),
            entry(4, "ключ", "значение")),
        lines("a\t1\nb c\t \"x\"\r\ty \r\nleer\t\nключ\tзначение"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"a\t1\nb\t2", "a\t1\nb\t2\n"})
  void theLastLineMayEndOrNot(String text) throws IOException {
    assertEquals(List.of(entry(1, "a", "1"), entry(2, "b", "2")), lines(text));
  }

  /// Each of its bytes is valid UTF-8.
  @Test
  void utf16WithoutAMarkIsRefused() throws IOException {
    Path file = Files.writeString(folder.resolve("c"), "ключ\tя\n", StandardCharsets.UTF_16LE);
    assertThrows(
        IOException.class,
        () ->
            RecordFile.open(
                    file,
                    FileFormat.TSV,
                    DocumentLayout.NONE,
                    false,
                    _ -> {},
                    new Doubts(false, _ -> {}))
                .close());
  }

  @Test
  void anEmptyFileHasNoLines() throws IOException {
    assertEquals(List.of(), lines(""));
  }

  @Test
  void whatIsNoRecordIsHandedOnWithItsNumber() throws IOException {
    assertEquals(
        List.of(
            malformed(1, "there is no tab after the key"),
            entry(2, "a", "1"),
            malformed(4, "the key is empty; a key has 1 to 512 bytes"),
            malformed(5, "the key has 513 bytes; a key has 1 to 512"),
            entry(6, "b", "2"),
            malformed(7, "the key is the same as on line 2")),
        lines("no tab\na\t1\n\n\t1\n" + "k".repeat(513) + "\t1\nb\t2\na\t3\n"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aFileIsReadPackedOrNotWhateverItsName(boolean packed) throws IOException {
    byte[] plain = "a\t1\nb\t2\n".repeat(1).getBytes(StandardCharsets.UTF_8);
    Path file = Files.write(folder.resolve("records"), packed ? packed(plain) : plain);
    AtomicLong consumed = new AtomicLong();
    try (RecordSource reader =
        RecordFile.open(
            file,
            FileFormat.TSV,
            DocumentLayout.NONE,
            false,
            consumed::addAndGet,
            new Doubts(false, _ -> {}))) {
      assertEquals(List.of(entry(1, "a", "1"), entry(2, "b", "2")), all(reader));
    }
    assertEquals(Files.size(file), consumed.get());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "a"})
  void aFileTooShortToBePackedIsNot(String text) throws IOException {
    Path file = Files.writeString(folder.resolve("records"), text);
    try (RecordSource reader =
        RecordFile.open(
            file,
            FileFormat.TSV,
            DocumentLayout.NONE,
            false,
            _ -> {},
            new Doubts(false, _ -> {}))) {
      assertEquals(text.length(), all(reader).size());
    }
  }

  @Test
  void aPackedFileMayHaveSeveralPartsButNoDamagedOne() throws IOException {
    byte[] first = packed("a\t1\n".getBytes(StandardCharsets.UTF_8));
    byte[] second = packed("b\t2\n".getBytes(StandardCharsets.UTF_8));
    byte[] both = Arrays.copyOf(first, first.length + second.length);
    System.arraycopy(second, 0, both, first.length, second.length);
    Path file = folder.resolve("records");

    try (RecordSource reader =
        RecordFile.open(
            Files.write(file, both),
            FileFormat.TSV,
            DocumentLayout.NONE,
            false,
            _ -> {},
            new Doubts(false, _ -> {}))) {
      assertEquals(List.of(entry(1, "a", "1"), entry(2, "b", "2")), all(reader));
    }
    both[first.length]++;
    Files.write(file, both);
    assertThrows(
        ZipException.class,
        () ->
            RecordFile.open(
                    file,
                    FileFormat.TSV,
                    DocumentLayout.NONE,
                    false,
                    _ -> {},
                    new Doubts(false, _ -> {}))
                .close());
  }

  private static byte[] packed(byte[] plain) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (GZIPOutputStream gzip = new GZIPOutputStream(bytes)) {
      gzip.write(plain);
    }
    return bytes.toByteArray();
  }

  private static List<RecordLine> lines(String text) throws IOException {
    try (TsvReader reader = new TsvReader(new StringReader(text), 0, false)) {
      return all(reader);
    }
  }

  private static List<RecordLine> all(RecordSource reader) throws IOException {
    List<RecordLine> lines = new ArrayList<>();
    for (Optional<RecordLine> line = reader.next(); line.isPresent(); line = reader.next()) {
      lines.add(line.get());
    }
    return lines;
  }

  private static RecordLine entry(long number, String key, String value) {
    return new RecordLine.Entry(number, new Key(key), value.getBytes(StandardCharsets.UTF_8));
  }

  private static RecordLine malformed(long number, String what) {
    return new RecordLine.Malformed(number, what);
  }
}
