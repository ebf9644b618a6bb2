package io.trefoil.api.cluster;

import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.nullValue;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.trefoil.api.ApiTest;
import io.trefoil.api.FakeNode;
import io.trefoil.runtime.view.PreviewView;
import io.trefoil.runtime.view.PreviewView.Change;
import io.trefoil.runtime.view.PreviewView.Share;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@QuarkusTest
@TestProfile(FakeNode.class)
class PreviewResourceTest extends ApiTest {

  @Test
  void aJoinIsLookedAt() {
    node.show(view(Optional.of(4_096L)));
    request()
        .body("{\"join\": {\"name\": \"node-d\", \"weight\": 2, \"zone\": \"east\"}}")
        .post("/v1/cluster:preview")
        .then()
        .statusCode(200)
        .header("Trefoil-Coordinator", "node-a")
        .body("epoch", equalTo(7))
        .body("partitions", equalTo(9))
        .body("newReplicas", equalTo(10))
        .body("total", equalTo(48))
        .body("bytes", equalTo(4096))
        .body("keys", equalTo(512))
        .body("moves.partition", contains(3))
        .body("moves[0].from", contains("node-a"))
        .body("moves[0].to", contains("node-d"))
        .body("peakToMean.before", equalTo(1.0f))
        .body("peakToMean.after", equalTo(1.2346f))
        .body("members.name", contains("node-a", "node-d"))
        .body("members.after", contains(11, 5));
    assertEquals(List.of(new Change.Join("node-d", "east", 2).toString()), node.commands());
  }

  @Test
  void whatNobodyTellsIsNull() {
    node.show(view(Optional.empty()));
    request()
        .body("{\"leave\": \"node-b\"}")
        .post("/v1/cluster:preview")
        .then()
        .statusCode(200)
        .body("bytes", nullValue());
    assertEquals(List.of(new Change.Leave("node-b").toString()), node.commands());
  }

  @Test
  void anUnknownMemberIsNotFound() {
    var answer = request().body("{\"leave\": \"x\"}").post("/v1/cluster:preview").then();
    assertProblem(answer, 404, "no-such-member", "refused").body("detail", containsString("'x'"));
  }

  @Test
  void aNameThatIsTakenCannotJoin() {
    var answer = request().body("{\"join\": {\"name\": \"a\"}}").post("/v1/cluster:preview").then();
    assertProblem(answer, 400, "bad-request", "none");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{} | 'join'",
        "{\"join\": {\"name\": \"a\"}, \"leave\": \"b\"} | 'join'",
        "{\"join\": {\"name\": \"a\", \"weight\": 0}} | 1 to 100",
        "{\"join\": {\"name\": \"a\", \"weight\": 1.5}} | whole number",
        "{\"join\": {\"weight\": 1}} | 'name'",
        "{\"join\": {\"name\": \"a\", \"size\": 1}} | 'size'",
        "{\"join\": \"a\"} | an object",
        "{\"leave\": 7} | a text",
        "nonsense | JSON"
      })
  void whatIsWrongIsNamed(String body, String named) {
    var answer = request().body(body).post("/v1/cluster:preview").then();
    assertProblem(answer, 400, "bad-request", "none").body("detail", containsString(named));
  }

  @Test
  void aPreviewIsPosted() {
    request().get("/v1/cluster:preview").then().statusCode(405).header("Allow", "POST, OPTIONS");
  }

  @Test
  void aMemberThatIsNeededCannotLeaveInThePreviewEither() {
    node.show(view(Optional.empty(), Optional.of("without 'node-b' 2 members would be left")));
    var answer = request().body("{\"leave\": \"node-b\"}").post("/v1/cluster:preview").then();
    assertProblem(answer, 409, "member-needed", "refused")
        .body("detail", equalTo("Without 'node-b' 2 members would be left."));
  }

  private static PreviewView view(Optional<Long> bytes) {
    return view(bytes, Optional.empty());
  }

  private static PreviewView view(Optional<Long> bytes, Optional<String> refusal) {
    return new PreviewView(
        7,
        9,
        10,
        48,
        bytes,
        new PreviewView.PeakToMean(1, 1.23456),
        List.of(new Share("node-a", 16, 11), new Share("node-d", 0, 5)),
        refusal,
        bytes.map(all -> all / 8),
        List.of(new PreviewView.Move(3, List.of("node-a"), List.of("node-d"))));
  }
}
