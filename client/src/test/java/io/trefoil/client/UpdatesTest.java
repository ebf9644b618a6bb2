package io.trefoil.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.trefoil.client.StandIn.Reply;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.NullUnmarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What an update writes. In these documents, the classes know no field {@code x}. */
@NullUnmarked
class UpdatesTest extends StandIns {
  private static final Reply WRITTEN = Reply.done("").with("ETag", "\"2\"");

  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Line(String item, int n) implements Comparable<Line> {
    @Override
    public int compareTo(Line other) {
      return item.compareTo(other.item);
    }
  }

  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Order(
      @JsonAlias("remark") String note, Line gift, List<Line> lines, Map<String, Line> named) {}

  /** Jackson writes another tag each time. */
  public static final class Counter {
    public int n;

    public String getTag() {
      return UUID.randomUUID().toString();
    }
  }

  @SuppressWarnings("NonApiType") // A set whose order is not that of the stored list.
  public record Sorted(TreeSet<Line> lines) {}

  @Test
  void unknownFieldsStayAtEveryLevelWithAllTheirDigits() {
    assertEquals(
        "{'note':'b','gift':{'item':'tea','n':2,'x':[{}]},'x':0.10000000000000000000010}",
        update(
            "{'x':0.10000000000000000000010,'note':'a','gift':{'item':'tea','n':1,'x':[{}]}}",
            Order.class,
            old -> new Order("b", new Line("tea", 2), null, null)));
  }

  @Test
  void whatTheFunctionHasClearedOrRemovedDoesNotComeBack() {
    assertEquals(
        "{'named':{'b':{'item':null,'n':2,'x':2}},'x':0}",
        update(
            "{'note':'a','gift':{'x':3},'x':0,'named':{'a':{'n':1,'x':1},'b':{'item':'b','x':2}}}",
            Order.class,
            old -> new Order(null, null, null, Map.of("b", new Line(null, 2)))));
  }

  @Test
  void aMovedObjectTakesItsFieldsAlong() {
    assertEquals(
        "{'gift':{'item':'a','n':1,'x':1},'lines':[{'item':'b','n':2,'x':2}],'named':{}}",
        update(
            "{'lines':[{'item':'a','n':1,'x':1}],'named':{'b':{'item':'b','n':2,'x':2}}}",
            Order.class,
            old -> new Order(null, old.lines.get(0), List.of(old.named.get("b")), Map.of())));
  }

  @Test
  void anAliasDoesNotOverrideTheNewValue() {
    String stored = "{'remark':'a','x':1}";
    assertEquals(
        "{'note':'b','x':1}", update(stored, Order.class, old -> new Order("b", null, null, null)));
    assertEquals("{'x':1}", update(stored, Order.class, old -> new Order(null, null, null, null)));
  }

  @Test
  void theFunctionMayChangeTheObjectThatItGets() {
    String written =
        update(
            "{'n':1,'x':1}",
            Counter.class,
            old -> {
              old.n++;
              return old;
            });
    assertTrue(written.matches("\\{'n':2,'tag':'.*','x':1}"), written);
  }

  /** {@code a17} is the item a, with n = 1 and x = 7. */
  @ParameterizedTest
  @CsvSource({
    "a17 b28, a2 b3, a27 b38",
    "a17 b28, b2 a1, b28 a17",
    "a17 b28, b5 c1 a6, b58 c1 a67",
    "a17 b28, b2, b28",
    "a17 b28, c3 a1 b2, c3 a17 b28",
    "a17 b28, b2 c3, b28 c3",
    "a17 b28, c1 b2, c17 b28",
    "a17 a18, a2 a1, a27 a18",
    "a17 a17, a1, a17",
    "a1 b28, c3 b2, c3 b28",
    "a17, a1 a1, a17 a1"
  })
  void theElementsOfAListKeepTheirOwnFields(String stored, String changed, String written) {
    assertEquals(list(written), update(list(stored), Line[].class, old -> lines(changed)));
  }

  @ParameterizedTest
  @CsvSource({"a17 b28, c3 b2", "a17 a18, a1", "a17 b28, b2 c1"})
  void nothingIsWrittenIfAnElementCannotBeFollowed(String stored, String changed) {
    StandIn node = node(found(list(stored)), WRITTEN);
    Trefoil store = client(node);
    var thrown =
        assertThrows(
            MalformedValueException.class,
            () -> store.update("a", Line[].class, old -> lines(changed)));
    assertTrue(String.valueOf(thrown.getMessage()).contains("cannot be updated"));
    assertEquals(1, node.seen.size());
  }

  @Test
  void aSetMayReorderItsElements() {
    assertEquals(
        "{'lines':" + list("a18 b17") + "}",
        update("{'lines':" + list("b17 a18") + "}", Sorted.class, old -> old));
  }

  /** So the update of a key without an expiry works at any node, and costs no transaction. */
  @Test
  void onlyAKeyWithAnExpiryAsksToKeepIt() {
    Reply expiring = found("1").with("Trefoil-Expires", "2030-01-01T00:00:00Z");
    StandIn node = node(expiring, WRITTEN, found("1"), WRITTEN);
    Trefoil store = client(node);
    store.update("a", old -> Value.of("2"));
    store.update("b", old -> Value.of("2"));
    assertEquals(Arrays.asList(null, "keep", null, null), node.headers("Trefoil-TTL"));
  }

  private <T> String update(String stored, Class<T> type, UnaryOperator<T> function) {
    StandIn node = node(found(stored), WRITTEN);
    client(node).update("a", type, old -> function.apply(old.orElseThrow()));
    return node.seen.get(1).body().replace('"', '\'');
  }

  private static Reply found(String json) {
    return Reply.done(json.replace('\'', '"')).with("ETag", "\"1\"");
  }

  private static Line[] lines(String words) {
    return Stream.of(words.split(" "))
        .map(word -> new Line(word.substring(0, 1), word.charAt(1) - '0'))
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
