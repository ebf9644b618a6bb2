package io.trefoil.redis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GlobTest {
  @ParameterizedTest
  @CsvSource({
    "abc,abc,abcd,abc",
    "a*,a,ba,a",
    "a**c,abcbc,abcb,a",
    "a?c,abc,ac,a",
    "[c-a]x,bx,dx,''",
    "x[^ab],xc,xb,x",
    "a\\*b*,a*bc,axbc,a*b",
    "[\\]],],\\,''",
    "a[bc,ac,a[bc,a",
    "a\\,a\\,a,a\\",
    "??,é,e,''",
    "'','',a,''"
  })
  void aPatternTellsTextsApartAndKnowsItsPrefix(
      String pattern, String yes, String no, String prefix) {
    Glob glob = new Glob(Bytes.of(pattern));
    assertTrue(glob.matches(Bytes.of(yes)));
    assertFalse(glob.matches(Bytes.of(no)));
    assertEquals(prefix, glob.prefix().text());
  }

  @Test
  void manyStarsNeedNoBacktracking() {
    Glob glob = new Glob(Bytes.of("a*".repeat(200) + "b"));
    assertFalse(glob.matches(Bytes.of("a".repeat(5_000))));
    assertFalse(glob.matches(Bytes.of("a".repeat(199) + "b")));
    assertTrue(glob.matches(Bytes.of("a".repeat(200) + "b")));
  }

  @Test
  void aHugePatternIsRefused() {
    assertThrows(CommandException.class, () -> new Glob(Bytes.of("?".repeat(2_049))));
  }
}
