package io.trefoil.helm;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.marcnuri.helm.Helm;
import com.marcnuri.helm.LintResult;
import io.fabric8.openshift.api.model.monitoring.v1.ServiceMonitor;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What the chart takes, and what it refuses with which words.
@Tag("external")
class ChartValuesTest {

  @Test
  void valuesThatContradictTheLimitForAMachineAreRefused() {
    String two = "maxPodsPerMachine: 2\nreplicas: 8\n";
    valuesThatCannotWorkAreRefusedByName(two + "cluster: {replication: 5}", "at least 9");
    valuesThatCannotWorkAreRefusedByName(two + "zone: {value: east}", "only one of them");
    valuesThatCannotWorkAreRefusedByName(two + "antiAffinity: hard", "use soft");
  }

  @Test
  void theChartPassesLint() {
    LintResult result = new Helm(Chart.FOLDER).lint().strict().call();
    assertFalse(result.isFailed(), () -> String.join("\n", result.getMessages()));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "replicas: 100",
        "replicas: 5\ncluster: {seeds: 5}",
        "service: {type: LoadBalancer}\ntls: {existingSecret: own}",
        "allowFewerThanThree: true\nreplicas: 2\ncluster: {seeds: 2}",
        "cluster: {name: oak, externalSeeds: ['10.0.0.1:7400', 'alder.example:7400',"
            + " '[fd00::1]:7400']}\npeerEncryption: {existingSecret: oak}\n"
            + "networkPolicy: {peers: [{ipBlock: {cidr: 10.0.0.0/8}}]}",
        "persistence: {storageClassName: ''}",
        "persistence: {storageClassName: fast, size: 1.5Ti}",
        "resources: {limits: {cpu: 2, memory: 4Gi}}",
        "settings: {lease: 5s, cluster.partitions: 16384, operations-log: false}",
        "image: {repository: trefoil, digest: 'sha256:"
            + "0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef'}"
      })
  void valuesThatWorkAreTaken(String values) {
    assertDoesNotThrow(() -> Chart.of(values));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "replicas: 0                                    | replicas",
        "replicas: -3                                   | replicas",
        "replicas: many                                 | got string, want integer",
        "replicas: 2.5                                  | replicas",
        "replicas: 2                                    | the replication factor is 3: use 3 or more",
        "replicas: 1                                    | or set allowFewerThanThree=true",
        "cluster: {seeds: 5}                            | there must be at least as many pods",
        "service: {type: LoadBalancer}                  | tokens would travel in plain text",
        "service: {type: NodePort}                      | tokens would travel in plain text",
        "cluster: {seeds: 0}                            | /cluster/seeds",
        "peerEncryption: {keys: hush}                          | peerEncryption",
        "peerEncryption: {existingSecret: Not A Name}          | /peerEncryption/existingSecret",
        "access: {existingSecret: Not A Name}           | /access/existingSecret",
        "access: {tokens: [shop writer]}                | /access/tokens/0",
        "access: {withoutToken: [operator]}             | /access/withoutToken/0",
        "access: {withoutToken: ['reader:']}            | /access/withoutToken/0",
        "access: {tokens: [shop writter HASH]}          | /access/tokens/0",
        "access: {existingSecret: a, withoutToken: [reader]} | write those lines into the secret",
        "access: {existingSecret: a, clients: {shop: [reader]}} | write those lines into the secret",
        "access: {clients: {shop: []}}                  | /access/clients/shop",
        "access: {clients: {shop: [writter]}}           | /access/clients/shop/0",
        "access: {clients: {My Shop: [reader]}}         | invalid propertyName",
        "jobs: {resources: {limits: {cpu: many}}}       | /jobs/resources/limits/cpu",
        "stop: {waitSeconds: null}                      | waitSeconds",
        "image: {repository: 'r/trefoil:1.0'}           | /image/repository",
        "peerEncryption: {secretKey: ''}                       | /peerEncryption/secretKey",
        "settings: {peer.keys: hush}                    | settings",
        "extraArgs: [-Dtrefoil.peer.keys=hush]          | extraArgs has -Dtrefoil.peer.keys",
        "extraArgs: [--seeds, 'a:1']                    | extraArgs has --seeds",
        "podLabels: {app.kubernetes.io/name: a}         | invalid propertyName",
        "extraEnv: [{name: JAVA_TOOL_OPTIONS, value: a}] | use javaOptions",
        "cluster: {replication: 4}                      | a key has 3 replicas",
        "cluster: {replication: 5}                      | needs at least five pods",
        "cluster: {seeds: three}                        | /cluster/seeds",
        "cluster: {name: 'two words'}                   | /cluster/name",
        "cluster: {externalSeeds: [alder]}              | /cluster/externalSeeds/0",
        "cluster: {externalSeeds: alder:7400}           | /cluster/externalSeeds",
        "cluster: {externalSeeds: ['a:1', 'a:1']}       | names a seed twice",
        "cluster: {externalSeeds: ['a:99999']}          | /cluster/externalSeeds/0",
        "cluster: {externalSeeds: ['a:0']}              | /cluster/externalSeeds/0",
        "cluster: {externalSeeds: ['a:1']}              | but cluster.name is empty",
        "cluster: {name: a, externalSeeds: ['a:1']}     | but peerEncryption.existingSecret is empty",
        "`cluster: {name: a, externalSeeds: ['a:1']}\npeerEncryption: {existingSecret: a}`"
            + " | but networkPolicy.peers is empty",
        "image: {repository: ''}                        | there is no public image: build one",
        "commonLabels: {app.kubernetes.io/name: a}      | invalid propertyName",
        "fullnameOverride: Oak                          | /fullnameOverride",
        "persistence: {storageClassName: 3}             | /persistence/storageClassName",
        "persistence: {storageClassName: {name: fast}}  | /persistence/storageClassName",
        "persistence: {size: 10}                        | /persistence/size",
        "persistence: {size: ten}                       | /persistence/size",
        "persistence: {accessModes: ReadWriteOnce}      | /persistence/accessModes",
        "settings: {leese: 3s}                          | 'leese' not allowed",
        "settings: {node.name: a}                       | 'node.name' not allowed",
        "settings: {lease: soon}                        | /settings/lease",
        "settings: {lease: 0s}                          | /settings/lease",
        "settings: {cluster.partitions: 1000}           | /settings/cluster.partitions",
        "settings: {storage.engine: disk}               | /settings/storage.engine",
        "stop: {waitSeconds: 0}                         | /stop/waitSeconds",
        "stop: {delaySeconds: 61}                       | /stop/delaySeconds",
        "ingress: {enabled: true}                       | ingress.hosts is empty",
        "service: {nodePort: 30080}                     | service.type is ClusterIP",
        "podSecurityContext: {runAsUser: 0}             | does not run as root",
        "extraEnv: [{name: TREFOIL_LEASE, value: 3s}]   | belong under settings",
        "extraEnv: {TREFOIL_LEASE: 3s}                  | /extraEnv",
        "backup: {enabled: true}                        | backup.existingClaim=birch-trefoil-backups",
        "backup: {enabled: true, size: 30Gi, storageClassName: far} | set backup.existingClaim=",
        "backup: {to: 'gs://vault'}                     | it must be s3://BUCKET/PATH",
        "backup: {keepDays: -1}                         | /backup/keepDays",
        "restore: {from: monday}                        | or /backups or /backups/FOLDER",
        "restore: {from: /backups}                      | but backup.existingClaim is empty",
        "antiAffinity: perhaps                          | /antiAffinity",
        "maxPodsPerMachine: -1                          | /maxPodsPerMachine",
        "maxPodsPerMachine: 2                           | set replicas to at least 5",
        "replica: 5                                     | 'replica' not allowed",
        "image: {digest: latest}                        | /image/digest"
      })
  void valuesThatCannotWorkAreRefusedByName(String values, String message) {
    String given = values.replace("HASH", "0".repeat(64));
    String said = assertThrows(RuntimeException.class, () -> Chart.of(given)).getMessage();
    assertTrue(said.contains(message), said);
  }

  @Test
  void aReleaseWhoseNameNoServiceCanHaveIsRefused() {
    String said = assertThrows(RuntimeException.class, () -> Chart.text("1store", "")).getMessage();
    assertTrue(said.contains("called 1store-trefoil, which is no name for a service"), said);
  }

  /// Kubernetes refuses a manifest that has a label twice.
  @Test
  void aLabelOfOneObjectReplacesThatOfAll() {
    String values =
        """
        commonLabels: {release: all}
        metrics: {serviceMonitor: {enabled: true, labels: {release: prometheus}}}
        """;
    Chart chart = Chart.of(values);
    var monitor = chart.one(ServiceMonitor.class, "birch-trefoil");
    assertEquals("prometheus", monitor.getMetadata().getLabels().get("release"));
    assertEquals(1, monitors(values).split("release: ", -1).length - 1);
  }

  private static String monitors(String values) {
    return Arrays.stream(Chart.text("birch", values).split("(?m)^---\\R"))
        .filter(manifest -> manifest.contains("kind: ServiceMonitor"))
        .findFirst()
        .orElseThrow();
  }

  /// YAML takes a bare `no` for false, and Kubernetes would refuse the manifest.
  @Test
  void everyNameIsText() {
    String values =
        """
        fullnameOverride: "no"
        image: {repository: "no", pullSecrets: ["no"]}
        peerEncryption: {secretKey: "no"}
        zone: {value: "no"}
        cluster: {name: "no"}
        commonLabels: {part: "no"}
        priorityClassName: "no"
        serviceAccount: {name: "no"}
        topologySpread: {topologyKey: "no"}
        persistence: {storageClassName: "no"}
        ingress: {enabled: true, className: "no", allowPlainHttp: true, hosts: [{host: "no"}]}
        metrics:
          serviceMonitor: {enabled: true}
          prometheusRule: {enabled: true}
          dashboard: {enabled: true}
        """;
    Stream<String> lines = Chart.text("no", values).lines();
    assertEquals(List.of(), lines.filter(line -> line.matches(".*[:-] no|\\s*no:.*")).toList());
  }

  @Test
  void theMessageAboutTooFewPodsIsWhole() {
    String said = assertThrows(RuntimeException.class, () -> Chart.of("replicas: 2")).getMessage();
    String message =
        "replicas is 2, but the replication factor is 3: use 3 or more, or set"
            + " allowFewerThanThree=true and cluster.seeds=2 for a cluster that may fail.";
    assertEquals(message, said.substring(said.indexOf("replicas is"), said.lastIndexOf('.') + 1));
  }
}
