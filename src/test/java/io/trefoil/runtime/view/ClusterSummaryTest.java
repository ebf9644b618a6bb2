package io.trefoil.runtime.view;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.model.MemberState;
import io.trefoil.core.model.MemberStatus;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.RestoreState;
import io.trefoil.runtime.view.ClusterSummary.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterSummaryTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      ALIVE ALIVE ALIVE | 9   | 0 | 0 | ok       | All 3 members are alive; all keys are available
      DEAD ALIVE ALIVE  | 9   | 0 | 0 | warning  | n1 is dead; all keys are available.
      ALIVE             | 9   | 0 | 0 | warning  | Each key has at most 1 of 3 replicas;
      ALIVE ALIVE ALIVE | 9   | 5 | 0 | warning  | Data is moving;
      ALIVE ALIVE       | 100 | 5 | 0 | critical | n1 and n2 are out of disk space;
      DEAD DEAD ALIVE   | 100 | 5 | 3 | critical | 30 % of the keys are unavailable.
      """)
  void theWorstIsSaid(
      String states, int disk, int moving, int unavailable, String level, String beginning) {
    List<ClusterView.Member> members = new ArrayList<>();
    for (String state : states.split(" ")) {
      members.add(member(members.size() + 1, MemberState.valueOf(state), disk, Optional.empty()));
    }
    var summary = summary(members, moving, unavailable);
    assertEquals(level, summary.level());
    assertTrue(summary.message().startsWith(beginning), summary.message());
    assertEquals(level.equals("ok"), summary.advice() == null);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      0     | 0   | 0  | ok       | All 3 members are alive;
      0     | 1   | 1  | ok       | All 3 members are alive;
      9000  | 20  | 9  | ok       | All 3 members are alive;
      9000  | 30  | 0  | warning  | The cluster is overloaded; less than 1 % of the requests are refused.
      90    | 10  | 0  | warning  | The cluster is overloaded; 10 % of the requests are refused.
      40    | 50  | 10 | critical | The cluster is overloaded; 60 % of the requests are refused or fail.
      80    | 5   | 15 | warning  | Requests are failing; 20 % of them are not served.
      0     | 0   | 3  | critical | Requests are failing; 100 % of them are not served.
      """)
  void manyRequestsThatAreRefusedOrFailAreSaidFirst(
      int served, int refused, int failed, String level, String beginning) {
    var summary =
        summary(List.of(idle(1), loaded(2, served, refused, failed, 0.01), idle(3)), 0, 0);
    assertEquals(level, summary.level());
    assertTrue(summary.message().startsWith(beginning), summary.message());
  }

  @ParameterizedTest
  @CsvSource({
    "5,    3, Writes may have been lost, 1",
    "600,  0, Writes may have been lost, 1",
    "600,  3, Requests are failing,      2",
    "3600, 0, All 3 members are alive,   0"
  })
  void aForcedRecoveryIsReportedForAnHourAndExplainsTheFailuresBeforeIt(
      long seconds, int failed, String beginning, int problems) {
    secondsSinceForced = Optional.of(seconds);
    var summary = summary(List.of(idle(1), loaded(2, 0, 0, failed, 0.01), idle(3)), 0, 0);
    assertTrue(summary.message().startsWith(beginning), summary.message());
    assertEquals(problems, summary.problems().size());
  }

  @Test
  void nodesWithDifferentTokensAreNamed() {
    var summary = summary(List.of(idle(1), idle(2), idle(WITH_OTHER_TOKENS)), 0, 0);
    assertEquals("warning", summary.level());
    assertTrue(summary.reason().endsWith("11 at n1 and n2; 22 at n99."), summary.reason());
  }

  @Test
  void aSoleSeedOfSeveralMembersIsAWarning() {
    hasSoleSeed = true;
    var summary = summary(List.of(idle(1), idle(2), idle(3)), 0, 0);
    assertEquals("The cluster has only one seed; all keys are available.", summary.message());
  }

  @ParameterizedTest
  @CsvSource({"a a a a, ok", "a a b b, warning", "a a b c, ok"})
  void twoZonesAreAWarning(String zones, String level) {
    List<ClusterView.Member> members = new ArrayList<>();
    for (String zone : zones.split(" ")) {
      members.add(
          member(
              members.size() + 1,
              MemberStatus.ACTIVE,
              zone,
              MemberState.ALIVE,
              9,
              Optional.empty()));
    }
    assertEquals(level, summary(members, 0, 0).level());
  }

  @Test
  void anEvictedMemberIsNamedWhileTheClusterLacksIt() {
    var evicted = member(3, MemberStatus.EVICTED, "", MemberState.DEAD, 9, Optional.empty());
    assertEquals(
        "Start n3 again, or add nodes until the cluster has 3 members. Until then, do not stop a node.",
        summary(List.of(idle(1), idle(2), evicted), 0, 0).advice());
  }

  @Test
  void noNodeNeedsToBeAddedWhileAnEvictedOneReturns() {
    var back = member(3, MemberStatus.EVICTED, "", MemberState.ALIVE, 9, Optional.empty());
    String advice = summary(List.of(idle(1), idle(2), back), 0, 0).advice();
    assertTrue(advice.startsWith("Wait for the join of n3"), advice);
  }

  private Optional<Long> secondsSinceForced = Optional.empty();
  private static final int WITH_OTHER_TOKENS = 99;

  private boolean hasSoleSeed;
  private boolean isCloned;
  private List<String> damagedAt = List.of();
  private ClusterView.Busiest busiest = ClusterView.Busiest.NONE;

  @Test
  void aCloneGivesNoAdviceAboutTheOutageThatItSeemsToSee() {
    isCloned = true;

    ClusterSummary summary = summary(List.of(), 0, 10);

    assertEquals("critical", summary.level());
    assertEquals("Stop this process, and ask another node.", summary.advice());
  }

  @Test
  void overloadComesBeforeMovingDataAndNamesWhoRefusesAndWhoLacksCpu() {
    var members = List.of(loaded(1, 1_000, 3_000, 0, 0.02), loaded(2, 1_000, 0, 0, 0.099), idle(3));
    assertEquals(
        List.of(
            new Finding(
                "critical",
                "The cluster is overloaded; 60 % of the requests are refused.",
                "Of 5,000 requests in the last 6 seconds, 3,000 got 429 or NOTDONE at n1. n2 is short of CPU.",
                "Lower the load, give n2 more CPU, or add nodes. Spread the clients over all members. Refused requests did nothing, so clients can send them again.")),
        summary(members, 5, 0).problems().subList(0, 1));
    assertEquals("Data is moving.", summary(members, 5, 0).problems().getLast().message());
  }

  @Test
  void ofManyMembersTheWorstIsNamed() {
    var members =
        List.of(
            loaded(1, 0, 5, 0, 0),
            loaded(2, 0, 5, 1, 0),
            loaded(3, 0, 9, 1, 0),
            loaded(4, 0, 5, 1, 0));
    assertEquals(
        "Of 27 requests in the last 6 seconds, 24 got 429 or NOTDONE at 4 members, most at n3; 3 ended with a timeout, an unknown outcome or another failure at n2, n3 and n4.",
        summary(members, 0, 0).reason());
  }

  @Test
  void failuresNameAMemberThatIsAway() {
    var summary = summary(List.of(loaded(1, 90, 0, 10, 0), idle(2), dead(3)), 0, 0);
    assertEquals("Requests are failing; 10 % of them are not served.", summary.message());
    assertTrue(summary.reason().startsWith("n3 is away. Of 100 requests"), summary.reason());
    assertTrue(summary.advice().startsWith("Start the nodes"), summary.advice());
  }

  @Test
  void aSuspectThatReportsItsLoadIsNotSaidToBeAway() {
    var suspect = member(1, MemberState.SUSPECT, 9, loaded(1, 90, 0, 10, 0.1).load());
    var summary = summary(List.of(suspect, idle(2), idle(3)), 0, 0);
    assertTrue(summary.advice().startsWith("Lower the load, give n1 more CPU"), summary.advice());
  }

  @Test
  void anOutageStaysTheCauseAndGetsTheNumbers() {
    var summary = summary(List.of(loaded(1, 70, 0, 30, 0), dead(2), dead(3)), 0, 3);
    assertEquals("30 % of the keys are unavailable.", summary.message());
    assertTrue(summary.reason().contains("do not answer. Of 100 requests"), summary.reason());
    assertTrue(summary.advice().startsWith("Start the members"), summary.advice());
  }

  @Test
  void blockedPathsAreNamedInAnIdleCluster() {
    var summary =
        summary(List.of(idle(1), idle(2), idle(3)), 0, 0, tcp("n1", "n2"), tcp("n3", "n1", "n2"));

    assertEquals("warning", summary.level());
    assertEquals(
        "TCP is blocked from n3 to n1 and n2, from n1 to n2; large values, listings and copying may fail.",
        summary.message());
    assertTrue(summary.advice().contains("MTU"), summary.advice());
  }

  @Test
  void ofManyBlockedPathsTheSenderWithMostIsNamedFirst() {
    var summary =
        summary(
            List.of(idle(1)),
            0,
            0,
            tcp("a", "e"),
            tcp("b", "e"),
            tcp("c", "e"),
            tcp("d", "e"),
            tcp("e", "a", "b", "c", "d"));

    assertTrue(
        summary
            .message()
            .startsWith(
                "TCP is blocked from e to 4 members, from a to e, from b to e, and from 2 more;"),
        summary.message());
  }

  @Test
  void aBlockedPathExplainsFailuresAndHidesNoMemberThatIsAway() {
    var summary = summary(List.of(loaded(1, 0, 0, 10, 0), idle(2), dead(3)), 0, 0, tcp("n1", "n2"));

    assertEquals("critical", summary.level());
    assertTrue(summary.message().startsWith("TCP is blocked from n1 to n2;"), summary.message());
    assertTrue(summary.reason().contains("Of 10 requests"), summary.reason());
    assertEquals("n3 is dead.", summary.problems().getLast().message());
  }

  @Test
  void anOutageHidesNoBlockedPath() {
    var summary =
        summary(List.of(idle(1), idle(2)), 0, 3, new BlockedPath("n1", List.of("n2"), "udp"));

    assertEquals("30 % of the keys are unavailable.", summary.message());
    Finding second = summary.problems().get(1);
    assertTrue(second.message().startsWith("UDP is blocked from n1 to n2;"), second.message());
    assertTrue(second.advice().contains("Allow UDP and TCP"), second.advice());
  }

  @Test
  void everyProblemIsListedWithTheWorstFirst() {
    damagedAt = List.of("n2");
    var full = member(1, MemberState.ALIVE, 100, Optional.empty());

    assertEquals(
        List.of(
            "n1 is out of disk space; writes may be refused.",
            "n3 is dead.",
            "Replicas are damaged at n2."),
        summary(List.of(full, idle(2), dead(3)), 5, 0).problems().stream()
            .map(Finding::message)
            .toList());
  }

  @ParameterizedTest
  @CsvSource({
    "0.8, 1,   10, 0,  One hot key has taken 80 %",
    "0.8, 1,   0,  10, One hot key has taken 80 %",
    "0.1, 0.9, 10, 0,  One client has taken 90 %",
    "0.1, 0.9, 0,  10, Of 100 requests",
    "0.1, 0.4, 10, 0,  Of 100 requests"
  })
  void aKeyOrClientThatCausesAnOverloadIsPointedTo(
      double key, double client, int refused, int failed, String reason) {
    busiest = new ClusterView.Busiest(key, client);

    var summary = summary(List.of(loaded(1, 90, refused, failed, 0), idle(2), idle(3)), 0, 0);

    assertTrue(summary.reason().startsWith(reason), summary.reason());
    assertEquals(reason.startsWith("One"), summary.advice().contains("'trefoil top'"));
    assertEquals(reason.startsWith("Of"), summary.advice().contains("a slow disk"));
  }

  @Test
  void aMemberThatIsAwayHidesNoHotKey() {
    busiest = new ClusterView.Busiest(0.9, 1);

    var summary = summary(List.of(loaded(1, 90, 10, 0, 0), idle(2), dead(3)), 0, 0);

    assertTrue(summary.reason().startsWith("One hot key"), summary.reason());
    assertEquals("n3 is dead.", summary.problems().getLast().message());
  }

  private static BlockedPath tcp(String from, String... to) {
    return new BlockedPath(from, List.of(to), "tcp");
  }

  private static ClusterView.Member idle(int n) {
    return loaded(n, 0, 0, 0, 0);
  }

  private static ClusterView.Member dead(int n) {
    return member(n, MemberState.DEAD, 9, Optional.empty());
  }

  /// A member that may use a tenth of a processor.
  private static ClusterView.Member loaded(int n, int served, int refused, int failed, double cpu) {
    var load = new MemberLoad(6, served, refused, failed, cpu, 0.1, Optional.empty(), 512);
    return member(n, MemberState.ALIVE, 9, Optional.of(load));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      0 |            | ok      | n3 is joining; all keys are available. | 6 of 10 partitions are left
      4 |            | warning | n3 is joining; all keys are available. | some keys lack a replica
      0 | n2 is away | warning | n3 cannot finish joining; all keys are available. | the message
      """)
  void aJoinIsAWarningOnlyIfItIsBlockedOrKeysLackAReplica(
      int lacking, String obstacle, String level, String message, String reason) {
    var join =
        new Activity(
            Activity.JOIN,
            "the message",
            Optional.of("n3"),
            4,
            10,
            "partitions",
            Optional.empty(),
            Optional.ofNullable(obstacle));
    var partitions = new ClusterView.PartitionCounts(10, 4, 6 - lacking, 2, lacking, 0, 0);
    var summary = summary(List.of(idle(1), idle(2), idle(3)), partitions, List.of(join));
    assertEquals(level, summary.level());
    assertEquals(message, summary.message());
    assertTrue(summary.reason().contains(reason), summary.reason());
  }

  private static ClusterView.Member member(
      int n, MemberState state, int disk, Optional<MemberLoad> load) {
    return member(n, MemberStatus.ACTIVE, "", state, disk, load);
  }

  private static ClusterView.Member member(
      int n,
      MemberStatus status,
      String zone,
      MemberState state,
      int disk,
      Optional<MemberLoad> load) {
    return new ClusterView.Member(
        "n" + n,
        new NodeId(n),
        Optional.of(status),
        Optional.of(state),
        "",
        "",
        zone,
        "",
        1,
        0,
        Optional.empty(),
        Optional.empty(),
        Optional.of(disk),
        1,
        Optional.empty(),
        Optional.empty(),
        Optional.of(n == WITH_OTHER_TOKENS ? 22 : 11),
        load);
  }

  private ClusterSummary summary(
      List<ClusterView.Member> members, int moving, int unavailable, BlockedPath... blocked) {
    var partitions =
        new ClusterView.PartitionCounts(10, 10 - unavailable, 0, moving, 0, unavailable, 0);
    return summary(members, partitions, List.of(), blocked);
  }

  private ClusterSummary summary(
      List<ClusterView.Member> members,
      ClusterView.PartitionCounts partitions,
      List<Activity> activities,
      BlockedPath... blocked) {
    return ClusterSummary.of(
        new ClusterView(
            "c",
            Optional.of("1"),
            1,
            13,
            List.of(),
            Optional.of(RestoreState.Phase.NEVER_CLOSED),
            Optional.empty(),
            partitions.moving() == 0,
            3,
            List.of(),
            Optional.empty(),
            partitions,
            List.of(),
            Optional.empty(),
            0,
            secondsSinceForced,
            List.of(),
            damagedAt,
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(blocked),
            isCloned,
            true,
            hasSoleSeed,
            List.of(),
            Optional.empty(),
            busiest,
            members,
            activities));
  }
}
