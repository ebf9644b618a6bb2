package io.trefoil.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.trefoil.cli.FakeStore.Reply;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// `prepare-stop` and `await-stable`, which scripts and containers wait with.
class StopCommandsTest {

  private static final String UNSTABLE =
      """
      {"epoch":4,"stable":false,"partitions":{"total":8,"fullyReplicated":5,"moving":3}}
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
  void aMemberThatCanBeSparedMayBeStopped() {
    next(204, "");
    next(204, "");
    long begun = System.nanoTime();
    assertEquals(0, run("prepare-stop", "node 2", "--wait", "7"));
    long used = Duration.ofNanos(System.nanoTime() - begun).toSeconds();
    assertEquals("node 2 can now be stopped for a short time\n", captured.out());
    // The node gets the time that is left.
    String path = "POST /v1/cluster/members/node%202:prepare-stop?timeout=";
    assertTrue(
        LongStream.rangeClosed(Math.max(1, 7 - used), 7)
            .anyMatch(left -> store.requests().getLast().equals(path + left + "s")),
        store.requests().toString());
  }

  @Test
  void aNodeIsNeverAskedToWaitLongerThanItCan() {
    next(204, "");
    next(204, "");
    assertEquals(0, run("prepare-stop", "n", "--wait", "300"));
    assertEquals(
        List.of(
            "POST /v1/cluster/members/n:prepare-stop?dry-run=true",
            "POST /v1/cluster/members/n:prepare-stop?timeout=60s"),
        store.requests());
  }

  @ParameterizedTest
  @CsvSource({"not-safe-to-stop,none", "steward-silent,unknown"})
  void anAnswerThatMayChangeIsAskedForAgain(String problem, String outcome) throws IOException {
    store.next(Reply.problem(503, "not-safe-to-stop", "none", "Another member is away."));
    store.next(Reply.problem(503, problem, outcome, "It is needed."));
    next(204, "");
    assertEquals(0, run("prepare-stop", "n", "--wait", "300", "--json"));
    assertEquals(3, store.requests().size());
    assertEquals(
        "trefoil: waiting: Another member is away.\ntrefoil: waiting: It is needed.\n",
        captured.err());
    assertEquals("done", new ObjectMapper().readTree(captured.out()).path("outcome").asText());
  }

  @Test
  void aMemberStillNeededAfterTheWaitIsReportedWithTheNodesExplanation() {
    next(204, "");
    store.next(Reply.problem(503, "not-safe-to-stop", "none", "It is needed."));
    store.next(Reply.problem(503, "not-safe-to-stop", "none", "It is needed."));
    assertEquals(3, run("prepare-stop", "n", "--wait", "1"));
    assertTrue(captured.err().contains("It is needed."), captured.err());
  }

  @Test
  void aMemberThatIsNoneIsAskedForOnce() {
    store.next(Reply.problem(404, "no-such-member", "refused", "No such member."));
    store.next(Reply.problem(404, "no-such-member", "refused", "No such member."));
    assertEquals(1, run("prepare-stop", "n", "--wait", "60"));
    assertEquals(2, store.requests().size(), "a dry run and the request");
  }

  @Test
  void aNodeThatIsNotThereIsNotWaitedFor() {
    String nobody = FakeStore.unusedEndpoint();
    assertEquals(3, captured.run("prepare-stop", "n", "--wait", "3600", "-e", nobody));
    assertTrue(captured.err().contains("cannot be reached"), captured.err());
  }

  @Test
  void withoutANameNobodyIsStopped() {
    assertEquals(2, run("prepare-stop"));
    assertTrue(captured.err().contains("TREFOIL_NODE_NAME"), captured.err());
    assertEquals(List.of(), store.requests());
  }

  @ParameterizedTest
  @ValueSource(strings = {"prepare-stop n --wait 0", "await-stable --wait -1"})
  void aWaitThatCannotBeIsRefused(String line) {
    assertEquals(2, run(line.split(" ")));
    assertTrue(captured.err().contains("--wait"), captured.err());
  }

  @Test
  void aClusterIsWaitedForUntilItIsStable() {
    next(200, UNSTABLE);
    next(200, UNSTABLE.replace("false", "true").replace("4", "5"));
    assertEquals(0, run("await-stable", "--wait", "300"));
    assertEquals("stable, with cluster map 5\n", captured.out());
  }

  @Test
  void whatIsWaitedForIsSaidOnceUntilItChanges() {
    for (String message : List.of("n1 is dead.", "n1 is dead.", "n2 is dead.")) {
      next(200, "{\"stable\":false,\"summary\":{\"message\":\"" + message + "\"}}");
    }
    next(200, UNSTABLE.replace("false", "true"));
    assertEquals(0, run("await-stable", "--wait", "300"));
    assertEquals("trefoil: waiting: n1 is dead.\ntrefoil: waiting: n2 is dead.\n", captured.err());
  }

  @Test
  void aClusterThatStaysUnstableIsNamedWithItsPartitions() {
    next(200, UNSTABLE);
    assertEquals(3, run("await-stable", "--wait", "0"));
    assertTrue(
        captured
            .err()
            .contains("not stable after 0 s; partitions total 8, fullyReplicated 5, moving 3"),
        captured.err());
  }

  @Test
  void aNodeOnItsWayBackIsWaitedFor() {
    store.next(Reply.problem(503, "not-ready", "none", "It starts."));
    next(200, UNSTABLE.replace("false", "true"));
    assertEquals(0, run("await-stable", "--wait", "300"));
  }

  private int run(String... arguments) {
    String[] line = new String[arguments.length + 2];
    System.arraycopy(arguments, 0, line, 0, arguments.length);
    line[arguments.length] = "-e";
    line[arguments.length + 1] = store.endpoint();
    return captured.run(line);
  }

  private void next(int status, String body) {
    store.next(new Reply(status, "application/json", body));
  }
}
