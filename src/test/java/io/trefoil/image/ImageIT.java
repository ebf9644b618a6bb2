package io.trefoil.image;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.trefoil.Ports;
import io.trefoil.WaitLimit;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The container image: that it is what the chart assumes, and that it runs.
@Timeout(1800)
class ImageIT {

  private static final Path CHART_VALUES = Path.of("helm/trefoil/values.yaml");
  private static final Path CHART = Path.of("helm/trefoil/Chart.yaml");
  private static final Path AOT = Path.of("src/main/docker/Dockerfile.aot");
  private static final List<String> VERSION = List.of("trefoil", "--version");
  private static final int ENDED_BY_SIGTERM = 143;

  @TempDir private static Path folder;

  private static BuiltImage image;

  private Path data;

  @BeforeAll
  static void build() throws IOException, InterruptedException {
    image = BuiltImage.build(folder);
  }

  @BeforeEach
  void theUserOwnsTheData(@TempDir Path own) throws IOException {
    data = Files.createDirectory(own.resolve("data"));
  }

  @Test
  void theChartAndTheImageAgree() throws IOException {
    JsonNode values = new YAMLMapper().readTree(CHART_VALUES.toFile());
    JsonNode chart = new YAMLMapper().readTree(CHART.toFile());
    assertEquals("trefoil:" + chart.path("appVersion").asText(), image.name());
    JsonNode user = values.path("podSecurityContext");
    assertEquals(
        user.path("runAsUser").asText() + ":" + user.path("runAsGroup").asText(),
        image.config().path("config").path("User").asText());
    List<String> plain =
        image.texts("Entrypoint").stream()
            .filter(word -> !word.startsWith("-X") && !word.startsWith("--"))
            .toList();
    assertEquals(List.of("java", "-jar", "quarkus-run.jar"), plain);
    assertEquals("/work", image.config().path("config").path("WorkingDir").asText());
    assertTrue(Files.isRegularFile(image.root().resolve("work/quarkus-run.jar")));
    assertTrue(image.texts("Env").contains("TREFOIL_NODE_DATA_DIR=/data"));
  }

  @Test
  void theNodeSizesItsHeapAndARunWithoutEnoughOfItEnds() throws IOException {
    assertFalse(image.texts("Entrypoint").toString().matches(".*(MaxRAM|-Xm).*"));
    assertTrue(image.texts("Entrypoint").contains("-XX:Flags=java.flags"));
    List<String> flags = Files.readAllLines(image.root().resolve("work/java.flags"));
    assertTrue(flags.contains("+ExitOnOutOfMemoryError"));
    assertTrue(
        flags.contains("CompileCommand=CompileThresholdScaling,com.sun.crypto.provider.*::*,0.01"));
  }

  @Test
  void itsLabelsSayWhatItIs() throws IOException {
    JsonNode labels = image.config().path("config").path("Labels");
    assertEquals("Trefoil", labels.path("org.opencontainers.image.title").asText());
    assertEquals("Apache-2.0", labels.path("org.opencontainers.image.licenses").asText());
    assertFalse(labels.path("org.opencontainers.image.description").asText().isBlank());
    String version = labels.path("org.opencontainers.image.version").asText();
    assertTrue(
        Files.readString(Path.of("pom.xml"))
            .contains("<artifactId>trefoil</artifactId>\n  <version>" + version + "</version>"));
  }

  @Test
  void librariesAreALayerBelowTheProgramAndLittleIsOutsideOfWork() throws IOException {
    List<String> made =
        image.config().path("history").valueStream().map(l -> l.path("comment").asText()).toList();
    assertEquals("fast-jar-lib", made.get(1));
    List<Long> sizes = new ArrayList<>();
    for (Path layer : image.layers()) {
      sizes.add(Files.size(layer));
    }
    long above = sizes.subList(2, sizes.size()).stream().mapToLong(Long::longValue).sum();
    assertTrue(sizes.get(1) > 5 * above, sizes.toString());
    List<String> base =
        List.of("bin", "data", "dev", "etc", "java", "lib", "lib64", "proc", "tmp", "usr");
    assertEquals(Stream.concat(base.stream(), Stream.of("work")).toList(), image.names());
  }

  @Test
  void aNodeServesFromAReadOnlyRootAndSigtermEndsIt() throws Exception {
    try (Container node = serve(List.of())) {
      node.stop();
      assertEquals(ENDED_BY_SIGTERM, node.exitCode(), node.log());
      assertTrue(node.log().contains("Memory: 512 MiB"), node.log());
      assertTrue(node.log().contains("Sockets are served by NIO"), node.log());
      assertTrue(node.log().contains("trefoil stopped in"), node.log());
      assertTrue(Files.isDirectory(data.resolve("store")));
    }
  }

  @Test
  void theCommandLineIsOnThePath() throws Exception {
    try (Container run = start(List.of(), VERSION)) {
      assertEquals(0, run.exitCode(), run.log());
      assertTrue(run.log().startsWith("trefoil "), run.log());
    }
  }

  /// `AOTMode=on` ends a run whose cache does not fit, instead of going on without.
  @Test
  void aCacheRecordedByTheImagesOwnJavaFitsEveryRun() throws Exception {
    List<String> recording = recording();
    try (Container training =
        start(List.of("TREFOIL_PEER_ADVERTISE=192.0.2.1"), inData(recording))) {
      assertEquals(0, training.exitCode(), training.log());
    }
    Path cache = data.resolve("app.aot");
    Files.move(cache, image.root().resolve("work/app.aot"));
    try {
      String flags = flags() + " -XX:AOTMode=on";
      serve(List.of("JAVA_TOOL_OPTIONS=" + flags)).close();
      try (Container run = start(List.of("JAVA_TOOL_OPTIONS=" + flags), VERSION)) {
        assertEquals(0, run.exitCode(), run.log());
      }
    } finally {
      Files.delete(image.root().resolve("work/app.aot"));
    }
  }

  /// Starts the image as the chart does and waits until its node has started.
  private Container serve(List<String> variables) throws Exception {
    int http = Ports.free(1, 1);
    List<String> command = new ArrayList<>(image.texts("Entrypoint"));
    command.addAll(List.of("serve", "--name=pod", "--http-port=" + http, "--peer-port=0"));
    Container node = start(variables, command);
    try (HttpClient client = HttpClient.newHttpClient()) {
      URI started = URI.create("http://localhost:" + http + "/q/health/started");
      Awaitility.await()
          .atMost(WaitLimit.MAX_WAIT)
          .ignoreExceptions()
          .until(() -> !node.isAlive() || status(client, started) == 200);
      assertTrue(node.isAlive(), node.log());
      return node;
    } catch (Throwable e) {
      node.close();
      throw e;
    }
  }

  private static int status(HttpClient client, URI uri) throws IOException, InterruptedException {
    return client.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.discarding()).statusCode();
  }

  private Container start(List<String> variables, List<String> command) throws Exception {
    assumeTrue(Container.isPossible(), "this user can make no namespaces");
    String user = image.config().path("config").path("User").asText();
    Shell.run(folder, "chown", user, data.toString());
    return Container.start(image, data, variables, command);
  }

  /// What Dockerfile.aot runs.
  private static List<String> recording() throws IOException {
    String run = line("RUN ").substring("RUN ".length());
    return new ObjectMapper().readTree(run).valueStream().map(JsonNode::asText).toList();
  }

  /// The same with its result in the one folder that outlives a container here.
  private static List<String> inData(List<String> recording) {
    Map<String, String> moved = Map.of("/tmp/app.aot", "/data/app.aot");
    return recording.stream().map(word -> moved.getOrDefault(word, word)).toList();
  }

  /// With what Dockerfile.aot has every run begin.
  private static String flags() throws IOException {
    String line = line("ENV JAVA_TOOL_OPTIONS=");
    return line.substring(line.indexOf('"') + 1, line.lastIndexOf('"'));
  }

  private static String line(String start) throws IOException {
    return Files.readAllLines(AOT).stream()
        .filter(line -> line.startsWith(start))
        .findFirst()
        .orElseThrow();
  }
}
