package io.trefoil.release;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.trefoil.Programs;
import io.trefoil.runtime.settings.EnvironmentCheck;
import io.trefoil.runtime.view.Release;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Files that cannot run in a test, checked by their own tools.
@Tag("external")
class DeploymentFilesTest {

  private static final Path TOP = Path.of(".");

  @ParameterizedTest
  @ValueSource(strings = {"test", "release", "nightly"})
  void aWorkflowIsSound(String name) throws Exception {
    String program = Programs.onPath("actionlint").toString();
    assertEquals("", Commands.run(TOP, program, ".github/workflows/" + name + ".yml"));
  }

  @Test
  void theComposeFileHasThreeNodesOfThisRelease() throws Exception {
    String program = Programs.onPath("docker-compose").toString();
    JsonNode services =
        new ObjectMapper()
            .readTree(Commands.run(TOP, program, "config", "--format=json"))
            .path("services");
    for (String name : List.of("node-1", "node-2", "node-3")) {
      JsonNode node = services.path(name);
      assertEquals("trefoil:" + Release.VERSION, node.path("image").asText());
      assertEquals("127.0.0.1", node.path("ports").path(0).path("host_ip").asText());
      node.path("environment")
          .fieldNames()
          .forEachRemaining(key -> EnvironmentCheck.check(Map.of(key, "")));
    }
  }
}
