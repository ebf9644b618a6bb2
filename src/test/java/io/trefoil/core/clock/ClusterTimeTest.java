package io.trefoil.core.clock;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.machine.Now;
import io.trefoil.core.model.NodeId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The clocks of a few machines that send each other packets for hours of simulated time.
class ClusterTimeTest {

  private static final long EPOCH = 1_700_000_000_000L;
  private static final long MILLI = 1_000_000;
  private static final long SECOND = 1_000 * MILLI;
  private static final long HOUR = 3_600 * SECOND;

  private final List<Machine> machines = new ArrayList<>();
  private final PriorityQueue<Packet> underWay =
      new PriorityQueue<>(Comparator.comparingLong(Packet::arrives));
  private SplittableRandom random = new SplittableRandom(1);
  private long now;

  private record Packet(long arrives, int from, int to, ClockReading reading) {}

  /// The delays of one direction between two machines, in milliseconds.
  private interface Delays {
    long millis(int from, int to);
  }

  /// A machine whose wall clock is wrong by a number of milliseconds, and whose clocks run a little
  /// too fast or too slow.
  private static final class Machine {
    final NodeId id;
    final double speed;
    long run = 1;
    HybridClock clock;
    long origin;
    long wrongMillis;

    Machine(int number, long wrongMillis, double speed) {
      this.id = new NodeId(number + 1);
      this.origin = number * HOUR;
      this.speed = speed;
      this.wrongMillis = wrongMillis;
      this.clock = new HybridClock(id, run);
    }

    Now at(long nanos) {
      return new Now(origin + (long) (nanos * speed), wall(nanos));
    }

    long wall(long nanos) {
      return EPOCH + (long) (nanos * speed) / MILLI + wrongMillis;
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12})
  void everyNodeStaysWithinItsErrorOfTheMedianForHours(long seed) {
    random = new SplittableRandom(seed);
    int count = random.nextInt(1, 8);
    for (int i = 0; i < count; i++) {
      machines.add(
          new Machine(i, random.nextLong(-1_000, 1_000), 1 + random.nextDouble(-4e-4, 4e-4)));
    }
    var least = new long[count * count];
    Arrays.setAll(least, _ -> 1L << random.nextInt(10));
    Delays delays = (from, to) -> random.nextLong(least[from * count + to], 2_000);
    for (int step = 0; step < 8; step++) {
      machines.get(random.nextInt(count)).wrongMillis += random.nextLong(-5_000, 5_000);
      talk(HOUR / 4, delays);
      assertTrueTime();
    }
  }

  @Test
  void delaysInOneDirectionDoNotMoveTheTimeFurtherThanTheRoundTrip() {
    threeRightClocks();
    talk(2 * HOUR, (from, to) -> from < to ? 400 : 1);
    assertTrueTime();
    assertTrue(machines.getFirst().clock.errorMillis() <= 403);
  }

  @Test
  void fastPacketsDecideAndSlowOnesChangeNothing() {
    threeRightClocks();
    talk(HOUR, (_, _) -> random.nextInt(20) == 0 ? 1 : random.nextLong(3_000));
    assertTrueTime();
    assertTrue(machines.getFirst().clock.errorMillis() <= 40);
  }

  @Test
  void aWrongClockIsCorrectedAndMovesNobody() {
    threeRightClocks();
    machines.getFirst().wrongMillis = 3_600_000;
    talk(10 * SECOND, (_, _) -> 1);
    assertTrueTime();
    assertEquals(3_600_000, machines.getFirst().clock.skewMillis(), 5.0);
    assertEquals(0, machines.getLast().clock.skewMillis(), 5.0);
  }

  @Test
  void aClockOfAMachineThatWasSuspendedIsRightAfterTheNextPackets() {
    threeRightClocks();
    talk(60 * SECOND, (_, _) -> 1);
    now += HOUR;
    machines.getFirst().origin -= HOUR;
    talk(2 * SECOND, (_, _) -> 1);
    assertTrueTime();
  }

  /// An expired value must not be visible again after that.
  @Test
  void afterASuspensionOneAnswerIsEnough() {
    threeRightClocks();
    talk(60 * SECOND, (_, _) -> 1);
    now += SECOND;
    assertEquals(machines.getFirst().wall(now), timeOfFirst(), 5.0);
    now += 5 * SECOND;
    machines.getFirst().origin -= 5 * SECOND;
    exchange(0, 1);
    assertEquals(machines.getFirst().wall(now), timeOfFirst(), 5.0);
  }

  @Test
  void aClockThatIsSetForwardMovesNotEvenItsOwnNode() {
    threeRightClocks();
    talk(60 * SECOND, (_, _) -> 1);
    machines.getFirst().wrongMillis = 3_600_000;
    assertEquals(machines.getLast().wall(now), timeOfFirst(), 5.0);
    exchange(0, 1);
    assertEquals(machines.getLast().wall(now), timeOfFirst(), 5.0);
  }

  private long timeOfFirst() {
    return machines.getFirst().clock.wallMillis(machines.getFirst().at(now));
  }

  /// One packet to another machine, and one back.
  private void exchange(int one, int other) {
    underWay.clear();
    for (int from : new int[] {one, other}) {
      send(from, one + other - from, 1);
      now = underWay.peek().arrives();
      receive(underWay.poll());
    }
  }

  @Test
  void theEchoOfAnEarlierRunIsIgnored() {
    threeRightClocks();
    talk(10 * SECOND, (_, _) -> 1);
    Machine restarted = machines.getFirst();
    ClockReading late = machines.get(1).clock.reading(restarted.id, machines.get(1).at(now));
    restarted.clock = new HybridClock(restarted.id, ++restarted.run);
    restarted.clock.compare(machines.get(1).id, 1, late, restarted.at(now));
    restarted.wrongMillis = 500;
    assertEquals(restarted.wall(now), restarted.clock.wallMillis(restarted.at(now)));
    talk(2 * SECOND, (_, _) -> 1);
    assertTrueTime();
  }

  /// Whatever a packet says, the node must go on.
  @ParameterizedTest
  @ValueSource(longs = {Long.MIN_VALUE, -1, 1L << 43, Long.MAX_VALUE})
  void impossibleClocksAreIgnored(long number) {
    var clock = new HybridClock(new NodeId(1), 1);
    assertEquals(0, clock.skewMillis());
    var at = new Now(SECOND, EPOCH);
    clock.compare(new NodeId(2), 1, new ClockReading(number, SECOND, 1, SECOND), at);
    clock.compare(new NodeId(3), 1, new ClockReading(EPOCH, number, 1, SECOND), at);
    clock.compare(new NodeId(4), 1, new ClockReading(EPOCH, SECOND, 1, number), at);
    assertEquals(EPOCH, clock.wallMillis(at), 1e3);
  }

  /// Anybody can send it, and no packet of the peer has a later time or a higher run.
  @ParameterizedTest
  @CsvSource({"1, 576460752303423488", "1000000, 1000000000"})
  void aFalseClockDoesNotReplaceThePeersForEver(long run, long nanos) {
    machines.add(new Machine(0, 0, 1));
    machines.add(new Machine(1, 500, 1));
    talk(10 * SECOND, (_, _) -> 1);
    Machine deceived = machines.getFirst();
    var reading = new ClockReading(EPOCH / 2, nanos, 0, 0);
    deceived.clock.compare(machines.getLast().id, run, reading, deceived.at(now));
    deceived.wrongMillis = 3_600_000;

    talk(70 * SECOND, (_, _) -> 1);

    assertTrueTime();
    assertTrue(deceived.clock.errorMillis() < 100);
  }

  @Test
  void machinesThatAreGoneDoNotCountForLong() {
    threeRightClocks();
    for (int i = 3; i < 7; i++) {
      machines.add(new Machine(i, 3_600_000, 1));
    }
    talk(10 * SECOND, (_, _) -> 1);
    machines.subList(3, 7).clear();
    talk(MedianClock.SILENCE_NANOS + SECOND, (_, _) -> 1);
    assertTrueTime();
  }

  @Test
  void onlyTheClocksHeardLastAreKept() {
    var clock = new HybridClock(new NodeId(1), 1);
    var at = new Now(SECOND, EPOCH);
    for (int peer = 2; peer <= MedianClock.PEERS + 2; peer++) {
      clock.compare(new NodeId(peer), 7, new ClockReading(EPOCH, SECOND, 0, 0), at);
    }
    assertEquals(0, clock.reading(new NodeId(2), at).echoRun());
    assertEquals(7, clock.reading(new NodeId(3), at).echoRun());
  }

  /// A virtual machine that was paused with both its clocks: its own cannot tell.
  @Test
  void aPacketFromTheFutureShowsThatTheOwnTimeStoodStill() {
    threeRightClocks();
    Machine paused = machines.getFirst();
    Machine peer = machines.getLast();
    paused.clock.mapAdopted(machines.stream().map(machine -> machine.id).toList());
    talk(10 * SECOND, (_, _) -> 1);
    assertTrue(paused.clock.knowsTime(paused.at(now)));

    ClockReading later = peer.clock.reading(paused.id, peer.at(now + 20 * SECOND));
    paused.clock.compare(peer.id, peer.run, later, paused.at(now));

    assertFalse(paused.clock.knowsTime(paused.at(now)));
  }

  /// The packet was sent as the suspension began, so its echo looks like that of a round trip.
  @Test
  void aPacketThatWaitedDuringASuspensionTellsNoTime() {
    threeRightClocks();
    Machine suspended = machines.getFirst();
    Machine peer = machines.getLast();
    suspended.clock.mapAdopted(machines.stream().map(machine -> machine.id).toList());
    talk(10 * SECOND, (_, _) -> 1);
    machines.forEach(machine -> assertTrue(machine.clock.knowsTime(machine.at(now))));
    suspended.wrongMillis = 3_600_000;
    assertFalse(suspended.clock.knowsTime(suspended.at(now)));

    now += 20 * MILLI;
    suspended.clock.compare(
        peer.id, peer.run, peer.clock.reading(suspended.id, peer.at(now)), suspended.at(now));

    assertFalse(suspended.clock.knowsTime(suspended.at(now)));
  }

  @Test
  void aMemberThatHasHeardNobodyDoesNotFollowItsClockForward() {
    threeRightClocks();
    Machine member = machines.getFirst();
    member.clock.mapAdopted(machines.stream().map(machine -> machine.id).toList());
    long before = member.clock.wallMillis(member.at(now));
    member.wrongMillis = 3_600_000;
    assertEquals(before, member.clock.wallMillis(member.at(now)));
  }

  private void threeRightClocks() {
    for (int i = 0; i < 3; i++) {
      machines.add(new Machine(i, 0, 1));
    }
  }

  /// Lets machines send packets for a while, some of which are lost.
  private void talk(long nanos, Delays delays) {
    for (long end = now + nanos; now < end; ) {
      int from = random.nextInt(machines.size());
      int to = random.nextInt(machines.size());
      if (from != to && random.nextInt(5) > 0) {
        send(from, to, delays.millis(from, to));
      }
      long next = now + 50 * MILLI;
      while (!underWay.isEmpty() && underWay.peek().arrives() <= next) {
        now = underWay.peek().arrives();
        receive(underWay.poll());
      }
      now = next;
    }
  }

  private void send(int from, int to, long delayMillis) {
    Machine sender = machines.get(from);
    ClockReading reading = sender.clock.reading(machines.get(to).id, sender.at(now));
    underWay.add(new Packet(now + delayMillis * MILLI, from, to, reading));
  }

  private void receive(Packet packet) {
    if (packet.from() < machines.size() && packet.to() < machines.size()) {
      Machine receiver = machines.get(packet.to());
      Machine sender = machines.get(packet.from());
      receiver.clock.compare(sender.id, sender.run, packet.reading(), receiver.at(now));
    }
  }

  /// Requires that each node's time is as close to the median of the clocks as it says.
  private void assertTrueTime() {
    long[] walls = machines.stream().mapToLong(machine -> machine.wall(now)).sorted().toArray();
    long median = walls[(walls.length - 1) / 2];
    for (Machine machine : machines) {
      long time = machine.clock.wallMillis(machine.at(now));
      double error = machine.clock.errorMillis();
      assertEquals(median, time, error, () -> "machine " + machine.id);
    }
  }
}
