package io.trefoil.cli.backup;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trefoil.cli.backup.file.Backup;
import io.trefoil.cli.backup.file.FileSummary;
import io.trefoil.cli.backup.file.Manifest;
import io.trefoil.cli.backup.file.SourceCluster;
import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.files.AtomicFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/// The progress of a restore into one cluster, in a file in the folder of the backup. With it, an
/// interrupted restore can continue. When a restore has ended, the file is deleted. So the next
/// restore starts from the beginning, and writes the records that were lost since.
final class RestoreState {

  private static final ObjectMapper JSON = new ObjectMapper();

  private final Optional<Path> file;
  private final String backup;
  private final ConflictPolicy conflictPolicy;
  private final List<String> done;
  private final boolean isContinued;
  private long written;
  private long kept;

  private RestoreState(
      Optional<Path> file, String backup, ConflictPolicy conflictPolicy, JsonNode json) {
    this.file = file;
    this.backup = backup;
    this.conflictPolicy = conflictPolicy;
    this.isContinued = !json.isEmpty();
    this.done = new ArrayList<>();
    json.path("done").forEach(name -> done.add(name.asText()));
    this.written = json.path("written").asLong();
    this.kept = json.path("kept").asLong();
  }

  /// Reads the state of the restore into a cluster, or makes a new one if there is no file. If the
  /// folder cannot be written, the restore starts over, and its progress is not saved.
  ///
  /// @throws CommandFailedException if the file belongs to another backup, or to a restore with
  ///   another conflict policy
  static RestoreState open(
      Backup backup, SourceCluster target, String prefix, ConflictPolicy conflictPolicy)
      throws IOException {
    Manifest manifest = backup.manifest();
    String name = manifest.origin().clusterId() + " " + manifest.finished();
    Path file = backup.folder().resolve("restore-" + target.clusterId() + suffix(prefix) + ".json");
    JsonNode before = JSON.createObjectNode();
    if (Files.exists(file)) {
      before = read(file);
      check(before, file, name, conflictPolicy);
    }
    try {
      RestoreState state = new RestoreState(Optional.of(file), name, conflictPolicy, before);
      state.save();
      return state;
    } catch (IOException _) {
      return new RestoreState(Optional.empty(), name, conflictPolicy, JSON.createObjectNode());
    }
  }

  /// Each prefix has its own progress: a file that is done for one is not done for another.
  private static String suffix(String prefix) {
    return prefix.isEmpty()
        ? ""
        : "-" + UUID.nameUUIDFromBytes(prefix.getBytes(StandardCharsets.UTF_8));
  }

  private static JsonNode read(Path file) throws IOException {
    try {
      return JSON.readTree(Files.readAllBytes(file));
    } catch (JacksonException _) {
      throw new CommandFailedException(
          ExitCode.USAGE, file + " is not JSON; delete it to start over");
    }
  }

  private static void check(
      JsonNode json, Path file, String backup, ConflictPolicy conflictPolicy) {
    if (!json.path("backup").asText().equals(backup)) {
      throw new CommandFailedException(
          ExitCode.USAGE, file + " belongs to the restore of another backup; delete it");
    }
    String before = json.path("existing").asText();
    if (!before.equals(conflictPolicy.toString())) {
      throw new CommandFailedException(
          ExitCode.USAGE,
          ("this restore was started with --existing %s: use that option again, or delete %s to"
                  + " start from the beginning")
              .formatted(before, file));
    }
  }

  /// The message for the user if this run skips files that an interrupted run has restored.
  Optional<String> remark() {
    return file.filter(_ -> !done.isEmpty())
        .map(
            path ->
                "continuing an interrupted restore: %,d records are not written again"
                        .formatted(written + kept)
                    + "; to start over, delete "
                    + path);
  }

  /// Whether the progress is saved, so that the restore can continue after an interruption.
  boolean isSaved() {
    return file.isPresent();
  }

  /// Whether this continues an interrupted restore.
  boolean isContinued() {
    return isContinued;
  }

  /// Whether a file of the backup is completely restored.
  boolean isDone(FileSummary part) {
    return done.contains(part.name());
  }

  /// How many records were written.
  long written() {
    return written;
  }

  /// How many keys kept their existing value.
  long kept() {
    return kept;
  }

  /// Notes that a file of the backup is completely restored.
  void done(FileSummary part, long newlyWritten, long newlyKept) throws IOException {
    done.add(part.name());
    written += newlyWritten;
    kept += newlyKept;
    save();
  }

  /// Deletes the file, because the restore is complete.
  void finish() throws IOException {
    if (file.isPresent()) {
      Files.deleteIfExists(file.get());
    }
  }

  private void save() throws IOException {
    if (file.isEmpty()) {
      return;
    }
    ObjectNode json =
        JSON.createObjectNode()
            .put("backup", backup)
            .put("existing", conflictPolicy.toString())
            .put("written", written)
            .put("kept", kept);
    done.forEach(json.putArray("done")::add);
    AtomicFile.write(file.get(), JSON.writerWithDefaultPrettyPrinter().writeValueAsBytes(json));
  }
}
