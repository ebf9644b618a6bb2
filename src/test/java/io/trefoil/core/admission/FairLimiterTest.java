package io.trefoil.core.admission;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A limiter with one slot and one light slot, which are both taken at the start of each case. The
/// name of some work begins with a letter for its client and a digit for its connection.
class FairLimiterTest {

  private static final long SECOND = 1_000_000_000;

  private final FairLimiter<String> limiter =
      new FairLimiter<>(
          new AdaptiveLimit(Duration.ofSeconds(1), 1, 1, 1),
          work -> work.endsWith("large") ? 64 : 1,
          () -> true);

  private FairLimiter<String>.Ticket running;
  private FairLimiter<String>.Ticket light;
  private long now;

  @BeforeEach
  void takeBothSlots() {
    running = add("x1");
    light = add("y1");
    assertTrue(running.hasBegun() && light.hasBegun());
  }

  @Test
  void clientsTakeTurnsAndSoDoTheConnectionsOfEach() {
    Collections.nCopies(20, "a1").forEach(this::add);
    List.of("a2", "b1", "b1").forEach(this::add);

    assertEquals(
        "a1 b1 a1 b1 " + "a1 ".repeat(14) + "a2" + " a1".repeat(4), String.join(" ", drain()));
  }

  @Test
  void aConnectionThatHasPausedSkipsTheQueueAndABusyOneDoesNot() {
    add("y2 waits");
    add("y2 waits too");
    limiter.sweep(work -> work.equals("y2 waits"), now);
    light.close(false, now);

    var busy = add("y1 again");
    assertFalse(busy.hasBegun());
    limiter.sweep(busy.work()::equals, now);
    busy.close(false, now);
    now += SECOND;

    assertTrue(add("y1 after a pause").hasBegun());
  }

  @Test
  void aClientWithNothingElseSkipsTheQueueUnlessItsWorkIsLarge() {
    light.close(false, now);

    assertFalse(add("a1 large").hasBegun());
    assertTrue(add("y1 again").hasBegun());
  }

  @Test
  void lightSlotsGoToTheNewestLightConnectionInTheOrderOfItsWork() {
    List.of("a1", "a2", "a3 first", "a3 second", "a3 large").forEach(this::add);

    for (String expected : List.of("a3 first", "a3 second", "a2", "a1")) {
      light.close(false, now);
      light = limiter.poll(now).orElseThrow();
      assertEquals(expected, light.work());
    }
    assertEquals(List.of("a3 large"), drain());
  }

  @Test
  void workThatGivesUpItsSlotsCanTakeThemAgain() {
    add("a1");
    add("a1 second");

    running.release();
    running.retake(now);
    assertTrue(limiter.poll(now).isEmpty());

    running.release();
    assertEquals("a1", limiter.poll(now).orElseThrow().work());
  }

  @Test
  void workThatIsClosedWhileItWaitsNeverBegins() {
    add("a1").close(false, now);
    add("b1 large");
    light.close(false, now);

    assertEquals(List.of("b1 large"), drain());
  }

  @Test
  void whoRetriesWithoutAPauseIsRefusedLater() {
    add("a1").close(true, now);
    add("b1").close(true, now);
    limiter.sweep(_ -> true, now);

    assertEquals(700, add("a1 at once").refusalDelayNanos(400));
    now += SECOND;
    assertEquals(0, add("b1 later").refusalDelayNanos(400));
  }

  @Test
  void itForgetsEverythingWhenTheLoadHasEnded() {
    var waiting = add("a1");

    assertEquals(List.of("a1"), limiter.sweep(_ -> true, now));
    List.of(waiting, running, light).forEach(ticket -> ticket.close(false, now));
    limiter.sweep(_ -> true, now + SECOND);

    assertTrue(limiter.isCalm());
    assertTrue(limiter.poll(now).isEmpty());
  }

  private FairLimiter<String>.Ticket add(String work) {
    return limiter.add(work.substring(0, 1), work.substring(1, 2), work, now);
  }

  /// Ends the work in the ordinary slot again and again, and returns what took that slot.
  private List<String> drain() {
    List<String> order = new ArrayList<>();
    running.close(false, now);
    for (var next = limiter.poll(now); next.isPresent(); next = limiter.poll(now)) {
      order.add(next.get().work());
      next.get().close(false, now);
    }
    return order;
  }
}
