package io.trefoil.runtime.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.runtime.access.TokenTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LiveSettingTest {

  @TempDir private Path folder;
  private Path path;

  @BeforeEach
  void write() throws IOException {
    path = folder.resolve("tokens");
    Files.writeString(path, "a reader " + TokenTable.hash("secret") + "\n");
  }

  private LiveSetting<TokenTable> read() {
    return LiveSetting.ofFile("trefoil.security.tokens", path, TokenTable::parse);
  }

  @Test
  void aFileThatIsWrongOrGoneLeavesTheValueAsItWas() throws IOException {
    LiveSetting<TokenTable> tokens = read();
    Files.writeString(path, "a reader\n");
    tokens.readAgain();
    tokens.readAgain();
    assertTrue(tokens.get().find("secret").isPresent());
    Files.delete(path);
    tokens.readAgain();
    tokens.readAgain();
    assertTrue(tokens.get().find("secret").isPresent());
    Files.writeString(path, "");
    tokens.readAgain();
    tokens.readAgain();
    assertTrue(tokens.get().find("secret").isEmpty());
  }

  @Test
  void aFileThatIsBeingRewrittenIsNotTaken() throws IOException {
    LiveSetting<TokenTable> tokens = read();
    Files.writeString(path, "");
    tokens.readAgain();
    assertTrue(tokens.get().find("secret").isPresent());
  }

  /// Nobody waits for the result of a look, so an exception would not be seen.
  @Test
  void aParserThatFailsLeavesTheValueAsItWas() throws IOException {
    Files.writeString(path, "1\n");
    LiveSetting<Integer> number =
        LiveSetting.ofFile("x", path, lines -> 1 / Integer.parseInt(lines.getFirst()));
    Files.writeString(path, "0\n");
    number.readAgain();
    number.readAgain();
    assertEquals(1, number.get());
  }

  @Test
  void aNodeDoesNotStartWithAWrongFile() throws IOException {
    Files.writeString(path, "a reader\n");
    var wrong = assertThrows(InvalidSettingException.class, this::read);
    assertEquals(
        "trefoil.security.tokens names "
            + path
            + ": line 1: it must have a name, roles and a SHA-256 hash; 'trefoil token' writes such"
            + " lines.",
        wrong.getMessage());
    Files.delete(path);
    var missing = assertThrows(InvalidSettingException.class, this::read);
    assertTrue(
        missing.getMessage().contains(path + ", which cannot be read: it does not exist"),
        missing.getMessage());
  }
}
