package io.trefoil.helm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Scheduled backups, and the installation that restores one.
@Tag("external")
class ChartBackupTest {

  private static final String RESTORE = "restore: {from: 's3://vault/wood'}";

  @Test
  void aTargetIsEnoughForHourlyBackups() {
    Chart chart = Chart.of("backup: {to: 's3://vault/wood'}");
    assertEquals(
        "17 * * * *", chart.one(CronJob.class, "birch-trefoil-backup").getSpec().getSchedule());
    assertEquals(
        List.of("trefoil", "backup", "s3://vault/wood", "--keep", "24", "--keep-days", "7"),
        container(backup(chart)).getCommand());
  }

  @Test
  void aStuckBackupEndsBeforeTheNextOne() {
    var job = Chart.of("backup: {to: 's3://a'}").all(CronJob.class).getFirst().getSpec();
    assertEquals(3_300, job.getJobTemplate().getSpec().getActiveDeadlineSeconds());
  }

  @Test
  void aBackupHasATokenOfItsOwn() {
    Chart chart = Chart.of("backup: {to: 's3://a'}\n" + RESTORE);
    assertEquals(List.of("birch-trefoil-backup-token"), secrets(backup(chart)));
    assertEquals(List.of("birch-trefoil-access"), secrets(restore(chart)));
    String own = "access: {existingSecret: own}\nbackup: {to: 's3://a', tokenSecret: '%s'}";
    assertEquals(List.of("own"), secrets(backup(Chart.of(own.formatted("")))));
    assertEquals(List.of("less"), secrets(backup(Chart.of(own.formatted("less")))));
  }

  @Test
  void backupsCanBeSwitchedOffAlthoughTheyHaveATarget() {
    assertEquals(List.of(), Chart.of("").all(CronJob.class));
    assertEquals(List.of(), Chart.of("backup: {to: 's3://a', enabled: false}").all(CronJob.class));
  }

  @Test
  void theValuesOfAnEarlierChartWorkOnceTheyNameTheClaim() {
    Chart chart =
        Chart.of(
            """
            backup: {enabled: true, keep: 7, keepDays: null, size: 20Gi, existingClaim: old}
            """);
    assertEquals(
        List.of("trefoil", "backup", "/backups", "--keep", "7"),
        container(backup(chart)).getCommand());
    assertEquals(List.of("old"), claims(backup(chart)));
    assertEquals(List.of(), chart.all(PersistentVolumeClaim.class));
  }

  @Test
  void onlyAJobThatUsesTheClaimMountsIt() {
    Chart chart = Chart.of("backup: {to: 's3://a', existingClaim: old}\nrestore: {from: /backups}");
    assertEquals(List.of(), claims(backup(chart)));
    assertEquals(List.of("old"), claims(restore(chart)));
    assertEquals("/backups", container(restore(chart)).getVolumeMounts().getLast().getMountPath());
  }

  @Test
  void bothJobsGetTheCredentialsAndAreNotKeptFromTheBucket() {
    Chart chart = Chart.of(Chart.EVERYTHING);
    var restricted = chart.one(NetworkPolicy.class, "birch-trefoil").getSpec().getPodSelector();
    for (PodTemplateSpec pod : List.of(backup(chart), restore(chart))) {
      assertEquals("archivist", pod.getSpec().getServiceAccountName());
      assertEquals("wood-s3", container(pod).getEnvFrom().getFirst().getSecretRef().getName());
      var labels = pod.getMetadata().getLabels().entrySet();
      assertFalse(labels.containsAll(restricted.getMatchLabels().entrySet()));
    }
  }

  @Test
  void aHookRestoresAndOpensTheCluster() {
    Chart chart = Chart.of(RESTORE);
    Job job = chart.one(Job.class, "birch-trefoil-restore");
    assertEquals("post-install,post-upgrade", job.getMetadata().getAnnotations().get(Chart.HOOK));
    List<String> command = container(restore(chart)).getCommand();
    assertTrue(command.get(2).endsWith("trefoil restore --open \"$@\""));
    assertEquals("s3://vault/wood", command.getLast());
  }

  @Test
  void theRestoreCanNameItsCluster() {
    Chart chart = Chart.of("restore: {from: 's3://vault/wood', clusterId: 5f1c9e0a77b3d214}");
    assertEquals(
        List.of("restore", "s3://vault/wood", "--cluster-id=5f1c9e0a77b3d214"),
        container(restore(chart)).getCommand().stream().skip(3).toList());
  }

  @Test
  void restoreFromClosesANewClusterWithoutChangingThePods() {
    Chart with = Chart.of(RESTORE);
    Chart without = Chart.of("");
    assertEquals(Map.of("TREFOIL_CLUSTER_AWAIT_RESTORE", "true"), foundingVariables(with));
    assertEquals(Map.of(), foundingVariables(without));
    assertEquals(without.all(StatefulSet.class), with.all(StatefulSet.class));
  }

  private static Map<String, String> foundingVariables(Chart chart) {
    PodTemplateSpec node = chart.one(StatefulSet.class, "birch-trefoil").getSpec().getTemplate();
    String name = container(node).getEnvFrom().getFirst().getConfigMapRef().getName();
    return chart.one(ConfigMap.class, name).getData();
  }

  private static PodTemplateSpec backup(Chart chart) {
    CronJob job = chart.one(CronJob.class, "birch-trefoil-backup");
    return job.getSpec().getJobTemplate().getSpec().getTemplate();
  }

  private static PodTemplateSpec restore(Chart chart) {
    return chart.one(Job.class, "birch-trefoil-restore").getSpec().getTemplate();
  }

  private static Container container(PodTemplateSpec pod) {
    return pod.getSpec().getContainers().getFirst();
  }

  private static List<String> secrets(PodTemplateSpec pod) {
    return pod.getSpec().getVolumes().stream()
        .map(Volume::getSecret)
        .filter(Objects::nonNull)
        .map(secret -> secret.getSecretName())
        .toList();
  }

  private static List<String> claims(PodTemplateSpec pod) {
    PodSpec spec = pod.getSpec();
    return spec.getVolumes().stream()
        .map(Volume::getPersistentVolumeClaim)
        .filter(Objects::nonNull)
        .map(claim -> claim.getClaimName())
        .toList();
  }
}
