package io.trefoil.house;

import static io.trefoil.DerivedText.assertPart;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/// `-Dtrefoil.settings=rewrite` writes the file again.
class AlertsFileTest {

  @Test
  void machinesHaveTheAlertsOfTheChart() throws IOException {
    String chart = Files.readString(Path.of("helm/trefoil/rules/alerts.yaml"));
    String rules =
        chart
            .substring(chart.indexOf("- alert:"))
            .replace(",namespace=\"@NAMESPACE@\"", "")
            .replace("@JOB@", "trefoil")
            .replace("@REPLICAS@", "3")
            .replace("@BACKUP_HOURS@", "3")
            .replace("@RUNBOOKS@", "docs/guides/runbooks");
    assertFalse(rules.contains("@"), "a placeholder is left");
    assertPart("docs/operations/alerts.yaml", "(?s)  rules:\n(.*)", rules.indent(2));
  }
}
