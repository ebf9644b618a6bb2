package io.trefoil.cli;

import io.trefoil.cli.console.Console;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/// A console in memory, with the output of the last command.
public final class TestConsole {

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();
  private final Console console;

  /// A console with an empty standard input.
  public TestConsole() {
    this(new byte[0]);
  }

  /// A console with these bytes on standard input.
  public TestConsole(byte[] in) {
    this(in, false, false);
  }

  private TestConsole(byte[] in, boolean isTerminal, boolean isAttended) {
    this.console =
        new Console(new ByteArrayInputStream(in), stream(out), stream(err), isTerminal, isAttended);
  }

  /// A console on which progress bars are drawn.
  public static TestConsole terminal() {
    return new TestConsole(new byte[0], true, false);
  }

  /// A terminal at which somebody types this text.
  public static TestConsole typing(String text) {
    return new TestConsole(text.getBytes(StandardCharsets.UTF_8), true, true);
  }

  /// The console for a command.
  public Console console() {
    return console;
  }

  /// Runs a command, after clearing the output of the last one.
  ///
  /// @return the exit code
  public int run(String... arguments) {
    out.reset();
    err.reset();
    return CommandRunner.run(console, arguments);
  }

  /// The standard output, as text.
  public String out() {
    return out.toString(StandardCharsets.UTF_8);
  }

  /// The standard output, as bytes.
  public byte[] outBytes() {
    return out.toByteArray();
  }

  /// The standard error, as text.
  public String err() {
    return err.toString(StandardCharsets.UTF_8);
  }

  private static PrintStream stream(ByteArrayOutputStream bytes) {
    return new PrintStream(bytes, true, StandardCharsets.UTF_8);
  }
}
