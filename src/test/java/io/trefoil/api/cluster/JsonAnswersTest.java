package io.trefoil.api.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.quarkus.runtime.annotations.RegisterForReflection;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.trefoil.api.ApiTest;
import io.trefoil.api.FakeNode;
import io.trefoil.api.description.ExampleViews;
import io.trefoil.core.model.MemberState;
import io.trefoil.runtime.view.PreviewView;
import jakarta.inject.Inject;
import jakarta.ws.rs.Path;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Quarkus registers for reflection what the methods of resources return, and what that is made of;
/// a native executable can write nothing else as JSON. So whatever is written must be among it, or
/// be annotated.
@QuarkusTest
@TestProfile(FakeNode.class)
@Tag("slow")
class JsonAnswersTest extends ApiTest {

  private static final PreviewView.Share SHARE = new PreviewView.Share("node-a", 16, 11);

  @Inject WrittenTypes written;

  @Test
  void whatIsWrittenAsJsonIsWhatTheMethodsOfResourcesReturn() throws Exception {
    node.show(ExampleViews.CLUSTER);
    request().get("/v1/cluster").then().statusCode(200);
    request().post("/v1/cluster/members/node-b:decommission").then().statusCode(202);
    request().get("/v1/whoami").then().statusCode(200);
    node.show(ExampleViews.RING);
    request().get("/v1/cluster/ring").then().statusCode(200);
    request().get("/v1/cluster/routes").then().statusCode(200);
    request().get("/v1/cluster/stats").then().statusCode(200);
    request().get("/v1/cluster/traffic").then().statusCode(200);
    request().get("/v1/cluster/timeline").then().statusCode(200);
    node.show(ExampleViews.KEY);
    request().get("/v1/cluster/keys/a").then().statusCode(200);
    node.show(
        new PreviewView(
            7,
            9,
            10,
            48,
            Optional.empty(),
            new PreviewView.PeakToMean(1, 1),
            List.of(SHARE),
            Optional.empty(),
            Optional.empty(),
            List.of(new PreviewView.Move(3, List.of("node-a"), List.of("node-d")))));
    request().body("{\"leave\": \"node-b\"}").post("/v1/cluster:preview").then().statusCode(200);
    assertEquals(returned(), written.names());
  }

  private static Set<String> returned() throws ClassNotFoundException {
    Set<String> names = new TreeSet<>();
    for (var resource :
        new ClassFileImporter().importPackages("io.trefoil.api", "io.trefoil.runtime.view")) {
      if (resource.isRecord() && resource.isAnnotatedWith(RegisterForReflection.class)) {
        if (resource.getAnnotationOfType(RegisterForReflection.class).registerFullHierarchy()) {
          collect(Class.forName(resource.getName()), names);
        }
        names.add(resource.getName());
      }
      if (resource.isAnnotatedWith(Path.class)) {
        for (Method method : Class.forName(resource.getName()).getDeclaredMethods()) {
          if (Modifier.isPublic(method.getModifiers())) {
            collect(method.getGenericReturnType(), names);
          }
        }
      }
    }
    return names;
  }

  private static void collect(Type type, Set<String> names) {
    switch (type) {
      case ParameterizedType whole -> {
        collect(whole.getRawType(), names);
        Arrays.stream(whole.getActualTypeArguments()).forEach(part -> collect(part, names));
      }
      // ViewJson writes the values of the core as scalars, without their components.
      case Class<?> value when !value.isEnum() && value.getName().startsWith("io.trefoil.core.") ->
          names.add(value.getName());
      case Class<?> record when record.isRecord() && names.add(record.getName()) -> {
        for (RecordComponent part : record.getRecordComponents()) {
          collect(part.getGenericType(), names);
        }
      }
      // A member's state is written by its label, so Jackson never looks at that enum.
      case Class<?> constants when constants.isEnum() && constants != MemberState.class ->
          names.add(constants.getName());
      case Type _ -> {
        // Not made of anything of ours.
      }
    }
  }
}
