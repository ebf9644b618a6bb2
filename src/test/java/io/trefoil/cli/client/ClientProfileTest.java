package io.trefoil.cli.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.client.http.Endpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClientProfileTest {

  @TempDir private Path home;
  private Path folder;

  /// The example of the manual.
  @BeforeEach
  void write() throws IOException {
    folder = Files.createDirectories(home.resolve(".config").resolve("trefoil"));
    String example = Files.readString(Path.of("docs/reference/cli.md")).split("```properties\n")[1];
    Files.writeString(folder.resolve("config"), example.substring(0, example.indexOf("```")));
  }

  private ClientProfile profile(
      Map<String, String> variables, Optional<String> chosen, String... nodes) {
    var environment = new HashMap<>(variables);
    environment.put("HOME", home.toString());
    return new ClientProfile(environment, chosen, Stream.of(nodes).map(Endpoint::parse).toList());
  }

  @Test
  void variablesComeBeforeTheFile() {
    var plain = profile(Map.of(), Optional.empty());
    assertEquals(Optional.of("https://store.example:8443"), plain.endpoint());
    assertEquals(Optional.of(folder.resolve("shop.token")), plain.file("token-file"));
    var set =
        profile(
            Map.of("TREFOIL_ENDPOINT", "http://a:1", "TREFOIL_TOKEN_FILE", "/b"), Optional.empty());
    assertEquals(Optional.of("http://a:1"), set.endpoint());
    assertEquals(Optional.of(Path.of("/b")), set.file("token-file"));
  }

  @Test
  void aTokenInAVariableYieldsToAFileInOneAndToAChosenContext() {
    var token = Map.of("TREFOIL_TOKEN", "t");
    var both = Map.of("TREFOIL_TOKEN", "t", "TREFOIL_TOKEN_FILE", "/b");
    assertEquals(Optional.of("t"), profile(token, Optional.empty()).token());
    assertEquals(Optional.empty(), profile(both, Optional.empty()).token());
    assertEquals(Optional.empty(), profile(token, Optional.of("test")).token());
  }

  @Test
  void aChosenContextDoesNotGetTheTokenOfAnotherCluster() {
    var variables = Map.of("TREFOIL_ENDPOINT", "http://a:1", "TREFOIL_TOKEN_FILE", "/b");
    var chosen = profile(variables, Optional.of("test"));
    assertEquals(Optional.of("http://localhost:8080"), chosen.endpoint());
    assertEquals(Optional.empty(), chosen.file("token-file"));
  }

  @Test
  void theTokenOfAContextIsNotSentToOtherAddresses() {
    String own = "https://store.example:8443";
    String other = "http://a:1";
    var token = Optional.of(folder.resolve("shop.token"));
    assertEquals(token, profile(Map.of(), Optional.empty(), own).file("token-file"));
    assertEquals(token, profile(Map.of(), Optional.of("shop"), other).file("token-file"));
    var byOption = profile(Map.of(), Optional.empty(), own, other);
    assertEquals(Optional.empty(), byOption.file("token-file"));
    var byVariable = profile(Map.of("TREFOIL_ENDPOINT", other), Optional.empty());
    assertEquals(Optional.empty(), byVariable.file("token-file"));
  }

  @Test
  void anEmptyVariableChoosesNoContextAndAnEmptyOptionIsAnError() {
    var plain = profile(Map.of("TREFOIL_CONTEXT", ""), Optional.empty());
    assertEquals(Optional.of("https://store.example:8443"), plain.endpoint());
    assertThrows(CommandFailedException.class, () -> profile(Map.of(), Optional.of("")));
  }

  @Test
  void aFileThatCannotBeReadIsAnError() throws IOException {
    Path file = folder.resolve("config");
    Files.delete(file);
    Files.createSymbolicLink(file, folder.resolve("gone"));
    assertThrows(CommandFailedException.class, () -> profile(Map.of(), Optional.empty()));
  }

  @Test
  void aFileInAnotherEncodingIsAnError() throws IOException {
    Path file = Files.write(folder.resolve("config"), new byte[] {(byte) 0xe9});
    var wrong =
        assertThrows(CommandFailedException.class, () -> profile(Map.of(), Optional.empty()));
    assertEquals(
        file + " cannot be read: it is not text in UTF-8; save it as UTF-8", wrong.getMessage());
  }

  @Test
  void anUnknownContextIsAnError() {
    var wrong =
        assertThrows(CommandFailedException.class, () -> profile(Map.of(), Optional.of("tset")));
    assertEquals(
        folder.resolve("config") + " has no context 'tset'; it has [shop, test]",
        wrong.getMessage());
  }
}
