package io.trefoil.core.register;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.trefoil.core.MachineNetwork.Packet;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Value;
import io.trefoil.core.model.Version;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Consistency;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.core.register.protocol.RegisterMessage;
import io.trefoil.core.register.protocol.RegisterMessage.Accept;
import io.trefoil.core.register.protocol.RegisterSettings;
import io.trefoil.core.ring.ReplicaSet;
import jakarta.ws.rs.GET;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// The steps of a scripted case with one key. Nodes 0, 1 and 2 vote at first.
///
/// Each step names the nodes that hear each other during it. The client asks at the first of them.
abstract class RegisterScript {
  static final int NODES = 6;
  static final Key KEY = new Key("k");
  static final ReplicaSet FIRST = ReplicaSet.of(1, ids(0, 1, 2));
  static final Request GET = get(KEY);
  static final Request DELETE = Request.of(new Operation.Delete(KEY, new Condition.Present()));
  static final Outcome SUPERSEDED = new Outcome.Unknown(new Outcome.Reason.Superseded());
  static final String ABSENT = "absent";
  static final String NO_ANSWER = "no answer";

  /// Long enough for a tombstone to be removed, if nothing keeps it.
  static final long COLLECTION_MILLIS = 3 * RegisterSettings.DEFAULT_COLLECT_AFTER.toMillis();

  RegisterNetwork network = new RegisterNetwork(NODES, Rule.ALL);

  /// The packets that are lost in the steps, although their nodes hear each other.
  Predicate<Packet<RegisterMessage>> isLost = _ -> false;

  /// A request whose packets are on their way.
  record Held(long number, List<Packet<RegisterMessage>> packets) {}

  Version write(Request request, int... nodes) {
    return assertInstanceOf(Outcome.Done.class, ask(request, nodes)).version();
  }

  String read(int... nodes) {
    return text(ask(GET, nodes));
  }

  /// A read with `consistency=one`.
  String readOne(int... nodes) {
    return text(ask(Request.of(new Operation.Get(KEY, Consistency.ONE)), nodes));
  }

  Outcome ask(Request request, int... nodes) {
    connect(nodes);
    return await(network.ask(nodes[0], request), nodes);
  }

  /// Adds 1 so many times, with the Idempotency-Keys from 1 on.
  List<Outcome> count(int times) {
    return IntStream.rangeClosed(1, times).mapToObj(i -> ask(once(add(1), i), 3, 0, 1, 2)).toList();
  }

  /// Sets clocks, and waits until that no longer looks like a pause of their machines.
  void setClocks(long aheadMillis, int... nodes) {
    Arrays.stream(nodes).forEach(node -> network.site(node).aheadMillis = aheadMillis);
    network.run(1_500);
  }

  /// Holds the batch of a request back.
  Held submit(Request request, int node) {
    var held = new Held(network.ask(node, request), List.copyOf(network.packets));
    network.packets.clear();
    return held;
  }

  /// The messages of a kind that arrive in the steps from now on. None is lost any more.
  <M extends RegisterMessage> List<M> collect(Class<M> kind) {
    List<M> messages = new ArrayList<>();
    isLost =
        packet -> {
          if (kind.isInstance(packet.message())) {
            messages.add(kind.cast(packet.message()));
          }
          return false;
        };
    return messages;
  }

  /// The first node proposes a request itself. Its accepts are held back.
  Held hold(Request request, int... nodes) {
    var links = connect(nodes);
    long number = network.propose(nodes[0], request);
    network.deliver(links.and(packet -> !(packet.message() instanceof Accept)));
    var held = new Held(number, network.packets.stream().filter(links).toList());
    network.run(1, _ -> false);
    return held;
  }

  /// What was held back arrives, and the request goes on.
  Outcome release(Held held, int... nodes) {
    network.packets.addAll(held.packets());
    return await(held.number(), nodes);
  }

  /// What was held back arrives at some voters. Their answers are lost.
  void arrive(Held held, int... voters) {
    held.packets().stream()
        .filter(packet -> ids(voters).contains(packet.to().id()))
        .forEach(network::deliver);
    network.packets.clear();
  }

  Outcome await(long number, int... nodes) {
    var links = connect(nodes);
    long end = network.now().wallMillis() + 2 * GET.timeoutMillis();
    while (!network.outcomes.containsKey(number) && network.now().wallMillis() < end) {
      network.run(1, links);
    }
    return Optional.ofNullable(network.outcomes.get(number)).orElseThrow();
  }

  /// All other nodes count as dead from now on.
  ///
  /// @return the packets that arrive
  Predicate<Packet<RegisterMessage>> connect(int... nodes) {
    IntStream.range(0, NODES).forEach(network::hide);
    Arrays.stream(nodes).forEach(network::show);
    return packet ->
        ids(nodes).containsAll(List.of(packet.from().id(), packet.to().id()))
            && !isLost.test(packet);
  }

  /// A whole move, of which only some nodes learn. The new voters copy from node 0.
  ReplicaSet move(ReplicaSet from, List<NodeId> target, int... nodes) {
    ReplicaSet moving = from.moving(from.epoch() + 1, target);
    adopt(moving, nodes);
    Arrays.stream(nodes)
        .mapToObj(network::site)
        .filter(site -> target.contains(site.id) && !from.contains(site.id))
        .forEach(site -> network.site(0).keys().forEach(key -> site.copy(key, network.site(0))));
    ReplicaSet moved = moving.moved(moving.epoch() + 1);
    adopt(moved, nodes);
    return moved;
  }

  void adopt(ReplicaSet voters, int... nodes) {
    Arrays.stream(nodes).forEach(node -> network.site(node).adopt(voters));
  }

  static String text(Outcome outcome) {
    return outcome instanceof Outcome.Found(var record, _)
        ? record
            .flatMap(Record::value)
            .map(value -> new String(value.bytes(), StandardCharsets.UTF_8))
            .orElse(ABSENT)
        : NO_ANSWER;
  }

  static Request get(Key key) {
    return Request.of(new Operation.Get(key, Consistency.LINEARIZABLE));
  }

  static Request put(String text) {
    return put(text, new Condition.Always());
  }

  static Request put(String text, Condition condition) {
    Value value = Value.of(text.getBytes(StandardCharsets.UTF_8));
    return Request.of(new Operation.Put(KEY, value, condition));
  }

  static Request replace(Version seen, String text) {
    return put(text, new Condition.VersionIn(List.of(seen)));
  }

  /// The request with an Idempotency-Key.
  static Request once(Request request) {
    return once(request, 77);
  }

  static Request once(Request request, long idempotency) {
    return request.identifiedBy(idempotency, 0);
  }

  static Request inSession(Request request, long sequence) {
    return request.identifiedBy(-1, sequence);
  }

  static Request add(long amount) {
    return Request.of(new Operation.Add(KEY, amount, 20, new Condition.Always()));
  }

  static List<NodeId> ids(int... nodes) {
    return Arrays.stream(nodes).mapToObj(RegisterNetwork::id).toList();
  }
}
