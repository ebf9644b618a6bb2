package io.trefoil.helm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.trefoil.helm.HelmProgram.Said;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The same with the program that operators use, where `helm` is on the path; skipped elsewhere.
@Tag("external")
class RealHelmTest {

  @TempDir private Path folder;
  private HelmProgram helm;

  @BeforeAll
  static void findHelm() {
    HelmProgram.require();
  }

  @BeforeEach
  void withoutACluster() {
    helm = new HelmProgram(folder, folder.resolve("none"));
  }

  @Test
  void theProgramFindsNothingToComplainOf() throws Exception {
    Said lint = helm.run("lint", "--strict", Chart.FOLDER.toString());
    assertEquals(0, lint.exit(), lint.text());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", Chart.MINIMAL, Chart.HIGHLY_AVAILABLE, Chart.EVERYTHING})
  void theProgramRendersWhatTheLibraryRenders(String values) throws Exception {
    Said template = helm.template(values, "--no-hooks");
    assertEquals(0, template.exit(), template.text());
    assertEquals(documents(Chart.text(values)), documents(template.text()));
  }

  @Test
  void theProgramSeesTheHooks() throws Exception {
    Said said = helm.template("");
    assertTrue(said.text().contains("name: birch-trefoil-scale-down"), said.text());
    assertTrue(said.text().contains("name: birch-trefoil-test"), said.text());
  }

  @Test
  void theProgramRefusesWithTheSameMessage() throws Exception {
    Said refused = helm.template("replicas: 2");
    assertEquals(1, refused.exit());
    assertTrue(refused.text().contains("the replication factor is 3"), refused.text());
  }

  @Test
  void aPackageHoldsAlertsAndDashboard() throws Exception {
    Said said = helm.run("package", Chart.FOLDER.toString(), "-d", folder.toString());
    assertEquals(0, said.exit(), said.text());
    String packed = folder.resolve("trefoil-0.1.0.tgz").toString();
    String image = "image.repository=trefoil";
    String on = "metrics.prometheusRule.enabled=true,metrics.dashboard.enabled=true";
    Said rendered = helm.run("template", "birch", packed, "--set", image, "--set", on);
    assertTrue(rendered.text().contains("alert: TrefoilNodeDown"), rendered.text());
    assertTrue(rendered.text().contains("\"uid\": \"trefoil\""), rendered.text());
  }

  @Test
  void twoRendersAreEqual() throws Exception {
    String values = "access: {clients: {shop: [writer], till: [reader]}}";
    Said first = helm.template(values);
    assertEquals(0, first.exit(), first.text());
    assertEquals(first, helm.template(values));
  }

  @Test
  void theChartHasAPage() throws Exception {
    assertTrue(helm.run("show", "readme", Chart.FOLDER.toString()).text().contains("helm install"));
  }

  @Test
  void anotherChartCanDependOnTwoClusters() throws Exception {
    Path parent = Files.createDirectories(folder.resolve("parent"));
    Files.writeString(
        parent.resolve("Chart.yaml"),
        """
        {apiVersion: v2, name: parent, version: 1.0.0, dependencies: [
          {name: trefoil, version: "*", condition: trefoil.enabled},
          {name: trefoil, version: "*", alias: cache}]}
        """);
    Files.writeString(
        parent.resolve("values.yaml"),
        "{global: {a: b}, trefoil: {enabled: true, image: {repository: t}}, cache: {image: {repository: t}}}");
    helm.run("package", Chart.FOLDER.toString(), "-d", parent.resolve("charts").toString());

    Said said = helm.run("template", "shop", parent.toString());

    assertEquals(0, said.exit(), said.text());
    var sets = Chart.parse(said.text()).all(StatefulSet.class);
    assertEquals(
        List.of("shop-cache", "shop-trefoil"),
        sets.stream().map(set -> set.getMetadata().getName()).sorted().toList());
    assertNotEquals(
        sets.getFirst().getSpec().getSelector(), sets.getLast().getSpec().getSelector());
  }

  private static List<String> documents(String text) {
    return Arrays.stream(text.split("(?m)^---\\R"))
        .map(document -> document.replaceAll("(?m)^# Source.*\\R", "").strip())
        .filter(document -> !document.isEmpty())
        .sorted()
        .toList();
  }
}
