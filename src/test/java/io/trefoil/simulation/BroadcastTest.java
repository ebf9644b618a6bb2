package io.trefoil.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.broadcast.protocol.BroadcastMessage;
import io.trefoil.core.machine.Command;
import io.trefoil.core.machine.Effect;
import io.trefoil.core.machine.Event;
import io.trefoil.core.machine.Notice;
import io.trefoil.core.model.Value;
import io.trefoil.core.node.Alarm;
import io.trefoil.core.node.Envelope;
import io.trefoil.core.node.Write;
import io.trefoil.core.operation.BroadcastResult;
import io.trefoil.simulation.hardware.LinkQuality;
import io.trefoil.simulation.world.Fault;
import io.trefoil.simulation.world.Host;
import io.trefoil.simulation.world.Observer;
import io.trefoil.simulation.world.WorldSettings;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Three simulated nodes, whose hosts answer each request with itself.
@Tag("simulation")
class BroadcastTest {
  private static final long GAP = -1;

  private final Cluster cluster = Cluster.ready(WorldSettings.of(Seeds.any(), 3).inProduction());
  private long sent;

  @BeforeEach
  void echo() {
    cluster.world.observe(
        new Observer() {
          @Override
          public void emitted(Host host, Effect<Envelope, Alarm, Write> effect, long nanos) {
            if (effect
                instanceof
                Effect.Announce<?, ?, ?>(
                    Event.BroadcastsHeard(long number, var sender, var requests))) {
              var answer =
                  new Notice.Commanded(new Command.AnswerBroadcasts(number, sender, requests));
              cluster.world.after(Duration.ofMillis(1), () -> cluster.world.tell(host, answer));
            }
          }
        });
  }

  @Test
  void eachNodeHearsEachRequestOnceAndInOrderOnABadNetwork() {
    cluster.world.apply(
        new Fault.Links(new LinkQuality(0.2, 0.3, Duration.ZERO, Duration.ofMillis(50), 0.2)));
    for (int i = 0; i < 500; i++) {
      send(Long.BYTES);
      cluster.run(Duration.ofMillis(cluster.random.nextInt(20)));
    }
    cluster.run(Duration.ofSeconds(20));

    for (int host = 0; host < 3; host++) {
      assertEquals(from(1), heardAt(host));
    }
    assertEquals(sent, ended().size());
    ended()
        .forEach(
            end ->
                end.result()
                    .answers()
                    .forEach(answer -> assertEquals(end.number(), numberIn(answer))));
  }

  @Test
  void aFrozenNodeDelaysOneRequestAndCatchesUp() {
    assertEquals(3, resultWithin(50).answers().size());
    cluster.world.apply(new Fault.Pause(2));
    assertTrue(resultWithin(1_400).hasQuorum());
    assertEquals(2, resultWithin(50).answers().size());
    cluster.run(Duration.ofSeconds(15));
    cluster.world.apply(new Fault.Resume(2));
    cluster.run(Duration.ofSeconds(1));

    assertEquals(3, resultWithin(50).answers().size());
    assertEquals(from(1), heardAt(2));
  }

  @Test
  void aNodeThatIsCutOffHasNoQuorumAndGivesUpOldRequests() {
    cluster.world.apply(new Fault.Split(List.of(List.of(0), List.of(1, 2))));
    assertFalse(resultWithin(1_400).hasQuorum());
    cluster.run(Duration.ofSeconds(31));
    send(Long.BYTES);
    cluster.world.apply(new Fault.Reconnect());
    cluster.run(Duration.ofSeconds(5));

    assertEquals(List.of(GAP, 2L), heardAt(1));
  }

  @Test
  void onlyTheBacklogOfASilentNodeIsCut() {
    cluster.world.apply(new Fault.Pause(2));
    resultWithin(1_400);
    for (int i = 0; i < 10; i++) {
      send(Value.MAX_BYTES);
    }
    cluster.run(Duration.ofSeconds(2));
    cluster.world.apply(new Fault.Resume(2));
    cluster.run(Duration.ofSeconds(2));

    assertEquals(from(1), heardAt(1));
    assertEquals(List.of(1L, GAP), heardAt(2));
  }

  @Test
  void aRestartedSenderIsHeardAlthoughItCountsFromOne() {
    resultWithin(50);
    cluster.crash(0);
    cluster.world.apply(new Fault.Restart(0));
    sent = 0;
    resultWithin(1_400);
    cluster.run(Duration.ofSeconds(5));

    assertEquals(List.of(1L, 1L), heardAt(1));
  }

  @Test
  void aFrozenNodeLearnsThatItsBacklogHasDiedWithTheSender() {
    cluster.world.apply(new Fault.Pause(2));
    resultWithin(1_400);
    resultWithin(50);
    cluster.crash(0);
    cluster.world.apply(new Fault.Resume(2));
    cluster.run(Duration.ofSeconds(15));
    assertEquals(List.of(1L, GAP), heardAt(2));
    assertEquals(from(1), heardAt(1));
  }

  private void send(int bytes) {
    Value request = Value.of(ByteBuffer.allocate(bytes).putLong(++sent).array());
    cluster.world.tell(
        cluster.world.host(0), new Notice.Commanded(new Command.Broadcast(sent, request)));
  }

  private BroadcastResult resultWithin(long virtualMillis) {
    int before = ended().size();
    send(Long.BYTES);
    cluster.run(Duration.ofMillis(virtualMillis));
    assertEquals(before + 1, ended().size());
    return ended().getLast().result();
  }

  private List<Event.BroadcastEnded> ended() {
    return events(0, Event.BroadcastEnded.class).toList();
  }

  private List<Long> heardAt(int host) {
    return events(host, Event.BroadcastsHeard.class)
        .flatMap(heard -> heard.requests().stream())
        .map(BroadcastTest::numberIn)
        .toList();
  }

  private <T> Stream<T> events(int host, Class<T> kind) {
    return cluster.said.stream()
        .filter(said -> said.host() == host)
        .map(Cluster.Said::event)
        .filter(kind::isInstance)
        .map(kind::cast);
  }

  private List<Long> from(long first) {
    return LongStream.rangeClosed(first, sent).boxed().toList();
  }

  private static long numberIn(Value request) {
    return request.equals(BroadcastMessage.GAP) ? GAP : ByteBuffer.wrap(request.bytes()).getLong();
  }
}
