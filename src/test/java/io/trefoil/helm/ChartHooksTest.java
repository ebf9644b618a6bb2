package io.trefoil.helm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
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
    String prefix = "--prefix=helm-test/birch/";
    assertEquals(
        List.of(
            List.of(
                "trefoil",
                "load",
                file,
                prefix,
                "--repeat-unknown",
                "--retry-timeout=60",
                "-e",
                pod(0)),
            List.of(
                "trefoil",
                "load",
                file,
                prefix,
                "--verify-only",
                "--retry-timeout=60",
                "-e",
                pod(0)),
            List.of(
                "trefoil",
                "load",
                file,
                prefix,
                "--verify-only",
                "--retry-timeout=60",
                "-e",
                pod(1)),
            List.of(
                "trefoil",
                "load",
                file,
                prefix,
                "--verify-only",
                "--retry-timeout=60",
                "-e",
                pod(2))),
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
    assertTrue(lines.stream().allMatch(line -> line.matches("\\d+\tvalue .*")));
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
    assertFalse(Chart.text("birch", "scaleDown: {enabled: false}").contains("scale-down"));
  }

  @Test
  void everyPodCanMeetACompanysPolicies() {
    Chart chart =
        Chart.of(
            """
            backup: {to: "s3://vault"}
            restore: {from: "s3://vault"}
            image: {repository: trefoil, pullSecrets: [pull]}
            resources: {limits: {cpu: 1}}
            jobs: {resources: {requests: {cpu: 50m}}, podAnnotations: {mesh: "off"}}
            commonLabels: {team: shop}
            podLabels: {tier: data}
            podAnnotations: {owner: ann, mesh: "on"}
            priorityClassName: high
            nodeSelector: {disk: ssd}
            tolerations: [{key: dedicated, operator: Exists}]
            affinity:
              podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: rack}]}
              nodeAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  nodeSelectorTerms: [{matchExpressions: [{key: big, operator: Exists}]}]
            """);
    var node = chart.one(StatefulSet.class, "birch-trefoil").getSpec().getTemplate();
    assertEquals("on", node.getMetadata().getAnnotations().get("mesh"));
    Pod test = chart.one(Pod.class, "birch-trefoil-test");
    List<PodTemplateSpec> pods = new ArrayList<>();
    pods.add(new PodTemplateSpec(test.getMetadata(), test.getSpec()));
    chart.all(Job.class).forEach(job -> pods.add(job.getSpec().getTemplate()));
    chart
        .all(CronJob.class)
        .forEach(job -> pods.add(job.getSpec().getJobTemplate().getSpec().getTemplate()));
    assertEquals(6, pods.size());
    for (PodTemplateSpec pod : pods) {
      var labels = pod.getMetadata().getLabels();
      var annotations = pod.getMetadata().getAnnotations();
      assertEquals(
          List.of("shop", "data", "ann", "off"),
          List.of(
              labels.get("team"),
              labels.get("tier"),
              annotations.get("owner"),
              annotations.get("mesh")));
      PodSpec spec = pod.getSpec();
      assertEquals(placementOf(node.getSpec()), placementOf(spec));
      assertNull(spec.getAffinity().getPodAntiAffinity());
      assertRestricted(spec);
      for (Container container :
          Stream.concat(spec.getInitContainers().stream(), spec.getContainers().stream())
              .toList()) {
        assertEquals("1", container.getResources().getLimits().get("cpu").toString());
        assertEquals("50m", container.getResources().getRequests().get("cpu").toString());
        assertEquals("FallbackToLogsOnError", container.getTerminationMessagePolicy());
      }
    }
  }

  private static List<Object> placementOf(PodSpec spec) {
    return List.of(
        spec.getPriorityClassName(),
        spec.getImagePullSecrets(),
        spec.getNodeSelector(),
        spec.getTolerations(),
        spec.getAffinity().getNodeAffinity());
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
