package io.trefoil.helm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// What operators copy from the documents: manifests and upgrades.
class DocumentedStepsTest {

  private static final Pattern MANIFEST = Pattern.compile("(?s)```yaml\n(apiVersion: .*?)```");

  private static final Pattern UPGRADE = Pattern.compile("helm upgrade [^`\n]*--set[^`\n]*");

  static List<HasMetadata> manifests() throws IOException {
    String text =
        Files.readString(Path.of("docs/guides/runbooks/README.md"))
            + Files.readString(Path.of("docs/operations/kubernetes.md"));
    KubernetesSerialization reader = new KubernetesSerialization();
    return MANIFEST
        .matcher(text)
        .results()
        .map(block -> (HasMetadata) reader.unmarshal(block.group(1)))
        .toList();
  }

  @ParameterizedTest
  @MethodSource("manifests")
  void aNamespaceWithTheRestrictedProfileTakesThem(HasMetadata manifest) {
    assertEquals(List.of(), Unknowns.of(manifest));
    PodSpec pod = pod(manifest);
    assertTrue(pod.getSecurityContext().getRunAsNonRoot());
    assertEquals(10_001L, pod.getSecurityContext().getFsGroup());
    assertEquals("RuntimeDefault", pod.getSecurityContext().getSeccompProfile().getType());
    for (Container container : pod.getContainers()) {
      assertFalse(container.getSecurityContext().getAllowPrivilegeEscalation());
      assertEquals(List.of("ALL"), container.getSecurityContext().getCapabilities().getDrop());
    }
  }

  /// Without the earlier values an upgrade can change anything.
  @Test
  void everyUpgradeKeepsTheEarlierValues() throws IOException {
    List<String> upgrades = new ArrayList<>();
    for (String folder : List.of("docs", "helm")) {
      try (Stream<Path> files = Files.walk(Path.of(folder))) {
        for (Path page : files.filter(file -> file.toString().endsWith(".md")).toList()) {
          UPGRADE.matcher(Files.readString(page)).results().forEach(it -> upgrades.add(it.group()));
        }
      }
    }
    assertTrue(upgrades.size() >= 5, upgrades::toString);
    upgrades.removeIf(upgrade -> upgrade.contains(" --reset-then-reuse-values "));
    assertEquals(List.of(), upgrades);
  }

  private static PodSpec pod(HasMetadata manifest) {
    return switch (manifest) {
      case Pod pod -> pod.getSpec();
      case Job job -> job.getSpec().getTemplate().getSpec();
      case Deployment deployment -> deployment.getSpec().getTemplate().getSpec();
      default -> throw new AssertionError(manifest.getKind());
    };
  }
}
