package io.trefoil.cli.serve;

import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// `PackagedIT` tests the restart itself, which needs a process of its own.
class ProcessRestartTest {

  private static final String METADATA =
      "/META-INF/native-image/io.trefoil/trefoil/reachability-metadata.json";

  @Test
  void theNativeExecutableKnowsEveryCSignature() throws IOException {
    try (InputStream in = getClass().getResourceAsStream(METADATA)) {
      JsonNode downcalls = new ObjectMapper().readTree(in).at("/foreign/downcalls");

      assertEquals(
          Set.copyOf(ProcessRestart.signatures().values()),
          downcalls.valueStream().map(ProcessRestartTest::signature).collect(toSet()));
    }
  }

  private static FunctionDescriptor signature(JsonNode downcall) {
    return FunctionDescriptor.of(
        layout(downcall.path("returnType")),
        downcall
            .path("parameterTypes")
            .valueStream()
            .map(ProcessRestartTest::layout)
            .toArray(MemoryLayout[]::new));
  }

  /// The builder of native executables resolves the names of types in the same way.
  private static MemoryLayout layout(JsonNode type) {
    return Linker.nativeLinker().canonicalLayouts().get(type.asText());
  }
}
