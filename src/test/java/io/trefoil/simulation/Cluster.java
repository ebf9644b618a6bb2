package io.trefoil.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.machine.Effect;
import io.trefoil.core.machine.Event;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.MemberState;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.OperationKind;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Value;
import io.trefoil.core.node.Alarm;
import io.trefoil.core.node.Envelope;
import io.trefoil.core.node.Node;
import io.trefoil.core.node.Write;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Consistency;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.simulation.history.History;
import io.trefoil.simulation.history.Linearizability;
import io.trefoil.simulation.invariant.Invariants;
import io.trefoil.simulation.world.Fault;
import io.trefoil.simulation.world.Host;
import io.trefoil.simulation.world.Host.Status;
import io.trefoil.simulation.world.NodeFactory;
import io.trefoil.simulation.world.Observer;
import io.trefoil.simulation.world.World;
import io.trefoil.simulation.world.WorldSettings;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/// Ten of the product's nodes in a world, with three replicas of each key, and everything that they
/// announce.
public final class Cluster {

  public static final int NODES = 10;
  public static final long TIMEOUT_MILLIS = 2_000;
  private static final Duration STEP = Duration.ofMillis(20);

  /// An announcement of one host's node.
  public record Said(int host, long nanos, Event event) {}

  public final World world;
  public final RandomGenerator random;
  public final List<Said> said = new ArrayList<>();
  public final History history = new History();

  public Cluster(long seed) {
    this(WorldSettings.of(seed, NODES));
  }

  public Cluster(WorldSettings settings) {
    this(settings, Rule.ALL);
  }

  public Cluster(WorldSettings settings, Set<Rule> rules) {
    world = new World(settings, NodeFactory.following(rules));
    random = world.streams().stream("test");
    Invariants.watch(world);
    world.observe(
        new Observer() {
          @Override
          public void emitted(Host host, Effect<Envelope, Alarm, Write> effect, long nanos) {
            if (effect instanceof Effect.Announce<Envelope, Alarm, Write>(Event event)) {
              said.add(new Said(host.number(), nanos, event));
            }
          }
        });
  }

  /// Ten nodes that started at different times, each ready and holding all others alive.
  public static Cluster ready(long seed) {
    return ready(WorldSettings.of(seed, NODES));
  }

  public static Cluster ready(WorldSettings settings) {
    return ready(settings, Rule.ALL);
  }

  /// The same with some rules of the protocols only.
  public static Cluster ready(WorldSettings settings, Set<Rule> rules) {
    var cluster = new Cluster(settings, rules);
    cluster.start();
    return cluster;
  }

  private void start() {
    for (Host host : world.hosts()) {
      world.after(Duration.ofMillis(250L * host.number()), () -> world.start(host));
    }
    Duration limit = Duration.ofSeconds(30);
    await(limit, "all nodes are ready", () -> world.hosts().stream().allMatch(this::seesAll));
  }

  private boolean seesAll(Host host) {
    return host.status() == Status.UP && node(host.number()).isReady() && alive(host) == size();
  }

  private long alive(Host host) {
    return world.hosts().stream()
        .filter(other -> other == host || isAlive(host.number(), other.number()))
        .count();
  }

  private int size() {
    return world.hosts().size();
  }

  /// Whether one node holds another one alive.
  public boolean isAlive(int viewer, int other) {
    return node(viewer).membership().isReachable(world.host(other).id());
  }

  public Node node(int host) {
    return (Node) world.host(host).machine().orElseThrow();
  }

  public void run(Duration duration) {
    world.run(duration);
  }

  public void crash(int host) {
    world.apply(new Fault.Crash(host));
  }

  public void await(Duration limit, String what, java.util.function.BooleanSupplier holds) {
    long end = world.nanos() + limit.toNanos();
    while (!holds.getAsBoolean()) {
      assertTrue(world.nanos() < end, () -> what + ", not within " + limit + " " + this);
      world.run(STEP);
    }
  }

  /// Sends an operation to a node and waits for its answer, and then until every replica has
  /// handled it.
  public Outcome ask(int host, Operation operation) {
    var answers = new ArrayList<Optional<Outcome>>();
    begin(host, operation, answers);
    Duration limit = Duration.ofMillis(TIMEOUT_MILLIS + 100);
    await(limit, "an answer", () -> !answers.isEmpty());
    run(Duration.ofMillis(200));
    return answers.getFirst().orElseThrow();
  }

  /// Sends an operation to a node without waiting.
  public void begin(int host, Operation operation, List<Optional<Outcome>> answers) {
    begin(host, operation, 0, answers);
  }

  /// The same with the hash of an Idempotency-Key.
  public void begin(
      int host, Operation operation, long idempotency, List<Optional<Outcome>> answers) {
    int call = history.invoke(0, host, operation, world.nanos());
    var request = new Request(operation, Request.Ack.QUORUM, idempotency, TIMEOUT_MILLIS);
    boolean accepted =
        world.ask(
            world.host(host),
            request,
            outcome -> {
              outcome.ifPresent(o -> history.complete(call, o, world.nanos()));
              answers.add(outcome);
            });
    assertTrue(accepted, "the node runs");
  }

  /// A node that runs.
  public int anyRunning() {
    return anyRunning(_ -> true);
  }

  public int anyRunning(Predicate<Integer> which) {
    List<Integer> running =
        world.hosts().stream()
            .filter(host -> host.status() == Status.UP)
            .map(Host::number)
            .filter(which)
            .toList();
    return running.get(random.nextInt(running.size()));
  }

  /// The hosts that vote for a key, in ring order.
  public List<Integer> replicas(Key key) {
    ClusterMap map = node(anyRunning()).map().orElseThrow();
    return map.replicaSet(map.partitions().of(key)).old().stream().map(this::hostOf).toList();
  }

  private int hostOf(NodeId id) {
    return world.hosts().stream().filter(h -> h.id().equals(id)).findFirst().orElseThrow().number();
  }

  /// On how many replicas an operation on a key ended like this, since a position in the
  /// announcements.
  public long served(int since, OperationKind kind, Key key, boolean success) {
    return said.subList(since, said.size()).stream()
        .filter(
            s ->
                s.event() instanceof Event.ReplicaServed served
                    && served.kind() == kind
                    && served.key().equals(key)
                    && served.success() == success)
        .count();
  }

  /// How often a node was declared dead by one that held it alive before.
  public long removals(Predicate<NodeId> which) {
    return said.stream()
        .filter(
            s ->
                s.event() instanceof Event.MemberChanged changed
                    && changed.state() == MemberState.DEAD
                    && which.test(changed.node()))
        .count();
  }

  /// How often a node learnt of another for the first time; each also announces itself.
  public long joins() {
    return said.stream()
        .filter(s -> s.event() instanceof Event.MemberChanged changed && changed.before().isEmpty())
        .count();
  }

  public static Operation get(Key key) {
    return new Operation.Get(key, Consistency.LINEARIZABLE);
  }

  public static Operation put(Key key, String value, Condition condition) {
    return new Operation.Put(key, value(value), condition);
  }

  public static Operation delete(Key key) {
    return new Operation.Delete(key, new Condition.Present());
  }

  public static Value value(String text) {
    return Value.of(text.getBytes(StandardCharsets.UTF_8));
  }

  public static Optional<Value> found(Outcome outcome) {
    return outcome instanceof Outcome.Found(var record, _)
        ? record.flatMap(Record::value)
        : Optional.empty();
  }

  /// Requires that no rule was broken.
  public void assertClean() {
    Linearizability.violation(history).ifPresent(message -> world.violated("history", message));
    assertEquals(List.of(), world.violations(), this::toString);
  }

  @Override
  public String toString() {
    return "(seed " + world.settings().seed() + ")";
  }
}
