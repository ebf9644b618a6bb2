package io.trefoil.api.description;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.restassured.http.Method;
import io.restassured.response.Response;
import io.restassured.specification.RequestSpecification;
import io.trefoil.api.ApiTest;
import io.trefoil.api.FakeNode;
import io.trefoil.core.model.ChangeResult;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Outcome.NotDone;
import io.trefoil.core.operation.Outcome.Reason;
import io.trefoil.runtime.CommandResult;
import io.trefoil.runtime.view.KeysView;
import io.trefoil.runtime.view.PreviewView;
import io.vertx.core.eventbus.ReplyFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Every status that the OpenAPI description promises can be had. [DescribedAnswers] checks the
/// reverse.
@QuarkusTest
@TestProfile(FakeNode.class)
class DescribedStatusesTest extends ApiTest {

  /// What takes a test of its own: uploads that do not arrive, or are too many (`ValueBodyTest`), a
  /// stream without an end (`EventsTest`), failed transactions (`TransactionTest`), and many
  /// requests at once (`ManyAtOnceTest`).
  private static final Set<String> ELSEWHERE =
      Set.of(
          "POST /v1/kv/{key} 408",
          "PUT /v1/kv/{key} 408",
          "POST /v1/kv:batch 408",
          "POST /v1/kv:transaction 408",
          "POST /v1/kv:transaction 409",
          "POST /v1/kv:transaction 412",
          "POST /v1/kv:batch 429",
          "POST /v1/kv:unordered 408",
          "POST /v1/kv:unordered 429",
          "POST /v1/kv:announce 429",
          "POST /v1/kv:ingest 429",
          "GET /v1/cluster/events 200",
          "GET /v1/cluster/events 429",
          "GET /v1/cluster/keys/{key} 429",
          "POST /v1/cluster:preview 429");

  private static final PreviewView PREVIEW = preview(Optional.empty());

  private static PreviewView preview(Optional<String> refusal) {
    return new PreviewView(
        7,
        9,
        10,
        48,
        Optional.empty(),
        new PreviewView.PeakToMean(1, 1.2),
        List.of(),
        refusal,
        Optional.empty(),
        List.of());
  }

  @Test
  void everyStatusIsAnswered() {
    List<String> wrong = new ArrayList<>();
    int count = 0;
    for (DescribedAnswers.Described operation : DescribedAnswers.all()) {
      for (String status : operation.responses().keySet()) {
        String name = operation.method() + " " + operation.path() + " " + status;
        // These need a node with tokens: TokensTest.
        boolean isOfTokens =
            status.equals("401")
                || status.equals("403") && Set.of("GET", "HEAD").contains(operation.method());
        if (operation.path().startsWith("/v1/") && !isOfTokens && !ELSEWHERE.contains(name)) {
          count++;
          Response answer = answer(operation, Integer.parseInt(status));
          if (answer.statusCode() != Integer.parseInt(status)) {
            wrong.add(name + ": " + answer.statusCode() + " " + answer.asString());
          }
        }
      }
    }
    assertEquals(List.of(), wrong);
    assertTrue(count > 80, "statuses: " + count);
  }

  private Response answer(DescribedAnswers.Described operation, int status) {
    node.reset();
    node.show(ExampleViews.CLUSTER);
    node.show(ExampleViews.KEY);
    node.show(ExampleViews.RING);
    node.show(PREVIEW);
    node.show(new KeysView(16, Optional.empty(), List.of(), Optional.empty()));
    boolean isPost = operation.method().equals("POST");

    put("text", "no number");
    String tag = put("k", "1");
    RequestSpecification request = request().redirects().follow(false);
    String path =
        operation
            .path()
            .replace("{key}", status == 404 || status == 201 ? "absent" : "k")
            .replace("{name}:recommission", (status == 200 ? "node-e" : "{name}") + ":recommission")
            .replace("{name}", status == 404 ? "unknown" : "node-b")
            .replace("{id}", "0".repeat(32));
    String query =
        switch (operation.path()) {
          case "/v1/watch" -> "?key=k&wait=1s";
          case "/v1/kv:add" -> status == 409 ? "?key=text&add=1" : "?key=k&add=1";
          case "/v1/kv:expire" -> status == 404 ? "?key=absent&expire=1h" : "?key=k&expire=1h";
          case "/v1/kv:announce" -> "?action=delete&prefix=k";
          case "/v1/kv:ingest" -> "?restore=1";
          case "/v1/kv/{key}" -> isPost ? queryOfPost(status) : "";
          default -> "";
        };
    switch (operation.path()) {
      case "/v1/kv:batch", "/v1/kv:unordered", "/v1/kv:transaction" ->
          request.body(
              "{\"operations\":[{\"method\":\"%s\",\"key\":\"k\"}]}"
                  .formatted(status == 520 ? "DELETE" : "GET"));
      case "/v1/cluster:preview" -> request.body("{\"leave\":\"node-b\"}");
      case "/v1/cluster/replication" -> request.body("{\"replication\":5}");
      case "/v1/cluster/open" -> request.body("{}");
      case "/v1/cluster/council:force" ->
          request.body(status == 404 ? "{\"giveUp\":[\"unknown\"]}" : "{\"giveUp\":[\"node-b\"]}");
      default -> {
        // No body is needed.
      }
    }
    switch (status) {
      case 201 -> {
        if (!isPost) {
          request.header("If-None-Match", "*");
        }
      }
      case 304 ->
          request.header(
              "If-None-Match",
              path.startsWith("/v1/cluster/") ? request().get(path).header("ETag") : tag);
      case 400 -> query = "?unknown=1";
      case 403 -> request.header("Origin", "http://elsewhere.example");
      case 404 -> node.show((PreviewView) null);
      case 406 -> request.header("Accept", "image/png");
      case 409 -> {
        node.next(new CommandResult(CommandResult.Kind.REFUSED, "it is needed"));
        node.show(preview(Optional.of("it is needed")));
      }
      case 410 -> node.next(new Outcome.NoSnapshot());
      case 412 -> request.header("If-Match", "\"7.1.a.999\"");
      case 413 -> request.body(new byte[9 << 20]);
      case 415 -> request.header("Content-Encoding", "gzip");
      case 422 -> node.next(new Outcome.Invalid(ChangeResult.Cause.IDEMPOTENCY_KEY_REUSED));
      case 429 -> node.next(new NotDone(new Reason.Overloaded()));
      case 503 -> {
        node.next(new NotDone(Reason.NotReady.NO_MAP));
        node.show(KeysView.failed(16, Reason.NotReady.NO_MAP));
        node.fail(ReplyFailure.NO_HANDLERS);
      }
      case 507 -> node.next(new NotDone(new Reason.DiskFull(List.of(new NodeId(1)))));
      case 520 -> {
        node.next(new Outcome.Unknown(new Reason.TimedOut()));
        node.fail(ReplyFailure.TIMEOUT);
      }
      default -> {
        // The request as it is.
      }
    }
    return request.request(Method.valueOf(operation.method()), path + query);
  }

  private static String queryOfPost(int status) {
    return switch (status) {
      case 200, 412 -> "?add=1";
      case 204, 404 -> "?expire=1h";
      default -> "";
    };
  }
}
