package io.trefoil.cli.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.model.Key;
import io.trefoil.files.TextFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ExportReaderTest {

  @Test
  void consulWritesAListOfRecords() throws IOException {
    String export =
        """
        [
          {"key": "app/", "flags": 0, "value": ""},
          {"key": "app/name", "flags": 0, "value": "aGVsbG8="},
          {"key": "app/none", "flags": 0, "value": null}
        ]
        """;
    assertEquals(
        List.of(entry(1, "app/", ""), entry(2, "app/name", "hello"), entry(3, "app/none", "")),
        readAll(export, FileFormat.CONSUL));
  }

  @Test
  void etcdWritesAnAnswerWithRecords() throws IOException {
    String export =
        """
        {"header":{"cluster_id":14841639068965178418,"revision":4},"kvs":[
          {"key":"YS9i","create_revision":2,"mod_revision":2,"version":1,"value":"aGVsbG8="},
          {"key":"Yw==","create_revision":3,"mod_revision":3,"version":1}],"count":2}
        """;
    assertEquals(
        List.of(entry(1, "a/b", "hello"), entry(2, "c", "")), readAll(export, FileFormat.ETCD));
  }

  @Test
  void aKeyThatIsNotValidHereIsReportedAndTheOthersAreRead() throws IOException {
    String export =
        """
        {"kvs":[{"key":"/w==","value":"YQ=="},{"key":"Yw==","value":"YQ=="}]}
        """;
    List<RecordLine> lines = readAll(export, FileFormat.ETCD);
    assertTrue(lines.get(0) instanceof RecordLine.Malformed(long number, _) && number == 1);
    assertEquals(entry(2, "c", "a"), lines.get(1));
  }

  @Test
  void severalDocumentsMayFollowEachOther() throws IOException {
    assertEquals(
        List.of(entry(1, "a", ""), entry(2, "b", "")),
        readAll("[{\"key\":\"a\"}] [] [{\"key\":\"b\"}]", FileFormat.CONSUL));
    assertEquals(
        List.of(entry(1, "a", ""), entry(2, "b", "")),
        readAll(
            """
            {"kvs":[{"key":"YQ=="}],"more":true,"count":2}
            {"kvs":[{"key":"Yg=="}],"count":1}
            {"count":0}
            """,
            FileFormat.ETCD));
  }

  @Test
  void aKeyThatOccursAgainIsReported() throws IOException {
    assertEquals(
        List.of(
            entry(1, "a", ""), new RecordLine.Malformed(2, "the key is the same as in record 1")),
        readAll("[{\"key\":\"a\"}] [{\"key\":\"a\",\"value\":\"YQ==\"}]", FileFormat.CONSUL));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "CONSUL|[null, {\"key\":\"c\"}]",
        "CONSUL|[{\"value\":\"YQ==\"}, {\"key\":\"c\"}]",
        "ETCD|{\"kvs\":[{\"value\":\"eA==\"}, {\"key\":\"Yw==\"}]}"
      })
  void whatHasNoKeyIsReportedAndTheOthersAreRead(FileFormat format, String export)
      throws IOException {
    assertEquals(
        List.of(new RecordLine.Malformed(1, "the record has no key"), entry(2, "c", "")),
        readAll(export, format));
  }

  @ParameterizedTest
  @ValueSource(strings = {"5", "false", "{}", "[\"YQ==\"]", "\"no base64\""})
  void aValueThatIsNotBase64IsReportedAndTheOthersAreRead(String value) throws IOException {
    String export = "[{\"key\":\"a\",\"value\":" + value + "}, {\"key\":\"c\"}]";
    assertEquals(
        List.of(new RecordLine.Malformed(1, "the value is not text in Base64"), entry(2, "c", "")),
        readAll(export, FileFormat.CONSUL));
  }

  @Test
  void aDamagedRecordIsNamed() {
    String export = "[{\"key\":\"a\"}, {\"key\":]";
    var thrown = assertThrows(IOException.class, () -> readAll(export, FileFormat.CONSUL));
    assertTrue(thrown.getMessage().contains(": record 2: "), thrown.getMessage());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"CONSUL|{}", "ETCD|[]", "ETCD|{\"count\":0}", "CONSUL|key", "CONSUL|[] 7"})
  void anotherFormatIsRefused(FileFormat format, String text) {
    IOException thrown = assertThrows(IOException.class, () -> readAll(text, format));
    assertTrue(thrown.getMessage().contains("is not an export of " + format), thrown.getMessage());
  }

  private static List<RecordLine> readAll(String text, FileFormat format) throws IOException {
    var file = new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
    List<RecordLine> lines = new ArrayList<>();
    try (ExportReader reader = new ExportReader(TextFile.open(file), format)) {
      for (Optional<RecordLine> next = reader.next(); next.isPresent(); next = reader.next()) {
        lines.add(next.get());
      }
    }
    return lines;
  }

  private static RecordLine entry(long number, String key, String value) {
    return new RecordLine.Entry(number, new Key(key), value.getBytes(StandardCharsets.UTF_8));
  }

  @Test
  void anErrorAmongThePagesIsNoEmptyPage() {
    String pages =
        """
        {"kvs":[{"key":"YQ=="}],"more":true}
        {"code":11,"message":"compacted"}
        """;
    var thrown = assertThrows(IOException.class, () -> readAll(pages, FileFormat.ETCD));
    assertTrue(thrown.getMessage().contains("compacted"), thrown.getMessage());
  }

  @Test
  void anAnswerOfConsulsApiIsNotSaidToLackItsKey() throws IOException {
    String lines = readAll("[{\"Key\":\"a\"}]", FileFormat.CONSUL).toString();
    assertTrue(lines.contains("consul kv export"), lines);
  }
}
