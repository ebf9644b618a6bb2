package io.trefoil.cli.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.cli.TestConsole;
import io.trefoil.runtime.access.Need;
import io.trefoil.runtime.access.Role;
import io.trefoil.runtime.access.TokenTable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TokenCommandTest {

  @TempDir Path folder;

  private final TestConsole captured = new TestConsole();

  @Test
  void eachTokenIsPrintedAndItsHashIsInTheFile() throws IOException {
    String shop = make("shop", "--role", "writer:orders/", "--role", "reader");
    Path file = folder.resolve("tokens");
    Files.writeString(file, Files.readString(file).strip());
    String admin = make("admin", "--role", "operator");

    String text = Files.readString(file);
    assertFalse(text.contains(shop));
    TokenTable table = TokenTable.parse(text.lines().toList());
    assertTrue(table.find(shop).orElseThrow().allow(Need.of(Role.WRITER, "orders/1")));
    assertTrue(table.find(admin).orElseThrow().allow(Need.of(Role.OPERATOR)));
  }

  @Test
  void aByteOrderMarkHidesNoTokenFromRevocation() throws IOException {
    String first = make("shop", "--role", "writer");
    String second = make("shop", "--role", "reader");
    Path file = folder.resolve("tokens");
    Files.writeString(file, "\uFEFF" + Files.readString(file));
    assertEquals("shop", table().find(first).orElseThrow().name());

    assertEquals(0, captured.run("token", "revoke", "shop", "--file=" + file), captured.err());

    assertEquals(List.of(), valid(first, second));
  }

  @Test
  void aFileInUtf16TakesAndLosesTokens() throws IOException {
    String shop = make("shop", "--role", "writer");
    Path file = folder.resolve("tokens");
    Files.writeString(file, "\uFEFF" + Files.readString(file), StandardCharsets.UTF_16LE);

    String admin = make("admin", "--role", "operator");
    assertEquals(List.of(shop, admin), valid(shop, admin));

    assertEquals(0, captured.run("token", "revoke", "shop", "--file=" + file), captured.err());
    assertEquals(List.of(admin), valid(shop, admin));
  }

  @Test
  void tokensAreListedAndRevokedByNameOrHash() throws IOException {
    String first = make("shop", "--role", "writer:orders/");
    String second = make("shop", "--role", "reader");
    String admin = make("admin", "--role", "operator");
    String file = "--file=" + folder.resolve("tokens");
    String hash = TokenTable.hash(first).substring(0, 12);
    assertEquals(0, captured.run("token", "list", file), captured.err());
    assertTrue(captured.out().contains("shop   writer:orders/  " + hash), captured.out());
    int before = table().fingerprint();

    assertEquals(0, captured.run("token", "revoke", "shop", "--hash", hash, file), captured.err());
    assertEquals(List.of(second, admin), valid(first, second, admin));
    assertEquals(0, captured.run("token", "revoke", "shop", file), captured.err());
    assertEquals(List.of(admin), valid(first, second, admin));
    assertEquals(1, captured.run("token", "revoke", "shop", file));
    assertEquals(0, captured.run("token", "list", file));
    assertFalse(captured.out().contains("fingerprint " + before), captured.out());
  }

  private TokenTable table() {
    return new TokenFile(folder.resolve("tokens")).read();
  }

  private List<String> valid(String... tokens) {
    return Stream.of(tokens).filter(token -> table().find(token).isPresent()).toList();
  }

  private String make(String name, String... roles) {
    String[] arguments = new String[4 + roles.length];
    arguments[0] = "token";
    arguments[1] = name;
    arguments[2] = "--file";
    arguments[3] = folder.resolve("tokens").toString();
    System.arraycopy(roles, 0, arguments, 4, roles.length);
    assertEquals(0, captured.run(arguments), captured.err());
    return captured.out().strip();
  }

  @Test
  void aWrongRoleWritesNothing() {
    String file = folder.resolve("tokens").toString();
    assertEquals(2, captured.run("token", "a", "--role", "king", "--file", file));
    assertTrue(captured.err().contains("'king' is no role"), captured.err());
    assertEquals(2, captured.run("token", "a", "--role", "reader:50%", "--file", file));
    assertTrue(captured.err().contains("must be written as %25"), captured.err());
    assertFalse(Files.exists(Path.of(file)));
  }

  @Test
  void aFileThatCannotBeWrittenIsExplained() {
    String file = folder.resolve("none/tokens").toString();
    assertEquals(2, captured.run("token", "a", "--role", "reader", "--file", file));
    assertEquals(
        "trefoil: " + file + " cannot be written: " + file + " does not exist\n", captured.err());
  }
}
