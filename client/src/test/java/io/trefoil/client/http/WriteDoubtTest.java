package io.trefoil.client.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trefoil.client.OutcomeKind;
import io.trefoil.client.RequestProblem;
import io.trefoil.client.http.HttpCall.Repeat;
import java.net.URI;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A history lists what has happened to a request: {@code open@3} is an open attempt that began in
 * second 3, {@code unknown@3} is one that has ended with an unknown outcome, and {@code next} is
 * the next request of a batch.
 */
class WriteDoubtTest {
  private static final Duration IDEMPOTENCY_TIME = Duration.ofSeconds(10);

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # history           | rule        | replaced | now | may repeat
          ''                  | NEVER       | true     | 99  | true
          ''                  | WHILE_KNOWN | true     | 99  | true
          next                | NEVER       | false    | 0   | true
          open@0              | NEVER       | false    | 0   | false
          unknown@0           | NEVER       | false    | 0   | false
          unknown@0 next      | NEVER       | false    | 0   | false
          unknown@0           | READ        | true     | 99  | true
          unknown@0           | ALWAYS      | false    | 99  | true
          unknown@0           | ALWAYS      | true     | 0   | false
          open@0              | ALWAYS      | true     | 0   | false
          unknown@0           | WHILE_KNOWN | true     | 0   | false
          unknown@0           | WHILE_KNOWN | false    | 9   | true
          unknown@0           | WHILE_KNOWN | false    | 10  | false
          open@5              | WHILE_KNOWN | false    | 14  | true
          open@5              | WHILE_KNOWN | false    | 15  | false
          unknown@0 unknown@7 | WHILE_KNOWN | false    | 10  | false
          unknown@7 unknown@0 | WHILE_KNOWN | false    | 10  | false
          unknown@0 open@7    | WHILE_KNOWN | false    | 10  | false
          unknown@7 open@0    | WHILE_KNOWN | false    | 10  | false
          unknown@0 next      | WHILE_KNOWN | false    | 9   | true
          unknown@0 next      | WHILE_KNOWN | false    | 10  | false
          """)
  void aWriteInDoubtIsRepeatedOnlyAsItsRuleAllows(
      String history, Repeat rule, boolean isReplaced, int now, boolean expected) {
    assertEquals(expected, after(history).mayRepeat(rule, isReplaced, at(now), IDEMPOTENCY_TIME));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # history           | last outcome | reported | with the name of
          ''                  | NONE         | NONE     | last
          unknown@0           | NONE         | UNKNOWN  | unknown@0
          unknown@0 unknown@7 | NONE         | UNKNOWN  | unknown@7
          unknown@0 open@7    | NONE         | UNKNOWN  | unknown@0
          unknown@0           | UNKNOWN      | UNKNOWN  | last
          unknown@0           | REFUSED      | REFUSED  | last
          unknown@0 next      | NONE         | NONE     | last
          """)
  void anUnknownOutcomeOverridesNotDone(
      String history, OutcomeKind last, OutcomeKind expected, String name) {
    RequestProblem reported = after(history).applyTo(problem("last", last));
    assertEquals(expected, reported.outcome());
    assertEquals(name, reported.name());
  }

  private static WriteDoubt after(String history) {
    WriteDoubt doubt = WriteDoubt.None.INSTANCE;
    for (String event : history.split(" ", -1)) {
      if (event.equals("next")) {
        doubt = doubt.carriedOver();
      } else if (!event.isEmpty()) {
        long start = at(Integer.parseInt(event.substring(event.indexOf('@') + 1)));
        doubt =
            event.startsWith("open")
                ? doubt.whileOpen(start)
                : doubt.afterUnknown(start, problem(event, OutcomeKind.UNKNOWN));
      }
    }
    return doubt;
  }

  /** The clock overflows in second 6, as {@link System#nanoTime} may. */
  private static long at(int second) {
    return Long.MAX_VALUE + Duration.ofSeconds(second - 6).toNanos();
  }

  private static RequestProblem problem(String name, OutcomeKind outcome) {
    return Problems.noticed(name, outcome, "failed", URI.create("http://localhost"));
  }
}
