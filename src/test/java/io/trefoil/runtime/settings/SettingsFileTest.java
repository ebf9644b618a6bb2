package io.trefoil.runtime.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Reads `config/application.properties` as Quarkus does, from the folder that `user.dir` names.
@Isolated
class SettingsFileTest {

  private static final String RESTORE = "trefoil.cluster.await-restore";
  private static final String DATA = "trefoil.node.data-dir";

  private final String before = System.getProperty("user.dir");
  @TempDir private Path folder;
  private Path file;

  @BeforeEach
  void enterTheFolder() throws IOException {
    file = Files.createDirectory(folder.resolve("config")).resolve("application.properties");
    System.setProperty("user.dir", folder.toString());
  }

  @AfterEach
  void leaveTheFolder() {
    System.setProperty("user.dir", before);
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void aByteOrderMarkIsNoPartOfTheFirstName(String charset) throws IOException {
    Files.writeString(file, "\uFEFF" + RESTORE + "=true\r\n", Charset.forName(charset));
    assertTrue(config().getValue(RESTORE, Boolean.class));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        DATA + "=store \t\n",
        DATA + "\u00a0=\u00a0store\u200b",
        "\uFEFF\uFEFF# joined\n  " + DATA + " : store",
        DATA + "=store\r#" + DATA + "=old\r",
        DATA + "=st\\\r\n  ore\r\n" + DATA + "=store",
        DATA + "=store # or " + DATA + "=old",
        "own=sto\n" + DATA + "=${own}re",
        "%prod." + DATA + "=store"
      })
  void aValueIsWhatItsAuthorSees(String text) throws IOException {
    Files.writeString(file, text);
    assertEquals("store", config().getValue(DATA, String.class));
  }

  @Test
  void theOtherSourcesKeepTheirPlaces() throws IOException {
    Files.writeString(file, "quarkus.log.level=WARN\nquarkus.a=file\nsmallrye.b=file");
    Files.writeString(file.resolveSibling("application-prod.properties"), "quarkus.a=profile");
    System.setProperty("smallrye.b", "option");
    try {
      SmallRyeConfig config = config();
      assertEquals(
          List.of("trefoil", "WARN", "profile", "option"),
          List.of("quarkus.application.name", "quarkus.log.level", "quarkus.a", "smallrye.b")
              .stream()
              .map(name -> config.getValue(name, String.class))
              .toList());
    } finally {
      System.clearProperty("smallrye.b");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "cluster.max-version=12                     | the nearest one is trefoil.cluster.max-version",
        "TREFOIL_CLUSTER_MAX_VERSION=12             | the nearest one is trefoil.cluster.max-version",
        "Trefoil.Lease=12s                          | the nearest one is trefoil.lease",
        "trefoil.colour=12                          | trefoil.colour is not a setting",
        "QUARKUS_HTTP_PORT=12                       | names no setting",
        "export TREFOIL_LEASE=12s                   | names no setting",
        "12121212                                   | names no setting",
        RESTORE + "=true // for the restore | " + RESTORE + " has a comment",
        DATA + "=\"12\"                  | in quotes",
        DATA + "=12trefoil.lease=3s      | another setting in its value",
        DATA + "=~/12                    | only a shell knows",
        DATA + "=12\\new                 | single backslash",
        DATA + "=12\\users               | single backslash",
        "trefoil.node.name=12                       | has another value in line 2"
      })
  void aLineThatWouldBeMisreadIsNamedWithoutItsValue(String line, String cause) throws IOException {
    Files.writeString(file, "# The node.\ntrefoil.node.name=a\n" + line + "\n");
    String message = refusal().replace(file.toString(), "FILE");
    assertTrue(message.contains(cause) && message.endsWith("(line 3 of FILE)."), message);
    assertFalse(message.contains("12"), message);
  }

  @Test
  void aFolderWhoseNameHasTheSpaceIsNotLeftBehind() throws IOException {
    Files.writeString(file, DATA + "=" + Files.createDirectory(folder.resolve("store ")));
    assertTrue(refusal().startsWith(DATA + " has a space"), this::refusal);
  }

  @ParameterizedTest
  @ValueSource(strings = {"ISO-8859-1", "UTF-16LE"})
  void bytesThatAreNotTextAreRefused(String charset) throws IOException {
    Files.writeString(file, "trefoil.node.zone=Malmö", Charset.forName(charset));
    assertTrue(refusal().endsWith("save it as UTF-8."), this::refusal);
  }

  @Test
  void aSwitchIsTrueOrFalse() throws IOException {
    Files.writeString(file, "\n" + RESTORE + "=ture\ntrefoil.log.json=Yes", StandardCharsets.UTF_8);
    SmallRyeConfig config = config();
    assertTrue(config.getValue("trefoil.log.json", Boolean.class));
    assertThrows(IllegalArgumentException.class, () -> config.getValue(RESTORE, Boolean.class));
    assertEquals(
        RESTORE + " is wrong (line 2 of " + file + ").",
        SettingsSource.withLine(RESTORE + " is wrong."));
  }

  @ParameterizedTest
  @CsvSource({"TRUE,true", "yes,true", "On,true", "1,true", "no,false", "OFF,false", "0,false"})
  void aSwitchHasTheUsualSpellings(String text, boolean value) throws IOException {
    Files.writeString(file, RESTORE + "=" + text);
    assertEquals(value, config().getValue(RESTORE, Boolean.class));
  }

  @ParameterizedTest
  @ValueSource(strings = {"y", "n", "2", "-1", "ja", "enabled", "true,false", "true;"})
  void aSwitchHasNoOtherSpelling(String text) throws IOException {
    Files.writeString(file, RESTORE + "=" + text);
    assertThrows(IllegalArgumentException.class, () -> config().getValue(RESTORE, boolean.class));
  }

  private static SmallRyeConfig config() {
    return new SmallRyeConfigBuilder()
        .addDefaultSources()
        .addDefaultInterceptors()
        .withProfile("prod")
        .withCustomizers(new SettingsSource())
        .build();
  }

  private String refusal() {
    return assertThrows(InvalidSettingException.class, SettingsSource::check).getMessage();
  }
}
