package io.trefoil.cli.client;

import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.client.http.Endpoint;
import io.trefoil.files.FileErrors;
import io.trefoil.files.PropertiesText;
import io.trefoil.files.TextFile;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// What the options of a command line default to: environment variables, else one of the contexts
/// in the file `~/.config/trefoil/config`. Each of its lines is `CONTEXT.OPTION = VALUE`, and one
/// line can be `context = CONTEXT`, which chooses the context to use.
public final class ClientProfile {

  /// The options that a context can have. All except the first name a file.
  private static final Set<String> OPTIONS =
      Set.of("endpoint", "token-file", "header-file", "ca", "cert");

  private static final String CHOICE = "context";

  private final Map<String, String> environment;
  private final Path file;
  private final Map<String, String> lines = new HashMap<>();
  private final String context;

  /// Whether an option names the context. The variables then do not count: they may have the token
  /// of another cluster.
  private final boolean isChosen;

  /// @param chosen the context that was asked for; empty for the one that the file names
  /// @param nodes the addresses that an option names; empty if there is no such option
  /// @throws CommandFailedException if the file is wrong or does not have the context, or if the
  ///   chosen one has no name
  ClientProfile(Map<String, String> environment, Optional<String> chosen, List<URI> nodes) {
    this.environment = environment;
    this.isChosen = chosen.isPresent();
    this.file = location(environment);
    if (chosen.filter(String::isEmpty).isPresent()) {
      throw new CommandFailedException(
          ExitCode.USAGE, "--context is empty; it must name a context");
    }
    // A link to a missing file counts as a file, which cannot be read.
    if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
      read();
    }
    Optional<String> asked = chosen.or(() -> given("TREFOIL_CONTEXT"));
    String name = asked.orElseGet(() -> lines.getOrDefault(CHOICE, ""));
    if (!name.isEmpty() && !contexts().contains(name)) {
      throw wrong("has no context '" + name + "'; it has " + contexts());
    }
    this.context = asked.isPresent() || isFor(name, nodes) ? name : "";
  }

  /// Whether a context has the addresses that an option or a variable names. Otherwise its token
  /// would be sent to another cluster.
  private boolean isFor(String name, List<URI> nodes) {
    String own = lines.get(name + ".endpoint");
    try {
      List<URI> named =
          nodes.isEmpty() ? variable("endpoint").map(Endpoint::parseAll).orElse(nodes) : nodes;
      return own == null || placesOf(Endpoint.parseAll(own)).containsAll(placesOf(named));
    } catch (IllegalArgumentException e) {
      throw new CommandFailedException(ExitCode.USAGE, e.getMessage());
    }
  }

  /// Without their schemes, which a user may leave out.
  private static List<String> placesOf(List<URI> endpoints) {
    return endpoints.stream().map(URI::getRawSchemeSpecificPart).toList();
  }

  /// Where the file with the contexts is, whether it exists or not.
  public static Path location(Map<String, String> environment) {
    return folder(environment).resolve("trefoil").resolve("config");
  }

  /// Whether that file has a context of a name.
  ///
  /// @throws CommandFailedException if the file is wrong
  public static boolean has(Map<String, String> environment, String name) {
    return unchosen(environment).contexts().contains(name);
  }

  /// The file of the authority that a context names, if it names one.
  public static Optional<Path> authority(Map<String, String> environment, String name) {
    return Optional.ofNullable(unchosen(environment).lines.get(name + ".ca"))
        .map(location(environment)::resolveSibling);
  }

  /// The variable may name a context that has yet to be written.
  private static ClientProfile unchosen(Map<String, String> environment) {
    var others = new HashMap<>(environment);
    others.remove("TREFOIL_CONTEXT");
    return new ClientProfile(others, Optional.empty(), List.of());
  }

  private static Path folder(Map<String, String> environment) {
    String given = environment.getOrDefault("XDG_CONFIG_HOME", "");
    String home = environment.getOrDefault("HOME", System.getProperty("user.home"));
    return given.isEmpty() ? Path.of(home, ".config") : Path.of(given);
  }

  private void read() {
    try {
      lines.putAll(new PropertiesText(TextFile.read(file)).values());
    } catch (IOException error) {
      throw wrong("cannot be read: " + FileErrors.message(error));
    }
    for (String key : lines.keySet()) {
      String option = key.substring(key.lastIndexOf('.') + 1);
      if (!key.equals(CHOICE) && (option.equals(key) || !OPTIONS.contains(option))) {
        throw wrong(
            "has '"
                + key
                + "'; a line is CONTEXT.OPTION, and the options are "
                + new TreeSet<>(OPTIONS));
      }
    }
  }

  /// The names of all contexts, sorted.
  Set<String> contexts() {
    return lines.keySet().stream()
        .filter(key -> !key.equals(CHOICE))
        .map(key -> key.substring(0, key.lastIndexOf('.')))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /// The addresses of the nodes, separated by commas.
  Optional<String> endpoint() {
    return variable("endpoint").or(() -> line("endpoint"));
  }

  /// The token in `TREFOIL_TOKEN`, unless `TREFOIL_TOKEN_FILE` is set too.
  Optional<String> token() {
    return variable("token").filter(_ -> variable("token-file").isEmpty()).map(String::strip);
  }

  /// The file for an option. A relative path in the profile begins at the profile's folder.
  Optional<Path> file(String option) {
    return variable(option)
        .map(Path::of)
        .or(() -> line(option).map(path -> file.resolveSibling(path)));
  }

  private Optional<String> variable(String option) {
    String name = "TREFOIL_" + option.toUpperCase(Locale.ROOT).replace('-', '_');
    return isChosen ? Optional.empty() : given(name);
  }

  /// An empty variable counts as none.
  private Optional<String> given(String variable) {
    return Optional.ofNullable(environment.get(variable)).filter(value -> !value.isEmpty());
  }

  private Optional<String> line(String option) {
    return Optional.ofNullable(lines.get(context + "." + option));
  }

  private CommandFailedException wrong(String predicate) {
    return new CommandFailedException(ExitCode.USAGE, file + " " + predicate);
  }
}
