package io.trefoil.helm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// TLS to the pods, the ingress, and scheduled backups.
@Tag("external")
class ChartSecurityTest {

  private static final String INGRESS = "ingress: {enabled: true, hosts: [{host: a.example}], %s}";

  @TempDir private Path folder;

  @Test
  void withTlsNoCommandOfTheChartUsesPlainHttp() {
    String text = Chart.text("birch", "tls: {existingSecret: own}\nbackup: {enabled: true}");
    assertFalse(text.contains("http://"), text);
    assertEquals(text.split("TREFOIL_TOKEN_FILE").length, text.split("TREFOIL_CA").length);
    assertEquals(2, text.split("key: tls.key").length, "only nodes get the private key");
  }

  @Test
  void anIngressWithoutTlsMustBeAskedFor() {
    for (String plain : List.of("tls: []", "tls: [{hosts: [b.example]}]")) {
      var refusal =
          assertThrows(IllegalStateException.class, () -> Chart.text(INGRESS.formatted(plain)));
      assertTrue(refusal.getMessage().contains("does not cover the host a.example"));
    }
    for (String fine :
        List.of(
            "allowPlainHttp: true",
            "tls: [{hosts: [a.example]}]",
            "tls: [{hosts: ['*.example']}]")) {
      assertTrue(Chart.text(INGRESS.formatted(fine)).contains("kind: Ingress"));
    }
  }

  @Test
  void onlyABackupThatSucceededDeletesOlderOnes() throws Exception {
    List<String> old =
        List.of("birch-trefoil-20200101T000000Z", "birch-trefoil-20200102T000000Z", "by-hand");
    for (String name : old) {
      Files.createDirectories(folder.resolve("backups").resolve(name));
    }

    assertEquals(3, backUp("exit 3"));
    assertTrue(backups().containsAll(old), backups().toString());

    assertEquals(0, backUp("exit 0"));
    assertEquals(3, backups().size(), backups().toString());
    assertEquals(List.of(old.get(1), "by-hand"), backups().stream().filter(old::contains).toList());
  }

  private List<String> backups() throws IOException {
    try (Stream<Path> all = Files.list(folder.resolve("backups"))) {
      return all.map(each -> each.getFileName().toString()).sorted().toList();
    }
  }

  /// Runs the CronJob's command with a stand-in for `trefoil`.
  private int backUp(String end) throws Exception {
    Path program = Files.writeString(folder.resolve("trefoil"), "#!/bin/sh\nmkdir \"$2\"\n" + end);
    assertTrue(program.toFile().setExecutable(true));
    CronJob job =
        Chart.of("backup: {enabled: true, keep: 2}").one(CronJob.class, "birch-trefoil-backup");
    PodSpec pod = job.getSpec().getJobTemplate().getSpec().getTemplate().getSpec();
    List<String> command = new ArrayList<>(pod.getContainers().getFirst().getCommand());
    command.replaceAll(word -> word.equals("/backups") ? folder + word : word);
    var shell = new ProcessBuilder(command).redirectOutput(Redirect.DISCARD);
    shell.environment().put("PATH", folder + ":" + System.getenv("PATH"));
    return shell.start().waitFor();
  }
}
