package io.trefoil.api.cluster;

import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.trefoil.api.ApiTest;
import io.trefoil.api.FakeNode;
import io.trefoil.api.RawHttp;
import io.trefoil.api.description.ExampleViews;
import io.trefoil.core.model.MemberStatus;
import io.trefoil.core.model.RestoreState;
import io.trefoil.runtime.CommandResult;
import io.trefoil.runtime.FakeFacade;
import io.trefoil.runtime.view.ClusterView;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@QuarkusTest
@TestProfile(FakeNode.class)
class OperatorResourceTest extends ApiTest {

  private static final CommandResult NO =
      new CommandResult(CommandResult.Kind.REFUSED, "it is needed");
  private static final CommandResult SILENT =
      new CommandResult(CommandResult.Kind.UNANSWERED, "nobody answers");

  @BeforeEach
  void theClusterIsSeen() {
    node.show(ExampleViews.CLUSTER);
  }

  @ParameterizedTest
  @ValueSource(strings = {"decommission", "recommission"})
  void anAdminCommandIsAcceptedAndShowsTheMember(String verb) {
    request()
        .post("/v1/cluster/members/node-b:" + verb)
        .then()
        .statusCode(202)
        .header("Trefoil-Coordinator", "node-a")
        .body("name", equalTo("node-b"))
        .body("status", equalTo("leaving"))
        .body("replicas", equalTo(16));
    assertEquals(List.of(verb + " node-b 8000"), node.commands());
  }

  @ParameterizedTest
  @CsvSource({"decommission,member-needed,409,refused", "prepare-stop,not-safe-to-stop,503,none"})
  void aRefusalSaysWhy(String verb, String problem, int status, String outcome) {
    node.next(NO);
    var answer = request().post("/v1/cluster/members/node-b:" + verb + "?timeout=200ms").then();
    assertProblem(answer, status, problem, outcome).body("detail", equalTo("It is needed."));
    assertEquals(List.of(verb + " node-b 200"), node.commands());
  }

  @ParameterizedTest
  @CsvSource({"give-up,204", "decommission,404"})
  void anEvictedMemberCanOnlyBeGivenUp(String verb, int status) {
    node.show(evicted(ExampleViews.CLUSTER));
    request().post("/v1/cluster/members/node-b:" + verb).then().statusCode(status);
  }

  @ParameterizedTest
  @CsvSource({"recommission,200", "decommission,404"})
  void aNodeThatHasLeftCanOnlyBeRecommissioned(String verb, int status) {
    node.show(ExampleViews.CLUSTER);
    request().post("/v1/cluster/members/node-e:" + verb).then().statusCode(status);
  }

  private static ClusterView evicted(ClusterView view) {
    return new ClusterView(
        view.name(),
        view.id(),
        view.epoch(),
        view.version(),
        view.versionHeldBy(),
        Optional.of(RestoreState.Phase.NEVER_CLOSED),
        Optional.empty(),
        view.stable(),
        view.replication(),
        view.council(),
        view.steward(),
        view.partitions(),
        view.waitingFor(),
        view.outage(),
        view.forcedEpoch(),
        Optional.empty(),
        view.damaged(),
        view.damagedAt(),
        view.setAsideAt(),
        view.outdated(),
        view.awaited(),
        view.silent(),
        List.of(),
        List.of(),
        view.blocked(),
        view.cloned(),
        view.informed(),
        false,
        view.decommissioned(),
        view.lastBackup(),
        view.busiest(),
        view.members().stream().map(OperatorResourceTest::evicted).toList(),
        List.of());
  }

  private static ClusterView.Member evicted(ClusterView.Member member) {
    return new ClusterView.Member(
        member.name(),
        member.id(),
        Optional.of(MemberStatus.EVICTED),
        member.state(),
        member.http(),
        member.peer(),
        member.zone(),
        "",
        member.protocolVersion(),
        member.replicas(),
        member.keys(),
        member.bytes(),
        member.diskUsePercent(),
        member.epoch(),
        member.clockOffsetMs(),
        Optional.empty(),
        Optional.empty(),
        member.load());
  }

  @ParameterizedTest
  @CsvSource({"{},0", "{\"replaces\":\"f0000000000000ab\"},f0000000000000ab"})
  void aClusterIsOpenedInPlaceOfAnotherOrOfNone(String body, String replaces) {
    request().body(body).post("/v1/cluster/open").then().statusCode(204);
    assertEquals(List.of("open " + replaces), node.commands());
  }

  @Test
  void aDescentHasOnlyNamesOfBackupsAndIds() {
    String name = "20270104T091702.140Z-5f1c9e0a77b3d214";
    String body = "{\"descent\":[\"%s\",\"f0000000000000ab\"]}";
    var answer = request().body(body.formatted("a, b")).post("/v1/cluster/open");
    assertProblem(answer.then(), 400, "bad-request", "none");

    request().body(body.formatted(name)).post("/v1/cluster/open").then().statusCode(204);

    assertEquals(List.of("open 0 " + name + " f0000000000000ab"), node.commands());
  }

  @ParameterizedTest
  @ValueSource(strings = {"ab", "0000000000000000", "the old cluster!"})
  void theReplacedClusterIsNamedByItsId(String id) {
    var answer = request().body("{\"replaces\":\"" + id + "\"}").post("/v1/cluster/open");
    assertProblem(answer.then(), 400, "bad-request", "none")
        .body("detail", containsString("16 hexadecimal digits"));
    assertEquals(List.of(), node.commands());
  }

  @Test
  void withoutAStewardNobodyKnows() {
    node.next(SILENT);
    var answer = request().post("/v1/cluster/members/node-b:decommission").then();
    assertProblem(answer, 520, "steward-silent", "unknown");
  }

  @ParameterizedTest
  @ValueSource(strings = {"give-up", "prepare-stop"})
  void aMemberThatCanBeSparedIsAnsweredWithNothing(String verb) {
    request().post("/v1/cluster/members/node-b:" + verb).then().statusCode(204);
    assertEquals(List.of(verb + " node-b 8000"), node.commands());
  }

  @ParameterizedTest
  @ValueSource(strings = {"decommission", "recommission", "give-up", "prepare-stop"})
  void anUnknownMemberIsNotFound(String verb) {
    var answer = request().post("/v1/cluster/members/node-9:" + verb).then();
    assertProblem(answer, 404, "no-such-member", "refused")
        .body("detail", containsString("'node-9'"));
    assertEquals(List.of(), node.commands());
  }

  @Test
  void onlyAPossibleNumberOfReplicasIsRequested() {
    String path = "/v1/cluster/replication";
    assertProblem(
            request().body("{\"replication\": 4}").post(path).then(), 400, "bad-request", "none")
        .body("detail", containsString("'replication' is 4; a key has 3 replicas"));
    request().body("{}").post(path).then().statusCode(400);
    request().body("{\"replication\": 5}").post(path).then().statusCode(204);
    assertEquals(List.of("replication 5 8000"), node.commands());
  }

  @Test
  void aNameIsDecoded() {
    var answer = request().post("/v1/cluster/members/n%C3%B6de:decommission").then();
    assertProblem(answer, 404, "no-such-member", "refused")
        .body("detail", containsString("'n\u00f6de'"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/v1/cluster/members",
        "/v1/cluster/members/node-b",
        "/v1/cluster/members/node-b:explode",
        "/v1/cluster/members/:decommission",
        "/v1/cluster/members/a/b:decommission"
      })
  void whatIsNoAdminCommandIsNowhere(String target) throws IOException {
    assertEquals("no-such-path", RawHttp.exchange("POST", target).problem());
  }

  @ParameterizedTest
  @ValueSource(strings = {"?timeout=2", "?timeout=2m", "?wait=2s", "?timeout="})
  void aWrongQueryIsRefused(String query) {
    var answer = request().post("/v1/cluster/members/node-b:prepare-stop" + query).then();
    assertProblem(answer, 400, "bad-request", "none");
  }

  @Test
  void anAdminCommandIsPosted() {
    request()
        .get("/v1/cluster/members/node-b:decommission")
        .then()
        .statusCode(405)
        .header("Allow", "POST, OPTIONS");
  }

  @Test
  void aCouncilIsForcedByTheNamesOfThoseGivenUp() {
    request()
        .body("{\"giveUp\": [\"node-b\"]}")
        .post("/v1/cluster/council:force")
        .then()
        .statusCode(200)
        .body("epoch", equalTo(7));
    assertEquals(List.of("force [" + FakeFacade.PEER + "]"), node.commands());
  }

  @Test
  void aCouncilThatIsNotLostIsNotForced() {
    node.next(NO);
    var answer =
        request().body("{\"giveUp\": [\"node-b\"]}").post("/v1/cluster/council:force").then();
    assertProblem(answer, 409, "council-not-lost", "refused");
  }

  @Test
  void givingUpAnUnknownMemberIsRefused() {
    var answer =
        request().body("{\"giveUp\": [\"node-9\"]}").post("/v1/cluster/council:force").then();
    assertProblem(answer, 404, "no-such-member", "refused");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "[]", "{}", "{\"giveUp\": \"node-b\"}", "{\"giveUp\": [1]}", "{\"a\": 1}"})
  void whatIsNoListOfNamesIsRefused(String body) {
    var answer = request().body(body).post("/v1/cluster/council:force").then();
    assertProblem(answer, 400, "bad-request", "none");
  }

  @Test
  void aProcessThatIsAboutToStopSendsItsClientsAway() {
    request().get("/v1/cluster").then().header("Connection", equalTo(null));
    node.drain(true);
    request().get("/v1/cluster").then().header("Connection", equalTo("close"));
  }

  @Test
  void theRingIsToldByPlacesInTheListOfMembers() {
    node.show(ExampleViews.RING);
    request()
        .get("/v1/cluster/ring")
        .then()
        .statusCode(200)
        .body("epoch", equalTo(7))
        .body("partitions", equalTo(2))
        .body("replication", equalTo(3))
        .body("members.name", contains("node-a", "node-b"))
        .body("members.status", contains("active", "leaving"))
        .body("members.share", contains(0.6667f, 0.3333f))
        .body("replicas", contains(List.of(0, 1), List.of(1)))
        .body("moving.'1'", contains(0));
  }

  @Test
  void withoutAMapTheRingIsEmpty() {
    request().get("/v1/cluster/ring").then().statusCode(200).body("partitions", equalTo(0));
  }
}
