package io.trefoil.cli.cluster;

import io.trefoil.cli.console.Console;
import java.time.Duration;

/// Says on standard error what a command waits for: at once, and again when that has changed.
final class WaitReport {

  /// A text in which only numbers have changed is printed at most this often.
  private static final Duration INTERVAL = Duration.ofSeconds(10);

  private final Console console;
  private String last = "";
  private long lastNanos;

  WaitReport(Console console) {
    this.console = console;
  }

  void waiting(String why) {
    boolean isOther = !withoutNumbers(why).equals(withoutNumbers(last));
    if (isOther || !why.equals(last) && System.nanoTime() - lastNanos >= INTERVAL.toNanos()) {
      last = why;
      lastNanos = System.nanoTime();
      console.message("waiting: " + why);
    }
  }

  /// The digits in a member's name stay.
  private static String withoutNumbers(String text) {
    return text.replaceAll("(^| )[0-9][0-9,.]*", " ");
  }
}
