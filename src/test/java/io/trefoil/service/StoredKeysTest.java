package io.trefoil.service;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.model.Key;
import io.trefoil.service.problem.ProblemException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoredKeysTest {

  @ParameterizedTest
  @CsvSource({
    "0, grüße 100%, grüße 100%",
    "0, '', trefoil/resp/0/",
    "0, trefoil/resp/1/a, trefoil/resp/0/trefoil/resp/1/a",
    "15, ü 1%, trefoil/resp/15/%C3%BC%201%25"
  })
  void onlyPlainNamesOfTheFirstDatabaseAreKeysOfHttp(int database, String name, String key) {
    assertEquals(new Key(key), StoredKeys.of(database, name.getBytes(StandardCharsets.UTF_8)));
  }

  @Test
  void everyNameComesBackAndIsFoundByEachOfItsBeginnings() {
    var random = new Random(1);
    String[] parts = "25 3431 00 ff c3 bc efbfbd f09f9880 eda080 747265666f696c2f".split(" ");
    for (int run = 0; run < 5_000; run++) {
      var hex = new StringBuilder();
      random.ints(random.nextInt(5), 0, parts.length).forEach(i -> hex.append(parts[i]));
      byte[] name = HexFormat.of().parseHex(hex);
      int database = run % 2;
      Key key = StoredKeys.of(database, name);

      assertArrayEquals(name, StoredKeys.nameOf(database, key).orElseThrow());
      assertEquals(Optional.empty(), StoredKeys.nameOf(1 - database, key));
      for (int length = 0; length <= name.length; length++) {
        List<String> prefixes = StoredKeys.prefixes(database, Arrays.copyOf(name, length));
        assertTrue(prefixes.stream().anyMatch(key.text()::startsWith), hex::toString);
      }
    }
  }

  @Test
  void whatNoNameIsStoredUnderHasNoName() {
    for (String rest : List.of("plain", "%ff", "%FF%", "%FFü")) {
      assertEquals(Optional.empty(), StoredKeys.nameOf(0, new Key("trefoil/resp/0/" + rest)));
    }
  }

  @Test
  void theLimitIsOnTheStoredBytes() {
    assertEquals(512, StoredKeys.of(0, new byte[512]).bytes());
    assertThrows(ProblemException.class, () -> StoredKeys.of(0, new byte[513]));
    assertThrows(ProblemException.class, () -> StoredKeys.of(1, new byte[166]));
  }
}
