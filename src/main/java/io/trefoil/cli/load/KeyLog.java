package io.trefoil.cli.load;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.console.OneLine;
import io.trefoil.files.FileErrors;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// A file with the acknowledged keys, one per line. Each line is written immediately, so no key is
/// missing if this process is killed. Safe for many threads.
public final class KeyLog implements AutoCloseable {

  @GuardedBy("this")
  private final Writer writer;

  private KeyLog(Writer writer) {
    this.writer = writer;
  }

  /// Opens a log.
  ///
  /// @param path empty to keep nothing
  /// @param isContinued whether to add to an existing file. Otherwise that is replaced
  /// @throws IOException if it cannot be written
  public static KeyLog open(Optional<Path> path, boolean isContinued) throws IOException {
    return new KeyLog(
        path.isPresent()
            ? Files.newBufferedWriter(
                path.get(), CREATE, WRITE, isContinued ? APPEND : TRUNCATE_EXISTING)
            : Writer.nullWriter());
  }

  /// Adds the key of a record, if a node has acknowledged it.
  ///
  /// @throws CommandFailedException if it cannot be written
  public synchronized void addIfDone(RecordResult result) {
    if (result.outcome() != RecordOutcome.DONE) {
      return;
    }
    try {
      writer.write(OneLine.of(result.key()) + "\n");
      writer.flush();
    } catch (IOException e) {
      throw new CommandFailedException(
          ExitCode.UNKNOWN,
          "the acknowledged keys cannot be written: "
              + FileErrors.message(e)
              + ". The load has stopped: some records may not be written.");
    }
  }

  @Override
  public synchronized void close() throws IOException {
    writer.close();
  }
}
