package io.trefoil.runtime.host;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.machine.Effect;
import io.trefoil.core.machine.Event;
import io.trefoil.core.machine.Input;
import io.trefoil.core.machine.Machine;
import io.trefoil.core.machine.Notice;
import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Sink;
import io.trefoil.core.map.protocol.MapAlarm;
import io.trefoil.core.model.Check;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.table.ScanPage;
import io.trefoil.core.node.Alarm;
import io.trefoil.core.node.Envelope;
import io.trefoil.core.node.Write;
import io.trefoil.core.operation.Consistency;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Outcome.NotDone;
import io.trefoil.core.operation.Outcome.Reason;
import io.trefoil.core.operation.Request;
import io.trefoil.core.operation.Source;
import io.trefoil.core.register.protocol.RegisterWrite;
import io.trefoil.runtime.TestCluster;
import io.trefoil.runtime.observe.NodeListener;
import io.trefoil.storage.MemoryStore;
import io.trefoil.storage.SyncPolicy;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Tests the host with a scripted machine in place of a node.
class NodeHostTest {

  private static final Key APPLE = new Key("apple");
  private static final Alarm ALARM = new Alarm.OfMap(new MapAlarm.PullDue());
  private static final Request READ =
      Request.of(new Operation.Get(APPLE, Consistency.LINEARIZABLE));

  private final Vertx vertx = Vertx.vertx();
  private final Context loop = vertx.getOrCreateContext();
  private final List<String> inputs = new CopyOnWriteArrayList<>();
  private final List<String> broken = new CopyOnWriteArrayList<>();
  private final List<String> watched = new CopyOnWriteArrayList<>();
  private final List<Outcome> outcomes = new CopyOnWriteArrayList<>();
  private final List<Effect<Envelope, Alarm, Write>> wanted = new ArrayList<>();
  private final NodeListener listener =
      new NodeListener() {
        @Override
        public void operationEnded(
            long number, Request request, Source source, Outcome outcome, long nanos) {
          watched.add("ended " + request.operation().kind().label());
        }

        @Override
        public void announced(Event event) {
          watched.add(event.toString());
        }
      };
  private boolean isBusy;
  private final Machine<Envelope, Alarm, Write> machine = this::take;
  private final NodeHost host =
      new NodeHost(
          machine,
          new HostContext(
              loop,
              new MemoryStore(() -> 5),
              SyncPolicy.ALWAYS,
              (_, _) -> inputs.add("sent"),
              listener,
              broken::add));

  @AfterEach
  void close() {
    TestCluster.wait(vertx.close());
  }

  /// Records the input, and emits the test's effects once.
  private void take(Input<Envelope, Alarm> input, Now now, Sink<Envelope, Alarm, Write> out) {
    if (isBusy) {
      broken.add("a second input came while the node was busy with the first");
    }
    isBusy = true;
    inputs.add(
        switch (input) {
          case Input.Heard<Envelope, Alarm> _ -> "heard";
          case Input.Fired(var alarm, _) -> "fired " + alarm.equals(ALARM);
          case Input.Persisted(var requestId) -> "persisted " + requestId;
          case Input.Fetched(var requestId, var register) ->
              "fetched " + requestId + " " + register;
          case Input.Scanned(var requestId, ScanPage(var registers, var last, _)) ->
              "scanned " + requestId + " " + registers.size() + " " + last;
          case Input.Unreadable(var requestId, _) -> "unreadable " + requestId;
          case Input.Asked(var number, _, _) -> "asked " + number;
          case Input.Told(var notice) -> "told " + notice;
        });
    List<Effect<Envelope, Alarm, Write>> effects = List.copyOf(wanted);
    wanted.clear();
    effects.forEach(out::emit);
    isBusy = false;
  }

  @Test
  void writesReadsAndAlarmsComeBackAsInputs() {
    Write write = new Write.OfRegister(new RegisterWrite.Changed(0, APPLE, Register.EMPTY));
    onLoop(
        () -> {
          wanted.add(new Effect.Persist<>(7, write));
          wanted.add(new Effect.Fetch<>(8, 0, APPLE));
          wanted.add(new Effect.Wake<>(ALARM, Duration.ofMillis(1)));
          host.deliver(new Notice.Started());
        });

    await().until(() -> inputs.size() == 4);
    assertEquals("told Started[]", inputs.getFirst());
    assertTrue(inputs.indexOf("persisted 7") < inputs.indexOf("fetched 8 " + Register.EMPTY));
    assertTrue(inputs.contains("fired true"));
  }

  @Test
  void cancelledAlarmNeverFires() {
    onLoop(
        () -> {
          wanted.add(new Effect.Wake<>(ALARM, Duration.ofMillis(1)));
          wanted.add(new Effect.Cancel<>(ALARM));
          host.deliver(new Notice.Started());
        });
    TestCluster.wait(vertx.timer(30).mapEmpty());

    assertEquals(List.of("told Started[]"), inputs);
  }

  @Test
  void replyReachesTheClientAndTheWatcher() {
    Outcome outcome = new NotDone(Reason.NotReady.STOPPING);
    onLoop(
        () -> {
          wanted.add(new Effect.Reply<>(1, outcome));
          host.execute(READ, outcomes::add);
        });

    await().until(() -> outcomes.size() == 1 && !watched.isEmpty());
    assertEquals(List.of(outcome), outcomes);
    assertEquals(List.of("ended read"), watched);
  }

  @Test
  void theOutcomesOfABatchAreInTheOrderOfItsRequests() {
    Outcome first = new NotDone(new Reason.Late());
    Outcome second = new NotDone(new Reason.Overloaded());
    List<Outcome> all = new CopyOnWriteArrayList<>();
    onLoop(
        () -> {
          host.executeAll(
              List.of(READ, READ),
              Source.HOST,
              io.opentelemetry.context.Context.root(),
              each -> all.addAll(List.of(each)));
          wanted.add(new Effect.Reply<>(2, second));
          wanted.add(new Effect.Reply<>(1, first));
          host.deliver(new Notice.Started());
        });

    await().until(() -> !all.isEmpty());
    assertEquals(List.of(first, second), all);
  }

  @Test
  void anOperationThatIsAskedWhileTheNodeIsBusyWaits() {
    onLoop(
        () -> {
          host.execute(READ, _ -> host.execute(READ, outcomes::add));
          wanted.add(new Effect.Reply<>(1, new NotDone(new Reason.Late())));
          host.deliver(new Notice.Started());
        });

    await().until(() -> inputs.contains("asked 2"));
    assertEquals(List.of(), broken);
  }

  @Test
  void announcementsAndRejectedPacketsReachTheWatcher() {
    onLoop(
        () -> {
          wanted.add(new Effect.Announce<>(new Event.MapAdopted(1)));
          host.deliver(new Notice.Started());
          host.packetRejected("malformed");
        });

    await().until(() -> watched.size() == 2);
    assertEquals(List.of("MapAdopted[epoch=1]", "PacketRejected[reason=malformed]"), watched);
  }

  @Test
  void brokenRuleStopsTheNodeForGood() {
    NodeHost fragile =
        new NodeHost(
            (input, _, _) -> {
              inputs.add("fed");
              Check.that(false, "two and two are four");
            },
            new HostContext(
                loop,
                new MemoryStore(() -> 5),
                SyncPolicy.ALWAYS,
                (_, _) -> {},
                listener,
                broken::add));
    onLoop(
        () -> {
          fragile.deliver(new Notice.Started());
          fragile.deliver(new Notice.Leaving());
        });

    await().until(() -> !broken.isEmpty());
    assertEquals(1, broken.size());
    assertTrue(broken.getFirst().contains("two and two are four"), broken.getFirst());
    assertEquals(List.of("fed"), inputs);
  }

  @Test
  void requestAnsweredTwiceIsABrokenRule() {
    Outcome outcome = new NotDone(Reason.NotReady.STOPPING);
    onLoop(
        () -> {
          wanted.add(new Effect.Reply<>(1, outcome));
          wanted.add(new Effect.Reply<>(1, outcome));
          host.execute(READ, outcomes::add);
        });

    await().until(() -> !broken.isEmpty());
    assertEquals(List.of(outcome), outcomes);
  }

  @Test
  void anOperationThatIsOpenWhenTheNodeStopsHasAnUnknownOutcome() {
    onLoop(
        () -> {
          host.execute(READ, outcomes::add);
          host.stop();
          host.execute(READ, outcomes::add);
        });

    await().until(() -> outcomes.size() == 2);
    assertEquals(
        List.of(new Outcome.Unknown(new Reason.Forgotten()), new NotDone(Reason.NotReady.STOPPING)),
        outcomes);
    assertEquals(List.of("asked 1"), inputs);
  }

  @Test
  void failedStoreStopsTheNode() {
    onLoop(
        () -> {
          host.failed("The store cannot be written: no space left");
          host.deliver(new Notice.Started());
        });

    await().until(() -> !broken.isEmpty());
    assertEquals(List.of("The store cannot be written: no space left"), broken);
    assertEquals(List.of(), inputs);
  }

  private void onLoop(Runnable task) {
    loop.runOnContext(_ -> task.run());
  }
}
