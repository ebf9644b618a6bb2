package io.trefoil.cli.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.WaitLimit;
import io.trefoil.cli.TestConsole;
import io.trefoil.core.model.Key;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LoadStateTest {

  private final TestConsole captured = new TestConsole();
  private Path records;
  private Path saved;

  @BeforeEach
  void createRecords(@TempDir Path folder) throws IOException {
    records = Files.writeString(folder.resolve("records"), "a\t1\n");
    saved = folder.resolve("records.load-id.json");
  }

  @Test
  void aLoadThatIsNeverClosedContinuesWithWhatWasInFlightOrFailed() throws IOException {
    try (LoadState killed = open()) {
      taken(killed, 4);
      end(killed, 1, RecordOutcome.REFUSED);
      end(killed, 3, RecordOutcome.DONE);
      Awaitility.await().atMost(WaitLimit.MAX_WAIT).until(() -> Files.exists(saved));
      try (LoadState continued = open()) {
        assertEquals(List.of(1L, 2L, 4L, 5L), taken(continued, 5));
      }
    }
  }

  @Test
  void aSecondInterruptionKeepsTheLinesThatWereNotReachedAgain() throws IOException {
    try (LoadState first = open()) {
      taken(first, 4);
      end(first, 3, RecordOutcome.DONE);
    }
    try (LoadState second = open()) {
      taken(second, 1);
      end(second, 1, RecordOutcome.DONE);
    }
    try (LoadState third = open()) {
      assertEquals(List.of(2L, 4L, 5L), taken(third, 5));
    }
    assertTrue(captured.err().contains("2 records are not written again"), captured.err());
  }

  @Test
  void afterTooManyFailuresAllLaterLinesAreSentAgain() throws IOException {
    long last = LoadState.MAX_FAILURES + 2;
    try (LoadState first = open()) {
      for (long line = 1; line <= last; line++) {
        assertTrue(first.take(entry(line)));
        end(first, line, line == 1 || line == last ? RecordOutcome.DONE : RecordOutcome.NONE);
      }
    }
    try (LoadState second = open()) {
      assertEquals(LongStream.rangeClosed(2, last).boxed().toList(), taken(second, last));
    }
  }

  @Test
  void aDamagedStateStartsFromTheBeginning() throws IOException {
    Files.writeString(saved, "{\"next\":");
    try (LoadState state = open()) {
      assertEquals(List.of(1L), taken(state, 1));
    }
    assertTrue(captured.err().contains("starting from the beginning"), captured.err());
  }

  @Test
  void aStateThatCannotBeSavedIsReportedAndStopsNothing() throws IOException {
    Files.createDirectory(saved.resolveSibling(saved.getFileName() + ".part"));
    LoadState state = open();
    taken(state, 1);
    end(state, 1, RecordOutcome.DONE);
    state.close();
    assertFalse(state.isSaved());
    assertTrue(captured.err().contains("the progress of this load is not saved"), captured.err());
  }

  private LoadState open() throws IOException {
    return LoadState.open(captured.console(), records, "id", "");
  }

  private static List<Long> taken(LoadState state, long lines) {
    return LongStream.rangeClosed(1, lines).filter(n -> state.take(entry(n))).boxed().toList();
  }

  private static void end(LoadState state, long line, RecordOutcome outcome) {
    state.add(RecordResult.unsent(entry(line), outcome, ""));
  }

  private static RecordLine entry(long line) {
    return new RecordLine.Entry(line, new Key("k"), new byte[0]);
  }
}
