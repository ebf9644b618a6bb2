package io.trefoil.storage.commit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemoryLookupsTest {

  @ParameterizedTest
  @CsvSource({"6, 100", "7, 3200"})
  void lookupsGoOnIfTwoOfThreeSucceed(int foundOfTen, int lookupsOfTheLastReads) {
    var lookups = new MemoryLookups();
    int tried = 0;
    int triedAtFirst = 0;
    for (int read = 0; read < 6_400; read++) {
      triedAtFirst = read == 3_200 ? tried : triedAtFirst;
      if (lookups.isWorthTrying()) {
        lookups.tried(tried++ % 10 < foundOfTen);
      }
    }

    assertEquals(lookupsOfTheLastReads, tried - triedAtFirst, 10);
  }
}
