package io.trefoil.helm;

import static java.util.Map.entry;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarSource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.rbac.RoleBinding;
import io.fabric8.openshift.api.model.monitoring.v1.PrometheusRule;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("external")
class ChartManifestsTest {

  private static final String SEEDS =
      "birch-trefoil-0.birch-trefoil-peers.wood.svc.cluster.local:7400,"
          + "birch-trefoil-1.birch-trefoil-peers.wood.svc.cluster.local:7400,"
          + "birch-trefoil-2.birch-trefoil-peers.wood.svc.cluster.local:7400";

  @ParameterizedTest
  @ValueSource(strings = {"", Chart.MINIMAL, Chart.HIGHLY_AVAILABLE, Chart.EVERYTHING})
  void everyManifestIsOneThatKubernetesKnowsWhole(String values) {
    for (HasMetadata manifest : Chart.of(values).manifests()) {
      assertFalse(manifest instanceof GenericKubernetesResource, manifest.getKind());
      assertEquals(List.of(), Unknowns.of(manifest), manifest.getKind());
      assertTrue(manifest.getMetadata().getName().startsWith("birch-trefoil"));
      assertEquals("birch", manifest.getMetadata().getLabels().get("app.kubernetes.io/instance"));
    }
  }

  @Test
  void byDefaultThreePodsStartTogetherAndKeepTheirVolumes() {
    StatefulSet set = set("");
    assertEquals(3, set.getSpec().getReplicas());
    assertEquals("Parallel", set.getSpec().getPodManagementPolicy());
    assertEquals("RollingUpdate", set.getSpec().getUpdateStrategy().getType());
    assertEquals("birch-trefoil-peers", set.getSpec().getServiceName());
    var claim = set.getSpec().getVolumeClaimTemplates().getFirst();
    assertEquals("data", claim.getMetadata().getName());
    assertNull(claim.getSpec().getStorageClassName());
    assertEquals("10Gi", claim.getSpec().getResources().getRequests().get("storage").toString());
    var kept = set.getSpec().getPersistentVolumeClaimRetentionPolicy();
    assertEquals(List.of("Retain", "Retain"), List.of(kept.getWhenDeleted(), kept.getWhenScaled()));
  }

  @Test
  void aPodIsToldItsNameItsAddressAndTheSeeds() {
    Map<String, String> told = environment(set(""));
    assertEquals(
        new TreeMap<>(
            Map.ofEntries(
                entry("TREFOIL_NODE_NAME", "metadata.name"),
                entry("TREFOIL_PEER_ADVERTISE", "status.podIP"),
                entry("TREFOIL_NODE_ZONE", "metadata.labels['topology.kubernetes.io/zone']"),
                entry("TREFOIL_NODE_MACHINE", "spec.nodeName"),
                entry("TREFOIL_NODE_DATA_DIR", "/data"),
                entry("TREFOIL_CLUSTER_NAME", "wood.birch-trefoil"),
                entry("TREFOIL_CLUSTER_SEEDS", SEEDS),
                entry(
                    "TREFOIL_CLUSTER_DISCOVERY",
                    "birch-trefoil-discovery.wood.svc.cluster.local:9000"),
                entry("TREFOIL_CLUSTER_REPLICATION", "3"),
                entry("TREFOIL_HEALTH_PORT", "9000"),
                entry("TREFOIL_SHUTDOWN_DELAY", "5s"),
                entry("SKIP_SHUTDOWN_DELAY_FILE", "/tmp/skip-shutdown-delay"),
                entry("TREFOIL_PEER_KEYS_FILE", "/peers/keys"),
                entry("TREFOIL_SECURITY_TOKENS", "/tokens/tokens"),
                entry("TREFOIL_TOKEN_FILE", "/access/token"))),
        told);
  }

  @Test
  void aValueHoldsTheClustersVersion() {
    assertEquals(
        "14", environment(set("cluster: {maxVersion: 14}")).get("TREFOIL_CLUSTER_MAX_VERSION"));
  }

  @Test
  void theNodesMountTheGeneratedSecretsUnlessOthersAreNamed() {
    Chart own = Chart.of("");
    assertEquals(
        Map.of(
            "peers",
            "birch-trefoil-peers",
            "access",
            "birch-trefoil-access",
            "tokens",
            "birch-trefoil-tokens"),
        secrets(own.one(StatefulSet.class, "birch-trefoil")));

    Chart given = Chart.of(Chart.EVERYTHING);
    assertEquals(1, given.all(RoleBinding.class).size());
    given.one(RoleBinding.class, "birch-trefoil-founded");
    StatefulSet set = given.one(StatefulSet.class, "birch-trefoil");
    assertEquals(
        Map.of(
            "peers",
            "wood-peers",
            "access",
            "wood-access",
            "tokens",
            "wood-access",
            "tls",
            "wood-tls",
            "authority",
            "wood-tls"),
        secrets(set));
    assertEquals("/peers/now", environment(set).get("TREFOIL_PEER_KEYS_FILE"));
  }

  private static Map<String, String> secrets(StatefulSet set) {
    return pod(set).getVolumes().stream()
        .filter(volume -> volume.getSecret() != null)
        .collect(Collectors.toMap(Volume::getName, v -> v.getSecret().getSecretName()));
  }

  @Test
  void scalingChangesNoPod() {
    assertEquals(
        set("replicas: 3").getSpec().getTemplate(), set("replicas: 7").getSpec().getTemplate());
    assertEquals(SEEDS, environment(set("replicas: 7")).get("TREFOIL_CLUSTER_SEEDS"));
  }

  @Test
  void onlyASinglePodHasASoleSeed() {
    String sole = "allowFewerThanThree: true\ncluster: {seeds: 1}\nreplicas: ";
    assertEquals(SEEDS.split(",", -1)[0], environment(set(sole + 1)).get("TREFOIL_CLUSTER_SEEDS"));
    assertEquals(SEEDS, environment(set(sole + 5)).get("TREFOIL_CLUSTER_SEEDS"));
  }

  @Test
  void probesAskWhatTheNodeAnswers() {
    Container node = container(set(""));
    assertEquals("/q/health/started", node.getStartupProbe().getHttpGet().getPath());
    assertEquals("/q/health/live", node.getLivenessProbe().getHttpGet().getPath());
    List<String> ready = node.getReadinessProbe().getExec().getCommand();
    assertTrue(ready.get(2).contains("GET /q/health/ready "));
    assertEquals(List.of("9000", "2"), ready.subList(4, ready.size()));
    assertEquals(12, node.getReadinessProbe().getTimeoutSeconds());
  }

  @Test
  void aPodStopsWhenItCanBeSparedAndHasTheTimeForIt() {
    PodSpec pod = pod(set("stop: {waitSeconds: 200, delaySeconds: 7}"));
    assertEquals(237, pod.getTerminationGracePeriodSeconds());
    List<String> command =
        pod.getContainers().getFirst().getLifecycle().getPreStop().getExec().getCommand();
    assertEquals(
        List.of("before-stop", "200", "birch-trefoil-staying"), command.subList(3, command.size()));
    var staying = Chart.of("").one(Service.class, command.getLast()).getSpec();
    assertEquals("None", staying.getClusterIP());
    assertNull(staying.getPublishNotReadyAddresses());
    PodSpec alone = pod(set(Chart.MINIMAL));
    assertNull(alone.getContainers().getFirst().getLifecycle());
    assertEquals(35, alone.getTerminationGracePeriodSeconds());
  }

  @Test
  void aPodKeepsToTheRestrictedProfile() {
    PodSpec pod = pod(set(""));
    assertTrue(pod.getSecurityContext().getRunAsNonRoot());
    assertEquals(10001, pod.getSecurityContext().getFsGroup());
    assertEquals("RuntimeDefault", pod.getSecurityContext().getSeccompProfile().getType());
    assertFalse(pod.getAutomountServiceAccountToken());
    var context = pod.getContainers().getFirst().getSecurityContext();
    assertFalse(context.getAllowPrivilegeEscalation());
    assertTrue(context.getReadOnlyRootFilesystem());
    assertEquals(List.of("ALL"), context.getCapabilities().getDrop());
    assertNotNull(pod.getVolumes().getFirst().getEmptyDir());
    assertEquals(
        List.of("/data", "/tmp"),
        pod.getContainers().getFirst().getVolumeMounts().stream()
            .filter(mount -> !Boolean.TRUE.equals(mount.getReadOnly()))
            .map(VolumeMount::getMountPath)
            .toList());
  }

  @Test
  void peersAreFoundBeforeTheyAreReadyAndClientsGoToReadyPods() {
    Chart chart = Chart.of("");
    Service peers = chart.one(Service.class, "birch-trefoil-peers");
    assertEquals("None", peers.getSpec().getClusterIP());
    assertTrue(peers.getSpec().getPublishNotReadyAddresses());
    assertEquals(
        List.of("7400/UDP", "7400/TCP", "8080/TCP", "9000/TCP"),
        peers.getSpec().getPorts().stream().map(ChartManifestsTest::described).toList());
    Service clients = chart.one(Service.class, "birch-trefoil");
    assertNull(clients.getSpec().getPublishNotReadyAddresses());
    assertEquals(peers.getSpec().getSelector(), clients.getSpec().getSelector());
    assertEquals(
        peers.getSpec().getSelector(), set("").getSpec().getTemplate().getMetadata().getLabels());
    assertEquals(
        List.of("http 8080/TCP", "health 9000/TCP", "peer-udp 7400/UDP", "peer-tcp 7400/TCP"),
        container(set("")).getPorts().stream().map(ChartManifestsTest::described).toList());
  }

  @Test
  void unreadyPodsCanAskEachOtherAtOneAddressWhateverMayMonitorThem() {
    Chart chart = Chart.of("networkPolicy: {monitoring: [], restrictEgress: true}");
    var discovery = chart.one(Service.class, "birch-trefoil-discovery").getSpec();
    assertNull(discovery.getClusterIP());
    assertTrue(discovery.getPublishNotReadyAddresses());
    var policy = chart.one(NetworkPolicy.class, "birch-trefoil").getSpec();
    var asking = policy.getIngress().get(1);
    assertEquals(
        discovery.getSelector(), asking.getFrom().getFirst().getPodSelector().getMatchLabels());
    assertEquals(9000, asking.getPorts().getFirst().getPort().getIntVal());
    assertTrue(policy.getEgress().getFirst().getPorts().containsAll(asking.getPorts()));
  }

  @Test
  void onePodMayBeEvictedAtATime() {
    var budget = Chart.of("").one(PodDisruptionBudget.class, "birch-trefoil");
    assertEquals(new IntOrString(1), budget.getSpec().getMaxUnavailable());
    var ofFive =
        Chart.of("replicas: 5\ncluster: {replication: 5}")
            .one(PodDisruptionBudget.class, "birch-trefoil");
    assertEquals(new IntOrString(2), ofFive.getSpec().getMaxUnavailable());
    assertEquals(List.of(), Chart.of(Chart.MINIMAL).all(PodDisruptionBudget.class));
  }

  @Test
  void podsThatShareAMachineShareAZoneAndAreLimitedInNumber() {
    StatefulSet set = set("replicas: 5\nmaxPodsPerMachine: 2");
    assertEquals("spec.nodeName", environment(set).get("TREFOIL_NODE_ZONE"));
    assertEquals(2, pod(set).getTopologySpreadConstraints().size());
    var limit = pod(set).getTopologySpreadConstraints().getFirst();
    assertEquals("kubernetes.io/hostname", limit.getTopologyKey());
    assertEquals(2, limit.getMaxSkew());
    assertEquals(1_000_000, limit.getMinDomains());
    assertEquals("DoNotSchedule", limit.getWhenUnsatisfiable());
  }

  @Test
  void podsSpreadOverMachinesAndZones() {
    PodSpec soft = pod(set(""));
    var preferred =
        soft.getAffinity()
            .getPodAntiAffinity()
            .getPreferredDuringSchedulingIgnoredDuringExecution();
    assertEquals(
        "kubernetes.io/hostname", preferred.getFirst().getPodAffinityTerm().getTopologyKey());
    assertEquals(
        "ScheduleAnyway", soft.getTopologySpreadConstraints().getFirst().getWhenUnsatisfiable());
    PodSpec hard = pod(set(Chart.HIGHLY_AVAILABLE));
    var required =
        hard.getAffinity().getPodAntiAffinity().getRequiredDuringSchedulingIgnoredDuringExecution();
    assertEquals("kubernetes.io/hostname", required.getFirst().getTopologyKey());
    assertEquals(
        "DoNotSchedule", hard.getTopologySpreadConstraints().getFirst().getWhenUnsatisfiable());
    assertNull(pod(set(Chart.MINIMAL)).getAffinity());
    assertEquals(List.of(), pod(set(Chart.MINIMAL)).getTopologySpreadConstraints());
  }

  @Test
  void onlyPodsOfTheReleaseArePeers() {
    var rules = Chart.of("").one(NetworkPolicy.class, "birch-trefoil").getSpec().getIngress();
    var peers = rules.getFirst();
    assertEquals(
        set("").getSpec().getSelector().getMatchLabels(),
        peers.getFrom().getFirst().getPodSelector().getMatchLabels());
    assertEquals(
        List.of("UDP", "TCP"), peers.getPorts().stream().map(p -> p.getProtocol()).toList());
  }

  /// They may be in another Kubernetes cluster, and both sides open connections.
  @Test
  void nodesOutsideTheReleaseCanBePeers() {
    String values = "networkPolicy: {restrictEgress: true, peers: [{ipBlock: {cidr: 10.0.0.0/8}}]}";
    var policy = Chart.of(values).one(NetworkPolicy.class, "birch-trefoil").getSpec();
    var others = policy.getIngress().getFirst().getFrom().getLast();
    assertEquals("10.0.0.0/8", others.getIpBlock().getCidr());
    assertEquals(others, policy.getEgress().getFirst().getTo().getLast());
  }

  @Test
  void onlyClientsThatAreNamedReachHttp() {
    assertEquals(List.of("this release", "this namespace"), clients(""));
    assertEquals(List.of("this release"), clients("networkPolicy: {clients: []}"));
  }

  /// The clients that may reach HTTP; a rule without a sender would let in everyone.
  private static List<String> clients(String values) {
    return Chart.of(values).all(NetworkPolicy.class).getFirst().getSpec().getIngress().stream()
        .filter(rule -> rule.getPorts().getFirst().getPort().getIntVal() == 8080)
        .map(rule -> rule.getFrom().getFirst().getPodSelector().getMatchLabels())
        .map(labels -> labels.isEmpty() ? "this namespace" : "this release")
        .toList();
  }

  @Test
  void probesAndPrometheusHaveAPortOfTheirOwn() {
    Container container = container(set(""));
    assertEquals("9000", environment(set("")).get("TREFOIL_HEALTH_PORT"));
    for (Probe probe : List.of(container.getStartupProbe(), container.getLivenessProbe())) {
      assertEquals("health", probe.getHttpGet().getPort().getStrVal());
    }
  }

  @Test
  void everyReleaseIsAClusterOfItsOwn() {
    assertEquals("wood.birch-trefoil", environment(set("")).get("TREFOIL_CLUSTER_NAME"));
    assertEquals("oak", environment(set("cluster: {name: oak}")).get("TREFOIL_CLUSTER_NAME"));
  }

  @Test
  void allObjectsCanHaveAnotherName() {
    assertEquals(
        "birch-store",
        Chart.of("nameOverride: store").all(StatefulSet.class).getFirst().getMetadata().getName());
    Chart chart = Chart.of("fullnameOverride: oak");
    assertEquals("oak-peers", chart.one(StatefulSet.class, "oak").getSpec().getServiceName());
    assertTrue(
        chart.manifests().stream().allMatch(one -> one.getMetadata().getName().startsWith("oak")));
  }

  @Test
  void everythingOnIsEverythingThere() {
    Chart chart = Chart.of(Chart.EVERYTHING);
    StatefulSet set = chart.one(StatefulSet.class, "birch-trefoil");
    Map<String, String> told = environment(set);
    assertEquals("67108864", told.get("TREFOIL_COPY_BYTES_PER_SECOND"));
    assertEquals("2m", told.get("TREFOIL_EVICTION_DELAY"));
    assertEquals("false", told.get("TREFOIL_OPERATIONS_LOG"));
    assertEquals("0.25", told.get("TREFOIL_TRACING_SHARE"));
    assertEquals("east", told.get("TREFOIL_NODE_ZONE"));
    assertEquals("true", told.get("QUARKUS_LOG_CONSOLE_JSON"));
    assertEquals("registry.example/trefoil:1.2.3", container(set).getImage());
    assertEquals(List.of("serve", "-Dquarkus.log.level=DEBUG"), container(set).getArgs());
    Ingress ingress = chart.one(Ingress.class, "birch-trefoil");
    var backend = ingress.getSpec().getRules().getFirst().getHttp().getPaths().getFirst();
    assertEquals("birch-trefoil", backend.getBackend().getService().getName());
    NetworkPolicy policy = chart.one(NetworkPolicy.class, "birch-trefoil");
    assertEquals(List.of("Ingress", "Egress"), policy.getSpec().getPolicyTypes());
    Service clients = chart.one(Service.class, "birch-trefoil");
    assertEquals(30080, clients.getSpec().getPorts().getFirst().getNodePort());
    assertEquals(List.of("IPv6", "IPv4"), clients.getSpec().getIpFamilies());
  }

  /// A pod that was never started has no metrics of its own.
  @Test
  void theAlertForAMissingPodKnowsHowManyThereShouldBe() {
    assertEquals(
        List.of("count(up{job=\"birch-trefoil-peers\",namespace=\"wood\"}) < 5"),
        expressionsOf("TrefoilPodMissing"));
  }

  @ParameterizedTest
  @CsvSource({
    "TrefoilAbsent, absent(up{*})",
    "TrefoilWaitsForRestore, max(trefoil_cluster_closed{*}) == 1",
    "TrefoilLeaseLost, trefoil_lease{*} == 0",
    "TrefoilDiskFilling, trefoil_disk_used_ratio{*} > 0.8",
    "TrefoilDiskFull, trefoil_disk_used_ratio{*} >= 1"
  })
  void anAlertComesAtItsLimit(String alert, String expression) {
    String selector = "{job=\"birch-trefoil-peers\",namespace=\"wood\"}";
    assertEquals(List.of(expression.replace("{*}", selector)), expressionsOf(alert));
  }

  @Test
  void aBackupIsOldAfterThreeHours() {
    String expression = expressionsOf("TrefoilBackupOld").getFirst();
    assertTrue(expression.endsWith(" > 3 * 3600"), expression);
  }

  @Test
  void withoutScheduledBackupsNoneIsEverOld() {
    assertTrue(Chart.text("metrics: {prometheusRule: {enabled: true}}").contains(" > Inf * 3600"));
  }

  private static List<String> expressionsOf(String alert) {
    PrometheusRule rules = Chart.of(Chart.EVERYTHING).one(PrometheusRule.class, "birch-trefoil");
    return rules.getSpec().getGroups().getFirst().getRules().stream()
        .filter(rule -> rule.getAlert().equals(alert))
        .map(rule -> rule.getExpr().getStrVal())
        .toList();
  }

  @Test
  void podsCanHaveMoreLabelsVolumesAndContainers() {
    Chart chart = Chart.of(Chart.EVERYTHING);
    assertTrue(
        chart.manifests().stream()
            .allMatch(one -> "back".equals(one.getMetadata().getLabels().get("part"))));
    StatefulSet set = chart.one(StatefulSet.class, "birch-trefoil");
    assertEquals("OnDelete", set.getSpec().getUpdateStrategy().getType());
    Map<String, String> labels = set.getSpec().getTemplate().getMetadata().getLabels();
    assertEquals("back", labels.get("part"));
    assertEquals("storage", labels.get("team"), "a pod's own label wins");
    assertFalse(set.getSpec().getSelector().getMatchLabels().containsKey("part"));
    assertEquals("first", pod(set).getInitContainers().getFirst().getName());
    assertEquals("beside", pod(set).getContainers().getLast().getName());
    assertEquals("more", pod(set).getVolumes().getLast().getName());
    assertEquals("/more", container(set).getVolumeMounts().getLast().getMountPath());
  }

  @Test
  void withoutPersistenceTheEngineIsMemory() {
    StatefulSet set = set(Chart.MINIMAL);
    assertEquals("memory", environment(set).get("TREFOIL_STORAGE_ENGINE"));
    assertEquals(List.of(), set.getSpec().getVolumeClaimTemplates());
    StatefulSet onDisk = set(Chart.MINIMAL + "settings: {storage.engine: rocksdb}");
    assertEquals("rocksdb", environment(onDisk).get("TREFOIL_STORAGE_ENGINE"));
    assertFalse(environment(set).containsKey("TREFOIL_NODE_ZONE"));
  }

  private static StatefulSet set(String values) {
    return Chart.of(values).one(StatefulSet.class, "birch-trefoil");
  }

  private static PodSpec pod(StatefulSet set) {
    return set.getSpec().getTemplate().getSpec();
  }

  private static Container container(StatefulSet set) {
    return pod(set).getContainers().getFirst();
  }

  private static Map<String, String> environment(StatefulSet set) {
    Map<String, String> told = new TreeMap<>();
    for (EnvVar variable : container(set).getEnv()) {
      String value =
          Optional.ofNullable(variable.getValue()).orElseGet(() -> source(variable.getValueFrom()));
      assertNull(told.put(variable.getName(), value), variable.getName() + " is there twice");
    }
    return told;
  }

  private static String source(EnvVarSource source) {
    return source.getFieldRef() == null
        ? "secret " + source.getSecretKeyRef().getName()
        : source.getFieldRef().getFieldPath();
  }

  private static String described(ServicePort port) {
    return port.getPort() + "/" + port.getProtocol();
  }

  private static String described(ContainerPort port) {
    return port.getName() + " " + port.getContainerPort() + "/" + port.getProtocol();
  }
}
