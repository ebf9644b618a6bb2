package io.trefoil.api;

import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.nullValue;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.restassured.response.ValidatableResponse;
import io.trefoil.api.description.ExampleViews;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Outcome.NotDone;
import io.trefoil.core.operation.Outcome.Reason;
import io.trefoil.core.operation.Outcome.Reason.Contended;
import io.trefoil.core.operation.Outcome.Reason.DiskFull;
import io.trefoil.core.operation.Outcome.Reason.Forgotten;
import io.trefoil.core.operation.Outcome.Reason.NoQuorum;
import io.trefoil.core.operation.Outcome.Reason.NotReady;
import io.trefoil.core.operation.Outcome.Reason.Overloaded;
import io.trefoil.core.operation.Outcome.Unknown;
import io.trefoil.runtime.FakeFacade;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Every end of an operation that is not plain success, as its client sees it:
/// docs/reference/http.md, "Errors".
@QuarkusTest
@TestProfile(FakeNode.class)
class OutcomesTest extends ApiTest {

  private static final NodeId UNKNOWN_NODE = new NodeId(0xc);
  private static final Reason NO_QUORUM = new NoQuorum(List.of(FakeFacade.PEER, UNKNOWN_NODE));

  @ParameterizedTest
  @ValueSource(strings = {"GET", "PUT", "POST", "DELETE"})
  void withoutAQuorumNothingIsDoneAndTheMissingAreNamed(String method) {
    node.show(ExampleViews.CLUSTER);
    assertProblem(ending(method, new NotDone(NO_QUORUM)), 503, "quorum-unavailable", "none")
        .header("Retry-After", "1")
        .body("missing", contains("node-b", UNKNOWN_NODE.toString()));
  }

  @Test
  void theMissingAreNamedByIdWhereNobodyKnowsTheirNames() {
    Reason unknownNodes = new NoQuorum(List.of(UNKNOWN_NODE));
    assertProblem(ending("PUT", new NotDone(unknownNodes)), 503, "quorum-unavailable", "none")
        .body("missing", contains(UNKNOWN_NODE.toString()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"PUT", "POST", "DELETE"})
  void aWriteThatMayHaveBeenDoneIsUnknown(String method) {
    for (Reason reason : List.of(new Contended(), new Forgotten(), NotReady.NO_MAP)) {
      assertProblem(ending(method, new Unknown(reason)), 520, "outcome-unknown", "unknown")
          .header("Retry-After", nullValue())
          .body("detail", containsString("may or may not"))
          .body("missing", nullValue());
    }
    assertProblem(ending(method, new Unknown(NO_QUORUM)), 520, "outcome-unknown", "unknown")
        .body("missing.size()", equalTo(2));
  }

  @Test
  void aReadWithoutAnAnswerChangedNothing() {
    assertProblem(ending("GET", new Unknown(new Forgotten())), 503, "quorum-unavailable", "none")
        .header("Retry-After", "1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"GET", "PUT", "POST", "DELETE"})
  void anOverloadedNodeSaysWhenToTryAgain(String method) {
    assertProblem(ending(method, new NotDone(new Overloaded())), 429, "overloaded", "none")
        .header("Retry-After", "1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"PUT", "POST"})
  void aWriteWithoutSpaceForItIsNotDone(String method) {
    assertProblem(
            ending(method, new NotDone(new DiskFull(List.of(UNKNOWN_NODE, FakeFacade.PEER)))),
            507,
            "disk-full",
            "none")
        .body("detail", containsString("Too few of the key's live replicas have space"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"GET", "PUT", "POST", "DELETE"})
  void aNodeWithoutAMapIsNotReady(String method) {
    assertProblem(ending(method, new NotDone(NotReady.NO_MAP)), 503, "not-ready", "none")
        .header("Retry-After", "1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"GET", "PUT", "POST", "DELETE"})
  void aContendedOperationIsNotDone(String method) {
    assertProblem(ending(method, new NotDone(new Contended())), 503, "contended", "none")
        .header("Retry-After", "1");
    assertProblem(ending(method, new NotDone(new Forgotten())), 503, "contended", "none");
  }

  @ParameterizedTest
  @ValueSource(strings = {"GET", "PUT", "POST", "DELETE"})
  void aTimeoutIsCalledATimeout(String method) {
    assertProblem(ending(method, new NotDone(new Reason.TimedOut())), 503, "timeout", "none")
        .header("Retry-After", "1");
  }

  @Test
  void headTellsTheStatusAlone() {
    node.next(new NotDone(NO_QUORUM));
    request().head("/v1/kv/k").then().statusCode(503).header("Retry-After", "1");
  }

  @Test
  void aFailureOfTheProgramIsUnknownForAWriteAndNothingForARead() {
    Outcome impossible = new Outcome.Inspected(List.of());
    assertProblem(ending("PUT", impossible), 520, "internal-error", "unknown");
    assertProblem(ending("DELETE", impossible), 520, "internal-error", "unknown");
    assertProblem(ending("GET", impossible), 500, "internal-error", "none")
        .body("detail", containsString("log"));
  }

  @Test
  void aFailedReadOrWriteLeavesTheNextAlone() {
    ending("PUT", new Unknown(NO_QUORUM)).statusCode(520);
    put("k", "v");
    assertEquals("v", request().get("/v1/kv/k").asString());
  }

  private ValidatableResponse ending(String method, Outcome outcome) {
    node.next(outcome);
    return request().request(method, "/v1/kv/k").then();
  }
}
