package io.trefoil.core.register;

import static io.trefoil.core.register.RegisterNetwork.to;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.trefoil.core.MachineNetwork.Packet;
import io.trefoil.core.RuleTest;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.OtherVersion;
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
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;

/// What clients would see without each rule of the registers. Nodes 0, 1 and 2 vote at first.
///
/// Each step names the nodes that hear each other during it. The client asks at the first of them.
class RegisterRulesTest {

  private static final int NODES = 6;
  private static final Key KEY = new Key("k");
  private static final ReplicaSet FIRST = ReplicaSet.of(1, ids(0, 1, 2));
  private static final Request GET = get(KEY);
  private static final Request DELETE =
      Request.of(new Operation.Delete(KEY, new Condition.Present()));
  private static final String ABSENT = "absent";
  private static final String NO_ANSWER = "no answer";

  /// Long enough for a tombstone to be removed, if nothing keeps it.
  private static final long COLLECTION_MILLIS =
      3 * RegisterSettings.DEFAULT_COLLECT_AFTER.toMillis();

  private RegisterNetwork network;

  /// A request whose record is on its way to the voters.
  private record Held(long number, List<Packet<RegisterMessage>> packets) {}

  @BeforeEach
  void start(Set<Rule> rules) {
    network = new RegisterNetwork(NODES, rules);
  }

  /// Nodes 2 and 5 have missed the move.
  @RuleTest(Rule.REFUSE_OTHER_EPOCH)
  void formerVotersServeNoOldValue() {
    write(put("a"), 0, 1, 2);
    move(FIRST, ids(0, 3, 4), 0, 1, 3, 4);
    write(put("b"), 3, 4);
    assertEquals(NO_ANSWER, read(5, 0, 2));
  }

  @RuleTest(Rule.PERSIST_BEFORE_ANSWER)
  void aPowerCutTakesNoAcknowledgedWriteBack() {
    write(put("a"), 0, 1, 2);
    IntStream.range(0, 3).forEach(voter -> network.site(voter).diskHangs = true);
    Outcome told = ask(put("b"), 3, 0, 1, 2);
    for (int voter = 0; voter < 3; voter++) {
      network.site(voter).diskHangs = false;
      network.site(voter).start();
    }
    assertEquals(told instanceof Outcome.Done ? "b" : "a", read(4, 0, 1, 2));
  }

  /// Only node 0 knows of both changes.
  @RuleTest(Rule.REMEMBER_PROMISES)
  void aVersionIsReplacedOnceAlthoughAVoterRestarts() {
    Version seen = write(put("a"), 0, 1, 2);
    Held first = hold(replace(seen, "b"), 3, 0, 1);
    Held second = hold(replace(seen, "c"), 4, 0, 2);
    network.site(0).start();
    Stream<Outcome> told = Stream.of(release(first, 3, 0, 1), release(second, 4, 0, 2));
    assertEquals(1, told.filter(Outcome.Done.class::isInstance).count(), "changes that are done");
  }

  @RuleTest(Rule.ABSTAIN_WHEN_DAMAGED)
  void aDamagedDiskBringsNoOldValueBack() {
    write(put("a"), 0, 1, 2);
    write(put("b"), 0, 1);
    network.site(0).isUnreadable = true;
    network.site(0).start();
    assertEquals(NO_ANSWER, read(3, 0, 2));
    assertEquals("b", read(3, 1, 2));
  }

  @RuleTest(Rule.ERASE_ON_ENTRY)
  void aFormerVoterBringsNoDeletedKeyBack() {
    write(put("a"), 0, 1, 2);
    ReplicaSet without = move(FIRST, ids(0, 1, 3), 0, 1, 3);
    write(DELETE, 0, 1, 3);
    network.run(COLLECTION_MILLIS, connect(0, 1, 3));
    move(without, ids(0, 1, 2), 0, 1, 2, 3);
    assertEquals(ABSENT, read(0, 2));
  }

  @RuleTest(Rule.COLLECT_WHAT_ALL_HOLD)
  void aVoterThatMissedADeletionDoesNotUndoIt() {
    write(put("a"), 0, 1, 2);
    write(DELETE, 0, 1);
    network.run(COLLECTION_MILLIS, connect(0, 1));
    assertEquals(ABSENT, read(0, 2));
  }

  @RuleTest(Rule.RAISE_FLOOR)
  void aLateDuplicateOfAWriteBringsNoDeletedKeyBack() {
    Held write = hold(put("a"), 3, 0, 1, 2);
    assertInstanceOf(Outcome.Done.class, release(write, 3, 0, 1, 2));
    write(DELETE, 0, 1, 2);
    network.run(COLLECTION_MILLIS);
    arrive(write, 0, 1, 2);
    assertEquals(ABSENT, read(0, 1, 2));
  }

  @RuleTest(Rule.OUTLAST_OUTCOMES)
  void aRepeatedWriteBringsNoDeletedKeyBack() {
    write(once(put("a")), 3, 0, 1, 2);
    write(DELETE, 0, 1, 2);
    network.run(COLLECTION_MILLIS);
    write(once(put("a")), 4, 0, 1, 2);
    assertEquals(ABSENT, read(0, 1, 2));
  }

  /// The first answers of the voters wait for the frozen coordinator.
  @RuleTest(Rule.STOP_AT_DEADLINE)
  void aFrozenNodeWritesNothingAfterItsClientHasGivenUp() {
    Request create = put("a", new Condition.Absent());
    network.ask(0, create);
    network.deliver(packet -> to(packet) != 0);
    network.skip(2 * create.timeoutMillis());
    network.run(create.timeoutMillis());
    assertEquals(ABSENT, read(1, 0, 2));
  }

  /// Node 0 goes on alone. Then node 1 is back, and copies its record.
  @RuleTest(Rule.KEEP_OTHER_VERSIONS)
  void whatBothSidesOfASplitWroteCanBeRead() {
    Version displaced = write(put("a"), 1, 2);
    ReplicaSet alone = FIRST.forced(2, ids(0), ids(0), ids(1, 2));
    adopt(alone, 0);
    write(put("b"), 0);
    adopt(alone.moving(3, ids(0, 1, 3)), 0, 1, 3);
    var links = connect(0, 1, 3);
    network.site(1).copy(KEY, network.site(0));
    network.run(GET.timeoutMillis(), links);
    assertEquals("b", read(0, 1, 3));
    assertEquals("a", text(ask(get(new OtherVersion(KEY, displaced).place()), 0, 1, 3)));
  }

  @RuleTest(Rule.KEEP_RECEIPTS)
  void aWriteWhoseAnswersAreLostIsDoneOnce() {
    Held lost = hold(put("a"), 3, 0, 1, 2);
    arrive(lost, 0, 1, 2);
    assertEquals("a", read(0, 1, 2));
    write(put("b"), 0, 1, 2);
    await(lost.number(), 3, 0, 1, 2);
    assertEquals("b", read(0, 1, 2));
  }

  /// The update finds a value, so the first write has happened before it.
  @RuleTest(Rule.KEEP_RECEIPTS)
  void aHalfDoneWriteThatWasUpdatedIsDoneOnce() {
    Held half = hold(put("a"), 3, 0, 1, 2);
    arrive(half, 0);
    write(put("b", new Condition.Present()), 0, 1);
    write(put("c"), 0, 1, 2);
    await(half.number(), 3, 1, 2);
    assertEquals("c", read(0, 1, 2));
  }

  @RuleTest(Rule.REMEMBER_REFUSALS)
  void aRefusedDeletionDeletesNothingWhenItIsRepeated() {
    assertInstanceOf(Outcome.Refused.class, ask(once(DELETE), 3, 0, 1, 2));
    write(put("a"), 0, 1, 2);
    ask(once(DELETE), 4, 0, 1, 2);
    assertEquals("a", read(0, 1, 2));
  }

  private Version write(Request request, int... nodes) {
    return assertInstanceOf(Outcome.Done.class, ask(request, nodes)).version();
  }

  private String read(int... nodes) {
    return text(ask(GET, nodes));
  }

  private Outcome ask(Request request, int... nodes) {
    connect(nodes);
    return await(network.ask(nodes[0], request), nodes);
  }

  /// Runs a request until its record is sent, and holds that back.
  private Held hold(Request request, int... nodes) {
    var links = connect(nodes);
    long number = network.ask(nodes[0], request);
    network.deliver(links.and(packet -> !(packet.message() instanceof Accept)));
    var held = new Held(number, network.packets.stream().filter(links).toList());
    network.run(1, _ -> false);
    return held;
  }

  /// What was held back arrives, and the request goes on.
  private Outcome release(Held held, int... nodes) {
    network.packets.addAll(held.packets());
    return await(held.number(), nodes);
  }

  /// What was held back arrives at some voters. Their answers are lost.
  private void arrive(Held held, int... voters) {
    held.packets().stream()
        .filter(packet -> ids(voters).contains(packet.to().id()))
        .forEach(network::deliver);
    network.packets.clear();
  }

  private Outcome await(long number, int... nodes) {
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
  private Predicate<Packet<RegisterMessage>> connect(int... nodes) {
    IntStream.range(0, NODES).forEach(network::hide);
    Arrays.stream(nodes).forEach(network::show);
    return packet -> ids(nodes).containsAll(List.of(packet.from().id(), packet.to().id()));
  }

  /// A whole move, of which only some nodes learn. The new voters copy from node 0.
  private ReplicaSet move(ReplicaSet from, List<NodeId> target, int... nodes) {
    ReplicaSet moving = from.moving(from.epoch() + 1, target);
    adopt(moving, nodes);
    Arrays.stream(nodes)
        .mapToObj(network::site)
        .filter(site -> target.contains(site.id) && !from.contains(site.id))
        .forEach(site -> site.copy(KEY, network.site(0)));
    ReplicaSet moved = moving.moved(moving.epoch() + 1);
    adopt(moved, nodes);
    return moved;
  }

  private void adopt(ReplicaSet voters, int... nodes) {
    Arrays.stream(nodes).forEach(node -> network.site(node).adopt(voters));
  }

  private static String text(Outcome outcome) {
    return outcome instanceof Outcome.Found(var record)
        ? record
            .flatMap(Record::value)
            .map(value -> new String(value.bytes(), StandardCharsets.UTF_8))
            .orElse(ABSENT)
        : NO_ANSWER;
  }

  private static Request get(Key key) {
    return Request.of(new Operation.Get(key, Consistency.LINEARIZABLE));
  }

  private static Request put(String text) {
    return put(text, new Condition.Always());
  }

  private static Request put(String text, Condition condition) {
    Value value = Value.of(text.getBytes(StandardCharsets.UTF_8));
    return Request.of(new Operation.Put(KEY, value, condition));
  }

  private static Request replace(Version seen, String text) {
    return put(text, new Condition.VersionIn(List.of(seen)));
  }

  /// The request with an Idempotency-Key.
  private static Request once(Request request) {
    return new Request(request.operation(), Request.Ack.QUORUM, 77, request.timeoutMillis());
  }

  private static List<NodeId> ids(int... nodes) {
    return Arrays.stream(nodes).mapToObj(RegisterNetwork::id).toList();
  }
}
