package io.trefoil.core.listing;

import static io.trefoil.core.listing.ListingNetwork.ids;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.MachineNetwork;
import io.trefoil.core.RuleTest;
import io.trefoil.core.listing.protocol.ListingAlarm;
import io.trefoil.core.listing.protocol.ListingMessage;
import io.trefoil.core.machine.Effect;
import io.trefoil.core.machine.Event;
import io.trefoil.core.machine.Input;
import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.machine.Sink;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.HiddenKeys;
import io.trefoil.core.model.HybridTimestamp;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.Value;
import io.trefoil.core.model.Version;
import io.trefoil.core.model.table.KeyRange;
import io.trefoil.core.model.table.KeyScope;
import io.trefoil.core.model.table.Level;
import io.trefoil.core.model.table.ListedKey;
import io.trefoil.core.model.table.ValueSummary;
import io.trefoil.core.model.table.ViewWrite;
import io.trefoil.core.operation.ListRequest;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.ring.ReplicaSet;
import io.trefoil.simulation.hardware.LinkQuality;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Nodes 1, 2 and 3 vote for all partitions; 4 lists for its clients; 5 may come in.
class ListingMachineTest {

  private static final ReplicaSet VOTERS = ReplicaSet.of(1, ids(1, 2, 3));
  private static final KeyScope ALL = new KeyScope.WithPrefix("");
  private static final KeyScope FOLDERS = new KeyScope.WithPrefix(new Level("", "/"), true);

  private final ListingNetwork net = new ListingNetwork(7, 5);
  private long number;

  @BeforeEach
  void start() {
    net.map(1, VOTERS);
    for (int node = 1; node <= 4; node++) {
      net.site(node).start();
    }
  }

  @Test
  void whatAQuorumHoldsIsListedInTheOrderOfKeysWithItsVersion() {
    hold("b", value(2), 1, 2, 3);
    hold("a", value(1), 1, 2, 3);
    hold("é", value(3), 1, 2, 3);
    Outcome.Listed page = list(ALL, Optional.empty(), 10);
    assertEquals(List.of(listed("a", 1), listed("b", 2), listed("é", 3)), page.keys());
    assertEquals(Optional.empty(), page.next());
  }

  @Test
  void onlySmallValuesOnWhichAQuorumAgreesComeWithTheirKeys() {
    var large = Value.of(new byte[KeyScope.WithPrefix.SMALL_VALUE_BYTES + 1]);
    hold("a", value(1), 1, 2, 3);
    hold(
        "b",
        Register.accepting(ballot(2), new Record(new Version(ballot(2)), Optional.of(large), 0)),
        1,
        2,
        3);
    hold("c", value(3), 1);
    net.site(3).crash();
    var scope = new KeyScope.WithPrefix(new Level("", ""), false, true);
    List<ListedKey> keys = list(scope, Optional.empty(), 10).keys();
    assertEquals(value(1).record().flatMap(Record::value), keys.get(0).value());
    assertEquals(Optional.of(ValueSummary.of(large)), keys.get(1).summary());
    assertEquals(ListedKey.disputed(new Key("c")), keys.get(2));
  }

  @Test
  void oneRoundShowsAThousandFoldersAndSkipsALargeOne() {
    for (int i = 0; i < 3_000; i++) {
      hold("large/" + i, value(1), 1, 2, 3);
      hold("small" + i / 3 + "/" + i, value(1), 1, 2, 3);
    }
    hold("deleted/a", tombstone(1), 1, 2, 3);
    Outcome.Listed page = list(FOLDERS, Optional.empty(), 1_010);
    assertEquals(1_001, page.keys().size());
    assertEquals(Optional.empty(), page.next());
    page = list(FOLDERS, key("e"), 1);
    assertEquals(List.of("large/0"), names(page));
    assertEquals(List.of("small0/0"), names(list(FOLDERS, page.next(), 1)));
  }

  @Test
  void aPageEndsWhereVotersSkippedBehindAKeyThatMayHaveNoValue() {
    hold("a/1", expiring(1, 1), 1, 2, 3);
    hold("a/2", value(2), 1, 2, 3);
    hold("b", value(3), 1, 2, 3);
    Outcome.Listed page = list(FOLDERS, Optional.empty(), 10);
    assertEquals(List.of(ListedKey.disputed(new Key("a/1"))), page.keys());
    assertEquals(key("a/1"), page.next());
    assertEquals(List.of("a/2", "b"), names(list(FOLDERS, page.next(), 10)));
  }

  /// Node 1's answer ends at "e", while that of node 2 reaches down to "b". Node 2 has missed "d",
  /// so the page must not go that far.
  @Test
  void aReversePageEndsWhereTheShortestAnswerEnds() {
    for (String key : List.of("a", "a1", "b", "c", "z")) {
      hold(key, value(1), 1, 2, 3);
    }
    hold("d", value(1), 1, 3);
    hold("e", value(1), 1, 3);
    hold("f", tombstone(1), 1, 2, 3);
    hold("g", value(1), 1, 3);
    net.site(3).crash();
    KeyScope scope = reverse("a1", "z");
    Outcome.Listed page = list(scope, Optional.empty(), 3);
    assertEquals(List.of("g", "e"), names(page));
    page = list(scope, page.next(), 10);
    assertEquals(List.of("d", "c", "b", "a1"), names(page));
    assertEquals(Optional.empty(), page.next());
  }

  @Test
  void aReversePageEndsWhereVotersSkippedBelowAKeyThatMayHaveNoValue() {
    for (String key : List.of("a", "b/", "b/1")) {
      hold(key, value(1), 1, 2, 3);
    }
    hold("b/2", expiring(1, 1), 1, 2, 3);
    KeyScope scope = reverse("a", "z");
    Outcome.Listed page = list(scope, Optional.empty(), 10);
    assertEquals(List.of(ListedKey.disputed(new Key("b/2"))), page.keys());
    page = list(scope, page.next(), 1);
    assertEquals(List.of("b/1"), names(page));
    assertEquals(List.of("a"), names(list(scope, page.next(), 10)));
  }

  @Test
  void aRangeShowsNoHiddenKeys() {
    for (String key : List.of("a", HiddenKeys.of("x").text(), "u")) {
      hold(key, value(1), 1, 2, 3);
    }
    var level = new Level("", "", new KeyRange(key(HiddenKeys.PREFIX), key("z"), true));
    assertEquals(
        List.of("u"), names(list(new KeyScope.WithPrefix(level, false), Optional.empty(), 10)));
  }

  /// The time that was left was once cut to whole milliseconds. Then a node asked without a pause
  /// until the last one was over.
  @Test
  void theLastQuestionIsRepeatedNoEarlierThanAtTheEnd() {
    var machine = net.site(4).boot();
    List<Duration> pauses = new ArrayList<>();
    List<ListingAlarm> alarms = new ArrayList<>();
    Sink<ListingMessage, ListingAlarm, ViewWrite> out =
        effect -> {
          if (effect
              instanceof
              Effect.Wake<ListingMessage, ListingAlarm, ViewWrite>(var alarm, var after)) {
            alarms.add(alarm);
            pauses.add(after);
          }
        };
    var request = new ListRequest(ALL, Optional.empty(), 10, 100, false);
    machine.on(new Input.Asked<>(1, request), new Now(0, 0), out);
    machine.on(new Input.Fired<>(alarms.getFirst(), 0), new Now(99_900_000, 99), out);
    assertEquals(List.of(Duration.ofMillis(100), Duration.ofNanos(100_000)), pauses);
  }

  @Test
  void onlyKeysThatBeginWithThePrefixAreListed() {
    for (String key : List.of("a", "aa", "ab/1", "ab/2", "ac", "b")) {
      hold(key, value(1), 1, 2, 3);
    }
    assertEquals(List.of("ab/1", "ab/2"), names(list(prefix("ab/"), Optional.empty(), 10)));
    assertEquals(List.of("ab/2", "ac"), names(list(prefix("a"), key("ab/1"), 10)));
    assertEquals(List.of("b"), names(list(prefix("b"), key("a"), 10)));
    assertEquals(List.of(), names(list(prefix("a"), key("b"), 10)));
  }

  @RuleTest(Rule.READ_WHERE_VOTERS_DIFFER)
  void aKeyIsReadIfItsVotersHoldDifferentRecords(Set<Rule> rules) {
    restartWith(rules);
    hold("half", value(1), 1);
    hold("newer", value(1), 1, 2, 3);
    hold("newer", value(2), 2);
    hold("deleted", value(1), 1, 2);
    hold("deleted", tombstone(2), 2);
    net.site(3).crash();
    Outcome.Listed page = list(ALL, Optional.empty(), 10);
    assertEquals(List.of("deleted", "half", "newer"), names(page));
    assertTrue(page.keys().stream().allMatch(each -> each.version().isEmpty()));
  }

  /// Node 1 has replaced the value by a tombstone that nobody else has, and node 2 missed the
  /// value. Only node 3 still has it, and does not answer.
  @RuleTest(Rule.NAME_OPEN_DELETIONS)
  void aKeyIsReadIfOneVoterAloneHoldsItsDeletion(Set<Rule> rules) {
    restartWith(rules);
    hold("a", tombstone(2), 1);
    hold("a", value(1), 3);
    net.site(3).crash();
    List<ListedKey> keys = list(ALL, Optional.empty(), 10).keys();
    assertEquals(List.of(ListedKey.disputed(new Key("a"))), keys);
  }

  @RuleTest(Rule.LIST_BY_QUORUM)
  void aKeyThatTheFastestVoterMissedIsListed(Set<Rule> rules) {
    restartWith(rules);
    hold("a", value(1), 2, 3);
    net.site(2).pause(Duration.ofSeconds(2));
    net.site(3).pause(Duration.ofSeconds(2));
    assertEquals(List.of("a"), names(list(ALL, Optional.empty(), 10)));
  }

  /// An expired value may be renewed by an update that found it in time.
  @Test
  void whatIsDeletedIsNotListedAndWhatHasExpiredIsRead() {
    hold("deleted", tombstone(2), 1, 2, 3);
    hold("expired", expiring(1, MachineNetwork.WALL_MILLIS), 1, 2, 3);
    long later = MachineNetwork.WALL_MILLIS + 100_000;
    hold("kept", expiring(1, later), 1, 2, 3);
    List<ListedKey> keys = list(ALL, Optional.empty(), 10).keys();
    assertEquals(ListedKey.disputed(new Key("expired")), keys.getFirst());
    assertEquals(List.of(later), keys.stream().skip(1).map(ListedKey::expiresAtMillis).toList());
  }

  /// Node 1 answers before the value is renewed, and node 2 after the old one has expired. Node 2
  /// missed the renewal.
  @Test
  void aKeyThatIsRenewedWhileVotersAreAskedIsListed() {
    long expiry = MachineNetwork.WALL_MILLIS + 500;
    hold("a", expiring(1, expiry), 1, 2, 3);
    net.site(3).crash();
    net.site(2).pause(Duration.ofMillis(600));
    ask(ALL, Optional.empty(), 10);
    net.run(50);
    hold("a", expiring(2, expiry + 60_000), 1, 3);
    net.run(1_000);
    assertEquals(List.of("a"), names((Outcome.Listed) net.outcome(number).orElseThrow()));
  }

  @Test
  void withoutAQuorumThereIsNoListButTheNamesOfTheMissing() {
    net.site(1).crash();
    net.site(2).crash();
    Outcome answer = answer(ALL, Optional.empty(), 10);
    var failed = assertInstanceOf(Outcome.NotDone.class, answer);
    assertEquals(new Outcome.Reason.NoQuorum(ids(1, 2)), failed.reason());
  }

  @Test
  void aVoterWithoutALeaseDoesNotAnswer() {
    net.site(1).mayVote = false;
    net.site(2).mayVote = false;
    var failed = assertInstanceOf(Outcome.NotDone.class, answer(ALL, Optional.empty(), 10));
    assertEquals(new Outcome.Reason.TimedOut(), failed.reason());
  }

  @Test
  void aDamagedReplicaDoesNotCountForItsPartition() {
    hold("a", value(1), 1, 2);
    int partition = ListingNetwork.PARTITIONS.of(new Key("a"));
    net.site(1).unreadable.add(partition);
    assertEquals(List.of("a"), names(list(ALL, Optional.empty(), 10)));
    net.site(3).crash();
    assertInstanceOf(Outcome.NotDone.class, answer(ALL, Optional.empty(), 10));
    assertTrue(net.site(1).events.contains(new Event.ReplicaDamaged(partition)));
  }

  /// A count of all keys asks for one partition after the other.
  @Test
  void aPartialListingOfOnePartitionDoesNotWaitForADamagedReplica() {
    net.site(1).unreadable.add(0);
    net.site(3).crash();
    var scope = new KeyScope.OfPartition(0);
    assertInstanceOf(Outcome.NotDone.class, answer(scope, Optional.empty(), 10));

    net.site(4)
        .take(
            new Input.Asked<>(++number, new ListRequest(scope, Optional.empty(), 10, 4_000, true)));
    net.run(5_000);

    var page = assertInstanceOf(Outcome.Listed.class, net.outcome(number).orElseThrow());
    assertEquals(1, page.unavailable().partitions().cardinality());
  }

  @Test
  void aMovingPartitionNeedsAQuorumOfBothSets() {
    net.map(2, VOTERS.moving(2, ids(3, 4, 5)));
    hold("old", value(1), 1, 2);
    net.site(3).crash();
    assertInstanceOf(Outcome.NotDone.class, answer(ALL, Optional.empty(), 10));
    net.site(5).start();
    assertEquals(List.of("old"), names(list(ALL, Optional.empty(), 10)));
  }

  @Test
  void answersOfAnEarlierSetOfVotersDoNotCount() {
    net.site(2).crash();
    net.site(3).crash();
    ask(ALL, Optional.empty(), 10);
    net.run(50);
    net.map(5, ReplicaSet.of(5, ids(1, 5)));
    net.site(5).put("new", value(1));
    net.site(1).put("new", value(1));
    net.run(50);
    assertTrue(net.outcome(number).isEmpty());
    net.site(5).start();
    net.run(1_000);
    assertEquals(List.of("new"), names((Outcome.Listed) net.outcome(number).orElseThrow()));
  }

  /// Node 4 restarts while its question is on the way, and its host numbers requests from 1 again.
  @Test
  void answersToAnEarlierRunDoNotCount() {
    hold("a", value(1), 1, 2, 3);
    hold("b", value(1), 1, 2, 3);
    net.site(3).crash();
    ask(new KeyScope.WithPrefix("a"), Optional.empty(), 10);
    net.site(4).crash();
    net.site(4).start();
    net.links().set(new LinkQuality(0, 0, Duration.ofMillis(200), Duration.ofMillis(201), 0));
    number = 0;
    assertEquals(List.of("b"), names(list(new KeyScope.WithPrefix("b"), Optional.empty(), 10)));
  }

  @Test
  void everyKeyIsListedOnceAcrossPagesWhateverIsLost() {
    List<String> expected = new ArrayList<>();
    for (int i = 10_000; i < 13_000; i++) {
      expected.add("key" + i);
      hold("key" + i, value(i), 1 + i % 3, 1 + (i + 1) % 3);
      hold("gone" + i, tombstone(i), 1, 2, 3);
    }
    net.links()
        .set(new LinkQuality(0.3, 0.2, LinkQuality.GOOD.least(), LinkQuality.GOOD.most(), 0));
    List<String> listed = new ArrayList<>();
    Optional<Key> after = Optional.empty();
    do {
      Outcome.Listed page = list(ALL, after, 500);
      listed.addAll(names(page));
      after = page.next();
    } while (after.isPresent());
    assertEquals(expected, listed);
  }

  @Test
  void oneNodeListsForSoManyClientsAtOnce() {
    for (int node = 1; node <= 3; node++) {
      net.site(node).crash();
    }
    for (int i = 0; i < 256; i++) {
      ask(ALL, Optional.empty(), 10);
    }
    assertTrue(net.outcome(number).isEmpty());
    ask(ALL, Optional.empty(), 10);
    assertEquals(
        Optional.of(new Outcome.NotDone(new Outcome.Reason.Overloaded())), net.outcome(number));
  }

  @Test
  void aVoterReadsForOnlySoManyQuestionsAtOnce() {
    var machine = net.site(1).boot();
    List<Effect<ListingMessage, ListingAlarm, ViewWrite>> effects = new ArrayList<>();
    for (int asked = 1; asked <= 33; asked++) {
      var question = new ListingMessage.ListKeys(asked, ALL, Optional.empty(), 10);
      machine.on(new Input.Heard<>(net.site(4).peer(), question), new Now(0, 0), effects::add);
    }
    assertEquals(32, effects.size());
  }

  private void restartWith(Set<Rule> rules) {
    net.rules = rules;
    start();
  }

  private Outcome.Listed list(KeyScope scope, Optional<Key> after, int most) {
    return assertInstanceOf(Outcome.Listed.class, answer(scope, after, most));
  }

  private Outcome answer(KeyScope scope, Optional<Key> after, int most) {
    ask(scope, after, most);
    net.run(5_000);
    return net.outcome(number).orElseThrow();
  }

  private void ask(KeyScope scope, Optional<Key> after, int most) {
    net.site(4)
        .take(new Input.Asked<>(++number, new ListRequest(scope, after, most, 4_000, false)));
  }

  private void hold(String key, Register register, int... nodes) {
    Arrays.stream(nodes).forEach(node -> net.site(node).put(key, register));
  }

  private static List<String> names(Outcome.Listed page) {
    return page.keys().stream().map(each -> each.key().text()).toList();
  }

  private static KeyScope reverse(String start, String end) {
    return new KeyScope.WithPrefix(
        new Level("", "/", new KeyRange(key(start), key(end), true)), true);
  }

  private static KeyScope prefix(String text) {
    return new KeyScope.WithPrefix(text);
  }

  private static Optional<Key> key(String text) {
    return Optional.of(new Key(text));
  }

  private static ListedKey listed(String key, long draw) {
    return ListedKey.of(new Key(key), value(draw).record().orElseThrow());
  }

  static Ballot ballot(long draw) {
    return new Ballot(1, HybridTimestamp.ofMillis(draw), new NodeId(1), draw);
  }

  static Register value(long draw) {
    return expiring(draw, 0);
  }

  static Register expiring(long draw, long atMillis) {
    var record =
        new Record(new Version(ballot(draw)), Optional.of(Value.of(new byte[] {1})), atMillis);
    return Register.accepting(ballot(draw), record);
  }

  static Register tombstone(long draw) {
    return Register.accepting(ballot(draw), Record.tombstone(new Version(ballot(draw))));
  }
}
