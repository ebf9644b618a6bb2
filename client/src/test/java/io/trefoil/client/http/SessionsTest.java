package io.trefoil.client.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The Idempotency-Keys of a process that is restored from a snapshot. */
class SessionsTest {
  private long wallMillis = 1_800_000_000_000L;
  private long nanos;
  private final Sessions sessions =
      new Sessions(() -> Instant.ofEpochMilli(wallMillis), () -> nanos, pulse -> {});

  @ParameterizedTest
  @ValueSource(longs = {1_000, 86_400_000, -1_000})
  void aPauseOfTheWallClockBringsANewName(long millis) {
    String before = name();
    wallMillis += millis;
    assertNotEquals(before, name());
  }

  @Test
  void aClientThatRunsKeepsItsNameWithoutWrites() {
    String before = name();
    for (int i = 0; i < 40; i++) {
      wallMillis += 250;
      assertTrue(sessions.pulse());
    }
    assertEquals(before, name());
  }

  @Test
  void aPulseAfterAPauseDoesNotHideItFromTheNextWrite() {
    String before = name();
    wallMillis += 1_000;
    assertFalse(sessions.pulse());
    assertNotEquals(before, name());
  }

  @Test
  void aBusyClientKeepsItsNameForAMinute() {
    String first = name();
    for (int i = 0; i < 119; i++) {
      wallMillis += 500;
      nanos += 500_000_000;
      assertEquals(first, name());
    }
    nanos += 500_000_000;
    assertNotEquals(first, name());
  }

  @Test
  void theNumberTellsCopiesWithOneNameApart() {
    String name = name();
    nanos += 123_456;
    assertEquals(name + ":123456", sessions.run(List.of("a"), key -> key));
    assertEquals(name + ":123457", sessions.run(List.of("a"), key -> key));
  }

  private String name() {
    return sessions.run(List.of("a"), key -> key.substring(0, key.lastIndexOf(':')));
  }
}
