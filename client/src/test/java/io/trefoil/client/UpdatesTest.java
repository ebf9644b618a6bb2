package io.trefoil.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trefoil.client.StandIn.Reply;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.NullUnmarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What an update writes. In these documents, the classes know no field {@code x}. */
@NullUnmarked
class UpdatesTest extends StandIns {
  private static final Reply WRITTEN = Reply.done("").with("ETag", "\"2\"");

  public record Line(String item, int n) implements Comparable<Line> {
    @Override
    public int compareTo(Line other) {
      return item.compareTo(other.item);
    }
  }

  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Order(
      @JsonAlias("remark") String note, Line gift, List<Line> lines, Map<String, Line> named) {}

  public record Task(
      int n, double amount, LocalDate due, OffsetDateTime at, Optional<String> by, Task next) {
    Task with(int newN, Task newNext) {
      return new Task(newN, amount, due, at, by, newNext);
    }
  }

  /** Jackson writes another tag each time. */
  public static final class Counter {
    public int n;
    public Counter inner;

    public String getTag() {
      return UUID.randomUUID().toString();
    }
  }

  @SuppressWarnings("NonApiType") // A set whose order is not that of the stored list.
  public record Sets(TreeSet<Line> lines, Set<Instant> times) {}

  public record Sorted(List<Line> lines) {
    public Sorted {
      lines = lines.stream().sorted().toList();
    }
  }

  public record Named(String name, String shown) {
    public Named {
      shown = shown == null ? name : shown;
    }
  }

  public static final class Renamed {
    public int n;

    public void setCount(int count) {
      n = count;
    }
  }

  @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, property = "is")
  @JsonSubTypes({@JsonSubTypes.Type(Card.class), @JsonSubTypes.Type(Cash.class)})
  public sealed interface Pay {}

  public record Card(int n) implements Pay {}

  public record Cash(int n) implements Pay {}

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'amount':1.123456789012345678",
        "'amount':1e3,'x':-0.0",
        "'amount' : 1,'x':[ 123456789012345678901234567890, 1E400 ]",
        "'due':'2027-03-01','at':'2027-03-01T00:30:00.000+01:00'",
        "'due':[2027,3,1],'at':1803857400.000000000",
        "'by':null,'x':null",
        "'by':'\\u0041\\/☘😀','\\u0078':'é'",
        "'next':{ 'x':1, 'next':{'amount':1.50} }"
      })
  void anUntouchedFieldKeepsItsText(String fields) {
    String stored = "{" + fields + ",'n':1}";
    String changed = "{" + fields + ",'n':2}";
    assertEquals(changed, update(stored, Task.class, old -> old.with(2, old.next)));
    assertEquals(changed, change(stored, Map.class, old -> put(old, "n", 2)));
    assertEquals(changed, change(stored, JsonNode.class, old -> ((ObjectNode) old).put("n", 2)));
    assertEquals(
        "{'a':[" + changed + "]}",
        change(
            "{'a':[0," + stored + "]}",
            JsonNode.class,
            old -> {
              old.withArrayProperty("a").remove(0);
              ((ObjectNode) old.at("/a/0")).put("n", 2);
            }));
  }

  @Test
  void anEditedCopyKeepsTheTextOfItsOtherFields() {
    String stored = "{'next':{'amount':1.123456789012345678,'due':[2027,3,1],'n':1},'x':1}";
    assertEquals(
        stored.replace("'n':1", "'n':2"),
        update(stored, Task.class, old -> old.with(0, old.next.with(2, null))));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'amount':1.123456789012345678",
        "'due':[2027,3,1]",
        "'at':'2027-03-01T00:30:00.000+01:00'",
        "'by':17"
      })
  void anEditedCopyKeepsTheTextOfItsOtherFieldsAlthoughItsListChanges(String field) {
    String stored = "[{'n':1},{'n':2," + field + "}]";
    String written = update(stored, Task[].class, old -> new Task[] {old[1].with(3, null)});
    assertTrue(written.contains(field) && written.contains("'n':3"), written);
  }

  @Test
  void aMovedValueKeepsItsDigitsUnlessTheyAreInDoubt() {
    String a = "1.123456789012345678";
    assertEquals(
        "{'b':" + a + "}",
        change("{'a':" + a + "}", Map.class, old -> put(old, "b", old.remove("a"))));
    assertRefused(
        "difference between",
        () ->
            update(
                "[{'amount':" + a + "},{'amount':" + a + "9}]",
                Task[].class,
                old -> new Task[] {old[1].with(3, null)}));
  }

  @Test
  void aNewObjectInheritsNothing() {
    assertRefused(
        "at '/gift' would drop the unknown field 'x'",
        () -> order("{'gift':{'item':'a','x':1}}", old -> gift(new Line("b", 0))));
    assertRefused(
        "at '/next/next'",
        () ->
            update(
                "{'next':{'n':1,'next':{'x':1}}}",
                Task.class,
                old -> old.with(0, old.next.with(2, old.next.next.with(0, null)))));
    assertRefused("'x'", () -> update("{'is':'Card','x':1}", Pay.class, old -> new Cash(0)));
    assertEquals("{'is':'Cash','n':0}", update("{'is':'Card'}", Pay.class, old -> new Cash(0)));
  }

  @Test
  void aCopyThatMovesElsewhereDoesNotLoseFieldsInSilence() {
    assertRefused("'x'", () -> order("{'lines':[{'x':1}]}", old -> gift(new Line("b", 0))));
    assertRefused(
        "'x'",
        () ->
            order(
                "{'lines':[{'x':1}]}", old -> new Order(null, new Line("b", 0), List.of(), null)));
  }

  @Test
  void aClassMaySortItsList() {
    assertEquals(
        "{'lines':" + list("a18") + "}",
        update(
            "{'lines':" + list("b27 a18") + "}",
            Sorted.class,
            old -> new Sorted(old.lines.subList(0, 1))));
  }

  @Test
  void whatTheFunctionHasClearedOrRemovedDoesNotComeBack() {
    assertEquals(
        "{'x':0,'named':{'b':{'item':'b','x':2}}}",
        order(
            "{'note':'a','gift':{'x':3},'x':0,'named':{'a':{'n':1,'x':1},'b':{'item':'b','x':2}}}",
            old -> new Order(null, null, null, Map.of("b", old.named.get("b")))));
    assertEquals("{'b':1.0}", change("{'a':null,'b':1.0}", Map.class, old -> old.remove("a")));
  }

  @Test
  void aMovedObjectTakesItsFieldsAlong() {
    assertEquals(
        "{'gift':{'item':'b','n':2},'lines':[{'item':'a','x':1}]}",
        order(
            "{'gift':{'item':'a','x':1}}",
            old -> new Order(null, new Line("b", 2), List.of(old.gift), null)));
  }

  @Test
  void anAliasDoesNotOverrideTheNewValue() {
    String stored = "{'remark':'a','x':1}";
    assertEquals("{'note':'b','x':1}", order(stored, old -> new Order("b", null, null, null)));
    assertEquals("{'x':1}", order(stored, old -> gift(null)));
    assertEquals(
        "{'note':'a','remark':'a','lines':[]}",
        order("{'note':'a','remark':'a'}", old -> new Order("a", null, List.of(), null)));
    assertRefused("undo", () -> change("{'n':1,'count':1}", Renamed.class, old -> old.n++));
  }

  @Test
  void aDefaultIsWrittenOnlyIfItWouldNotComeBack() {
    assertEquals("{'n':1}", update("{}", Line.class, old -> new Line(null, 1)));
    assertEquals(
        "{'name':'b','shown':'a'}",
        update("{'name':'a'}", Named.class, old -> new Named("b", old.shown)));
  }

  @Test
  void theFunctionMayChangeTheObjectsThatItGets() {
    String written = change("{'inner':{'n':1,'x':2},'x':1}", Counter.class, old -> old.inner.n++);
    assertEquals("{'inner':{'n':2,'x':2},'x':1}", written.replaceAll(",'tag':'.*?'", ""));
  }

  /** {@code a17} is the item a, with n = 1 and x = 7. A lone digit is the old element there. */
  @ParameterizedTest
  @CsvSource({
    "a17 b28, 1 0, b28 a17",
    "a17 b28, 1, b28",
    "a17 a18, 1, a18",
    "a17 a18, 1 0, a18 a17",
    "a17 b28, c3 0 1, c3 a17 b28",
    "a17, a1 0, a1 a17",
    "a1 b28, c3 1, c3 b28",
    "a17 b28, a1 b2, a17 b28",
    "a17, c1,",
    "a17, a2,",
    "a17 b28, 1 a1,",
    "a17 a18, 1 a1,",
    "a17 b28, a1 c3 1,",
    "a17 b28, b3,"
  })
  void anElementKeepsItsFieldsIfItIsPassedOn(String stored, String changed, String written) {
    if (written == null) {
      assertRefused("'x'", () -> update(list(stored), Line[].class, old -> lines(old, changed)));
    } else {
      assertEquals(list(written), update(list(stored), Line[].class, old -> lines(old, changed)));
    }
  }

  @Test
  void aSetHasItsOwnOrder() {
    String stored = "{'lines':" + list("c19 b17 a18") + ",'times':[2.000,1.000]}";
    assertEquals(
        stored, update(stored, Sets.class, old -> new Sets(old.lines, Set.copyOf(old.times))));
    assertEquals(
        "{'lines':" + list("b17 c19") + ",'times':[2.000]}",
        update(
            stored,
            Sets.class,
            old -> {
              old.lines.pollFirst();
              Set<Instant> times = new HashSet<>(old.times);
              times.remove(Instant.ofEpochSecond(1));
              return new Sets(old.lines, times);
            }));
    assertRefused(
        "does not write back",
        () ->
            change(
                "{'lines':" + list("a17 a18 b17") + "}", Sets.class, old -> old.lines.pollLast()));
  }

  @Test
  void aLongListIsTrimmed() {
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < 10_000; i++) {
      lines.add("{'item':'i%d','n':%1$d,'x':%1$d}".formatted(i));
    }
    assertEquals(
        "{'lines':[" + String.join(",", lines.subList(5_000, 10_000)) + "]}",
        change("{'lines':" + lines + "}", Order.class, old -> old.lines.subList(0, 5_000).clear()));
  }

  @Test
  void theValueKeepsItsMediaType() {
    String list = "application/vnd.trefoil.list+json";
    String latin = "text/html; charset=ISO-8859-1";
    assertEquals(
        Value.of("[\"a\",\"a\"]", list),
        update(Value.of("[\"a\"]", list), String[].class, old -> new String[] {old[0], old[0]}));
    assertEquals(Value.of("2"), update(Value.of("1"), long.class, old -> old + 1));
    assertEquals(
        Value.of("b", "image/png"),
        update(Value.of("a", "image/png"), byte[].class, old -> new byte[] {'b'}));
    Value name = Value.of("Åsa".getBytes(ISO_8859_1), latin);
    assertEquals(
        Value.of("Åsaé".getBytes(ISO_8859_1), latin), update(name, String.class, old -> old + "é"));
    assertRefused("charset", () -> update(name, String.class, old -> old + "☘"));
    assertEquals("'ab'", update("'a'", Object.class, old -> old + "b"));
  }

  /** JSON is UTF-8, whatever its media type says (RFC 8259). */
  @ParameterizedTest
  @CsvSource({
    "application/json; charset=ISO-8859-1,''",
    "application/json; charset=utf8mb4,''",
    "application/json,\uFEFF"
  })
  void jsonMayHaveAWrongCharsetOrAByteOrderMark(String type, String mark) {
    assertEquals(
        Value.of("{\"x\":\"☘\",\"n\":2}".getBytes(UTF_8), type),
        update(
            Value.of((mark + "{\"x\":\"☘\",\"n\":1}").getBytes(UTF_8), type),
            Line.class,
            old -> new Line(null, 2)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "list|[]",
        "list|[1]",
        "zset|[[\"a\",\"x\"]]",
        "set|[\"a\",\"a\"]",
        "hash|[[\"a\",\"1\"],[\"a\",\"2\"]]"
      })
  void aRedisCollectionStaysReadable(String kind, String next) {
    Value stored = Value.of("[\"b\"]", "application/vnd.trefoil." + kind + "+json");
    List<?> result =
        client(DEAD).decode(new Entry("a", Value.of(next), "1", Optional.empty()), List.class);
    assertRefused("a Redis " + kind, () -> update(stored, List.class, old -> result));
  }

  /** So the update of a key without an expiry works at any node, and costs no transaction. */
  @Test
  void onlyAKeyWithAnExpiryAsksToKeepIt() {
    Reply expiring = found(Value.of("1")).with("Trefoil-Expires", "2030-01-01T00:00:00Z");
    StandIn node = node(expiring, WRITTEN, found(Value.of("1")), WRITTEN);
    Trefoil store = client(node);
    store.update("a", old -> Value.of("2"));
    store.update("b", old -> Value.of("2"));
    assertEquals(Arrays.asList(null, "keep", null, null), node.headers("Trefoil-TTL"));
  }

  private static void assertRefused(String cause, Executable update) {
    String message = assertThrows(MalformedValueException.class, update).getMessage();
    assertTrue(message.contains("cannot be updated") && message.contains(cause), message);
  }

  private String order(String stored, UnaryOperator<Order> function) {
    return update(stored, Order.class, function);
  }

  private <T> String change(String stored, Class<T> type, Consumer<T> function) {
    return update(
        stored,
        type,
        old -> {
          function.accept(old);
          return old;
        });
  }

  private <T> String update(String stored, Class<T> type, UnaryOperator<T> function) {
    Value json = Value.of(stored.replace('\'', '"'), "application/json");
    return update(json, type, function).text().replace('"', '\'');
  }

  private <T> Value update(Value stored, Class<T> type, UnaryOperator<T> function) {
    StandIn node = node(found(stored), WRITTEN);
    client(node).update("a", type, old -> function.apply(old.orElseThrow()));
    return Value.of(node.seen.get(1).bytes(), node.headers("Content-Type").get(1));
  }

  private static Reply found(Value value) {
    return Reply.of(200, value.bytes())
        .with("ETag", "\"1\"")
        .with("Content-Type", value.contentType());
  }

  @SuppressWarnings("unchecked")
  private static void put(Map<?, ?> map, String name, Object value) {
    ((Map<String, Object>) map).put(name, value);
  }

  private static Order gift(Line line) {
    return new Order(null, line, null, null);
  }

  private static Line[] lines(Line[] old, String words) {
    return Stream.of(words.split(" "))
        .map(
            word ->
                word.length() == 1
                    ? old[Integer.parseInt(word)]
                    : new Line(word.substring(0, 1), word.charAt(1) - '0'))
        .toArray(Line[]::new);
  }

  private static String list(String words) {
    return "["
        + words
            .replaceAll("(\\w)(\\d)(\\d)", "{'item':'$1','n':$2,'x':$3}")
            .replaceAll("([a-z])(\\d)", "{'item':'$1','n':$2}")
            .replace(' ', ',')
        + "]";
  }
}
