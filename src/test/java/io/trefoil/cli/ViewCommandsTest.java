package io.trefoil.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ViewCommandsTest {

  private static final String CLUSTER =
      """
      {"name":"local","id":"00c0ffee00c0ffee","epoch":1,"stable":true,"council":["a1","b2"],
       "summary":{"message":"node-2 is dead.","reason":"It is silent.","advice":"Start it."},
       "waitingFor":[],"steward":"a1",
       "partitions":{"total":4096,"fullyReplicated":4096,"moving":0},
       "members":[
         {"name":"node-2","id":"b2","state":"dead","http":"127.0.0.1:8081","peer":"127.0.0.1:7410",
          "zone":"","replicas":70,"epoch":1,"clockOffsetMs":-3},
         {"name":"node-1","id":"a1","state":"alive","http":"127.0.0.1:8080","peer":"127.0.0.1:7400",
          "zone":"","replicas":4096,"bytes":1572864,"epoch":1,"clockOffsetMs":null,
          "load":{"cpuCores":0.095,"cpuLimitCores":0.1,"memoryBytes":256,"memoryLimitBytes":512}}]}
      """;

  private static final String EXPLAINED =
      """
      {"key":"a","ringPosition":"00000000000000ff","partition":17,"epoch":1,"replicas":[
         {"id":"b2","name":"node-2","alive":true,"answered":true,
          "accepted":"1@7f.b2","version":"1-2-3","deleted":false},
         {"id":"a1","name":"node-1","alive":false,"answered":false,
          "accepted":null,"version":null,"deleted":false}]}
      """;

  private final TestConsole captured = new TestConsole();
  private FakeStore store;

  @BeforeEach
  void start() throws IOException {
    store = new FakeStore();
    store.values().put("/v1/cluster", CLUSTER.getBytes(StandardCharsets.UTF_8));
    store.values().put("/v1/cluster/keys/a", EXPLAINED.getBytes(StandardCharsets.UTF_8));
  }

  @AfterEach
  void stop() {
    store.close();
  }

  @Test
  void theClusterIsShownAsFactsAndATableOfMembersWithoutEmptyColumns() {
    assertEquals(0, captured.run("cluster", "-e", store.endpoint()));
    assertEquals(
        """
        node-2 is dead.
        Why:   It is silent.
        To do: Start it.

        NAME    STATE  REPLICAS     SIZE   CPU  MEMORY  HTTP
        node-1  alive      4096  1.5 MiB  95 %    50 %  127.0.0.1:8080
        node-2  dead         70                         127.0.0.1:8081

        name        local
        id          00c0ffee00c0ffee
        epoch       1
        stable      yes
        council     node-1 node-2
        steward     node-1
        partitions  total 4096, fullyReplicated 4096
        """,
        captured.out());
  }

  @Test
  void aKeyIsExplainedAsATableOfItsReplicas() {
    assertEquals(0, captured.run("explain", "a", "-e", store.endpoint()));
    assertEquals(
        """
        1 of 2 replicas answered, with one version of the value.

        NAME    ALIVE  STORES
        node-2  yes    1-2-3
        node-1  no     (no answer)

        key           a
        ringPosition  00000000000000ff
        partition     17
        epoch         1
        """,
        captured.out());
  }

  @Test
  void programsGetWhatTheNodeTold() throws IOException {
    ObjectMapper mapper = new ObjectMapper();
    captured.run("cluster", "--json", "-e", store.endpoint());
    assertEquals(mapper.readTree(CLUSTER), mapper.readTree(captured.out()));
    captured.run("explain", "a", "--json", "-e", store.endpoint());
    assertEquals(mapper.readTree(EXPLAINED), mapper.readTree(captured.out()));
  }

  @Test
  void anAnswerThatIsNoJsonIsSaidToBeSo() {
    store.values().put("/v1/cluster", "<html>".getBytes(StandardCharsets.UTF_8));
    assertEquals(2, captured.run("cluster", "-e", store.endpoint()));
    assertTrue(captured.err().contains("not JSON"), captured.err());
  }

  @Test
  void longNamesAndAddressesFitWithoutBeingCut() {
    String host = "shop-trefoil-0.shop-trefoil-peers.production.svc.cluster.local";
    String view =
        CLUSTER
            .replace("127.0.0.1", host)
            .replace("node-", "a-long-name-of-a-node-")
            .replace("silent", "very ".repeat(30) + "x".repeat(150));
    store.values().put("/v1/cluster", view.getBytes(StandardCharsets.UTF_8));
    assertEquals(0, captured.run("-e", store.endpoint(), "status"));
    assertTrue(captured.out().lines().allMatch(line -> line.length() <= 100), captured.out());
    assertTrue(captured.out().contains("node-2  " + host + ":8081"), captured.out());
    assertEquals(150, captured.out().chars().filter(each -> each == 'x').count());
  }
}
