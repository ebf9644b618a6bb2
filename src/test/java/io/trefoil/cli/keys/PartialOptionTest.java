package io.trefoil.cli.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.cli.FakeStore;
import io.trefoil.cli.TestConsole;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PartialOptionTest {

  private static final String PAGE =
      """
      {"keys":[],"count":0,"next":null,"unavailable":{"partitions":3,"of":8,"missing":["d","e"]}}
      """;

  @ParameterizedTest
  @CsvSource({"list, a", "count, a", "count, ''"})
  void peopleAndProgramsAreToldWhatIsLeftOut(String command, String prefix) throws IOException {
    var console = new TestConsole();
    try (var store = new FakeStore()) {
      store.next(new FakeStore.Reply(200, "application/json", PAGE));
      assertEquals(0, console.run(command, prefix, "--partial", "--json", "-e", store.endpoint()));
      assertTrue(store.requests().getFirst().matches(".*[?&]partial=true.*"));
    }
    assertTrue(console.err().contains("3 of 8 partitions are left out; cannot reach d, e"));
    assertTrue(console.out().contains("unavailable"), console.out());
  }
}
