package io.trefoil.api.description;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.restassured.path.json.JsonPath;
import io.trefoil.api.ApiTest;
import io.trefoil.api.FakeNode;
import io.trefoil.api.access.CallerResource;
import io.trefoil.runtime.view.Activity;
import io.trefoil.runtime.view.ClusterSummary;
import io.trefoil.runtime.view.ClusterView;
import io.trefoil.runtime.view.ClusterView.PartitionCounts;
import io.trefoil.runtime.view.KeyView;
import io.trefoil.runtime.view.MemberLoad;
import io.trefoil.runtime.view.Outage;
import io.trefoil.runtime.view.PreviewView;
import io.trefoil.runtime.view.RingView;
import io.trefoil.runtime.view.RoutesView;
import io.trefoil.runtime.view.StatsView;
import io.trefoil.runtime.view.TimelineView;
import io.trefoil.runtime.view.TrafficView;
import io.trefoil.service.problem.ProblemKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What the interface says of itself, held to what it does.
@QuarkusTest
@TestProfile(FakeNode.class)
class OpenApiTest extends ApiTest {

  @Test
  void everyMethodOfAKeyAndTheClusterIsDescribed() {
    Map<String, Map<String, Object>> paths = description().getMap("paths");
    assertEquals(
        Set.of("parameters", "get", "head", "post", "put", "delete"),
        paths.get("/v1/kv/{key}").keySet());
    assertEquals(Set.of("get"), paths.get("/v1/kv").keySet());
    assertEquals(Set.of("post"), paths.get("/v1/kv:batch").keySet());
    assertEquals(Set.of("get"), paths.get("/v1/watch").keySet());
    assertEquals(Set.of("get"), paths.get("/v1/cluster").keySet());
    assertEquals(Set.of("parameters", "get"), paths.get("/v1/cluster/keys/{key}").keySet());
    assertEquals(Set.of("get"), paths.get("/v1/cluster/ring").keySet());
    assertEquals(Set.of("parameters", "get", "delete"), paths.get("/v1/snapshots/{id}").keySet());
    assertEquals(Set.of("get"), paths.get("/v1/cluster/events").keySet());
    assertEquals(Set.of("post"), paths.get("/v1/cluster:preview").keySet());
    assertEquals(Set.of("post"), paths.get("/v1/cluster/council:force").keySet());
    for (String verb : List.of("decommission", "recommission", "give-up", "prepare-stop")) {
      String path = "/v1/cluster/members/{name}:" + verb;
      assertEquals(Set.of("parameters", "post"), paths.get(path).keySet());
    }
  }

  @Test
  void everyOperationHasATagASummaryADescriptionAndAnswers() {
    for (Map<String, Object> operation : operations()) {
      for (String part : List.of("operationId", "tags", "summary", "description", "responses")) {
        assertNotNull(operation.get(part), () -> operation + " has no " + part);
      }
    }
  }

  @Test
  void everyParameterHeaderAndBodyHasADescriptionAndAnExample() {
    for (String kind : List.of("parameters", "headers")) {
      Map<String, Map<String, Object>> parts = description().getMap("components." + kind);
      parts.forEach(
          (name, part) ->
              assertTrue(
                  part.containsKey("description")
                      && (part.containsKey("example") || part.containsKey("x-sample")),
                  kind + " " + name));
    }
    for (String kind : List.of("responses", "requestBodies")) {
      Map<String, Map<String, Object>> parts = description().getMap("components." + kind);
      parts.forEach((name, part) -> assertExample(name, part.get("content")));
    }
  }

  @Test
  void everyProblemOfAnOperationIsShownAsItIsAnswered() {
    String json = request().get("/q/openapi?format=json").asString();
    for (ProblemKind kind : ProblemKind.values()) {
      if (!ofTheFramework(kind)) {
        assertTrue(json.contains("urn:trefoil:problem:" + kind.label()), kind::label);
        assertTrue(json.contains(kind.title()), kind::title);
      }
    }
  }

  @Test
  @Tag("slow")
  void theJsonThatIsDescribedIsTheJsonThatIsAnswered() {
    assertProperties("Cluster", ClusterView.class);
    assertProperties("Cluster.properties.partitions", PartitionCounts.class);
    assertProperties("Cluster.properties.outage", Outage.class);
    assertProperties("Member", ClusterView.Member.class);
    assertProperties("Member.properties.load", MemberLoad.class);
    assertProperties("Activity", Activity.class);
    assertProperties("Stats", StatsView.class);
    assertProperties("Sample", StatsView.Sample.class);
    assertProperties("Finding", ClusterSummary.Finding.class);
    assertProperties("Traffic", TrafficView.class);
    assertProperties("TrafficLoad", TrafficView.Load.class);
    assertProperties("TrafficLine", TrafficView.Line.class);
    assertProperties("Timeline", TimelineView.class);
    assertProperties("TimelineEvent", TimelineView.Line.class);
    assertProperties("KeyPlace", KeyView.class);
    assertProperties("Replica", KeyView.Replica.class);
    assertProperties("Caller", CallerResource.CallerAnswer.class);
    assertProperties("Preview.properties.moves.items", PreviewView.Move.class);
    assertProperties("Ring", RingView.class);
    assertProperties("RingMember", RingView.Share.class);
    assertProperties("Routes", RoutesView.class);
    assertProperties("Preview", PreviewView.class);
    assertProperties("Preview.properties.peakToMean", PreviewView.PeakToMean.class);
    assertProperties("Preview.properties.members.items", PreviewView.Share.class);
  }

  @Test
  void theDescriptionIsYamlUnlessJsonIsAskedFor() {
    for (String path : List.of("/q/openapi", "/q/openapi.yaml", "/q/openapi.yml")) {
      request().get(path).then().statusCode(200).contentType("application/yaml");
    }
    for (String path : List.of("/q/openapi?format=JSON", "/q/openapi.json")) {
      request().get(path).then().statusCode(200).contentType("application/json");
    }
    request().accept("application/json").get("/q/openapi").then().contentType("application/json");
  }

  @Test
  void theDescriptionCanOnlyBeRead() {
    String methods = "GET, HEAD, OPTIONS";
    request().head("/q/openapi").then().statusCode(200);
    request().options("/q/openapi").then().statusCode(200).header("Allow", methods);
    request().body("x").put("/q/openapi").then().statusCode(405).header("Allow", methods);
  }

  /// Quarkus once added a scheme for OpenID Connect, without the address that it must have.
  @Test
  void aTokenIsTheOnlyWayToAuthenticate() {
    assertEquals(Set.of("token"), description().getMap("components.securitySchemes").keySet());
  }

  @Test
  void theSwaggerPageIsThere() {
    request().get("/q/swagger-ui/").then().statusCode(200).contentType("text/html");
  }

  private static boolean ofTheFramework(ProblemKind kind) {
    return switch (kind) {
      case NO_SUCH_PATH, METHOD_NOT_ALLOWED, INTERNAL_ERROR -> true;

      default -> false;
    };
  }

  private static void assertExample(String name, Object content) {
    if (content instanceof Map<?, ?> forms) {
      forms.values().stream()
          .map(form -> (Map<?, ?>) form)
          .forEach(
              form ->
                  assertTrue(form.containsKey("example") || form.containsKey("examples"), name));
    }
  }

  private static void assertProperties(String schema, Class<?> answered) {
    Map<String, Object> properties =
        description().getMap("components.schemas." + schema + ".properties");
    var json = new ObjectMapper();
    var written = json.getSerializationConfig().introspect(json.constructType(answered));
    assertEquals(
        new TreeSet<>(
            written.findProperties().stream()
                .filter(p -> p.couldSerialize())
                .map(p -> p.getName())
                .toList()),
        new TreeSet<>(properties.keySet()));
    assertEquals(
        properties.keySet(),
        Set.copyOf(description().getList("components.schemas." + schema + ".required")),
        schema);
  }

  private static List<Map<String, Object>> operations() {
    Map<String, Map<String, Object>> paths = description().getMap("paths");
    var operations = new ArrayList<Map<String, Object>>();
    for (Map<String, Object> path : paths.values()) {
      path.forEach(
          (method, operation) -> {
            if (!method.equals("parameters")) {
              operations.add(asMap(operation));
            }
          });
    }
    return operations;
  }

  @SuppressWarnings("unchecked")
  private static Map<String, Object> asMap(Object json) {
    return (Map<String, Object>) json;
  }

  private static JsonPath description() {
    return request().get("/q/openapi?format=json").jsonPath();
  }
}
