package io.trefoil.simulation.workload;

import io.trefoil.core.machine.Effect;
import io.trefoil.core.machine.Event;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.MemberState;
import io.trefoil.core.node.Alarm;
import io.trefoil.core.node.Envelope;
import io.trefoil.core.node.Write;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Consistency;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.simulation.world.Fault;
import io.trefoil.simulation.world.Host;
import io.trefoil.simulation.world.Observer;
import io.trefoil.simulation.world.World;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// Clients offer slow nodes more than they can do. Each client sends its next operation as soon as
/// it has an answer, also after a refusal.
///
/// First, enough clients work to keep the nodes busy. Then they are thirty times as many, and at
/// last as few as before. All the time, a light client with the same name writes twice a second.
/// The run breaks a rule if the rate of completed operations falls by more than a limit in the
/// second phase or does not recover in the third, if outcomes are unknown, if the light client is
/// refused, if a node loses its lease, or if a member is declared dead.
public final class Overload implements Workload {

  static final String PROGRESS = "more load does not lower the throughput";
  private static final String CLEAN = "overload causes only refusals";
  private static final String FAIR = "a light client is served under overload";
  private static final String STAYS = "overload costs no lease and no member";

  private static final int FEW_PER_NODE = 16;
  private static final int MANY_PER_NODE = 480;
  private static final List<Integer> PHASES = List.of(FEW_PER_NODE, MANY_PER_NODE, FEW_PER_NODE);
  private static final int KEYS = 5_000;

  /// With five or more nodes, refusing the crowd takes about a tenth of the time in some runs.
  private static final double MIN_RATIO_OF_ANY_RUN = 0.85;

  /// After the crowd has left, repairs of what slow voters have missed may take a fifth of the
  /// time.
  private static final double MIN_RATIO_AFTERWARDS = 0.75;

  private static final int LIGHT_CLIENT = -1;
  private static final Duration LIGHT_PAUSE = Duration.ofMillis(500);

  /// The first part of each phase is not measured.
  private static final Duration LEAD_IN = Duration.ofSeconds(2);

  /// A crowd's operations end in waves, so a rate over a short time is off by some percent.
  private static final Duration MEASURED = Duration.ofSeconds(10);

  /// Where the cluster is slow, and where the load enters.
  public enum Shape {
    /// All nodes are slow, and all have clients.
    EVEN,
    /// All nodes are slow, and the first has all clients.
    ONE_ENTRANCE,
    /// All nodes have clients, and the first is six times as slow as the others.
    ONE_SLOW_NODE
  }

  private final Shape shape;
  private final Duration stepTime;
  private final double minRatio;

  private Clients clients;
  private World world;
  private int wanted;
  private int started;

  private long completed;
  private long firstCompleted;

  private boolean isMeasuring;
  private boolean isDone;

  /// @param stepTime how long a node takes for each input and each message that it sends
  /// @param minRatio the share of the first phase's operations that the crowd must complete
  public Overload(Shape shape, Duration stepTime, double minRatio) {
    this.shape = shape;
    this.stepTime = stepTime;
    this.minRatio = minRatio;
  }

  /// Any shape, with nodes that complete some hundred operations a second. One slow node takes up
  /// to about a millisecond for each step. A slower one spends so much of its time on refusing its
  /// crowd that the throughput falls by more than a tenth.
  public static Overload draw(RandomGenerator random) {
    Shape shape = Shape.values()[random.nextInt(Shape.values().length)];
    long nanos = random.nextLong(250_000, 400_000);
    return new Overload(
        shape,
        Duration.ofNanos(shape == Shape.ONE_SLOW_NODE ? nanos * 2 / 3 : nanos),
        MIN_RATIO_OF_ANY_RUN);
  }

  @Override
  public void start(Clients users) {
    clients = users;
    world = users.world();
    users.expectSuccess(false);
    users.formCrowd();
    for (Host host : world.hosts()) {
      int thirds = shape != Shape.ONE_SLOW_NODE ? 3 : host.number() == 0 ? 12 : 2;
      world.apply(
          new Fault.SlowProcessor(host.number(), stepTime.multipliedBy(thirds).dividedBy(3)));
    }
    world.observe(new Members());
    writeLightly();
    phases(PHASES);
  }

  @Override
  public Duration minDuration() {
    return LEAD_IN.plus(MEASURED).multipliedBy(PHASES.size());
  }

  @Override
  public boolean isDone() {
    return isDone;
  }

  @Override
  public void finish(Clients users) {
    for (int key = 0; key < FEW_PER_NODE; key++) {
      users.ask(key, new Operation.Get(new Key("key" + key), Consistency.LINEARIZABLE), _ -> {});
    }
  }

  @Override
  public Optional<String> check() {
    return isDone ? Optional.empty() : Optional.of("the run ended before its last phase");
  }

  private void phases(List<Integer> clientsPerNode) {
    isDone = clientsPerNode.isEmpty();
    wanted = isDone ? 0 : clientsPerNode.getFirst() * entrances();
    while (started < wanted) {

      work(started++);
    }
    if (isDone) {
      return;
    }
    isMeasuring = false;
    clients.after(
        LEAD_IN,
        () -> {
          completed = 0;
          isMeasuring = true;
        });
    clients.after(
        LEAD_IN.plus(MEASURED),
        () -> {
          boolean isCrowded = clientsPerNode.getFirst() == MANY_PER_NODE;
          firstCompleted = firstCompleted == 0 ? completed : firstCompleted;
          if (completed == 0
              || completed < firstCompleted * (isCrowded ? minRatio : MIN_RATIO_AFTERWARDS)) {
            world.violated(
                PROGRESS,
                "%d clients completed %d operations, after %d in the first phase"
                    .formatted(wanted, completed, firstCompleted));
          }
          phases(clientsPerNode.subList(1, clientsPerNode.size()));
        });
  }

  private void work(int client) {
    if (client >= wanted) {
      return;
    }
    Key key = new Key("key" + clients.random().nextInt(KEYS));
    Operation operation =
        clients.random().nextBoolean()
            ? put(key)
            : new Operation.Get(key, Consistency.LINEARIZABLE);

    clients.ask(
        client,
        world.host(client % entrances()),
        operation,
        outcome -> {
          if (isCompleted(outcome)) {
            completed++;

          } else if (!(outcome.orElse(null) instanceof Outcome.NotDone)) {
            world.violated(CLEAN, operation + " ended with " + outcome);
          }

          work(client);
        });
  }

  private int entrances() {
    return shape == Shape.ONE_ENTRANCE ? 1 : world.hosts().size();
  }

  private void writeLightly() {
    boolean mustSucceed = isMeasuring;
    clients.ask(
        LIGHT_CLIENT,
        put(new Key("light")),
        outcome -> {
          if (mustSucceed && !isCompleted(outcome)) {
            world.violated(FAIR, "its write ended with " + outcome);
          }
          clients.after(LIGHT_PAUSE, this::writeLightly);
        });
  }

  private Operation put(Key key) {
    String text = Long.toString(clients.random().nextLong());
    return new Operation.Put(key, Values.of(text), new Condition.Always());
  }

  private static boolean isCompleted(Optional<Outcome> outcome) {
    return outcome
        .filter(each -> each instanceof Outcome.Done || each instanceof Outcome.Found)
        .isPresent();
  }

  /// Watches leases and membership while the clients work.
  private final class Members implements Observer {
    @Override
    public void emitted(Host host, Effect<Envelope, Alarm, Write> effect, long nanos) {
      if (!isDone
          && effect instanceof Effect.Announce<Envelope, Alarm, Write>(Event event)
          && (event instanceof Event.LeaseLost
              || event instanceof Event.MemberChanged changed
                  && changed.state() == MemberState.DEAD)) {
        world.violated(STAYS, host + " announced " + event);
      }
    }
  }
}
