package io.trefoil.core.map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.machine.Effect;
import io.trefoil.core.machine.Effect.Announce;
import io.trefoil.core.machine.Effect.Cancel;
import io.trefoil.core.machine.Effect.Persist;
import io.trefoil.core.machine.Effect.Send;
import io.trefoil.core.machine.Effect.Wake;
import io.trefoil.core.machine.Event;
import io.trefoil.core.machine.Input;
import io.trefoil.core.machine.Input.Fetched;
import io.trefoil.core.machine.Input.Fired;
import io.trefoil.core.machine.Input.Heard;
import io.trefoil.core.machine.Input.Persisted;
import io.trefoil.core.machine.Input.Told;
import io.trefoil.core.machine.Notice;
import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.GenesisSettings;
import io.trefoil.core.map.protocol.Growth;
import io.trefoil.core.map.protocol.Liveness.Presence;
import io.trefoil.core.map.protocol.MapAlarm;
import io.trefoil.core.map.protocol.MapAlarm.GenesisDue;
import io.trefoil.core.map.protocol.MapAlarm.PullDue;
import io.trefoil.core.map.protocol.MapAlarm.RoundDue;
import io.trefoil.core.map.protocol.MapBallot;
import io.trefoil.core.map.protocol.MapDelta;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.map.protocol.MapMessage;
import io.trefoil.core.map.protocol.MapMessage.Advanced;
import io.trefoil.core.map.protocol.MapMessage.Decided;
import io.trefoil.core.map.protocol.MapMessage.GenesisAccept;
import io.trefoil.core.map.protocol.MapMessage.GenesisAccepted;
import io.trefoil.core.map.protocol.MapMessage.GenesisOutbid;
import io.trefoil.core.map.protocol.MapMessage.GenesisPrepare;
import io.trefoil.core.map.protocol.MapMessage.GenesisPromised;
import io.trefoil.core.map.protocol.MapMessage.Pull;
import io.trefoil.core.map.protocol.MapMessage.ReportAnswer;
import io.trefoil.core.map.protocol.MapPolicy;
import io.trefoil.core.map.protocol.MapWrite;
import io.trefoil.core.map.protocol.MapWrite.Adopted;
import io.trefoil.core.map.protocol.MapWrite.Confirmed;
import io.trefoil.core.map.protocol.MapWrite.CouncilVote;
import io.trefoil.core.map.protocol.MapWrite.GenesisVote;
import io.trefoil.core.map.protocol.PersistedVotes;
import io.trefoil.core.map.protocol.ReplicationHealth;
import io.trefoil.core.model.Address;
import io.trefoil.core.model.Check;
import io.trefoil.core.model.ClusterVersion;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Peer;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.RestoreState;
import io.trefoil.core.ring.Partitions;
import io.trefoil.core.ring.ReplicaSet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The map machine input by input, each with all its effects.
final class MapMachineTest {

  private static final MapMember SELF = member(2);
  private static final MapMember OTHER = member(3);
  private static final MapMember EARLIER = member(1);
  private static final Peer PEER = new Peer(OTHER.id(), OTHER.address());
  private static final List<Address> SEEDS = List.of(SELF.address(), OTHER.address());

  /// The seeds of a [#follower].
  private static final List<Address> THEIR_SEEDS = List.of(EARLIER.address(), SELF.address());

  private static final GenesisSettings FOUNDING =
      new GenesisSettings(2, new Partitions(4), 3, 2, ClusterVersion.OLDEST, false);
  private static final ClusterMap MAP = FOUNDING.found(77, List.of(SELF, OTHER));
  private static final MapBallot FIRST = new MapBallot(1, SELF.id());
  private static final MapBallot THEIRS = new MapBallot(5, OTHER.id());
  private static final long SEED = 1;

  /// The number in the questions of a machine with this seed.
  private static final long NUMBER = new SplittableRandom(SEED).nextLong(1, Long.MAX_VALUE);

  private static final Duration FIRST_ROUND = Duration.ofMillis(100);

  /// After this time a node that started as the whole council has listened.
  private static final long LISTENED = 1_001;

  private static final Duration PERIOD = Duration.ofMillis(300);

  private final List<Effect<MapMessage, MapAlarm, MapWrite>> effects = new ArrayList<>();
  private long millis;

  @Test
  void theFirstSeedFoundsTheClusterStepByStep() {
    var node = unmapped();
    assertEquals(
        List.of(new Wake<>(new GenesisDue(), PERIOD)), on(node, new Told<>(new Notice.Started())));
    assertEquals(List.of(new Send<>(at(OTHER), new Pull(0, NUMBER))), resolve(node, SELF, OTHER));
    var promise = new GenesisVote(FIRST, MapBallot.ZERO, Optional.empty());
    assertEquals(
        List.of(
            new Wake<>(new GenesisDue(), PERIOD),
            new Persist<>(1, promise),
            new Send<>(at(OTHER), new GenesisPrepare(FIRST, SELF, SEEDS))),
        fired(node, new GenesisDue(), 1_200));
    assertEquals(List.of(), heard(node, unmappedAnswer(FIRST, OTHER)));

    // The last promise, its own, is durable: now it proposes.
    var proposed = on(node, new Persisted<>(1));
    var vote = (GenesisVote) ((Persist<?, ?, ?>) proposed.getFirst()).write();
    var map = vote.proposal().orElseThrow();
    assertEquals(FOUNDING.found(map.clusterId(), List.of(OTHER, SELF)), map);
    assertEquals(
        List.of(
            new Persist<>(2, new GenesisVote(FIRST, FIRST, Optional.of(map))),
            new Send<>(at(OTHER), new GenesisAccept(FIRST, map))),
        proposed);

    assertEquals(List.of(), heard(node, new GenesisAccepted(FIRST, OTHER.id())));
    assertEquals(List.of(new Persist<>(3, new Adopted(map))), on(node, new Persisted<>(2)));
    assertEquals(Optional.empty(), node.map());
    assertEquals(
        List.of(
            new Cancel<>(new GenesisDue()),
            new Announce<>(new Event.MapAdopted(1)),
            new Wake<>(new RoundDue(), FIRST_ROUND),
            new Send<>(at(OTHER), Pull.tell(1)),
            new Persist<>(4, new Confirmed()),
            new Announce<>(new Event.LeaseHeld())),
        on(node, new Persisted<>(3)));
    assertEquals(Optional.of(map), node.map());
  }

  @Test
  void nothingIsAnsweredBeforeItIsDurable() {
    var node = follower(GenesisVote.NONE);
    var promised = new GenesisVote(THEIRS, MapBallot.ZERO, Optional.empty());
    assertEquals(
        List.of(new Persist<>(1, promised)),
        heard(node, new GenesisPrepare(THEIRS, OTHER, THEIR_SEEDS)));
    assertEquals(List.of(), heard(node, new GenesisPrepare(THEIRS, OTHER, THEIR_SEEDS)));
    var answer = new Send<>(PEER, unmappedAnswer(THEIRS, SELF, THEIR_SEEDS));
    assertEquals(List.of(answer, answer), on(node, new Persisted<>(1)));

    var accepted = new GenesisVote(THEIRS, THEIRS, Optional.of(MAP));
    assertEquals(List.of(new Persist<>(2, accepted)), heard(node, new GenesisAccept(THEIRS, MAP)));
    var genesisAccepted = new Send<>(PEER, new GenesisAccepted(THEIRS, SELF.id()));
    assertEquals(List.of(genesisAccepted), on(node, new Persisted<>(2)));
    assertEquals(List.of(genesisAccepted), heard(node, new GenesisAccept(THEIRS, MAP)));
  }

  @Test
  void aLowerBallotIsToldTheHigherOne() {
    var node = follower(new GenesisVote(THEIRS, THEIRS, Optional.of(MAP)));
    var lower = new MapBallot(3, OTHER.id());
    var preempted = List.of(new Send<>(PEER, new GenesisOutbid(lower, THEIRS)));
    assertEquals(preempted, heard(node, new GenesisPrepare(lower, OTHER, THEIR_SEEDS)));
    assertEquals(preempted, heard(node, new GenesisAccept(lower, MAP)));
  }

  @Test
  void aSeedThatPromisedNothingAcceptsNothing() {
    var node = follower(GenesisVote.NONE);
    assertEquals(List.of(), heard(node, new GenesisAccept(THEIRS, MAP)));
  }

  @Test
  void aNodeThatIsNoSeedPromisesNothing() {
    var node = unmapped();
    resolve(node, EARLIER, OTHER);
    var own = List.of(EARLIER.address(), OTHER.address());
    assertEquals(List.of(), heard(node, new GenesisPrepare(THEIRS, OTHER, own)));
  }

  @Test
  void aSeedPromisesNothingToANodeWithOtherSeeds() {
    var node = follower(GenesisVote.NONE);
    assertEquals(
        List.of(new Send<>(PEER, unmappedAnswer(MapBallot.ZERO, SELF, THEIR_SEEDS))),
        heard(node, new GenesisPrepare(THEIRS, OTHER, SEEDS)));
  }

  @Test
  void aRestartedSeedTriesAboveWhatItPromised() {
    var node = unmapped(new GenesisVote(THEIRS, MapBallot.ZERO, Optional.empty()));
    var next = new MapBallot(6, SELF.id());
    resolve(node, SELF, OTHER);
    assertEquals(
        List.of(
            new Wake<>(new GenesisDue(), PERIOD),
            new Persist<>(1, new GenesisVote(next, MapBallot.ZERO, Optional.empty())),
            new Send<>(at(OTHER), new GenesisPrepare(next, SELF, SEEDS))),
        fired(node, new GenesisDue(), 1_200));
  }

  @Test
  void anOutbidSeedWaitsBeforeItPreparesAgain() {
    var node = unmapped();
    resolve(node, SELF, OTHER);
    assertEquals(List.of(), heard(node, new GenesisOutbid(FIRST, THEIRS)));
    var wake = new Wake<MapMessage, MapAlarm, MapWrite>(new GenesisDue(), PERIOD);
    assertEquals(
        List.of(wake, new Send<>(at(OTHER), new Pull(0, NUMBER))),
        fired(node, new GenesisDue(), 1_100));
    assertEquals(
        new Send<>(at(OTHER), new GenesisPrepare(new MapBallot(6, SELF.id()), SELF, SEEDS)),
        fired(node, new GenesisDue(), 2_400).getLast());
  }

  @Test
  void withoutAMapAPullIsAnsweredByNothingKnown() {
    var node = unmapped();
    assertEquals(
        List.of(new Send<>(PEER, unmappedAnswer(MapBallot.ZERO, SELF, List.of()))),
        heard(node, new Pull(0, 9)));
  }

  @Test
  void aMapIsSentToANodeThatLacksIt() {
    var node = mapped();
    assertEquals(
        List.of(new Announce<>(new Event.MapAdopted(1)), new Wake<>(new RoundDue(), FIRST_ROUND)),
        on(node, new Told<>(new Notice.Started())));
    var told = List.of(new Send<>(PEER, Pull.tell(1)));
    assertEquals(told, heard(node, new GenesisPrepare(THEIRS, OTHER, SEEDS)));
    assertEquals(told, heard(node, new GenesisAccept(THEIRS, FOUNDING.found(5, List.of(OTHER)))));
    assertEquals(List.of(new Send<>(PEER, new Decided(MAP, 9))), heard(node, new Pull(0, 9)));
    assertEquals(List.of(), heard(node, new Pull(1, 9)));
    assertEquals(List.of(), heard(node, new GenesisAccepted(THEIRS, OTHER.id())));
  }

  @Test
  void aMapIsAdoptedOnlyIfItsEpochIsHigher() {
    var node = mapped();
    on(node, new Told<>(new Notice.Started()));
    millis = LISTENED;
    assertEquals(List.of(), heard(node, new Decided(MAP, NUMBER)));
    var second = atEpoch(2, MAP);
    assertEquals(
        List.of(new Persist<>(1, new Adopted(second))), heard(node, new Decided(second, NUMBER)));
    assertEquals(List.of(), heard(node, new Decided(second, NUMBER)));
    assertEquals(1, node.epoch());
    assertEquals(
        List.of(
            new Announce<>(new Event.MapAdopted(2)),
            new Persist<>(2, new Confirmed()),
            new Announce<>(new Event.LeaseHeld())),
        on(node, new Persisted<>(1)));
    assertEquals(Optional.of(second), node.map());
    assertEquals(List.of(), heard(node, new Decided(MAP, NUMBER)));
  }

  @Test
  void aNodeThatIsTheWholeCouncilVotesAfterAnotherMemberHasShownTheSameMap() {
    var node = mapped();
    assertEquals(List.of(SELF.id()), MAP.council());
    on(node, new Told<>(new Notice.Started()));
    fired(node, new RoundDue(), LISTENED);
    assertFalse(node.isConfirmed());
    assertEquals(List.of(new Persist<>(1, new Confirmed())), heardOfEpoch(node, 1));
    assertTrue(node.isConfirmed());
    assertFalse(node.isConfirmationStored());
    on(node, new Persisted<>(1));
    assertTrue(node.isConfirmationStored());
  }

  /// Others may be slower, and have a newer one.
  @Test
  void aNodeThatIsTheWholeCouncilListensForAWhile() {
    var node = mapped();
    on(node, new Told<>(new Notice.Started()));
    heardOfEpoch(node, 1);
    fired(node, new RoundDue(), LISTENED - 1);
    assertFalse(node.isConfirmed());
    fired(node, new RoundDue(), LISTENED);
    assertTrue(node.isConfirmed());
  }

  /// Found by seed 84012813 of mayhem: two nodes were behind, and one of them was the whole council
  /// of the map that they had.
  @Test
  void aMapIsNotTakenForTheNewestWhileAMemberShowsANewerOne() {
    var node = mapped();
    on(node, new Told<>(new Notice.Started()));
    millis = LISTENED;
    heardOfEpoch(node, 3);
    heard(node, new Decided(atEpoch(2, MAP), NUMBER));
    on(node, new Persisted<>(1));
    heardOfEpoch(node, 2);
    assertFalse(node.isConfirmed());

    heard(node, new Decided(atEpoch(3, MAP), NUMBER));
    on(node, new Persisted<>(2));
    assertTrue(node.isConfirmed());
  }

  @Test
  void aMemberThatShowedANewerMapCountsForTheLengthOfALease() {
    var node = mapped();
    on(node, new Told<>(new Notice.Started()));
    heardOfEpoch(node, 3);
    millis = MapPolicy.DEFAULT.lease().toMillis();
    heardOfEpoch(node, 1);
    assertFalse(node.isConfirmed());
    millis++;
    heardOfEpoch(node, 1);
    assertTrue(node.isConfirmed());
  }

  /// Found by seed 85000588 of mayhem: a newcomer on the council had not seen what this node wrote
  /// after its disk was copied, and confirmed it.
  @Test
  void aNodeIsNotConfirmedByNewMembersOfTheCouncilAlone() {
    var node = withNewCouncil(Neighbourhood.of(SELF, OTHER, EARLIER));
    on(node, new Heard<>(new Peer(EARLIER.id(), EARLIER.address()), granted()));
    assertFalse(node.isConfirmed());
    heard(node, granted());
    assertTrue(node.isConfirmed());
  }

  /// Found by seed 86002720 of mayhem: all others waited for it.
  @Test
  void aNodeDoesNotWaitForAnEarlierMemberOfTheCouncilThatIsDead() {
    var neighbours = Neighbourhood.of(SELF, EARLIER);
    neighbours.see(OTHER, Presence.DEAD, Duration.ZERO);
    var node = withNewCouncil(neighbours);
    on(node, new Heard<>(new Peer(EARLIER.id(), EARLIER.address()), granted()));
    assertTrue(node.isConfirmed());
  }

  /// All nodes have restarted, and one of the three council members stays away.
  @Test
  void aStartingNodeWaitsASecondForAMemberThatItDoesNotFind() {
    var members = List.of(EARLIER, SELF, OTHER);
    var council = members.stream().map(MapMember::id).toList();
    var known = MAP.next(members, council, MAP.replicaSets());
    var neighbours = Neighbourhood.of(members.toArray(MapMember[]::new));
    neighbours.unfound.add(EARLIER.id());
    var node = keeper(GenesisVote.NONE, Optional.of(known), neighbours);
    on(node, new Told<>(new Notice.Started()));
    heardOfEpoch(node, known.epoch());
    heard(node, granted());
    fired(node, new RoundDue(), LISTENED - 1);
    assertFalse(node.isConfirmed());
    fired(node, new RoundDue(), LISTENED);
    assertTrue(node.isConfirmed());
  }

  /// A node that knew another one as the whole council when it started.
  private MapMachine withNewCouncil(Neighbourhood neighbours) {
    var sets = MAP.replicaSets();
    var members = List.of(EARLIER, SELF, OTHER);
    var first = MAP.next(members, List.of(OTHER.id()), sets);
    var node = keeper(GenesisVote.NONE, Optional.of(first), neighbours);
    on(node, new Told<>(new Notice.Started()));
    var council = members.stream().map(MapMember::id).toList();
    heard(node, new Decided(first.next(members, council, sets), NUMBER));
    on(node, new Persisted<>(1));
    return node;
  }

  @Test
  void aNodeThatIsTheWholeCouncilWaitsForTheOthersAsLongAsAPartitionDoes() {
    var node = mapped();
    on(node, new Told<>(new Notice.Started()));
    fired(node, new RoundDue(), 599_900);
    assertFalse(node.isConfirmed());
    fired(node, new RoundDue(), 600_100);
    assertTrue(node.isConfirmed());
  }

  @Test
  void aNodeWithAnOlderMapGetsOnlyTheChanges() {
    var node = mapped();
    on(node, new Told<>(new Notice.Started()));
    ClusterMap second = moving(MAP, 3);
    heard(node, new Decided(second, NUMBER));
    on(node, new Persisted<>(1));
    MapDelta delta = MapDelta.between(1, second).orElseThrow();
    assertEquals(List.of(3), List.copyOf(delta.changed().keySet()));
    assertEquals(List.of(new Send<>(PEER, new Advanced(delta, 9))), heard(node, new Pull(1, 9)));
    assertEquals(List.of(new Send<>(PEER, new Decided(second, 9))), heard(node, new Pull(0, 9)));
  }

  @Test
  void whatHasChangedIsAppliedToTheMapItIsMeantFor() {
    var node = mapped();
    on(node, new Told<>(new Notice.Started()));
    ClusterMap second = moving(MAP, 3);
    ClusterMap third = moving(second, 2);
    MapDelta tooLate = MapDelta.between(2, third).orElseThrow();
    assertEquals(
        List.of(
            new Send<>(PEER, new Pull(1, NUMBER)),
            new Wake<>(new PullDue(), Duration.ofMillis(500))),
        heard(node, new Advanced(tooLate, NUMBER)));
    MapDelta fitting = MapDelta.between(1, third).orElseThrow();
    assertEquals(
        List.of(new Persist<>(1, new Adopted(third))), heard(node, new Advanced(fitting, NUMBER)));
  }

  @Test
  void acrossAForcedCouncilTheWholeMapIsHanded() {
    ClusterMap forced = moving(MAP, 3).forced(1_002, MAP.council(), List.of());
    assertEquals(Optional.empty(), MapDelta.between(2, forced));
    ClusterMap later = moving(forced, 2);
    assertEquals(Optional.empty(), MapDelta.between(3, later));
    assertEquals(later, MapDelta.between(1_002, later).orElseThrow().applied(forced).orElseThrow());
  }

  @Test
  void aDeltaOfPartitionsThatThereAreNotIsNothing() {
    ClusterMap second = moving(MAP, 3);
    var changed = new TreeMap<>(Map.of(4_096, second.replicaSet(3)));
    var delta =
        new MapDelta(
            77,
            1,
            2,
            3,
            MAP.members(),
            MAP.council(),
            changed,
            0,
            ClusterVersion.OLDEST,
            RestoreState.NONE,
            List.of());
    assertEquals(Optional.empty(), delta.applied(MAP));
    assertEquals(Optional.empty(), MapDelta.between(1, second).orElseThrow().applied(second));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void theMapOfAnotherClusterIsRefusedAtAnyEpoch(long epoch) {
    var node = mapped();
    var foreign = atEpoch(epoch, FOUNDING.found(78, List.of(SELF, OTHER)));
    assertEquals(
        List.of(new Announce<>(new Event.PacketRejected("foreign-map"))),
        heard(node, new Decided(foreign, NUMBER)));
    assertEquals(Optional.of(MAP), node.map());
  }

  @Test
  void aMapWhosePartsDoNotFitIsRefused() {
    var torn =
        new ClusterMap(
            77, 1, new Partitions(8), 3, 2, MAP.members(), MAP.council(), MAP.replicaSets());
    var node = unmapped();
    assertEquals(
        List.of(new Announce<>(new Event.PacketRejected("unsound-map"))),
        heard(node, new Decided(torn, NUMBER)));
  }

  @Test
  void aNewerEpochInAPacketIsPulledOnceAPeriod() {
    var node = mapped();
    var pull = new Send<MapMessage, MapAlarm, MapWrite>(PEER, new Pull(1, NUMBER));
    var wake = new Wake<MapMessage, MapAlarm, MapWrite>(new PullDue(), Duration.ofMillis(500));
    assertEquals(List.of(), heardOfEpoch(node, 1));
    assertEquals(List.of(pull, wake), heardOfEpoch(node, 2));
    assertEquals(List.of(), heardOfEpoch(node, 2));
    assertEquals(List.of(pull, wake), fired(node, new PullDue(), 500));
    assertEquals(List.of(), fired(node, new PullDue(), 1_000));
    assertEquals(List.of(pull, wake), heardOfEpoch(node, 2));
  }

  @Test
  void aMapThatNobodyAskedForIsRefused() {
    var node = mapped();
    var delta = MapDelta.between(1, moving(MAP, 3)).orElseThrow();
    var refused = List.of(new Announce<>(new Event.PacketRejected("unasked-map")));
    assertEquals(refused, heard(node, new Decided(atEpoch(9, MAP), NUMBER + 1)));
    assertEquals(refused, heard(node, new Advanced(delta, 0)));
  }

  /// A node that is not a member of the map gets no question, and so cannot answer.
  @Test
  void onlyMembersAreAskedForAMap() {
    var node = mapped();
    effects.clear();
    node.heardOfEpoch(new Peer(EARLIER.id(), EARLIER.address()), 7, now(), effects::add);
    assertEquals(new Send<>(PEER, new Pull(1, NUMBER)), effects.getFirst());
  }

  @Test
  void registersAndClientsAreNoneOfItsBusiness() {
    var node = mapped();
    assertThrows(Check.Broken.class, () -> on(node, new Fetched<>(1, Register.EMPTY)));
  }

  private static MapMember member(int number) {
    var address = new Address("10.0.0." + number, 7400);
    return MapMember.active(new NodeId(number), "node-" + number, "", 1, address);
  }

  private static Peer at(MapMember member) {
    return Peer.at(member.address());
  }

  private static GenesisPromised unmappedAnswer(MapBallot ballot, MapMember by) {
    return unmappedAnswer(ballot, by, SEEDS);
  }

  private static GenesisPromised unmappedAnswer(
      MapBallot ballot, MapMember by, List<Address> seeds) {
    return new GenesisPromised(
        ballot, by, seeds, MapBallot.ZERO, Optional.empty(), ClusterVersion.OLDEST, false);
  }

  /// The map that follows, in which one partition has begun to move.
  private static ClusterMap moving(ClusterMap map, int partition) {
    var sets = new ArrayList<>(map.replicaSets());
    ReplicaSet set = sets.get(partition);
    sets.set(partition, set.moving(map.epoch() + 1, set.old().reversed()));
    return map.next(map.members(), map.council(), sets);
  }

  private static ClusterMap atEpoch(long epoch, ClusterMap map) {
    return new ClusterMap(
        map.clusterId(),
        epoch,
        map.partitions(),
        map.replication(),
        map.virtualNodes(),
        map.members(),
        map.council(),
        map.replicaSets());
  }

  private static MapMachine unmapped() {
    return unmapped(GenesisVote.NONE);
  }

  private static MapMachine unmapped(GenesisVote vote) {
    return keeper(vote, Optional.empty(), Neighbourhood.of(SELF, OTHER));
  }

  private static MapMachine mapped() {
    return keeper(GenesisVote.NONE, Optional.of(MAP), Neighbourhood.of(SELF, OTHER));
  }

  /// The answer to a node's first report.
  private static ReportAnswer granted() {
    return new ReportAnswer(1, true, ReplicationHealth.NONE, List.of(), OTHER.id(), 1);
  }

  private static MapMachine keeper(
      GenesisVote vote, Optional<ClusterMap> map, Neighbourhood neighbours) {
    return new MapMachine(
        SELF,
        FOUNDING,
        Growth.FREE,
        MapPolicy.DEFAULT.with(MapPolicy.MajorityLoss.SURVIVOR),
        new PersistedVotes(vote, CouncilVote.NONE, List.of()),
        map,
        neighbours,
        Rule.ALL,
        new SplittableRandom(SEED));
  }

  /// A seed that leaves the lead to one before it.
  private MapMachine follower(GenesisVote vote) {
    var node = unmapped(vote);
    assertEquals(
        List.of(new Send<>(at(EARLIER), new Pull(0, NUMBER))), resolve(node, EARLIER, SELF));
    return node;
  }

  private List<Effect<MapMessage, MapAlarm, MapWrite>> resolve(
      MapMachine node, MapMember... seeds) {
    var addresses = Stream.of(seeds).map(MapMember::address).toList();
    return on(node, new Told<>(new Notice.SeedsResolved(addresses)));
  }

  private List<Effect<MapMessage, MapAlarm, MapWrite>> heard(MapMachine node, MapMessage message) {
    return on(node, new Heard<>(PEER, message));
  }

  private List<Effect<MapMessage, MapAlarm, MapWrite>> fired(
      MapMachine node, MapAlarm alarm, long millis) {
    this.millis = millis;
    return on(node, new Fired<>(alarm, 0));
  }

  private List<Effect<MapMessage, MapAlarm, MapWrite>> heardOfEpoch(MapMachine node, long epoch) {
    effects.clear();
    node.heardOfEpoch(PEER, epoch, now(), effects::add);
    return List.copyOf(effects);
  }

  private List<Effect<MapMessage, MapAlarm, MapWrite>> on(
      MapMachine node, Input<MapMessage, MapAlarm> input) {
    effects.clear();
    node.on(input, now(), effects::add);
    return List.copyOf(effects);
  }

  private Now now() {
    return new Now(millis * 1_000_000, millis);
  }
}
