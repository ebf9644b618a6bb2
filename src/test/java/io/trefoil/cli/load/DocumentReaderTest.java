package io.trefoil.cli.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.cli.console.Doubts;
import io.trefoil.core.model.Key;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// In the texts of these tests, an apostrophe stands for a double quote.
class DocumentReaderTest {

  @TempDir private Path folder;

  private final List<String> warnings = new ArrayList<>();

  @Test
  void aRowOfCsvBecomesAnObjectOfStrings() throws IOException {
    assertEquals(
        List.of(
            "2 p/00501 {'id':'00501','name':'Åland, \\'two\\'\\r\\nlines'}",
            "5 p/7 {'id':'7','name':''}",
            "6 the row has 1 columns, and the header has 2",
            "7 the key is the same as on line 5",
            "8 'id' is ''; a key must be text or a number",
            "9 p/8 {'id':'8','name':' x '}"),
        read(
            FileFormat.CSV,
            "id",
            "\uFEFFid,name\r\n00501,'Åland, ''two''\r\nlines'\r\n\r\n7,\r\n9\r\n7,x\r\n,x\r\n 8, ' x ' \r\n"));
    assertEquals(List.of(), warnings);
  }

  @Test
  void linesOfJsonKeepTheirNumbersAndGoOnAfterAnError() throws IOException {
    List<String> read =
        read(
            FileFormat.JSON,
            "_id.$oid",
            """
            {'_id':{'$oid':'a'},'n':[1.10,12345678901234567890.123456789]}

            {'_id':
            {'_id':{'$oid':7}}
            {'id':1}
            """);

    assertEquals(
        "1 p/a {'_id':{'$oid':'a'},'n':[1.10,12345678901234567890.123456789]}", read.get(0));
    assertTrue(read.get(1).startsWith("3 the line is not JSON"), read.get(1));
    assertEquals("4 p/7 {'_id':{'$oid':7}}", read.get(2));
    assertEquals("5 there is no field '_id.$oid'; the document has [id]", read.get(3));
  }

  @Test
  void anArrayOrIndentedDocumentsAreReadOneByOne() throws IOException {
    assertEquals(
        List.of(
            "1 p/a {'id':'a'}",
            "2 the document is not a JSON object",
            "3 'id' is an object; name a field in it, as in --key 'id.x'"),
        read(FileFormat.JSON, "id", "[{'id':'a'},[1],{'id':{'x':1}}]"));
    assertEquals(
        List.of("1 p/a {'id':'a'}", "4 p/b {'id':'b'}"),
        read(FileFormat.JSON, "id", "{\n 'id': 'a'\n}\n{\n 'id': 'b'\n}\n"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "TSV  | id,name          | --format csv",
        "TSV  | [{'id':1}]       | --format json",
        "JSON | id,name          | --format csv",
        "CSV  | {'id':1,'n':'a'} | --format json",
        "CSV  | nr;name          | line 1 has [nr, name]",
        "JSON | [{'id':1,}]      | line 1 is not JSON",
        "CSV  | id,id            | two columns",
        "JSON | [{'id':1},       | end-of-input",
        "JSON | [{'id':1}        | end-of-input",
        "CSV  | id,'name         | closing quote"
      })
  void aFileThatCannotBeReadSaysWhatWouldHelp(FileFormat format, String text, String advice) {
    var error = assertThrows(IOException.class, () -> read(format, "id", text));
    assertTrue(error.getMessage().contains(advice), error.getMessage());
  }

  @Test
  void anArrayInsideADocumentIsNotReadIntoMemory() {
    for (String space : List.of("", "\n")) {
      String text = "{" + space + "'items':[" + "{'id':1},".repeat(300_000) + "{}]}";
      var error = assertThrows(IOException.class, () -> read(FileFormat.JSON, "id", text));
      assertTrue(error.getMessage().contains("jq -c"), error.getMessage());
    }
  }

  @Test
  void aLastLineWithoutALineFeedIsLoadedWithAWarning() throws IOException {
    assertEquals(List.of("2 p/a {'id':'a'}"), read(FileFormat.CSV, "id", "id\na"));
    assertEquals(List.of("1 p/a b"), read(FileFormat.TSV, "", "a\tb"));
    assertEquals(2, warnings.size());
  }

  @Test
  void keysAreRecognizedBeyondThoseThatFitIntoMemory() throws IOException {
    try (var seen = new SeenKeys()) {
      for (long line = 1; line <= 60_000; line++) {
        assertEquals(Optional.empty(), seen.add(new Key("k" + line), line));
      }
      for (int time = 0; time < 2; time++) {
        assertEquals(Optional.empty(), seen.add(new Key("only looked for"), 0));
      }
      for (long line = 1; line <= 60_000; line += 7) {
        assertEquals(Optional.of(line), seen.add(new Key("k" + line), 70_000));
      }
    }
  }

  private List<String> read(FileFormat format, String field, String text) throws IOException {
    return read(format, field, text.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
  }

  private List<String> read(FileFormat format, String field, byte[] bytes) throws IOException {
    Path file = Files.write(folder.resolve("file"), bytes);
    var layout = DocumentLayout.of(field);
    List<String> lines = new ArrayList<>();
    try (var source =
        new PrefixedSource(
            "p/",
            RecordFile.open(
                file, format, layout, false, _ -> {}, new Doubts(false, warnings::add)))) {
      for (var next = source.next(); next.isPresent(); next = source.next()) {
        String text =
            switch (next.get()) {
              case RecordLine.Malformed malformed -> malformed.reason();
              case RecordLine.Skipped skipped -> skipped.reason();
              case RecordLine.Entry entry ->
                  entry.key().text() + " " + new String(entry.value(), StandardCharsets.UTF_8);
            };
        lines.add(next.get().number() + " " + text.replace('"', '\''));
      }
    }
    return lines;
  }
}
