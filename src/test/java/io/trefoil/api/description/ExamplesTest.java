package io.trefoil.api.description;

import static io.trefoil.api.RealNode.request;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quarkus.rest.client.reactive.QuarkusRestClientBuilder;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.restassured.RestAssured;
import io.trefoil.Programs;
import io.trefoil.api.RealNode;
import io.trefoil.cli.TestConsole;
import jakarta.ws.rs.WebApplicationException;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The examples of the documents, run as they are written.
@QuarkusTest
@TestProfile(RealNode.class)
@Tag("slow")
class ExamplesTest {

  /// A command and the status that its comment promises.
  private static final Pattern EXAMPLE = Pattern.compile("^(.*curl .*?)\\s+# (\\d{3})\\b.*$");

  /// The path of a value that expires.
  private static final Pattern EXPIRING = Pattern.compile("\\$HTTP(\\S+) .*Trefoil-TTL");

  private static final String CURL =
      "curl() { command curl -sS -m 300 -w '%{stderr}status %{http_code}\\n' \"$@\"; }\n";

  @BeforeEach
  void theNodeIsReady() {
    await().until(() -> request().get("/q/health/ready").statusCode() == 200);
  }

  @Test
  void everyCurlCommandHasTheStatusThatIsWrittenBesideIt() throws Exception {
    Programs.require("curl", isThere("curl"));
    String document = Files.readString(Path.of("docs/reference/http.md"));
    String section =
        document.substring(
            document.indexOf("## Keys and values"), document.indexOf("## Listing keys"));
    StringBuilder script = new StringBuilder(CURL);
    List<String> expected = new ArrayList<>();
    boolean isCode = false;
    for (String line : section.lines().toList()) {
      isCode = line.equals("```sh") || isCode && !line.equals("```");
      Matcher example = EXAMPLE.matcher(line);
      if (isCode && example.matches()) {
        expected.add(line + " -> " + example.group(2));
        script.append("echo 'begin' >&2\n").append(example.group(1)).append("\n");
      } else if (isCode && !line.equals("```sh") && !line.startsWith("#")) {
        script.append(line).append("\n");
      }
    }
    assertTrue(expected.size() > 20, expected::toString);
    List<String> actual = new ArrayList<>();
    String[] told = run("bash", "-c", "exec 3>&1 2>&1 >/dev/null\n" + script).split("begin\n");
    // Later tests use the same node. No key may vanish while one of them lists or watches.
    EXPIRING.matcher(script).results().forEach(path -> request().delete(path.group(1)));
    for (int i = 1; i < told.length; i++) {
      String status = told[i].lines().filter(line -> line.startsWith("status ")).findFirst().get();
      String line = expected.get(i - 1);
      actual.add(line.substring(0, line.lastIndexOf(' ') + 1) + status.substring(7));
    }
    assertEquals(String.join("\n", expected), String.join("\n", actual));
  }

  @Test
  void thePythonProgramNeedsOnlyItsStandardLibrary() throws Exception {
    Programs.require("python3", isThere("python3"));
    assertEquals("2\n", run("python3", "-c", program("```python", "import os")));
  }

  @Test
  void theJavaProgramNeedsNoLibrary(@TempDir Path folder) throws Exception {
    request().body("7").put("/v1/kv/visits");
    Path source = folder.resolve("Visits.java");
    Files.writeString(source, program("```java", "import java.io"));
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    assertEquals("204\n", run(java, source.toString()));
    request().get("/v1/kv/visits").then().body(equalTo("8"));
  }

  @Test
  void theGuideOfTheJavaClientRuns(@TempDir Path folder) throws Exception {
    String printed = runJava(blocks("docs/guides/java.md", "java"), folder);
    assertTrue(printed.lines().anyMatch("1"::equals), printed);
  }

  @Test
  void theRecipesForTransactionsPrintWhatTheirCommentsSay(@TempDir Path folder) throws Exception {
    String recipes = blocks("docs/guides/transactions.md", "java");
    String connect = "Trefoil store = Trefoil.connect(\"localhost:8080\");\n";
    assertEquals(groups("// prints (.*\n)", recipes), runJava(connect + recipes, folder));
  }

  @Test
  void theCommandsForTransactionsPrintWhatTheGuideShows(@TempDir Path folder) throws IOException {
    Path file = folder.resolve("transfer.ndjson");
    TestConsole console = new TestConsole();
    for (String step :
        blocks("docs/guides/transactions.md", "console").substring(2).split("\\$ ")) {
      String command = step.substring(0, step.indexOf('\n'));
      String shown = step.substring(command.length()).strip();
      if (command.equals("cat transfer.ndjson")) {
        Files.writeString(file, shown);
      } else {
        console.run(
            Stream.of((command + " -e localhost:" + RestAssured.port).split(" "))
                .skip(1)
                .map(word -> word.replace("transfer.ndjson", file.toString()))
                .toArray(String[]::new));
        assertEquals(shown, (console.out() + console.err()).strip(), command);
      }
    }
  }

  @Test
  void theQuarkusClientNeedsOnlyAnInterface() throws IOException {
    String source =
        Files.readString(
            Path.of("src/test/java/io/trefoil/api/description/StoreClientExample.java"));
    String shown =
        program("```java", "@Path").replace("interface Store ", "interface StoreClientExample ");
    assertTrue(source.contains(shown), "the document and the test show the same interface");

    URI node = URI.create("http://localhost:" + RestAssured.port);
    var store = QuarkusRestClientBuilder.newBuilder().baseUri(node).build(StoreClientExample.class);
    String key = "clients/a key";
    String tag = store.put(key, null, "1").getHeaderString("ETag");
    assertEquals(204, store.put(key, tag, "2").getStatus());
    var refusal = assertThrows(WebApplicationException.class, () -> store.put(key, tag, "3"));
    assertEquals(412, refusal.getResponse().getStatus());
    assertEquals("2", store.get(key).readEntity(String.class));
  }

  /// All code of a page in one language.
  private static String blocks(String page, String language) throws IOException {
    return groups("(?s)```" + language + "\n(.*?)```", Files.readString(Path.of(page)));
  }

  private static String groups(String pattern, String text) {
    return Pattern.compile(pattern)
        .matcher(text)
        .results()
        .map(match -> match.group(1))
        .reduce(String::concat)
        .orElseThrow();
  }

  private static String runJava(String statements, Path folder) throws Exception {
    String body = statements.replaceAll("\"localhost:\\d+\"", "System.getenv(\"HTTP\")");
    Path source =
        Files.writeString(
            folder.resolve("Guide.java"),
            "import io.trefoil.client.*;\nvoid main() {\n" + body + "}");
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    return run(java, "-cp", System.getProperty("java.class.path"), source.toString());
  }

  /// The program of docs/guides/languages.md that begins like this.
  private static String program(String fence, String begin) throws IOException {
    String document = Files.readString(Path.of("docs/guides/languages.md"));
    int start = document.indexOf(fence + "\n" + begin) + fence.length() + 1;
    assertTrue(start > fence.length(), () -> "a program that begins with " + begin);
    return document.substring(start, document.indexOf("```", start));
  }

  private static boolean isThere(String program) throws IOException, InterruptedException {
    return new ProcessBuilder("sh", "-c", "command -v " + program).start().waitFor() == 0;
  }

  private static String run(String... command) throws IOException, InterruptedException {
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().put("HTTP", "http://localhost:" + RestAssured.port);
    Process process = builder.start();
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    process.waitFor();
    return output;
  }
}
