package io.trefoil.cli.console;

import com.fasterxml.jackson.databind.JsonNode;
import io.trefoil.runtime.settings.ProgramName;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Scanner;

/// The standard streams of a command. Results go to `out`. Errors, progress and other messages go
/// to `err`, so that a pipe gets only results.
///
/// @param in standard input
/// @param out standard output, UTF-8
/// @param err standard error, UTF-8
/// @param interactive whether `err` is a terminal; only then is progress shown
/// @param attended whether all three are terminals; only then may a command ask a question
public record Console(
    InputStream in, PrintStream out, PrintStream err, boolean interactive, boolean attended) {

  private static final Path STANDARD_INPUT = Path.of("/proc/self/fd/0");

  /// The streams of this process.
  public static Console ofThisProcess() {
    InputStream in = isInputClosed() ? InputStream.nullInputStream() : System.in;
    boolean interactive = isTerminal(2);
    boolean attended = interactive && isTerminal(0) && isTerminal(1);
    return new Console(in, standardOutput(), utf8(System.err), interactive, attended);
  }

  /// Whether the process was started without a standard input. The first file that it opens then
  /// gets that descriptor. On Java this is one of Java's own files. A native executable has opened
  /// no file yet.
  private static boolean isInputClosed() {
    try {
      if (Files.notExists(STANDARD_INPUT, LinkOption.NOFOLLOW_LINKS)) {
        return Files.exists(STANDARD_INPUT.getParent());
      }
      return Files.readSymbolicLink(STANDARD_INPUT)
          .startsWith(Path.of(System.getProperty("java.home")).toRealPath());
    } catch (IOException | RuntimeException _) {
      return false;
    }
  }

  private static PrintStream standardOutput() {
    return new ResultStream(new FileOutputStream(FileDescriptor.out));
  }

  /// Whether nobody reads the results any more, or they cannot be written.
  public boolean isOutputClosed() {
    return out.checkError();
  }

  /// Whether results were lost that somebody wanted.
  public boolean hasLostOutput() {
    return out.checkError() && !(out instanceof ResultStream stream && stream.isClosedByReader());
  }

  /// Prints one line of a result.
  public void print(String line) {
    out.println(line);
    out.flush();
  }

  /// Prints one message or error to `err`, after the program's name.
  public void message(String message) {
    err.println("trefoil: " + ProgramName.in(message));
    err.flush();
  }

  /// Asks a question, and returns whether the answer is yes.
  public boolean confirms(String question) {
    err.print(question + " [y/N] ");
    err.flush();
    var answer = new Scanner(in, StandardCharsets.UTF_8);
    return answer.hasNextLine() && answer.nextLine().strip().matches("(?i)y|yes");
  }

  /// Prints a result as an indented JSON document.
  public void json(JsonNode node) {
    print(node.toPrettyString());
  }

  private static PrintStream utf8(PrintStream stream) {
    return new PrintStream(stream, false, StandardCharsets.UTF_8);
  }

  /// Java says this only about standard input and output. Linux says it about each stream.
  private static boolean isTerminal(int descriptor) {
    try {
      String target = Files.readSymbolicLink(Path.of("/proc/self/fd/" + descriptor)).toString();
      return target.startsWith("/dev/pts/") || target.startsWith("/dev/tty");
    } catch (IOException | UnsupportedOperationException _) {
      java.io.Console console = System.console();
      return console != null && console.isTerminal();
    }
  }
}
