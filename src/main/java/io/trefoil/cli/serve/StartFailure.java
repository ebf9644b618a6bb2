package io.trefoil.cli.serve;

import io.quarkus.runtime.QuarkusBindException;
import io.quarkus.runtime.configuration.ConfigurationException;
import io.smallrye.config.ConfigValidationException;
import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.Console;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.runtime.settings.InvalidSettingException;
import io.trefoil.runtime.settings.SettingsSource;
import java.net.BindException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Explains why a node did not start. Errors in the settings and problems of the machine are
/// explained in one message each. Only a defect is printed with its stack trace.
public final class StartFailure {

  private static final String DEFECT = "the node did not start because of a defect";

  private static final Pattern NOISE =
      Pattern.compile("SRCFG[0-9]+: |^java\\.lang\\.\\w+: | to enum class [^ ,]+");
  private static final Pattern WRONG_VALUE =
      Pattern.compile(
          "The config property (\\S+) with the config value \"(.*)\" threw an Exception whilst"
              + " being converted (.*)");
  private static final Pattern EMPTY_VALUE =
      Pattern.compile(".*The config property (\\S+) is defined as the empty String.*");
  private static final Pattern UNKNOWN_KEY =
      Pattern.compile("(\\S+) in .* does not map to any root");

  private StartFailure() {}

  /// Prints the explanation to standard error.
  ///
  /// @param json whether to print it to standard output as JSON, too
  static void print(Console console, Throwable thrown, boolean json) {
    List<String> messages = messages(thrown).stream().map(SettingsSource::withLine).toList();
    if (json) {
      String detail = messages.isEmpty() ? DEFECT : String.join("\n", messages);
      console.json(new CommandFailedException(ExitCode.REFUSED, detail).json());
    }
    messages.forEach(console::message);
    if (messages.isEmpty()) {
      console.message(DEFECT + "; please report the lines below");
      thrown.printStackTrace(console.err());
    }
  }

  /// One message for each error; empty if it is a defect of the program.
  static List<String> messages(Throwable thrown) {
    for (Throwable cause : causes(thrown)) {
      List<String> explanation =
          switch (cause) {
            case QuarkusBindException portInUse -> List.of(portInUse(portInUse.getPort()));
            case ConfigValidationException error -> problems(error);
            case ConfigurationException error -> List.of(simplify(error.getMessage()));
            case InvalidSettingException error -> List.of(error.getMessage());
            case BindException portInUse ->
                List.of("a port is already in use: " + portInUse.getMessage());
            case IllegalArgumentException error when isSettingError(error) ->
                List.of(simplify(error.getMessage()));
            default -> List.of();
          };
      if (!explanation.isEmpty()) {
        return explanation;
      }
    }
    return List.of();
  }

  private static boolean isSettingError(IllegalArgumentException error) {
    return error.getMessage() != null && error.getMessage().contains("SRCFG");
  }

  private static List<Throwable> causes(Throwable thrown) {
    List<Throwable> causes = new ArrayList<>();
    for (Throwable cause = thrown;
        cause != null && !causes.contains(cause);
        cause = cause.getCause()) {
      causes.add(cause);
    }
    return causes;
  }

  private static String portInUse(int port) {
    return "port "
        + port
        + " is used by another program; choose another port with --http-port (quarkus.http.port)";
  }

  /// The messages of the configuration library, made shorter and simpler.
  public static List<String> problems(ConfigValidationException error) {
    List<String> all = new ArrayList<>();
    for (int i = 0; i < error.getProblemCount(); i++) {
      all.add(simplify(error.getProblem(i).getMessage()));
    }
    return all;
  }

  private static String simplify(String message) {
    String text = NOISE.matcher(message).replaceAll("");
    Matcher value = WRONG_VALUE.matcher(text);
    if (value.matches()) {
      return value.group(1) + " is \"" + value.group(2) + "\": " + value.group(3);
    }
    Matcher empty = EMPTY_VALUE.matcher(text);
    if (empty.matches()) {
      return empty.group(1) + " has no value; give it one, or remove it";
    }
    Matcher key = UNKNOWN_KEY.matcher(text);
    return key.matches() ? key.group(1) + " is not a setting; check its spelling" : text;
  }
}
