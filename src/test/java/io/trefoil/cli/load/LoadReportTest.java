package io.trefoil.cli.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.cli.console.ExitCode;
import io.trefoil.core.model.Key;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LoadReportTest {

  private final LoadReport report = new LoadReport();

  @Test
  void theWorstThatHappenedDecidesTheExitCode() {
    assertEquals(ExitCode.OK, report.exitCode());
    report.add(verdict(1, RecordOutcome.DONE));
    assertEquals(ExitCode.OK, report.exitCode());
    report.add(verdict(2, RecordOutcome.MALFORMED));
    assertEquals(ExitCode.REFUSED, report.exitCode());
    report.add(verdict(3, RecordOutcome.UNKNOWN));
    report.add(verdict(4, RecordOutcome.NONE));
    assertEquals(ExitCode.UNKNOWN, report.exitCode());
  }

  @Test
  void failuresAreCountedByFateWithTheFirstExamples() {
    for (int line = 1; line <= 7; line++) {
      report.add(verdict(line, RecordOutcome.NONE));
    }
    report.add(RecordResult.of(new RecordLine.Malformed(8, "no tab")));
    report.finish();
    List<String> lines = report.lines("written");
    assertEquals(
        List.of(
            "14 retries of records",
            "1 malformed:",
            "  line 8: no tab",
            "7 none:",
            "  line 1 (k1): why",
            "  line 2 (k2): why",
            "  line 3 (k3): why",
            "  line 4 (k4): why",
            "  line 5 (k5): why",
            "  and 2 more"),
        lines.subList(1, lines.size()));
    assertEquals(7, report.json("written").path("none").asInt());
    assertEquals(5, report.json("written").path("examples").path("none").size());
  }

  @Test
  void latencyIsThatOfRecordsThatWereDone() {
    report.add(result(1, RecordOutcome.DONE, 2_000));
    report.add(result(2, RecordOutcome.NONE, 9_000_000));
    report.finish();
    assertEquals(2.0, report.json("written").path("maxMs").asDouble(), 0.01);
    assertTrue(report.lines("written").getFirst().startsWith("1 records written in "));
  }

  private static RecordResult verdict(long line, RecordOutcome outcome) {
    return result(line, outcome, 1_000);
  }

  private static RecordResult result(long line, RecordOutcome outcome, long micros) {
    RecordLine entry = new RecordLine.Entry(line, new Key("k" + line), new byte[1]);
    return new RecordResult(entry, outcome, "why", Optional.empty(), 2, micros);
  }
}
