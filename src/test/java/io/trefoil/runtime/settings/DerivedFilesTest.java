package io.trefoil.runtime.settings;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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
    assertPart("docs/guides/operations.md", "(\\| `trefoil.` .*\n(?:\\|.*\n)+)", table.toString());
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

  /// The first group of the pattern is the part of the file that is derived.
  private static void assertPart(String file, String pattern, String derived) throws IOException {
    String text = Files.readString(Path.of(file));
    Matcher part = Pattern.compile(pattern).matcher(text);
    assertTrue(part.find(), file + " has no settings");
    if ("rewrite".equals(System.getProperty("trefoil.settings"))) {
      Files.writeString(
          Path.of(file), text.substring(0, part.start(1)) + derived + text.substring(part.end(1)));
    } else {
      assertEquals(derived, part.group(1), file + "; -Dtrefoil.settings=rewrite rewrites it");
    }
  }
}
