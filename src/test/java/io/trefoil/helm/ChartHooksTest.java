package io.trefoil.helm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What runs beside the nodes: the test of a release, and taking pods out before there are fewer.
@Tag("external")
class ChartHooksTest {

  private static final String POD = "http://birch-trefoil-%d.birch-trefoil-peers.wood.svc.%s:8080";

  @Test
  void theTestWritesThroughOnePodReadsThroughAllAndWaitsUntilAllIsStable() {
    Chart chart = Chart.of("");
    Pod test = chart.one(Pod.class, "birch-trefoil-test");
    assertEquals("test", test.getMetadata().getAnnotations().get(Chart.HOOK));
    String file = "/records/records.tsv";
    assertEquals(
        List.of(
            List.of("trefoil", "load", file, "--repeat-unknown", "-e", pod(0)),
            List.of("trefoil", "load", file, "--verify-only", "-e", pod(0)),
            List.of("trefoil", "load", file, "--verify-only", "-e", pod(1)),
            List.of("trefoil", "load", file, "--verify-only", "-e", pod(2))),
        test.getSpec().getInitContainers().stream().map(Container::getCommand).toList());
    assertEquals(
        List.of("trefoil", "await-stable", "--wait", "60", "-e", pod(0)),
        test.getSpec().getContainers().getFirst().getCommand());
    assertRestricted(test.getSpec());
  }

  @Test
  void theRecordsOfTheTestAreKeysAndValues() {
    ConfigMap records = Chart.of("").one(ConfigMap.class, "birch-trefoil-test");
    List<String> lines = records.getData().get("records.tsv").lines().toList();
    assertEquals(16, lines.size());
    assertTrue(lines.stream().allMatch(line -> line.matches("helm-test/birch/\\d+\tvalue .*")));
  }

  @Test
  void everyUpgradeAndRollbackMakesTheClusterReadyForItsNumberOfPods() {
    Chart chart = Chart.of("replicas: 4\nscaleDown: {timeoutSeconds: 900}");
    Job job = chart.one(Job.class, "birch-trefoil-scale-down");
    assertEquals("pre-upgrade,pre-rollback", job.getMetadata().getAnnotations().get(Chart.HOOK));
    assertEquals(900, job.getSpec().getActiveDeadlineSeconds());
    PodSpec spec = job.getSpec().getTemplate().getSpec();
    Container run = spec.getContainers().getFirst();
    assertEquals(
        List.of("hand-over", "birch-trefoil", "4", "900", "3"),
        run.getCommand().subList(3, run.getCommand().size()));
    assertEquals("TREFOIL_ENDPOINT", run.getEnv().getFirst().getName());
    assertEquals(
        String.join(",", pod(0), pod(1), pod(2), pod(3)), run.getEnv().getFirst().getValue());
    assertRestricted(spec);
  }

  @Test
  void theJobCanBeSwitchedOff() {
    assertEquals(List.of(), Chart.of("scaleDown: {enabled: false}").all(Job.class));
  }

  private static void assertRestricted(PodSpec spec) {
    assertTrue(spec.getSecurityContext().getRunAsNonRoot());
    assertEquals("Never", spec.getRestartPolicy());
    spec.getInitContainers().forEach(ChartHooksTest::assertRestricted);
    spec.getContainers().forEach(ChartHooksTest::assertRestricted);
  }

  private static void assertRestricted(Container container) {
    assertTrue(container.getSecurityContext().getReadOnlyRootFilesystem());
    assertTrue(Set.of("trefoil", "sh").contains(container.getCommand().getFirst()));
  }

  private static String pod(int ordinal) {
    return POD.formatted(ordinal, "cluster.local");
  }
}
