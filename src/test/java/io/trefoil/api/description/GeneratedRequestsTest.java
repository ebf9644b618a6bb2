package io.trefoil.api.description;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.restassured.RestAssured;
import io.restassured.path.json.JsonPath;
import io.restassured.response.Response;
import io.restassured.specification.RequestSpecification;
import io.trefoil.api.ApiTest;
import io.trefoil.api.FakeNode;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Requests that are made from the OpenAPI description: its examples, changed at random. Each gets
/// an answer as described ([DescribedAnswers] checks that), and none is an internal error.
///
/// `-Dtrefoil.seed=N` and `-Dtrefoil.requests=N` make others, and more.
@QuarkusTest
@TestProfile(FakeNode.class)
@Tag("slow")
class GeneratedRequestsTest extends ApiTest {

  private static final int REQUESTS = Integer.getInteger("trefoil.requests", 300);

  /// Its answer does not end, and it has no parameters.
  private static final String STREAM = "/v1/cluster/events";

  /// Only with this parameter does the answer to a watch end.
  private static final String WAIT = "wait";

  private static final List<String> ODD =
      List.of(
          "", " ", "0", "-1", "99999999999999999999", "1s", "*", "\"", "é", "a/../b", "%", "\t");

  private final Random random = new Random(Long.getLong("trefoil.seed", 1));
  private JsonPath description;

  /// A method of a path.
  private record Operation(String method, String path, Map<String, Object> shape) {}

  @Test
  void noneIsAnInternalError() {
    description = RestAssured.get("/q/openapi?format=json").jsonPath();
    List<Operation> operations = operations();
    node.show(ExampleViews.CLUSTER);
    node.show(ExampleViews.KEY);
    node.show(ExampleViews.RING);
    int done = 0;
    for (int i = 0; i < REQUESTS; i++) {
      Operation operation = operations.get(i % operations.size());
      String target = operation.path();
      String query = "";
      RequestSpecification request = request().redirects().follow(false);
      for (Map<String, Object> parameter : parameters(operation)) {
        String name = parameter.get("name").toString();
        boolean isWait = name.equals(WAIT);
        String value =
            isWait
                ? "1ms"
                : changed(
                    String.valueOf(parameter.getOrDefault("example", parameter.get("x-sample"))));
        switch (parameter.get("in").toString()) {
          case "path" -> target = target.replace("{" + name + "}", encoded(value));
          case "query" ->
              query += isWait || random.nextBoolean() ? "&" + name + "=" + encoded(value) : "";
          default -> {
            if (random.nextInt(3) == 0 && isHeader(value)) {
              request.header(name, value);
            }
          }
        }
      }
      if (operation.shape().containsKey("requestBody")) {
        request.body(body(operation).getBytes(StandardCharsets.UTF_8));
      }
      String full = target + (query.isEmpty() ? "" : "?" + query.substring(1));
      Response answer = request.request(operation.method(), full);
      String title = operation.method() + " " + full + ": " + answer.asString();
      assertTrue(answer.statusCode() != 500, title);
      done += answer.statusCode() < 300 ? 1 : 0;
    }
    int successes = done;
    assertTrue(successes > REQUESTS / 20, () -> "only " + successes + " had an effect");
    assertEquals(200, RestAssured.get("/q/health/live").statusCode());
  }

  private List<Operation> operations() {
    List<Operation> operations = new ArrayList<>();
    Map<String, Map<String, Object>> paths = description.getMap("paths");
    paths.forEach(
        (path, shapes) -> {
          if (path.startsWith("/v1/") && !path.equals(STREAM)) {
            shapes.forEach(
                (method, shape) -> {
                  if (!method.equals("parameters")) {
                    operations.add(
                        new Operation(method.toUpperCase(Locale.ROOT), path, asMap(shape)));
                  }
                });
          }
        });
    return operations;
  }

  private List<Map<String, Object>> parameters(Operation operation) {
    Map<String, Map<String, Object>> paths = description.getMap("paths");
    List<Map<String, Object>> all = new ArrayList<>();
    for (Object holder : List.of(paths.get(operation.path()), operation.shape())) {
      if (asMap(holder).get("parameters") instanceof List<?> list) {
        list.forEach(each -> all.add(resolved(each)));
      }
    }
    return all;
  }

  private String body(Operation operation) {
    Object content = resolved(operation.shape().get("requestBody")).get("content");
    Object form = asMap(content).values().iterator().next();
    Object example = asMap(form).get("example");
    return changed(example instanceof Map<?, ?> json ? json(json) : String.valueOf(example));
  }

  private static String json(Map<?, ?> example) {
    return new io.vertx.core.json.JsonObject(asMap(example)).encode();
  }

  /// References are replaced by what they name.
  private Map<String, Object> resolved(Object part) {
    Object reference = asMap(part).get("$ref");
    return reference == null
        ? asMap(part)
        : description.getMap(reference.toString().substring(2).replace('/', '.'));
  }

  @SuppressWarnings("unchecked")
  private static Map<String, Object> asMap(Object json) {
    return (Map<String, Object>) json;
  }

  /// Mostly the example itself, else with some characters changed, or something odd.
  private String changed(String example) {
    if (random.nextInt(3) > 0) {
      return example;
    }
    if (random.nextBoolean() || example.isEmpty()) {
      return ODD.get(random.nextInt(ODD.size()));
    }
    StringBuilder text = new StringBuilder(example);
    for (int edits = 1 + random.nextInt(3); edits > 0 && !text.isEmpty(); edits--) {
      int at = random.nextInt(text.length());
      switch (random.nextInt(3)) {
        case 0 -> text.deleteCharAt(at);
        case 1 -> text.setCharAt(at, (char) (' ' + random.nextInt(95)));
        default -> text.insert(at, text.substring(at));
      }
    }
    return text.toString();
  }

  private static boolean isHeader(String value) {
    return value.chars().allMatch(c -> c >= ' ' && c < 0x7f);
  }

  private static String encoded(String value) {
    return URLEncoder.encode(value, StandardCharsets.UTF_8).replace("+", "%20");
  }
}
