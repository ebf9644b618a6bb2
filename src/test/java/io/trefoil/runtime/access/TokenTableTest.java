package io.trefoil.runtime.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TokenTableTest {

  private static final String HASH = TokenTable.hash("secret");

  @Test
  void aClientIsFoundByItsToken() {
    TokenTable table =
        TokenTable.parse(List.of("# the shop", "", "shop writer:a%2Cb+%20c,reader " + HASH));

    ClientRights rights = table.find("secret").orElseThrow();
    assertEquals("shop", rights.name());
    assertTrue(rights.allow(Need.of(Role.WRITER, "a,b+ c/1")));
    assertFalse(rights.allow(Need.of(Role.WRITER, "a")));
    assertTrue(rights.allow(Need.of(Role.READER, "")));
    assertFalse(rights.allow(Need.of(Role.OPERATOR)));
    assertEquals(Optional.empty(), table.find(HASH));
  }

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '"',
      value = {
        "shop reader,            it must have a name",
        "shop reader abc,        it must have a name",
        "shop guest HASH,        'guest' is no role",
        "shop operator:a HASH,   the role operator has no prefix",
        "shop scripter:a HASH,   the role scripter has no prefix",
        "shop reader:t HASH,     the prefix 't' includes trefoil/other-versions/",
        "shop reader: HASH more, it must have a name"
      })
  void aWrongLineIsNamed(String line, String error) {
    List<String> lines = List.of("# comment", line.replace("HASH", HASH));
    var thrown = assertThrows(IllegalArgumentException.class, () -> TokenTable.parse(lines));
    assertTrue(thrown.getMessage().startsWith("line 2: " + error), thrown.getMessage());
  }

  @Test
  void scriptsAreARightOfTheirOwnThatGivesNoKeys() {
    Need scripts = Need.of(Role.SCRIPTER);
    ClientRights rights = ClientRights.ofRoles("shop", List.of("writer:a", "scripter"));
    assertTrue(rights.allow(scripts));
    assertFalse(rights.allow(Need.of(Role.READER, "b")));
    assertFalse(ClientRights.WITHOUT_TOKEN.allow(scripts));
    assertTrue(ClientRights.ALL.allow(scripts));
  }

  @Test
  void oneTokenHasOneLine() {
    List<String> lines = List.of("a reader " + HASH, "b writer " + HASH);
    var thrown = assertThrows(IllegalArgumentException.class, () -> TokenTable.parse(lines));
    assertEquals("line 2: the token of 'b' is there twice", thrown.getMessage());
  }

  /// A damaged prefix can only be another one: it neither goes nor gets shorter.
  @Test
  void oneWrongBitIsExplainedOrGivesNoMoreRights() {
    byte[] file =
        ("shop writer:orders/,reader:products/ " + HASH + "\nanyone reader:public/ -\n")
            .getBytes(StandardCharsets.ISO_8859_1);
    int refused = 0;
    for (int bit = 0; bit < 8 * file.length; bit++) {
      byte[] damaged = file.clone();
      damaged[bit / 8] ^= (byte) (1 << bit % 8);
      List<String> lines = new String(damaged, StandardCharsets.ISO_8859_1).lines().toList();
      try {
        TokenTable table = TokenTable.parse(lines);
        Stream.concat(table.byHash().values().stream(), table.withoutToken().stream())
            .flatMap(rights -> rights.grants().stream())
            .forEach(grant -> assertTrue(grant.prefix().length() >= 7, lines::toString));
        assertFalse(table.withoutToken().filter(rights -> writes(rights)).isPresent());
      } catch (IllegalArgumentException wrong) {
        assertTrue(wrong.getMessage().startsWith("line "), wrong.getMessage());
        refused++;
      }
    }
    assertTrue(refused > file.length, "refused: " + refused);
  }

  private static boolean writes(ClientRights rights) {
    return rights.grants().stream().anyMatch(grant -> grant.role() != Role.READER);
  }
}
