package io.trefoil.cli.console;

import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/// One line of a terminal that is redrawn until it is closed: `Writing 50% [============ ] 2/4 KiB
/// (0:00:03, 0:00:03 left) 7 failed`. The clock shows that the command is alive even when nothing
/// else moves. It is on standard error, and only if that is a terminal or it is [#logged]. Safe for
/// many threads.
public final class Progress implements AutoCloseable {

  private static final int COLUMNS = 99;
  private static final int MAX_CELLS = 24;
  private static final int MIN_CELLS = 4;
  private static final Duration REDRAWN_EVERY = Duration.ofMillis(200);
  private static final long LOGGED_EVERY_SECONDS = 10;

  /// What is counted.
  ///
  /// @param name what stands behind the numbers, with a space before it; may be empty
  /// @param size how many steps make one of it
  private record Unit(String name, long size) {}

  private final Console console;
  private final String task;
  private final long whole;
  private final Unit unit;
  private final long begun = System.nanoTime();
  private final AtomicLong done = new AtomicLong();
  private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
  private volatile Supplier<String> note = () -> "";

  private Progress(Console console, String task, long whole, Unit unit) {
    this.console = console;
    this.task = task;
    this.whole = whole;
    this.unit = unit;
    if (console.interactive()) {
      clock.scheduleAtFixedRate(this::draw, 0, REDRAWN_EVERY.toMillis(), TimeUnit.MILLISECONDS);
    }
  }

  /// Starts a bar that counts items.
  ///
  /// @param task the name of the task, one or two words
  /// @param total the number of items in all; negative if nobody knows
  public static Progress of(Console console, String task, long total) {
    return new Progress(console, task, total, new Unit("", 1));
  }

  /// Starts a bar that counts bytes and shows KiB.
  public static Progress ofBytes(Console console, String task, long total) {
    return new Progress(console, task, total, new Unit(" KiB", 1 << 10));
  }

  /// Without a terminal, prints the line every ten seconds, so that the log of a job shows it.
  public Progress logged() {
    if (!console.interactive()) {
      clock.scheduleAtFixedRate(
          () -> console.message(line().strip()),
          LOGGED_EVERY_SECONDS,
          LOGGED_EVERY_SECONDS,
          TimeUnit.SECONDS);
    }
    return this;
  }

  /// Adds to the progress.
  public void step(long amount) {
    done.addAndGet(amount);
  }

  /// Sets the progress.
  public void stepTo(long steps) {
    done.set(steps);
  }

  /// Sets the text after the bar. It is made each time the bar is drawn, on another thread.
  public void note(Supplier<String> text) {
    note = text;
  }

  /// Draws the bar a last time and goes on to the next line.
  @Override
  public void close() {
    clock.close();
    if (console.interactive()) {
      draw();
      console.err().println();
      console.err().flush();
    }
  }

  /// Always [#COLUMNS] wide, so that it covers what it drew before.
  private void draw() {
    console.err().printf("\r%-" + COLUMNS + "." + COLUMNS + "s", line());
    console.err().flush();
  }

  private String line() {
    return whole < 0 ? count() : bar();
  }

  private String count() {
    return "%s %d%s (%s) %s"
        .formatted(task, done.get() / unit.size(), unit.name(), time(elapsed()), note.get());
  }

  /// The bar shrinks to make room for a long note.
  private String bar() {
    long steps = done.get();
    double share = whole == 0 ? 1 : Math.min(1, (double) steps / whole);
    double elapsed = elapsed();
    String before = "%s %3d%% [".formatted(task, (int) (share * 100));
    String after =
        "] %d/%d%s (%s, %s left) %s"
            .formatted(
                steps / unit.size(),
                whole / unit.size(),
                unit.name(),
                time(elapsed),
                share == 0 ? "?" : time(elapsed / share - elapsed),
                note.get());
    int cells = Math.clamp(COLUMNS - before.length() - after.length(), MIN_CELLS, MAX_CELLS);
    int filled = (int) (share * cells);
    return before + "=".repeat(filled) + " ".repeat(cells - filled) + after;
  }

  private double elapsed() {
    return (System.nanoTime() - begun) / 1e9;
  }

  private static String time(double seconds) {
    long whole = (long) seconds;
    return "%d:%02d:%02d".formatted(whole / 3600, whole / 60 % 60, whole % 60);
  }
}
