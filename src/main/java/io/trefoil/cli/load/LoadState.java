package io.trefoil.cli.load;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.trefoil.cli.console.Console;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.files.AtomicFile;
import io.trefoil.files.FileErrors;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;

/// The progress of a load into one cluster, in a file next to the input. With it, an interrupted
/// load can continue. The file is saved every second, and deleted when the load has ended. So the
/// next load starts from the beginning. Safe for many threads.
///
/// Records end in any order. So the state is the number of the first line that was never sent, and
/// the lines before it that are still open: in flight, or failed. A continued load sends exactly
/// these again, and so also reports a refused record again.
final class LoadState implements AutoCloseable {

  /// After this many failed records the state takes no further lines, so that it stays small.
  static final int MAX_FAILURES = 10_000;

  private static final ObjectMapper JSON = new ObjectMapper();

  private final Console console;
  private final String input;
  private final ScheduledExecutorService saver = Executors.newSingleThreadScheduledExecutor();

  @GuardedBy("this")
  private final Set<Long> open = new TreeSet<>();

  private volatile Optional<Path> file;

  @GuardedBy("this")
  private long next = 1;

  @GuardedBy("this")
  private long written;

  @GuardedBy("this")
  private long failures;

  @GuardedBy("this")
  private boolean isContinued;

  @GuardedBy("this")
  private boolean hasChanged;

  private LoadState(Console console, Optional<Path> file, String input) {
    this.console = console;
    this.file = file;
    this.input = input;
  }

  /// A state that begins at the first line, and is never saved.
  static LoadState unsaved(Console console) {
    return new LoadState(console, Optional.empty(), "");
  }

  /// Continues the interrupted load of a file into a cluster, or else begins a new one. It tells
  /// the user if there was an interrupted load.
  ///
  /// @param options those that decide what is written. If they or the records have changed, the
  ///   load starts from the beginning
  /// @throws IOException if the records or an existing state cannot be read
  static LoadState open(Console console, Path records, String clusterId, String options)
      throws IOException {
    Path file = records.resolveSibling(records.getFileName() + ".load-" + clusterId + ".json");
    LoadState state = new LoadState(console, Optional.of(file), checksum(records) + " " + options);
    if (Files.exists(file)) {
      state.read(file);
    }
    state.saver.scheduleWithFixedDelay(state::save, 1, 1, TimeUnit.SECONDS);
    return state;
  }

  /// Identifies the content of a file by its size and its CRC-32C.
  static String checksum(Path file) throws IOException {
    CRC32C crc = new CRC32C();
    try (InputStream in = new CheckedInputStream(Files.newInputStream(file), crc)) {
      return in.transferTo(OutputStream.nullOutputStream())
          + ":"
          + Long.toHexString(crc.getValue());
    } catch (IOException e) {
      throw new IOException(FileErrors.message(file, e), e);
    }
  }

  /// Whether this continues an interrupted load.
  synchronized boolean isContinued() {
    return isContinued;
  }

  /// Whether the progress is saved, so that the load can continue after an interruption.
  boolean isSaved() {
    return file.isPresent();
  }

  /// Whether a record must be sent. If so, it is open from now on. Lines must come in their order.
  synchronized boolean take(RecordLine line) {
    if (line.number() < next) {
      return open.contains(line.number());
    }
    if (failures < MAX_FAILURES) {
      open.add(line.number());
      next = line.number() + 1;
    }
    return true;
  }

  /// Records what became of a line.
  synchronized void add(RecordResult result) {
    if (!open.contains(result.line().number())) {
      return;
    }
    if (result.outcome().exitCode() == ExitCode.OK) {
      open.remove(result.line().number());
      written += result.outcome() == RecordOutcome.DONE ? 1 : 0;
      hasChanged = true;
    } else {
      failures++;
    }
  }

  /// Deletes the file, because running the load again would write nothing more.
  void finish() throws IOException {
    saver.close();
    Optional<Path> obsolete = file;
    file = Optional.empty();
    if (obsolete.isPresent() && Files.exists(obsolete.get())) {
      Files.delete(obsolete.get());
    }
  }

  /// Saves the state a last time, unless the load has [finished][#finish].
  @Override
  public void close() {
    saver.close();
    save();
  }

  private synchronized void read(Path path) throws IOException {
    JsonNode json;
    try {
      json = JSON.readTree(Files.readAllBytes(path));
    } catch (JacksonException _) {
      json = JSON.createObjectNode();
    }
    if (!json.path("input").asText().equals(input)) {
      console.message(
          "the file or the options have changed since a load was interrupted:"
              + " starting from the beginning");
      Files.delete(path);
      return;
    }
    isContinued = true;
    next = json.path("next").asLong();
    written = json.path("written").asLong();
    json.path("open").forEach(line -> open.add(line.asLong()));
    console.message(
        "continuing an interrupted load: %,d records are not written again; to start over, delete %s"
            .formatted(written, path));
  }

  /// Runs on one thread at a time. It does not hold the lock while it waits for the disk.
  private void save() {
    Optional<ObjectNode> changed = takeChanges();
    if (file.isEmpty() || changed.isEmpty()) {
      return;
    }
    try {
      AtomicFile.write(file.get(), JSON.writeValueAsBytes(changed.get()));
    } catch (IOException e) {
      console.message(
          "the progress of this load is not saved: " + FileErrors.message(file.get(), e));
      file = Optional.empty();
    }
  }

  private synchronized Optional<ObjectNode> takeChanges() {
    if (!hasChanged) {
      return Optional.empty();
    }
    hasChanged = false;
    ObjectNode json =
        JSON.createObjectNode().put("input", input).put("written", written).put("next", next);
    open.forEach(json.putArray("open")::add);
    return Optional.of(json);
  }
}
