package io.trefoil.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.trefoil.cli.FakeStore.Reply;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class OperatorCommandsTest {

  private static final String RING =
      """
      {"epoch":3,"partitions":2,"replication":3,"members":[
         {"name":"node-2","id":"b2","zone":"","weight":1,"status":"leaving",
          "replicas":1,"share":0.3333},
         {"name":"node-1","id":"a1","zone":"","weight":1,"status":"active",
          "replicas":2,"share":0.6667}],
       "replicas":[[0,1],[1]],"moving":{"1":[0]}}
      """;

  private static final String PREVIEW =
      """
      {"epoch":3,"partitions":9,"newReplicas":10,"total":48,"bytes":4096,
       "peakToMean":{"before":1.0,"after":1.25},
       "members":[{"name":"node-1","before":16,"after":11},
                  {"name":"node-4","before":0,"after":5}]}
      """;

  private final TestConsole captured = new TestConsole();
  private FakeStore store;

  @BeforeEach
  void start() throws IOException {
    store = new FakeStore();
  }

  @AfterEach
  void stop() {
    store.close();
  }

  @Test
  void theRingIsShownAsSharesInOrderOfName() {
    keep("/v1/cluster/ring", RING);
    assertEquals(0, captured.run("ring", "-e", store.endpoint()));
    assertEquals(
        """
        epoch        3
        partitions   2
        replication  3
        moving       1

        NAME    ID  WEIGHT  STATUS   REPLICAS   SHARE
        node-1  a1       1  active          2  0.6667
        node-2  b2       1  leaving         1  0.3333
        """,
        captured.out());
  }

  @Test
  void aSuggestedCommandGoesToTheSameCluster() {
    keep(
        "/v1/cluster",
"""
{"members":[],"stable":false,"summary":{"reason":"Run '/opt/trefoil council force'."}}""");
    String command = "'trefoil council force -e " + store.endpoint() + "'";

    assertEquals(0, captured.run("cluster", "-e", store.endpoint()));
    assertTrue(captured.out().contains(command), captured.out());
    assertEquals(3, captured.run("await-stable", "--wait=0", "-e", store.endpoint()));
    assertTrue(captured.err().contains(command), captured.err());
  }

  @Test
  void aPreviewSendsTheChangeAndShowsWhatItMoves() {
    next(200, PREVIEW);
    assertEquals(0, captured.run("preview", "--join", "node-4", "-e", store.endpoint()));
    assertEquals(
        """
        epoch        3
        partitions   9
        newReplicas  10
        total        48
        bytes        4096
        peakToMean   before 1.0, after 1.25

        NAME    BEFORE  AFTER
        node-1      16     11
        node-4       0      5
        """,
        captured.out());
    assertEquals(List.of("POST /v1/cluster:preview"), store.requests());
  }

  @Test
  void aPreviewIsOfOneChange() {
    assertEquals(2, captured.run("preview", "-e", store.endpoint()));
    assertEquals(2, captured.run("preview", "--join", "a", "--leave", "b", "-e", store.endpoint()));
    assertEquals(List.of(), store.requests());
  }

  @Test
  void aDecommissionTellsWhatIsLeft() {
    next(202, member("leaving", 7));
    assertEquals(0, captured.run("decommission", "node 4", "-e", store.endpoint()));
    assertEquals("node 4 is leaving: it still holds 7 partitions\n", captured.out());
    assertEquals(List.of("POST /v1/cluster/members/node%204:decommission"), store.requests());
  }

  @Test
  void aWatchedDecommissionEndsWhenTheMemberHoldsNothing() {
    next(202, member("leaving", 7));
    next(200, "{\"epoch\":7,\"members\":[" + member("leaving", 3) + "]}");
    next(200, "{\"epoch\":8,\"members\":[]}");
    assertEquals(0, captured.run("decommission", "n", "--watch", "-e", store.endpoint()));
    assertEquals("n holds no more data: it can be stopped permanently\n", captured.out());
    assertTrue(captured.err().contains("it still holds 7 partitions"), captured.err());
  }

  /// As a node answers that has just started, or that was cut off.
  @Test
  void aWatchedDecommissionBelievesNoOldMap() {
    next(202, member("leaving", 7));
    next(200, "{\"epoch\":0,\"members\":[]}");
    next(200, "{\"epoch\":7,\"members\":[" + member("leaving", 3) + "]}");
    next(200, "{\"epoch\":6,\"members\":[]}");
    next(200, "{\"epoch\":7,\"members\":[" + member("leaving", 0) + "]}");
    assertEquals(0, captured.run("decommission", "n", "--watch", "-e", store.endpoint()));
    assertEquals(5, store.requests().size());
  }

  @Test
  void aWatchedDecommissionThatIsTakenBackIsRefused() {
    next(202, member("leaving", 7));
    next(200, "{\"epoch\":7,\"members\":[" + member("active", 3) + "]}");
    assertEquals(1, captured.run("decommission", "n", "--watch", "-e", store.endpoint()));
    assertTrue(captured.err().contains("recommissioned in the meantime"), captured.err());
  }

  @Test
  void aLostMemberIsGivenUp() {
    next(204, "");
    assertEquals(0, captured.run("decommission", "n", "--lost", "-e", store.endpoint()));
    assertEquals("n is given up: nothing waits for it any more\n", captured.out());
    assertEquals(List.of("POST /v1/cluster/members/n:give-up"), store.requests());
  }

  @Test
  void anImpossibleNumberOfReplicasIsRefused() {
    assertEquals(2, captured.run("replication", "4", "-e", store.endpoint()));
    assertTrue(captured.err().contains("is 4; a key has 3 replicas"), captured.err());
    assertEquals(2, captured.run("local", "--replication", "2"));
    assertTrue(captured.err().contains("--replication is 2; a key has"), captured.err());
    assertEquals(2, captured.run("local", "--replication", "5", "--nodes", "4"));
    assertTrue(captured.err().contains("5 replicas need as many nodes"), captured.err());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{\"finished\":null}|lastBackup none",
        "{\"finished\":\"T\",\"secondsAgo\":130}|lastBackup 2 min ago, at T",
        "{\"finished\":\"T\",\"secondsAgo\":300000}|lastBackup 3 days ago, at T",
        "null|epoch 1"
      })
  void theLastBackupIsShownIfTheNodeKnowsIt(String json, String lastLine) {
    keep("/v1/cluster", "{\"members\":[],\"epoch\":1,\"lastBackup\":" + json + "}");
    assertEquals(0, captured.run("cluster", "-e", store.endpoint()));
    assertTrue(captured.out().replaceAll(" +", " ").endsWith(lastLine + "\n"), captured.out());
  }

  @Test
  void eventsAreListedInTheOrderInWhichTheyHappened() {
    keep(
        "/v1/cluster/timeline",
        """
        {"missing":["c"],"events":[
          {"time":"2027-01-04T09:17:02.140Z","node":"a","message":"Keys are deleted.","prefix":"x/","by":"ann"},
          {"time":"2027-01-04T09:17:02Z","node":"b","message":"b has started.","by":null}]}
        """);
    assertEquals(0, captured.run("cluster", "--events", "-e", store.endpoint()));
    assertEquals(
        """
        2027-01-04T09:17:02Z  b  b has started.
        2027-01-04T09:17:02Z  a  Keys are deleted. (prefix x/, by ann)
        """,
        captured.out());
    assertTrue(captured.err().contains("events of c are not known"), captured.err());
  }

  @Test
  void aRecommissionIsSaid() {
    next(202, member("active", 7));
    assertEquals(0, captured.run("recommission", "n", "-e", store.endpoint()));
    assertEquals("n stays in the cluster\n", captured.out());
  }

  @ParameterizedTest
  @CsvSource({
    "404,no-such-member,refused,1",
    "409,member-needed,refused,1",
    "520,steward-silent,unknown,4"
  })
  void aProblemIsAMessageAndItsExitCode(int status, String name, String outcome, int exit)
      throws IOException {
    store.next(Reply.problem(status, name, outcome, "It cannot be."));
    assertEquals(exit, captured.run("decommission", "n", "--json", "-e", store.endpoint()));
    assertTrue(captured.err().contains("It cannot be."), captured.err());
    assertEquals(name, new ObjectMapper().readTree(captured.out()).path("problem").asText());
  }

  @Test
  void aCouncilIsForcedOnlyWithYes() {
    String[] force = {"council", "force", "--give-up", "node-2,node-3", "-e", store.endpoint()};
    assertEquals(2, captured.run(force));
    assertTrue(captured.err().contains("to give up: node-2, node-3"), captured.err());
    assertTrue(captured.err().contains("are lost"), captured.err());
    assertEquals(List.of(), store.requests());

    next(200, "{\"epoch\":1003,\"council\":[\"a1\"],\"forcedEpoch\":1003}");
    assertEquals(
        0,
        captured.run(
            "council", "force", "--give-up=node-2,node-3", "--yes", "-e", store.endpoint()));
    assertEquals(
        """
        the cluster continues without node-2, node-3
        epoch        1003
        council      a1
        forcedEpoch  1003
        """,
        captured.out());
    assertEquals(List.of("POST /v1/cluster/council:force"), store.requests());
  }

  @Test
  void aCouncilNeedsACommand() {
    assertEquals(2, captured.run("council"));
  }

  @Test
  void aWatchedClusterGoesOnWithItsEventsAfterANodeWasAway() {
    next(200, "{\"name\":\"local\",\"epoch\":1,\"members\":[]}");
    next(
        200,
        """
        :alive

        event:member
        data:{"at":"2026-11-23T02:00:00Z","node":"node-1","name":"node-3","state":"dead"}

        """);
    next(500, "{}");
    next(
        200,
        """
        event:epoch
        data:{"at":"2026-11-23T02:00:01Z","node":"node-1","epoch":2}

        """);
    next(403, "{}");
    assertEquals(2, captured.run("cluster", "--watch", "-e", store.endpoint()));
    assertTrue(
        captured
            .out()
            .endsWith(
                """
                2026-11-23T02:00:00Z  node-1  member  name node-3, state dead
                2026-11-23T02:00:01Z  node-1  epoch  epoch 2
                """),
        captured.out());
  }

  private void keep(String path, String json) {
    store.values().put(path, json.getBytes(StandardCharsets.UTF_8));
  }

  private void next(int status, String body) {
    store.next(new Reply(status, "application/json", body));
  }

  private static String member(String status, int replicas) {
    return "{\"name\":\"n\",\"id\":\"d4\",\"status\":\"%s\",\"replicas\":%d}"
        .formatted(status, replicas);
  }
}
