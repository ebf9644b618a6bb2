package io.trefoil.core.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeyTest {

  @ParameterizedTest
  @ValueSource(strings = {"a", "?", "gr\u00fc\u00df", "\ufffd", "\ud83d\ude00"})
  void bytesAndTextGiveTheSameKey(String text) {
    assertEquals(new Key(text), Key.ofUtf8(text.getBytes(StandardCharsets.UTF_8)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "ff", "c3", "c080", "eda080", "efbfbdff"})
  void bytesThatAreNoTextAreNoKey(String hex) {
    assertThrows(IllegalArgumentException.class, () -> Key.ofUtf8(HexFormat.of().parseHex(hex)));
  }

  @ParameterizedTest
  @ValueSource(ints = {0xd83d, 0xde00})
  void anUnpairedSurrogateIsNoKey(int unit) {
    assertThrows(IllegalArgumentException.class, () -> new Key("a" + (char) unit));
    assertThrows(IllegalArgumentException.class, () -> new Key((char) unit + "a"));
  }
}
