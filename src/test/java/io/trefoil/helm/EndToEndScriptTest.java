package io.trefoil.helm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.WaitLimit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// helm/e2e.sh without a cluster. Stand-ins for kubectl and helm note how they were called.
@Tag("slow")
class EndToEndScriptTest {

  private static final String IMAGE = "--image trefoil:1 ";

  private static final Pattern SCALING = Pattern.compile("replicas=\\d|rollback");

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "``                              | --image is missing",
        "--image                         | --image wants a value",
        "--image trefoil                 | is no REPOSITORY:TAG",
        "--imagine trefoil:1             | '--imagine' is no option",
        "--image a:1 --namespace Big_One | is no name of a namespace",
        "--image a:1 --records 0         | --records is '0'",
        "--image a:1 --records many      | --records is 'many'",
        "--image a:1 --timeout soon      | --timeout is 'soon'",
        "--image a:1 --only drill        | needs both --s3-image and --java-image",
        "--image a:1 --only company      | needs --java-image",
        "--image a:1 --only all          | --only is 'all'",
        "--image a:1 --s3-image b:1 --java-image c:1 --jars nowhere | 'nowhere' has no build",
        "--image a:1 --values nowhere    | cannot be read"
      })
  void argumentsThatCannotBeAreRefusedBeforeAnythingIsCalled(String line, String message)
      throws Exception {
    standIn("kubectl", "exit 0");
    standIn("helm", "exit 0");
    Said said = run(line);
    assertEquals(2, said.exit(), said.text());
    assertTrue(said.text().contains(message), said.text());
    assertEquals("", calls());
  }

  @Test
  void withoutItsProgramsItSaysWhichIsMissing() throws Exception {
    standIn("kubectl", "exit 0");
    Said said = run(IMAGE);
    assertEquals(2, said.exit());
    assertTrue(said.text().contains("helm is not on the PATH"), said.text());
  }

  @Test
  void withoutAClusterItSaysSo() throws Exception {
    standIn("kubectl", "exit 1");
    standIn("helm", "exit 0");
    Said said = run(IMAGE);
    assertEquals(2, said.exit());
    assertTrue(said.text().contains("no cluster answers"), said.text());
    assertEquals("kubectl version --request-timeout=10s\n", calls());
  }

  @Test
  void aNamespaceThatIsThereIsLeftAlone() throws Exception {
    standIn("kubectl", "exit 0");
    standIn("helm", "exit 0");
    Said said = run(IMAGE + "--namespace precious");
    assertEquals(2, said.exit());
    assertTrue(said.text().contains("'precious' is there already"), said.text());
    assertTrue(!calls().contains("delete"), calls());
  }

  @Test
  void itGoesThroughAllStepsAndScalesDownTwice() throws Exception {
    HelmProgram.require("kubectl");
    standInForACluster("");
    Said said = run(IMAGE + "--records 3");
    assertEquals(0, said.exit(), said.text());
    assertTrue(said.text().endsWith("nothing was lost\n"), said.text());
    List<String> scaled =
        calls()
            .lines()
            .flatMap(line -> SCALING.matcher(line).results().map(f -> f.group()))
            .toList();
    assertEquals(
        List.of("replicas=3", "replicas=3", "replicas=5", "rollback", "replicas=5", "replicas=3"),
        scaled);
  }

  /// With `--set`, Helm would take the tag for a number, and the chart would refuse it.
  @Test
  void aTagOfDigitsIsPassedAsText() throws Exception {
    standIn("kubectl", "case \"$*\" in *'get namespace'*) exit 1 ;; esac");
    standIn("helm", "exit 1");
    run(IMAGE);
    assertTrue(calls().contains(" --set-string image.repository=trefoil,image.tag=1 "), calls());
  }

  @Test
  void aRecordThatIsMissingFailsIt() throws Exception {
    HelmProgram.require("kubectl");
    standInForACluster("e2e-trefoil-2*verify-only");
    Said said = run(IMAGE + "--records 3");
    assertEquals(1, said.exit(), said.text());
    assertTrue(said.text().contains("FAILED"), said.text());
  }

  @Test
  void aRolloutThatCompletesBeforeTheClusterIsStableFailsIt() throws Exception {
    HelmProgram.require("kubectl");
    standInForACluster("'await-stable --wait 0'");

    Said said = run(IMAGE + "--records 3");

    assertEquals(1, said.exit(), said.text());
    assertTrue(said.text().contains("but the cluster is not stable"), said.text());
    String afterScaling = calls().substring(calls().indexOf("replicas=5"));
    assertTrue(afterScaling.lines().toList().get(1).contains("rollout status"), afterScaling);
    assertTrue(afterScaling.lines().toList().get(2).endsWith("--wait 0"), afterScaling);
  }

  /// Answers as a cluster does whose releases have as many pods as helm was told last. The real
  /// kubectl parses every question, so that one that it would refuse is refused here too.
  ///
  /// @param failing what fails in a pod, as a pattern of the shell
  private void standInForACluster(String failing) throws IOException {
    Path pods = folder.resolve("pods");
    Path object = folder.resolve("object.json");
    Files.writeString(
        object,
        "{\"apiVersion\":\"apps/v1\",\"kind\":\"StatefulSet\",\"metadata\":{\"name\":\"a\"}}");
    standIn(
        "helm",
        """
        case "$*" in
          *rollback*) echo 3 >'%1$s' ;;
          *replicas=5*) echo 5 >'%1$s' ;;
          *replicas=3*) echo 3 >'%1$s' ;;
        esac
        """
            .formatted(pods));
    standIn(
        "kubectl",
        """
        case "$*" in
          *'get namespace '*) exit 1 ;;
          *' logs job/e2e-client') echo '64 clients: 100 operations/s, 0 failed' ;;
          *' patch '* | *' create -f -') cat ;;
          *' wait '*) ;;
          *status.ready*) echo 1 ;;
          *' logs '*) echo "Deleted the backup; was read again: the certificate 'CN=e2e-2'" ;;
          *jsonpath*)
            for question; do :; done
            '%s' label --local -f '%s' a=b -o "$question" >/dev/null || exit 1
            case $question in
              *replicas*) cat '%s' ;;
              *) echo 1 ;;
            esac ;;
          *%s*) exit 1 ;;
        esac
        """
            .formatted(
                HelmProgram.find("kubectl"), object, pods, failing.isEmpty() ? "none" : failing));
  }

  @Test
  void afterAFailureItCleansUp() throws Exception {
    standIn("kubectl", "case \"$*\" in *'get namespace'*) exit 1 ;; esac");
    standIn("helm", "exit 1");
    Said said = run(IMAGE);
    assertEquals(1, said.exit(), said.text());
    assertTrue(said.text().contains("FAILED"), said.text());
    assertTrue(calls().contains("kubectl create namespace trefoil-e2e\n"), calls());
    String uninstall = "helm -n trefoil-e2e uninstall e2e\n";
    assertTrue(
        calls().endsWith(uninstall + "kubectl delete namespace trefoil-e2e --wait=false\n"),
        calls());
  }

  @Test
  void helpTellsWhatItNeeds() throws Exception {
    Said said = run("--help");
    assertEquals(0, said.exit());
    assertTrue(said.text().contains("Needs openssl, kubectl and helm"), said.text());
  }

  /// What the script said and ended with.
  private record Said(int exit, String text) {}

  private void standIn(String program, String script) throws IOException {
    Path place = Files.createDirectories(folder.resolve("bin")).resolve(program);
    String text = "#!/bin/sh\necho \"%s $*\" >> '%s'\n%s\n";
    Files.writeString(place, text.formatted(program, folder.resolve("calls"), script));
    assertTrue(place.toFile().setExecutable(true));
  }

  private String calls() throws IOException {
    Path calls = folder.resolve("calls");
    return Files.exists(calls) ? Files.readString(calls) : "";
  }

  /// Runs the script with the stand-ins and a system's own tools, and nothing else that is
  /// installed.
  private Said run(String line) throws IOException, InterruptedException {
    List<String> words = new ArrayList<>(List.of("/bin/bash", "helm/e2e.sh"));
    words.addAll(line == null || line.isBlank() ? List.of() : List.of(line.strip().split(" ")));
    Path tools = Files.createDirectories(folder.resolve("tools"));
    for (String tool : List.of("cat", "date", "dirname", "mktemp", "rm", "tee", "grep")) {
      Path link = tools.resolve(tool);
      if (!Files.exists(link)) {
        Files.createSymbolicLink(link, found(tool));
      }
    }
    // No stand-in reads a certificate, or needs time.
    for (String tool : List.of("openssl", "sleep")) {
      Files.deleteIfExists(tools.resolve(tool));
      Files.createSymbolicLink(tools.resolve(tool), found("true"));
    }
    Path out = folder.resolve("out");
    ProcessBuilder builder =
        new ProcessBuilder(words).redirectErrorStream(true).redirectOutput(out.toFile());
    builder.environment().put("PATH", folder.resolve("bin") + ":" + tools);
    Process process = builder.start();
    assertTrue(
        process.waitFor(WaitLimit.MAX_WAIT.toSeconds(), TimeUnit.SECONDS), "it does not end");
    return new Said(process.exitValue(), Files.readString(out));
  }

  private static Path found(String tool) {
    Path bin = Path.of("/bin", tool);
    return Files.exists(bin) ? bin : Path.of("/usr/bin", tool);
  }
}
