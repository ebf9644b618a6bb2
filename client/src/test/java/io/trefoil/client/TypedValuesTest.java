package io.trefoil.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import io.trefoil.client.StandIn.Reply;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.NullUnmarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@NullUnmarked
class TypedValuesTest extends StandIns implements TypedListener<Integer> {
  private static final String BEGIN = "event:begin\ndata:{\"resumed\":false}\n\n";
  private static final Reply FORBIDDEN = Reply.problem(403, "forbidden", "none");

  private final List<String> told = new CopyOnWriteArrayList<>();

  public record Tax(int ratePercent) {}

  @Test
  void theMapperOfTheApplicationIsUsed() {
    StandIn node = node(Reply.done("{\"rate_percent\":19}"));
    Trefoil store =
        open(
            builder(node)
                .objectMapper(
                    new ObjectMapper()
                        .setPropertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)));
    assertEquals(Optional.of(new Tax(19)), store.get("tax", Tax.class));
    assertEquals("{\"rate_percent\":7}", store.encode(new Tax(7)).text());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"{\"ratePercent\":2l}", "", "null", "[]", "{\"ratePercent\":0.5}", "{} {}"})
  void aMalformedValueNamesItsKey(String json) {
    Trefoil store = client(node(Reply.done(json)));
    String message =
        assertThrows(MalformedValueException.class, () -> store.get("shop/tax", Tax.class))
            .getMessage();
    assertTrue(message.startsWith("the value of 'shop/tax' cannot be read as"), message);
    assertEquals(Optional.of(json), store.get("shop/tax", String.class));
  }

  @Test
  void aWatchOutlastsAMalformedValueAndAFailingListener() {
    client(node(Reply.begun(BEGIN + put("a", "2l") + put("a", "13") + put("a", "21"))))
        .watch("a", Integer.class, this);
    StandIn.await(() -> told.contains("a=21"));
    assertEquals(List.of("MalformedValueException", "IllegalStateException", "a=21"), told);
  }

  /** The second stream cannot resume, and the listing after it meets an outage. */
  @Test
  void aLiveMapListsAgainWhenItMayHaveMissedChanges() {
    StandIn node =
        node(
            Reply.done(BEGIN),
            page(key("changed", "1"), key("gone", "2"), key("same", "3"), key("spoilt", "4")),
            Reply.begun(BEGIN + put("new", "6")),
            NO_QUORUM,
            page(key("changed", "13"), key("same", "3"), key("spoilt", "x")));
    LiveMap<Integer> map = withoutRetries(node).liveMap("", Integer.class, this);

    StandIn.await(() -> told.contains("new=6") && map.isCurrent());
    assertEquals(Map.of("changed", 13, "same", 3, "spoilt", 4, "new", 6), map);
    assertEquals(
        List.of(
            "NotDoneException",
            "IllegalStateException",
            "MalformedValueException",
            "gone=null",
            "new=6"),
        told.subList(4, told.size()));
    assertThrows(UnsupportedOperationException.class, map::clear);
    map.close();
    assertFalse(map.isCurrent());
  }

  @Test
  void aClassThatJacksonCannotCreateIsNoMalformedValue() {
    Trefoil store = client(node(Reply.begun(BEGIN), page(key("a", "{}"))));
    assertThrows(IllegalArgumentException.class, () -> store.liveMap("", Runnable.class));
  }

  @Test
  void aListenerIsCalledAgainAfterAnOutageEvenIfItWrapsTheException() {
    Trefoil store =
        withoutRetries(node(Reply.begun(BEGIN + put("a", "1")), NO_QUORUM, Reply.done("read")));
    store.watch("a", change -> told.add(store.async().get("b").join().orElseThrow().text()));
    StandIn.await(() -> told.contains("read"));
  }

  @Test
  void aLiveMapIsNotReturnedUnfilled() {
    Trefoil store = withoutRetries(node(Reply.begun(BEGIN), NO_QUORUM));
    assertThrows(NotDoneException.class, () -> store.liveMap("", Integer.class));
  }

  @Test
  void aLiveMapEndsWhenItMayNoLongerList() {
    LiveMap<Integer> map =
        client(node(Reply.done(BEGIN), page(), Reply.begun(BEGIN), FORBIDDEN))
            .liveMap("", Integer.class, this);
    StandIn.await(() -> told.contains("ended"));
    assertFalse(map.isCurrent());
  }

  private static String key(String key, String value) {
    return "{\"key\":\"%s\",\"value\":\"%s\",\"version\":\"%2$s\"}".formatted(key, value);
  }

  private static String put(String key, String value) {
    return "event:put\ndata:" + key(key, value) + "\n\n";
  }

  private static Reply page(String... keys) {
    return Reply.done("{\"keys\":" + List.of(keys) + "}");
  }

  @Override
  public void onChange(String key, Optional<Integer> value) {
    if (value.equals(Optional.of(13))) {
      throw new IllegalStateException("unlucky");
    }
    told.add(key + "=" + value.orElse(null));
  }

  @Override
  public void onListenerError(Exception cause) {
    told.add(cause.getClass().getSimpleName());
  }

  @Override
  public void onError(Throwable cause) {
    told.add("ended");
  }
}
