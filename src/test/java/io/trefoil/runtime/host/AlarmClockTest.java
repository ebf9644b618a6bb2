package io.trefoil.runtime.host;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.runtime.CapturedLog;
import io.trefoil.runtime.TestCluster;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The test controls the time. Vert.x only wakes the clock, more or less punctually.
class AlarmClockTest {

  private static final long MILLI = 1_000_000;

  private final Vertx vertx = Vertx.vertx();
  private final Context loop = vertx.getOrCreateContext();
  private final AtomicLong now = new AtomicLong();
  private final AtomicLong heard = new AtomicLong();
  private final List<String> rung = new CopyOnWriteArrayList<>();
  private Runnable whenRung = () -> {};
  private final AlarmClock<String> clock =
      new AlarmClock<>(
          vertx,
          now::get,
          heard::get,
          (alarm, late) -> {
            rung.add(alarm + " late " + late / MILLI + " heard " + heard);
            whenRung.run();
            whenRung = () -> {};
          });

  @AfterEach
  void close() {
    TestCluster.wait(vertx.close());
  }

  @Test
  void alarmsRingInOrderOfTheirTimesNotOfTheirSetting() {
    onLoop(
        () -> {
          clock.set("second", Duration.ofMillis(20));
          clock.set("first", Duration.ofMillis(10));
          clock.set("also second", Duration.ofMillis(20));
          now.set(20 * MILLI);
        });

    awaitRung("first late 10 heard 0", "second late 0 heard 0", "also second late 0 heard 0");
  }

  @Test
  void equalAlarmIsMovedNotDoubled() {
    onLoop(
        () -> {
          clock.set("probe", Duration.ofMillis(1));
          clock.set("probe", Duration.ofMillis(30));
          clock.set("other", Duration.ofMillis(10));
          now.set(40 * MILLI);
        });

    awaitRung("other late 30 heard 0", "probe late 10 heard 0");
  }

  @Test
  void cancelledAlarmIsSilentAndTheNextOneStillRings() {
    onLoop(
        () -> {
          clock.set("cancelled", Duration.ofMillis(1));
          clock.set("kept", Duration.ofMillis(5));
          clock.cancel("cancelled");
          clock.cancel("never set");
          now.set(5 * MILLI);
        });

    awaitRung("kept late 0 heard 0");
  }

  @Test
  void alarmNeverRingsEarly() {
    onLoop(() -> clock.set("waiting", Duration.ofMillis(3)));
    vertxMillis(30);
    assertEquals(List.of(), rung, "its time, which is the test's, has not come");

    now.set(3 * MILLI);
    awaitRung("waiting late 0 heard 0");
  }

  @Test
  void alarmSetWhileRingingWaitsForTheNextIterationAndEarlierOnesStayInTime() {
    whenRung = () -> clock.set("last", Duration.ofMillis(90));
    onLoop(
        () -> {
          clock.set("first", Duration.ofMillis(1));
          clock.set("second", Duration.ofMillis(4));
          now.set(MILLI);
        });
    awaitRung("first late 0 heard 0");
    // On the loop, so that the last alarm is set before the time moves.
    onLoop(() -> now.set(4 * MILLI));
    awaitRung("first late 0 heard 0", "second late 0 heard 0");
    now.set(91 * MILLI);

    awaitRung("first late 0 heard 0", "second late 0 heard 0", "last late 0 heard 0");
  }

  @Test
  void afterAPauseWhatHasArrivedIsReadBeforeLateAlarmsRing() {
    onLoop(
        () -> {
          clock.set("timed out", Duration.ofMillis(10));
          now.set(10 * MILLI + AlarmClock.PAUSE_NANOS + MILLI);
          readLater(3);
        });

    awaitRung("timed out late 101 heard 3");
  }

  /// Other tests run in this process, so only the lines with these times are counted.
  @ParameterizedTest
  @CsvSource({"999, 0", "987654, 1"})
  void onlyAPauseOfMoreThanASecondIsLoggedAndOnlyOnce(long millis, int lines) {
    try (var log = new CapturedLog(AlarmClock.class)) {
      onLoop(
          () -> {
            clock.set("probe", Duration.ofMillis(10));
            now.set((10 + millis) * MILLI);
            readLater(3);
          });
      awaitRung("probe late " + millis + " heard 3");

      String line = "timers were " + millis + " ms late";
      assertEquals(lines, log.lines.stream().filter(each -> each.contains(line)).count());
    }
  }

  @Test
  void aPauseWhileAnAlarmRingsIsLoggedToo() {
    whenRung = () -> now.set(876_553 * MILLI);
    try (var log = new CapturedLog(AlarmClock.class)) {
      onLoop(
          () -> {
            clock.set("first", Duration.ofMillis(1));
            clock.set("second", Duration.ofMillis(10));
            now.set(MILLI);
          });
      awaitRung("first late 0 heard 0", "second late 876543 heard 0");

      String line = "timers were 876543 ms late";
      assertEquals(1, log.lines.stream().filter(each -> each.contains(line)).count());
    }
  }

  /// Each iteration of the loop reads a packet and takes 100 ms, as with large values on a busy
  /// machine.
  @Test
  void aNodeThatAlwaysHasSomethingToReadStillHandlesItsAlarms() {
    var heardBefore = new AtomicLong();
    whenRung = () -> heardBefore.set(heard.get());
    onLoop(
        () -> {
          clock.set("lease", Duration.ofMillis(10));
          now.set(10 * MILLI + AlarmClock.PAUSE_NANOS + MILLI);
          readLater(1_000, 100 * MILLI);
        });

    await().until(() -> !rung.isEmpty());
    assertTrue(heardBefore.get() < 40, () -> rung.toString());
  }

  private void readLater(int packets) {
    readLater(packets, 0);
  }

  /// Stands for packets that wait in the sockets' buffers: one is read in each iteration of the
  /// loop.
  private void readLater(int packets, long nanosEach) {
    if (packets > 0) {
      vertx.setTimer(
          1,
          _ -> {
            heard.incrementAndGet();
            now.addAndGet(nanosEach);
            readLater(packets - 1, nanosEach);
          });
    }
  }

  @Test
  void stoppedClockIsSilent() {
    onLoop(
        () -> {
          clock.set("never", Duration.ofMillis(1));
          clock.stop();
          now.set(50 * MILLI);
        });
    vertxMillis(30);

    assertTrue(rung.isEmpty());
  }

  private void onLoop(Runnable task) {
    loop.runOnContext(_ -> task.run());
  }

  /// Waits for a timer of the same loop.
  private void vertxMillis(long millis) {
    TestCluster.wait(vertx.timer(millis).mapEmpty());
  }

  private void awaitRung(String... expected) {
    await().untilAsserted(() -> assertEquals(List.of(expected), rung));
  }
}
