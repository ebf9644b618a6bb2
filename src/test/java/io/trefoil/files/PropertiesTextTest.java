package io.trefoil.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PropertiesTextTest {

  private static final String TYPED =
      "\uFEFF# a=0\r\n a = 1,\\\r\n   2 # two, or C:\\\r\n\r\nb:x#y \\#z\u00a0\r\n! c\r\nc\r\na = 3\t#";

  @Test
  void commentsAndInvisibleCharactersAreNoPartOfAValue() throws IOException {
    var text = new PropertiesText(TYPED);
    assertEquals(Map.of("a", "3", "b", "x#y #z", "c", ""), text.values());
    assertEquals("1,2", text.entries().getFirst().value());
    assertEquals(
        List.of(2, 5, 7, 8), text.entries().stream().map(PropertiesText.Entry::line).toList());
  }

  @Test
  void anEditKeepsEverythingButTheValue() throws IOException {
    PropertiesText text =
        new PropertiesText(TYPED).with("a", "4").with("b", "").with("c", "5").with("d", "6");
    assertEquals(
        "\uFEFF# a=0\r\na = 4 # two, or C:\\\r\n\r\n! c\r\nc=5\r\na = 4\t#\nd=6\n",
        text.toString());
    assertEquals(TYPED, new PropertiesText(TYPED).edit("a", same -> same).toString());
  }

  @Test
  void aNewSettingDoesNotContinueTheLastOne() throws IOException {
    for (String end : List.of("", "\n", "\r\n")) {
      var text = new PropertiesText("a=1\\" + end);
      assertEquals(Map.of("a", "1", "b", "2"), text.with("b", "2").values());
    }
  }

  @Test
  void whatIsWrittenIsRead() throws IOException {
    var random = new SplittableRandom(3);
    List<String> parts = List.of("\\", "#", " ", ";", "//", "=", ":", "u", "é", "$1");
    for (int i = 0; i < 2_000; i++) {
      String value =
          Stream.generate(() -> parts.get(random.nextInt(parts.size())))
              .limit(1 + random.nextInt(5))
              .collect(Collectors.joining())
              .strip();
      for (String name : List.of("a", "b", "c", "d")) {
        assertEquals(value, new PropertiesText(TYPED + "\nd 1").with(name, value).get(name));
      }
    }
  }

  @Test
  void aSingleBackslashNamesItsLine() {
    assertEquals(
        2,
        assertThrows(
                PropertiesText.MalformedException.class,
                () -> new PropertiesText("a=1\nb=C:\\users"))
            .line);
  }
}
