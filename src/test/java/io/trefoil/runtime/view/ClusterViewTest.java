package io.trefoil.runtime.view;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.map.protocol.ReplicationHealth;
import io.trefoil.core.membership.protocol.Claim;
import io.trefoil.core.membership.protocol.NodeMetadata;
import io.trefoil.core.membership.protocol.Responsiveness;
import io.trefoil.core.model.Address;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.ClusterVersion;
import io.trefoil.core.model.HybridTimestamp;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.MemberState;
import io.trefoil.core.model.MemberStatus;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.NodeUsage;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Version;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.ReplicaState;
import io.trefoil.core.ring.Partitions;
import io.trefoil.core.ring.ReplicaSet;
import io.trefoil.core.ring.RingPosition;
import io.trefoil.runtime.settings.ProgramName;
import io.trefoil.runtime.view.ClusterView.Member;
import io.trefoil.runtime.view.ClusterView.PartitionCounts;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ClusterViewTest {

  private static final NodeId A = new NodeId(1);
  private static final NodeId B = new NodeId(2);
  private static final NodeId C = new NodeId(3);
  private static final NodeId D = new NodeId(4);

  @Test
  void withoutAMapThereAreOnlyMembers() {
    ClusterView view =
        new ClusterViewBuilder(Optional.empty(), List.of(claim(A, MemberState.ALIVE)))
            .build("orchard", A, 3, List.of(7));

    assertEquals(
        new ClusterView(
            "orchard",
            Optional.empty(),
            0,
            0,
            List.of(),
            Optional.empty(),
            Optional.empty(),
            false,
            0,
            List.of(),
            Optional.empty(),
            PartitionCounts.NONE,
            List.of(),
            Optional.empty(),
            0,
            Optional.empty(),
            List.of(7),
            List.of("n1"),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            false,
            true,
            false,
            List.of(),
            Optional.empty(),
            ClusterView.Busiest.NONE,
            List.of(
                new Member(
                    "n1",
                    A,
                    Optional.empty(),
                    Optional.of(MemberState.ALIVE),
                    "h1:8080",
                    "h1:7400",
                    "z",
                    "",
                    1,
                    0,
                    Optional.empty(),
                    Optional.empty(),
                    Optional.of(41),
                    5,
                    Optional.of(3L),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty())),
            List.of()),
        view);
  }

  @Test
  void withoutAReportOfTheCouncilNothingIsVerified() {
    ClusterView view = view(MemberState.ALIVE, MemberState.ALIVE, MemberState.ALIVE);

    assertEquals(List.of(), view.waitingFor());
    assertFalse(view.stable());
    assertEquals(new PartitionCounts(2, 0, 2, 0, 0, 0, 0), view.partitions());
    assertEquals("00000000000000ff", view.id().orElseThrow());
  }

  @Test
  void aSilentMemberIsNamed() {
    var claims = claims(MemberState.ALIVE, MemberState.ALIVE, MemberState.ALIVE);
    ClusterView view =
        new ClusterViewBuilder(Optional.of(map(stable())), claims)
            .loads(_ -> Optional.empty(), B::equals)
            .build("orchard", A, 0, List.of());

    assertEquals(List.of("n2"), view.silent());
    assertEquals("warning", view.summary().level());
    assertEquals(
        "n2 is slow to answer; requests there may be refused or fail.", view.summary().message());
  }

  @Test
  void twoDeadLeavePartitionsUnavailable() {
    ClusterView view = view(MemberState.ALIVE, MemberState.DEAD, MemberState.LEFT);

    assertEquals(new PartitionCounts(2, 0, 0, 0, 0, 2, 0), view.partitions());
    assertEquals(List.of("n2", "n3"), view.waitingFor());
  }

  @Test
  void whatTheCouncilSaysOfThisMapIsBelieved() {
    ClusterView open = reported(new ReplicationHealth(1, 2, 1, 0, 0, 1, 0, 0));
    ClusterView whole = reported(new ReplicationHealth(1, 2, 2, 0, 0, 0, 0, 0));
    ClusterView early = reported(new ReplicationHealth(9, 2, 2, 0, 0, 0, 0, 0));

    assertEquals(new PartitionCounts(2, 1, 0, 0, 1, 0, 0), open.partitions());
    assertEquals(Optional.of(B), open.steward());
    assertFalse(open.stable());
    assertTrue(whole.stable());
    assertFalse(early.stable());
  }

  @Test
  void movingPartitionNeedsBothMajorities() {
    ReplicaSet moving = ReplicaSet.of(1, List.of(A, B, C)).moving(2, List.of(A, B, D));
    ClusterMap map = map(List.of(moving, moving));
    ClusterView view =
        new ClusterViewBuilder(
                Optional.of(map), claims(MemberState.ALIVE, MemberState.ALIVE, MemberState.DEAD))
            .build("orchard", A, 0, List.of());

    assertFalse(view.stable());
    assertEquals(new PartitionCounts(2, 0, 2, 2, 0, 0, 0), view.partitions());
  }

  /// Such a member was told to hold nothing more when it was decommissioned, and its disk could be
  /// deleted.
  @Test
  void aMemberHoldsWhatPartitionsWaitFor() {
    ReplicaSet forced =
        ReplicaSet.of(1, List.of(A, B, C)).forced(2, List.of(A), List.of(A, D), List.of(B));
    ClusterView view =
        new ClusterViewBuilder(
                Optional.of(map(List.of(forced, forced))),
                claims(MemberState.ALIVE, MemberState.ALIVE, MemberState.DEAD))
            .build("orchard", A, 0, List.of());

    assertEquals(List.of(2, 2, 0), view.members().stream().map(Member::replicas).limit(3).toList());
  }

  @Test
  void aNodeOutsideTheMapIsListedOnlyWhileItIsAlive() {
    var claims =
        List.of(
            claim(D, MemberState.ALIVE),
            claim(new NodeId(5), MemberState.DEAD),
            claim(new NodeId(6), MemberState.LEFT));
    ClusterView view =
        new ClusterViewBuilder(Optional.of(map(stable())), claims)
            .build("orchard", A, 0, List.of());
    assertEquals(List.of(A, B, C, D), view.members().stream().map(Member::id).toList());
  }

  @Test
  void memberThatMembershipNeverHeardOfIsListedFromTheMap() {
    ClusterView view =
        new ClusterViewBuilder(Optional.of(map(stable())), List.of(claim(A, MemberState.ALIVE)))
            .build("orchard", A, 0, List.of());

    Member silent = view.members().get(1);
    assertEquals(B, silent.id());
    assertEquals(Optional.empty(), silent.state());
    assertEquals("h2:7400", silent.peer());
    assertEquals(2, silent.replicas());
    assertEquals(Optional.empty(), silent.clockOffsetMs());
  }

  @Test
  void aNodeThatHasJustStartedReportsNoOutageAndNoSizes() {
    for (boolean isConfirmed : List.of(false, true)) {
      ClusterView view =
          alone().started(Duration.ofSeconds(7), isConfirmed).build("c", A, 0, List.of());

      assertEquals(
          "This node is starting; it does not know the state of the cluster yet.",
          view.summary().message());
      assertEquals(Optional.empty(), view.outage());
      assertEquals(new PartitionCounts(2, 0, 2, 0, 0, 0, 0), view.partitions());
      assertEquals(Optional.empty(), view.members().getFirst().keys());
    }
  }

  @Test
  void aNodeThatStaysAloneSaysWhomToAskAndWhatToStopBeforeTheWayOut() {
    var summary =
        alone().started(Duration.ofMinutes(1), false).build("c", A, 0, List.of()).summary();

    assertEquals("All keys are unavailable at this node; n2 and n3 are away.", summary.message());
    assertTrue(
        summary
            .advice()
            .matches(
                ".*first ask the other nodes.*stop the named nodes for good.*'trefoil council force --give-up n2,n3'\\."),
        summary.advice());
  }

  @Test
  void aStoreThatIsKeptAsideIsNamedWithTheCommandThatReadsIt() {
    ClusterView view =
        new ClusterViewBuilder(
                Optional.of(map(stable())),
                claims(MemberState.ALIVE, MemberState.ALIVE, MemberState.ALIVE))
            .council(new ReplicationHealth(1, 2, 2, 0, 0, 0, 0, 0), Optional.of(A), List.of())
            .setAside(B::equals)
            .build("c", A, 0, List.of());

    assertEquals(List.of("n2"), view.setAsideAt());
    assertEquals("n2 is keeping a store aside; all keys are available.", view.summary().message());
    String advice = ProgramName.withArguments(view.summary().advice(), List.of("-e", "h1"));
    assertTrue(advice.contains("'trefoil recovery dump DATA_DIR/set-aside/N'"), advice);
  }

  private static ClusterViewBuilder alone() {
    return new ClusterViewBuilder(Optional.of(map(stable())), List.of(claim(A, MemberState.ALIVE)))
        .council(ReplicationHealth.NONE, Optional.of(A), List.of(new NodeUsage(A, 0, 0)));
  }

  @Test
  void membersKeepWhatTheyToldTheCouncilAndStandAsTheMapSays() {
    ClusterMap map = map(stable());
    List<MapMember> members =
        List.of(
            map.members().get(0),
            map.members().get(1).with(MemberStatus.LEAVING),
            map.members().get(2).with(MemberStatus.EVICTED));
    List<NodeUsage> usages = List.of(new NodeUsage(B, 3, 40), new NodeUsage(D, 9, 9));
    ClusterView view =
        new ClusterViewBuilder(
                Optional.of(map.next(members, map.council(), stable())),
                claims(MemberState.ALIVE, MemberState.ALIVE, MemberState.DEAD))
            .council(ReplicationHealth.NONE, Optional.of(A), usages)
            .build("orchard", A, 0, List.of());

    assertEquals(
        List.of(MemberStatus.ACTIVE, MemberStatus.LEAVING, MemberStatus.EVICTED),
        view.members().stream().map(member -> member.status().orElseThrow()).toList());
    assertEquals(
        List.of(Optional.empty(), Optional.of(3L), Optional.empty()),
        view.members().stream().map(Member::keys).toList());
    assertEquals(Optional.of(40L), view.members().get(1).bytes());
  }

  @Test
  void keyShowsWhatEachVoterSaidAndWhichDidNotAnswer() {
    Key key = new Key("apple");
    Ballot ballot = new Ballot(1, HybridTimestamp.ofMillis(1), A, 1);
    Version version = new Version(ballot);
    Outcome inspected =
        new Outcome.Inspected(
            List.of(
                new ReplicaState(A, ballot, Optional.of(Record.tombstone(version))),
                new ReplicaState(B, Ballot.ZERO, Optional.empty())));
    ClusterMap map = map(stable());
    List<Claim> claims = claims(MemberState.ALIVE, MemberState.ALIVE, MemberState.DEAD);

    KeyView view =
        KeyView.of(
            key,
            Optional.of(map),
            node -> claims.stream().filter(claim -> claim.subject().equals(node)).findFirst(),
            inspected,
            Optional.of(List.of(A, B)));

    assertEquals(RingPosition.of(key), Long.parseUnsignedLong(view.ringPosition(), 16));
    assertEquals(Optional.of(map.partitions().of(key)), view.partition());
    List<NodeId> voters = map.replicaSet(map.partitions().of(key)).all();
    KeyView.Replica a =
        new KeyView.Replica(
            A,
            "n1",
            true,
            true,
            Optional.of(ballot),
            Optional.of(version),
            Optional.of(true),
            true);
    KeyView.Replica b =
        new KeyView.Replica(
            B, "n2", true, true, Optional.empty(), Optional.empty(), Optional.of(true), false);
    KeyView.Replica c =
        new KeyView.Replica(
            C, "n3", false, false, Optional.empty(), Optional.empty(), Optional.of(false), false);
    assertEquals(List.of(a, b, c), inOrderOfId(view.replicas()));
    assertEquals(voters, view.replicas().stream().map(KeyView.Replica::id).toList());
  }

  private static List<KeyView.Replica> inOrderOfId(List<KeyView.Replica> replicas) {
    return replicas.stream().sorted((x, y) -> x.id().compareTo(y.id())).toList();
  }

  @Test
  void membersThatAreOlderOrAwayHoldTheVersionBack() {
    List<Claim> claims =
        List.of(
            claim(A, MemberState.ALIVE, ClusterVersion.NEWEST),
            claim(B, MemberState.ALIVE, ClusterVersion.OLDEST),
            claim(C, MemberState.DEAD, ClusterVersion.NEWEST));
    IntFunction<ClusterView> inVersion =
        version ->
            new ClusterViewBuilder(Optional.of(map(stable()).withVersion(version)), claims)
                .build("orchard", A, 0, List.of());

    assertEquals(ClusterVersion.OLDEST, inVersion.apply(ClusterVersion.OLDEST).version());
    assertEquals(List.of("n2", "n3"), inVersion.apply(ClusterVersion.OLDEST).versionHeldBy());
    assertEquals(List.of(), inVersion.apply(ClusterVersion.NEWEST).versionHeldBy());
  }

  private static ClusterView view(MemberState a, MemberState b, MemberState c) {
    return new ClusterViewBuilder(Optional.of(map(stable())), claims(a, b, c))
        .build("orchard", A, 0, List.of());
  }

  private static ClusterView reported(ReplicationHealth health) {
    return new ClusterViewBuilder(
            Optional.of(map(stable())),
            claims(MemberState.ALIVE, MemberState.ALIVE, MemberState.ALIVE))
        .council(health, Optional.of(B), List.of())
        .build("orchard", A, 0, List.of());
  }

  private static List<ReplicaSet> stable() {
    return List.of(ReplicaSet.of(1, List.of(A, B, C)), ReplicaSet.of(1, List.of(B, C, A)));
  }

  private static ClusterMap map(List<ReplicaSet> sets) {
    List<MapMember> members =
        LongStream.rangeClosed(1, 3)
            .mapToObj(n -> MapMember.active(new NodeId(n), "n" + n, "z", 1, address(n)))
            .toList();
    return new ClusterMap(255, 1, new Partitions(2), 3, 1, members, List.of(A, B, C), sets);
  }

  private static List<Claim> claims(MemberState a, MemberState b, MemberState c) {
    return List.of(claim(A, a), claim(B, b), claim(C, c));
  }

  private static Claim claim(NodeId node, MemberState state) {
    return claim(node, state, 1);
  }

  private static Claim claim(NodeId node, MemberState state, int version) {
    long n = node.bits();
    NodeMetadata metadata =
        new NodeMetadata(
            "n" + n,
            address(n),
            "z",
            1,
            "h" + n + ":8080",
            version,
            5,
            41,
            0,
            Responsiveness.USUAL);
    return new Claim(node, 1, 0, state, node, Duration.ZERO, metadata);
  }

  private static Address address(long n) {
    return new Address("h" + n, 7400);
  }
}
