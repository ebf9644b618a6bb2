package io.trefoil.cli.local;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.files.FileErrors;
import io.trefoil.files.LockFile;
import io.trefoil.files.OwnerOnly;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// What a running `trefoil local` tells other commands, in a file in its folder. The file counts
/// only while it is locked. The lock ends with the process, so a file that is left over is
/// harmless.
///
/// A link in the user's state folder leads to the folder of the default cluster. Commands use that
/// cluster unless they are given another one.
///
/// @param endpoints the HTTP addresses of all nodes, separated by commas
/// @param port the port of the [ControlPort]
/// @param secret what an action must contain; only the user can read the file
public record ClusterFile(String endpoints, int port, String secret) {

  static final String NAME = "running.json";

  /// The folder of a cluster, unless the user names another one.
  static final String USUAL_FOLDER = "trefoil-data";

  /// Where the link to the default cluster is.
  public static Path defaultLink(Map<String, String> environment) {
    String given = environment.getOrDefault("XDG_STATE_HOME", "");
    String home = environment.getOrDefault("HOME", System.getProperty("user.home"));
    Path state = given.isEmpty() ? Path.of(home, ".local", "state") : Path.of(given);
    return state.resolve("trefoil", "local");
  }

  /// The default cluster, for a command that names none; empty if it does not run.
  ///
  /// @param here the working folder
  /// @throws CommandFailedException if another cluster runs there, which the user may mean
  public static Optional<ClusterFile> ofDefault(Path link, Path here) {
    Optional<ClusterFile> usual = read(link);
    Stream<Path> around = Stream.iterate(here, Objects::nonNull, Path::getParent);
    Optional<ClusterFile> near =
        Stream.concat(Stream.of(here.resolve(USUAL_FOLDER)), around)
            .flatMap(folder -> read(folder).stream())
            .findFirst();
    if (usual.isPresent() && near.isPresent() && !usual.equals(near)) {
      throw new CommandFailedException(
          ExitCode.USAGE,
          "two local clusters run: this folder's at %s, and the default one at %s. Name one with --endpoint, or for 'trefoil local' with --data"
              .formatted(near.get().endpoints(), usual.get().endpoints()));
    }
    return usual;
  }

  /// The default cluster for this process.
  public static Optional<ClusterFile> ofDefault() {
    return ofDefault(defaultLink(System.getenv()), Path.of("").toAbsolutePath());
  }

  /// The cluster that runs in a folder; empty if there is none, or if it is another user's.
  ///
  /// @throws CommandFailedException if its file is damaged
  public static Optional<ClusterFile> read(Path folder) {
    Path file = folder.resolve(NAME);
    try {
      if (!Files.isReadable(file) || !isLocked(file)) {
        return Optional.empty();
      }
      JsonNode json = new ObjectMapper().readTree(Files.readString(file));
      return Optional.of(
          new ClusterFile(
              json.path("endpoints").asText(),
              json.path("port").asInt(),
              json.path("secret").asText()));
    } catch (IOException e) {
      throw new CommandFailedException(
          ExitCode.USAGE, file + " cannot be read: " + FileErrors.message(e));
    }
  }

  private static boolean isLocked(Path file) throws IOException {
    try (FileChannel free = LockFile.shared(file).orElse(null)) {
      return free == null;
    }
  }

  /// Writes the file. It is complete and locked before it gets its name.
  ///
  /// @return the open file, which counts until it is closed
  FileChannel publish(Path folder) throws IOException {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("endpoints", endpoints).put("port", port).put("secret", secret);
    Path draft = Files.createTempFile(folder, NAME, null, OwnerOnly.FILE);
    Files.writeString(draft, json + "\n");
    FileChannel locked = LockFile.exclusive(draft).orElseThrow();
    try {
      Files.move(draft, folder.resolve(NAME), StandardCopyOption.ATOMIC_MOVE);
      return locked;
    } catch (IOException e) {
      locked.close();
      throw e;
    }
  }
}
