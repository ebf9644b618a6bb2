package io.trefoil.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.YearMonth;
import java.time.ZonedDateTime;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TimeZone;
import java.util.UUID;
import org.jspecify.annotations.NullUnmarked;
import org.junit.jupiter.api.Test;

/** A value comes back as it was written, or the call throws. */
@NullUnmarked
class RoundTripTest extends StandIns {
  private final Trefoil store = client(DEAD);

  public record Times(
      OffsetDateTime offset,
      ZonedDateTime zoned,
      Instant instant,
      LocalDate day,
      LocalDateTime local,
      OffsetTime time,
      YearMonth month,
      Duration duration,
      Date date,
      Optional<BigDecimal> sum,
      Map<OffsetDateTime, UUID> ids) {

    static Times with(String offset, String zoned) {
      return new Times(
          OffsetDateTime.parse(offset),
          ZonedDateTime.parse(zoned),
          Instant.parse("1969-03-01T00:00:00.123456789Z"),
          LocalDate.of(2027, 3, 1),
          LocalDateTime.of(2027, 3, 1, 8, 0),
          OffsetTime.parse("08:00+05:45"),
          YearMonth.of(2027, 3),
          Duration.ofMillis(-1500),
          new Date(1_803_855_600_123L),
          Optional.of(new BigDecimal("1.1234567890123456780")),
          Map.of(OffsetDateTime.parse("2027-03-01T08:00+09:00"), new UUID(1, 2)));
    }
  }

  @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME)
  @JsonSubTypes({
    @JsonSubTypes.Type(Card.class),
    @JsonSubTypes.Type(Split.class),
    @JsonSubTypes.Type(Free.class)
  })
  public sealed interface Pay {}

  public record Card(int n) implements Pay {}

  public record Split(List<Pay> parts, Card first) implements Pay {}

  public enum Free implements Pay {
    GIFT
  }

  public record Page<T>(List<T> items, T last) {}

  public record Pays(Pay[] items, Pay last) {}

  public record Bare(@JsonTypeInfo(use = JsonTypeInfo.Id.NONE) Card card) {}

  @Test
  void timesKeepTheirOffsetsAndZonesWithAnyMapper() {
    Times times = Times.with("2027-03-01T08:00+09:00", "2027-10-31T02:30+01:00[Europe/Paris]");
    ObjectMapper own =
        new ObjectMapper().findAndRegisterModules().setTimeZone(TimeZone.getTimeZone("Asia/Dubai"));
    for (Trefoil each : List.of(store, open(builder(DEAD).objectMapper(own)))) {
      assertEquals(times.toString(), read(each, each.encode(times), Times.class).toString());
      assertThrows(MalformedValueException.class, () -> read(each, Value.of("1.5"), int.class));
    }
    assertEquals("\"2027-03-01\"", store.encode(times.day).text());
    assertEquals("1803855600123", store.encode(new java.sql.Date(times.date.getTime())).text());
  }

  /** The client once wrote times as numbers. This is its JSON, with what it read from that. */
  @Test
  void timesThatWereStoredAsNumbersStillRead() {
    String stored =
        """
        {"offset":1803855600.000000000,"zoned":1824946200.000000000,
        "instant":-26438399.876543211,"day":[2027,3,1],
        "local":[2027,3,1,8,0],"time":[8,0,"+05:45"],"month":[2027,3],
        "duration":-1.500000000,"date":1803855600123,"sum":1.1234567890123456780,
        "ids":{"2027-03-01T08:00+09:00":"00000000-0000-0001-0000-000000000002"}}
        """;
    Times times = Times.with("2027-02-28T23:00Z", "2027-10-31T01:30Z");
    assertEquals(times, read(store, Value.of(stored), Times.class));
  }

  @Test
  void typeNamesAreWrittenWhereJavaHasErasedTheType() {
    List<Pay> pays = List.of(new Card(5), new Split(List.of(new Card(1)), new Card(2)), Free.GIFT);
    for (Trefoil each : List.of(store, open(builder(DEAD).objectMapper(new ObjectMapper())))) {
      assertArrayEquals(pays.toArray(), read(each, each.encode(pays), Pay[].class));
      Pays page = read(each, each.encode(new Page<>(pays, pays.getFirst())), Pays.class);
      assertArrayEquals(pays.toArray(), page.items);
      assertEquals(pays.getFirst(), page.last);
    }
    assertEquals(
        "{\"a\":[{\"@type\":\"Card\",\"n\":1}]}",
        store.encode(Map.of("a", Set.of(Optional.of(new Card(1))))).text());
    assertEquals("{\"card\":{\"n\":1}}", store.encode(new Bare(new Card(1))).text());
  }

  @Test
  void textHasTheCharsetOfItsMediaType() {
    Value latin = Value.of("Åsa".getBytes(ISO_8859_1), "text/plain; Charset=\"iso-8859-1\"");
    assertEquals("Åsa", read(store, latin, String.class));
    assertEquals("Åsa", latin.text());
    assertEquals(latin, Value.of("Åsa", latin.contentType()));
    assertThrows(IllegalArgumentException.class, () -> Value.of("☘", latin.contentType()));
    assertEquals("☘", Value.of("☘".getBytes(UTF_16LE), "text/csv;charset=utf-16le").text());
    Value json = Value.of("[\"Åsa\"]".getBytes(ISO_8859_1), "application/json; charset=latin1");
    assertThrows(
        MalformedValueException.class, () -> read(store, json, List.class), "JSON is UTF-8");
  }

  @Test
  <T> void aTypeVariableIsRefused() {
    assertThrows(
        IllegalArgumentException.class, () -> Trefoil.typeOf(new TypeReference<List<T>>() {}));
  }

  @Test
  void bytesThatAreNoTextAreNotReplaced() {
    for (String type : List.of("", "text/plain", "a/b; charset=us-ascii", "a/b; charset=?")) {
      Value value = Value.of("Åsa".getBytes(ISO_8859_1), type);
      assertThrows(MalformedValueException.class, () -> read(store, value, String.class));
      assertThrows(MalformedValueException.class, value::text);
    }
  }

  @Test
  void plainTextIsToldThatItNeedsQuotes() {
    Map.of("MONDAY", DayOfWeek.class, "123e4567-e89b-12d3-a456-426614174000", UUID.class)
        .forEach(
            (text, type) -> {
              var thrown =
                  assertThrows(
                      MalformedValueException.class, () -> read(store, Value.of(text), type));
              assertTrue(thrown.getMessage().contains("double quotes"), thrown.getMessage());
              assertEquals(text, read(store, Value.of('"' + text + '"'), type).toString());
            });
  }

  private static <T> T read(Trefoil store, Value value, Class<T> type) {
    return store.decode(new Entry("a", value, "1", Optional.empty()), type);
  }
}
