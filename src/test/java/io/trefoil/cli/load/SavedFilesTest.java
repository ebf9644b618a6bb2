package io.trefoil.cli.load;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.cli.FakeStore;
import io.trefoil.cli.FakeStore.Reply;
import io.trefoil.cli.TestConsole;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// `trefoil load` with files as people and spreadsheets save them. In the texts of these tests, an
/// apostrophe stands for a double quote.
@Tag("slow")
class SavedFilesTest {

  private static final String CSV = "--format=csv --key=id";
  private static final Map<String, String> PEOPLE =
      Map.of("1", "{'id':'1','name':'Åsa'}", "2", "{'id':'2','name':'Tom'}");

  private final TestConsole console = new TestConsole();
  @AutoClose private final FakeStore store = new FakeStore();
  @TempDir private Path folder;

  SavedFilesTest() throws IOException {}

  @ParameterizedTest
  @ValueSource(
      strings = {
        "id;name\n1;Åsa\n2;Tom\n",
        "id\tname\r1\tÅsa\r2\tTom\r",
        "'id'|'name'\r\n'1'|'Åsa'\r\n2|Tom\r\n",
        "sep=;\nid;name\n1;Åsa\n2;Tom\n",
        "id\u00a0,\u00a0name\n1,Åsa\n2,Tom\n",
        "id , name\n1, Åsa \n 2 , 'Tom' \n",
        "id,name\n1,Åsa\nid,name\n2,Tom\n",
        "id,name\n1,Åsa\n\uFEFF'id','name',\n2,Tom\n",
        ",\n\nid,name\n1,Åsa\n  \n2,Tom\n,\n,\n",
        ",id,,name,,\n,1,,Åsa,,\n,2,,Tom\n"
      })
  void untidyCsvGivesTheRecordsOfTheCleanFile(String text) throws IOException {
    assertEquals(0, load(text, UTF_8, CSV), this::told);
    assertEquals(PEOPLE, stored());
  }

  @Test
  void aRepeatedHeaderIsReportedAsLeftOut() throws IOException {
    assertEquals(0, load("id,name\n1,Åsa\nid,name\n2,Tom\n", UTF_8, CSV), this::told);
    assertTrue(told().contains("1 skipped:\n  line 3: it repeats the header"), this::told);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "'id,name\n1,a\nname,id\n2,b\n' | name",
        "'id,name\n1,a\nID,Name\n2,b\n' | ID",
        "'id,name\n1,a\nName,Id\n2,b\n' | Name",
        "'id,,name\n1,,a\nid,name,\n2,,b\n' | id",
        "'id,name\n1,a\nid,city\n2,b\n' | id",
        "'id\n1\nid\n2\n'               | id",
        "'id,n\n1,2\nTotal,2\n,\n'      | Total"
      })
  void aRowThatMayBeNoRecordEndsTheLoadUnlessItIsAccepted(String text, String key)
      throws IOException {
    assertEquals(1, load(text, UTF_8, CSV), this::told);
    assertTrue(told().contains("line 3 looks like a"), this::told);
    assertEquals(Set.of("1"), stored().keySet());

    assertEquals(0, load(text, UTF_8, CSV + " --lossy"), this::told);
    assertTrue(stored().get(key).startsWith("{'id':'" + key + "'"), this::told);
  }

  @Test
  void aTotalAboveOtherRowsIsARecord() throws IOException {
    assertEquals(0, load("id,n\ntotal,1\nsum,2\n\nx,3\n", UTF_8, CSV), this::told);
    assertEquals(Set.of("total", "sum", "x"), stored().keySet());
    assertFalse(told().contains("looks like"), this::told);
  }

  @Test
  void anEarlyEndIsToldHoweverManyRowsWereMalformed() throws IOException {
    String text = "id,name\n1\n2\n3\n4\n5\n6,Ann\n7,'a \\'big\\' one'\n8,Tom\n9,Eva\n";
    for (String option : List.of("", " --json", " --dry-run", " --verify-only")) {
      assertEquals(1, load(text, UTF_8, CSV + option));
      assertTrue(
          console.out().contains("nothing after line 7 was read: line 8 has a wrong quote"),
          this::told);
    }
  }

  @Test
  void onlySpacesAreDroppedAroundACell() throws IOException {
    String text = "id,a,b\n1, \u001b[1m\u001d ,\tx\u0007\n";
    assertEquals(0, load(text, UTF_8, CSV), this::told);
    assertEquals(Map.of("1", "{'id':'1','a':'\\u001B[1m\\u001D','b':'\\tx\\u0007'}"), stored());
    assertEquals(0, load("1\t\u001b[1m\u001d \n", UTF_8, "--text"), this::told);
    assertEquals(Map.of("1", "\u001b[1m\u001d"), stored());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "`id,a\n1,x~\n`  | --format=csv --key=id | line 2 has a NUL",
        "`\u00ed\u00da~` | --format=etcd         | -w json",
        "`ID,Id\n1,2\n`       | --format=csv --key=id | [ID, Id]",
        "`{'features':[{'id':'a'},\n{'id':'b'}]}` | --format=json --key=id | jq -c '.features[]'",
        "`{'features':[{'id':'a'},{'id':'b'}]}`   | --format=json --key=id | jq -c '.features[]'"
      })
  void aFileOfAnotherKindIsToldWithItsCause(String text, String options, String cause)
      throws IOException {
    assertNotEquals(0, load(text.replace('~', '\0'), ISO_8859_1, options));
    assertTrue(told().contains(cause) && !told().contains("is not JSON"), this::told);
    assertEquals(Map.of(), stored());
  }

  @Test
  void theLinesOfABatchAreReadInTheSameWay() {
    String line = "{\"method\":\"PUT\",\"key\":\"a\",\"value\":\"Åsa\"}\r\n";
    var latin = new TestConsole(line.getBytes(ISO_8859_1));
    assertEquals(1, latin.run("batch", "-", "-e", store.endpoint()), latin::err);
    assertTrue(latin.out().contains("save it as UTF-8"), latin::out);
    var wide = new TestConsole(line.getBytes(StandardCharsets.UTF_16));
    assertEquals(0, wide.run("batch", "-", "-e", store.endpoint()), wide::err);
    assertEquals(Map.of("a", "Åsa"), stored());
  }

  @ParameterizedTest
  @CsvSource({"id, id", "ID, id", "id, ID", "Id, iD"})
  void namesAreStoredAsTheFileHasThem(String column, String key) throws IOException {
    String text = column + ",firstName\n1,Åsa\n";
    assertEquals(0, load(text, UTF_8, "--format=csv --key=" + key), this::told);
    assertEquals(Map.of("1", "{'" + column + "':'1','firstName':'Åsa'}"), stored());
  }

  @ParameterizedTest
  @ValueSource(strings = {"Customers,\n\n", "ID,\n,\n", "# 'All\r\n# of them\r\n"})
  void aTitleGetsAMessageWithTheOptionThatLoadsTheFile(String title) throws IOException {
    String text = title + "id,name\n1,Åsa\n2,Tom\n";
    assertEquals(2, load(text, UTF_8, CSV));
    assertTrue(told().contains("in line 3; if so, add --header-line 3"), this::told);
    assertEquals(Map.of(), stored());

    assertEquals(1, load(text + "3,Smith, Jo\n", UTF_8, CSV + " --header-line=3"));
    assertTrue(told().contains("line 6: the row has 3 columns"), this::told);
    assertEquals(PEOPLE, stored());
  }

  @Test
  void valuesInColumnsWithoutNamesAreNotLost() throws IOException {
    assertEquals(1, load(",id,\n0,a,\n1,b,x\n", UTF_8, CSV));
    assertEquals(Map.of("a", "{'':'0','id':'a'}"), stored());
    assertTrue(told().contains("line 3: two columns with values have no name"), this::told);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "--format=csv --key=id  | `id\r\nÅ\r\n`                      | {'id':'Å'}",
        "--format=json --key=id | `{'id':'Å'}\r\n`                   | {'id':'Å'}",
        "--format=json --key=id | `[\r\n{'id':'Å'}]`                 | {'id':'Å'}",
        "--format=consul        | `[{'key':'Å','value':'MQ=='}]\r\n` | 1",
        "--format=tsv           | `Å\tö\r\n\r\n\t\r\n`               | ö",
        "--text                 | `Å\tö\r\n`                         | ö"
      })
  void everyFormatIsReadWithAMarkOrAsksForUtf8(String options, String text, String value)
      throws IOException {
    assertEquals(2, load(text, ISO_8859_1, options));
    assertTrue(told().contains("save it as UTF-8"), this::told);
    assertEquals(Map.of(), stored());
    for (String charset : new String[] {"UTF-8", "UTF-16LE", "UTF-16BE"}) {
      store.values().clear();
      assertEquals(0, load("\uFEFF" + text, Charset.forName(charset), options), this::told);
      assertEquals(Map.of("%C3%85", value), stored());
    }
  }

  @Test
  void aWrongByteFarIntoTheFileEndsTheLoad() throws IOException {
    assertEquals(1, load("a\t1\n" + "\n".repeat(100_000) + "b\tÅ\n", ISO_8859_1, "--format=tsv"));
    assertTrue(told().contains("save it as UTF-8"), this::told);
    assertEquals(Map.of("a", "1"), stored());
  }

  @Test
  void theCellsOfASpreadsheetLoseTheirQuotes() throws IOException {
    String text = "a\t\"say \"\"hi\"\"\"\t\t\r\t\t\r b \t'two\nlines'\rc\t\rd\t{'n':1}\tx\r";
    assertEquals(0, load(text, UTF_8, "--text"), this::told);
    assertEquals(Map.of("a", "say 'hi'", "b", "two\nlines", "c", "", "d", "{'n':1}\tx"), stored());
  }

  @Test
  void withoutTheOptionATitleAndQuotesAreLoadedWithWarnings() throws IOException {
    assertEquals(0, load("People\t\na\t'Hill, Tom'\nb\t'x'\n", UTF_8, "--format=tsv"), this::told);
    assertEquals(Map.of("People", "", "a", "'Hill, Tom'", "b", "'x'"), stored());
    assertTrue(told().contains("if it is a title, add --first-line 2"), this::told);
    assertTrue(told().contains("line 2 is loaded with its quotes"), this::told);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "'People\t\n\t\n'       | --format=tsv",
        "'People\r\n\r\n'       | --format=tsv",
        "'People\t\rof 2024\t\r' | --text"
      })
  void aTitleAboveTsvGetsAMessageWithTheOptionThatLoadsTheFile(String title, String option)
      throws IOException {
    String text = title + "a\t1\nb\t\n";
    assertEquals(2, load(text, UTF_8, option));
    assertTrue(told().contains("no value; if it is a title, add --first-line 3"), this::told);
    assertEquals(Map.of(), stored());

    assertEquals(1, load(text + "no tab\n", UTF_8, option + " --first-line=3"));
    assertTrue(told().contains("line 5: there is no tab"), this::told);
    assertEquals(Map.of("a", "1", "b", ""), stored());
    assertEquals(2, load(text, UTF_8, option + " --first-line=5"));
  }

  @Test
  void whatLooksLikeATitleMayBeARecord() throws IOException {
    assertEquals(0, load("a\t\nb\t1\n", UTF_8, "--text --first-line=1"), this::told);
    assertEquals(Map.of("a", "", "b", "1"), stored());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "'a\t1\nb \t2\n'        | --format=tsv          | line 2 is loaded with its quotes, spaces",
        "'a\t1\nb\t 2\n'        | --format=tsv          | line 2 is loaded with its quotes, spaces",
        "'a\t1\nb\t2\tx\n'      | --format=tsv          | line 2 has more than two columns",
        "'a\t1\nb\t2\tx\n'      | --text                | line 2 has more than two columns",
        "'id,n\n1,2\n2,3'       | --format=csv --key=id | the last line has no line feed"
      })
  void aWarningComesOnceAndBeforeAnyRecordIsSent(String text, String options, String warning)
      throws IOException {
    assertEquals(0, load(text, UTF_8, options + " --existing=refuse"), this::told);
    assertEquals(2, stored().size());
    assertEquals(1, told().lines().filter(line -> line.contains(warning)).count(), this::told);

    store.failingOperations().put("POST /v1/kv:batch", Reply.problem(503, "timeout", "none", "-"));
    assertEquals(3, load(text, UTF_8, options + " --retry-timeout=0"), this::told);
    String err = console.err();
    assertTrue(err.indexOf(warning) < err.indexOf("not all records were written"), err);
  }

  @Test
  void linesThatEndWithOnlyCarriageReturnsAreNotTakenForOneValue() throws IOException {
    assertEquals(2, load("a\t1\rb\t2\r", UTF_8, "--format=tsv"));
    assertTrue(told().contains("add --text"), this::told);
  }

  private int load(String text, Charset charset, String options) throws IOException {
    Path file = Files.writeString(folder.resolve("file"), text.replace('\'', '"'), charset);
    return console.run("load %s -e %s %s".formatted(file, store.endpoint(), options).split(" "));
  }

  private String told() {
    return console.out() + console.err();
  }

  private Map<String, String> stored() {
    Map<String, String> values = new TreeMap<>();
    store
        .values()
        .forEach(
            (path, value) ->
                values.put(
                    path.replace("/v1/kv/", ""), new String(value, UTF_8).replace('"', '\'')));
    return values;
  }
}
