package io.trefoil.runtime.settings;

import static io.trefoil.DerivedText.assertPart;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import org.junit.jupiter.api.Test;

/// What is made from [TrefoilSettings] is up to date. `-Dtrefoil.settings=rewrite` writes it again.
class DerivedFilesTest {

  @Test
  void theNodeChecksTheSettingsThatQuarkusReads() {
    assertEquals(
        DeclaredSetting.all().stream().map(DeclaredSetting::key).toList(),
        Setting.ALL.stream().map(Setting::key).toList());
  }

  @Test
  void theManualHasARowForEachSetting() throws IOException {
    var table = new StringBuilder("| `trefoil.` | default | values | what it does |\n");
    table.append("| --- | --- | --- | --- |\n");
    for (DeclaredSetting setting : DeclaredSetting.all()) {
      table.append(setting.row());
    }
    assertPart("docs/reference/settings.md", "(\\| `trefoil.` .*\n(?:\\|.*\n)+)", table.toString());
  }

  @Test
  void theChartOffersEachSettingThatItDoesNotSetItself() throws IOException {
    assertPart(
        "helm/trefoil/values.schema.json",
        "(?s)\"settings\": \\{.*?\"properties\": \\{\n(.*?)\n {6}}",
        DeclaredSetting.all().stream()
            .filter(setting -> !DeclaredSetting.SET_BY_CHART.contains(setting.name()))
            .map(setting -> "        \"" + setting.name() + "\": " + setting.schema())
            .collect(joining(",\n")));
  }
}
