package io.trefoil.api.cluster;

import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.notNullValue;
import static org.hamcrest.Matchers.nullValue;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.trefoil.api.ApiTest;
import io.trefoil.api.FakeNode;
import io.trefoil.api.RawHttp;
import io.trefoil.api.description.ExampleViews;
import io.trefoil.api.http.ProblemAnswers;
import io.trefoil.core.model.Version;
import io.trefoil.runtime.CapturedLog;
import io.trefoil.runtime.view.KeyView;
import io.vertx.core.eventbus.ReplyFailure;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The cluster and the place of a key, as JSON: docs/reference/http.md, "Cluster".
@QuarkusTest
@TestProfile(FakeNode.class)
class ClusterResourceTest extends ApiTest {

  private static final String A = "000000000000000a";
  private static final String B = "000000000000000b";

  @Test
  void theClusterIsTold() {
    node.show(ExampleViews.CLUSTER);
    request()
        .get("/v1/cluster")
        .then()
        .statusCode(200)
        .contentType("application/json")
        .header("Trefoil-Coordinator", "node-a")
        .body("name", equalTo("test"))
        .body("id", equalTo("00000000000000ff"))
        .body("epoch", equalTo(7))
        .body("stable", equalTo(false))
        .body("council", contains(A, B))
        .body("steward", equalTo(A))
        .body("partitions.total", equalTo(16))
        .body("partitions.fullyReplicated", equalTo(9))
        .body("partitions.unverified", equalTo(1))
        .body("partitions.moving", equalTo(1))
        .body("partitions.underReplicated", equalTo(4))
        .body("partitions.unavailable", equalTo(2))
        .body("partitions.forced", equalTo(0))
        .body("replication", equalTo(3))
        .body("outage.secondsLeft", equalTo(540))
        .body("outage.message", equalTo("Keys wait."))
        .body("waitingFor", contains("node-b"));
  }

  @Test
  void everyMemberIsTold() {
    node.show(ExampleViews.CLUSTER);
    request()
        .get("/v1/cluster")
        .then()
        .body("members.name", contains("node-a", "node-b"))
        .body("members.id", contains(A, B))
        .body("members.state", contains("alive", "suspect"))
        .body("members.http", contains("10.0.0.1:8080", ""))
        .body("members.peer", contains("10.0.0.1:7400", "10.0.0.2:7400"))
        .body("members.zone", contains("east", ""))
        .body("members.protocolVersion", contains(1, 0))
        .body("members.replicas", contains(16, 16))
        .body("members.status", contains("active", "leaving"))
        .body("members.keys", contains(100, null))
        .body("members.bytes", contains(2048, null))
        .body("forcedEpoch", equalTo(5))
        .body("members.epoch", contains(7, 6))
        .body("damaged", contains(3))
        .body("outdated", contains("node-c"))
        .body("awaited", contains("node-b"))
        .body("silent", contains("node-d"))
        .body("blocked[0].to", contains("node-b"))
        .body("members[0].load.refused", equalTo(2))
        .body("members[0].load.cpuCores", equalTo(0.25f))
        .body("members[0].load.memoryBytes", equalTo(300))
        .body("members[1].load", nullValue())
        .body("members.clockOffsetMs", contains(0, null));
  }

  @Test
  void whatIsNotKnownIsNull() {
    node.show(ExampleViews.NOTHING);
    request()
        .get("/v1/cluster")
        .then()
        .statusCode(200)
        .body("containsKey('id')", equalTo(true))
        .body("id", nullValue())
        .body("steward", nullValue())
        .body("epoch", equalTo(0));
  }

  @Test
  void aViewThatCannotBeHadIsAFailure() {
    try (var log = new CapturedLog(ProblemAnswers.class)) {
      assertProblem(request().get("/v1/cluster").then(), 500, "internal-error", "none");
      assertEquals(1, log.lines.size());
    }
  }

  @Test
  void aNodeThatStartsOrStopsIsNotReady() {
    node.fail(ReplyFailure.NO_HANDLERS);
    try (var log = new CapturedLog(ProblemAnswers.class)) {
      assertProblem(request().get("/v1/cluster").then(), 503, "not-ready", "none")
          .header("Retry-After", notNullValue());
      assertProblem(
          request().post("/v1/cluster/members/node-b:decommission").then(),
          503,
          "not-ready",
          "none");
      assertEquals(List.of(), log.lines);
    }
  }

  @Test
  void aNodeThatFailedToAnswerIsADefect() {
    node.fail(ReplyFailure.RECIPIENT_FAILURE);
    assertProblem(request().get("/v1/cluster").then(), 500, "internal-error", "none");
  }

  @Test
  void anAdminCommandToANodeThatDoesNotAnswerMayBeCarriedOut() {
    node.fail(ReplyFailure.TIMEOUT);
    assertProblem(request().get("/v1/cluster").then(), 503, "not-ready", "none");
    assertProblem(
            request().post("/v1/cluster/members/node-b:decommission").then(),
            520,
            "not-ready",
            "unknown")
        .header("Retry-After", nullValue());
  }

  @Test
  void theReplicasOfAKeyAreTold() {
    node.show(ExampleViews.KEY);
    request()
        .get("/v1/cluster/keys/a%2Fb")
        .then()
        .statusCode(200)
        .body("key", equalTo("a/b"))
        .body("ringPosition", equalTo("fffffffffffffffe"))
        .body("partition", equalTo(15))
        .body("epoch", equalTo(1))
        .body("replicas.id", contains(A, B, "ffffffffffffffff"))
        .body("replicas.name", contains("node-a", "node-b", "node-c"))
        .body("replicas.alive", contains(true, true, false))
        .body("replicas.answered", contains(true, true, false))
        .body("replicas.accepted", contains(ExampleViews.BALLOT.toString(), null, null))
        .body("replicas.version", contains(new Version(ExampleViews.BALLOT).tag(), null, null))
        .body("replicas.complete", contains(true, false, null))
        .body("replicas.deleted", contains(false, false, false));
  }

  @Test
  void aKeyHasNoPlaceWithoutAMap() {
    node.show(
        new KeyView(ExampleViews.KEY.key(), "0000000000000001", Optional.empty(), 0, List.of()));
    request()
        .get("/v1/cluster/keys?key=..")
        .then()
        .statusCode(200)
        .body("key", equalTo(".."))
        .body("partition", nullValue())
        .body("replicas.size()", equalTo(0));
  }

  @ParameterizedTest
  @ValueSource(strings = {"/v1/cluster/keys/%ff", "/v1/cluster/keys/a//b", "/v1/cluster/keys/"})
  void aKeyIsReadAsUnderKv(String target) throws IOException {
    assertEquals("bad-key", RawHttp.exchange("GET", target).problem());
  }

  @ParameterizedTest
  @ValueSource(strings = {"/v1/cluster/keys", "/v1/cluster/keys/a?consistency=one"})
  void aQueryIsReadAsUnderKv(String target) throws IOException {
    assertEquals("bad-request", RawHttp.exchange("GET", target).problem());
  }
}
