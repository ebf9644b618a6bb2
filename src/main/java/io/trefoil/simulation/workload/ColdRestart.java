package io.trefoil.simulation.workload;

import io.trefoil.core.model.Key;
import io.trefoil.core.node.Node;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Consistency;
import io.trefoil.core.operation.Operation;
import io.trefoil.simulation.world.Fault;
import io.trefoil.simulation.world.Host;
import io.trefoil.simulation.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Requests arrive at a fixed rate, and go to the nodes that are ready, as behind a load balancer.
/// One node is stopped or crashes. When it returns, it is ten times slower for a while, like a Java
/// process whose code is not compiled yet.
///
/// No request may fail, at most one in a hundred may be slow, and the node must become ready.
public final class ColdRestart implements Workload {
  private static final Duration STEP_TIME = Duration.ofNanos(200_000);
  private static final int COLD_FACTOR = 10;
  private static final int RATE_PER_NODE = 80;
  private static final int KEYS = 5_000;
  private static final Duration SLOW = Duration.ofMillis(250);
  private static final int REQUESTS_PER_SLOW = 100;

  // Since the clients began.
  private static final Duration STOP = Duration.ofSeconds(2);
  private static final Duration RETURN = Duration.ofSeconds(5);
  private static final Duration WARM = Duration.ofSeconds(15);
  private static final Duration END = Duration.ofSeconds(25);

  /// The clients go on until then if the node is not ready. While it was slow, it may have missed
  /// so many answers to its probes that it considers itself isolated. Seven more probes refute
  /// that, but at its worst health score they take up to 18 s.
  private static final Duration LATEST_END = WARM.plusSeconds(20);

  private final boolean isCrash;
  private final List<Host> entrances = new ArrayList<>();
  private Clients clients;
  private Host restarted;
  private boolean hasReturned;
  private boolean isTimeOver;
  private int sent;
  private int slow;

  /// @param isCrash false for a clean stop
  public ColdRestart(boolean isCrash) {
    this.isCrash = isCrash;
  }

  @Override
  public void start(Clients users) {
    clients = users;
    users.expectSuccess(true);
    users.formCrowd();
    World world = users.world();
    entrances.addAll(world.hosts());
    entrances.forEach(host -> world.apply(new Fault.SlowProcessor(host.number(), STEP_TIME)));
    restarted = users.anyHost();
    int number = restarted.number();
    if (entrances.size() >= 3) { // A smaller cluster cannot do without a node.
      entrances.remove(restarted);
      users.after(
          STOP,
          () -> world.apply(isCrash ? new Fault.Crash(number) : new Fault.Stop(number, false)));
      users.after(
          RETURN,
          () -> {
            world.apply(new Fault.ColdStart(number, COLD_FACTOR, WARM.minus(RETURN)));
            hasReturned = true;
          });
    }
    users.after(END, () -> isTimeOver = true);
    send(world);
  }

  private void send(World world) {
    if (hasReturned
        && !entrances.contains(restarted)
        && restarted.machine().filter(node -> ((Node) node).isReady()).isPresent()) {
      entrances.add(restarted);
    }
    var key = new Key("key" + clients.random().nextInt(KEYS));
    Operation operation =
        clients.random().nextBoolean()
            ? new Operation.Put(key, Values.of("v" + sent), new Condition.Always())
            : new Operation.Get(key, Consistency.LINEARIZABLE);
    long due = world.nanos() + SLOW.toNanos();
    clients.ask(
        sent,
        entrances.get(sent % entrances.size()),
        operation,
        _ -> slow += world.nanos() > due ? 1 : 0);
    sent++;
    if (!isDone()) {
      clients.after(
          Duration.ofSeconds(1).dividedBy((long) RATE_PER_NODE * world.hosts().size()),
          () -> send(world));
    }
  }

  @Override
  public Duration minDuration() {
    return LATEST_END;
  }

  @Override
  public boolean isDone() {
    return isTimeOver && entrances.contains(restarted);
  }

  @Override
  public void finish(Clients users) {
    users.ask(0, restarted, new Operation.Get(new Key("key0"), Consistency.LINEARIZABLE), _ -> {});
  }

  @Override
  public Optional<String> check() {
    if (!isDone()) {
      return Optional.of(restarted + " has not become ready");
    }
    return slow * REQUESTS_PER_SLOW > sent
        ? Optional.of("%d of %d requests were slow during a restart".formatted(slow, sent))
        : Optional.empty();
  }
}
