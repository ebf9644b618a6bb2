package io.trefoil.cli;

import io.trefoil.cli.client.EndpointOptions;
import io.trefoil.cli.client.Failures;
import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.Console;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.console.Subcommand;
import io.trefoil.cli.lock.LockCommand;
import io.trefoil.cli.serve.ServeCommand;
import io.trefoil.cli.simulate.SeedRange;
import io.trefoil.client.TrefoilException;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Version;
import io.trefoil.runtime.settings.ProgramName;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import picocli.CommandLine;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.TypeConversionException;
import picocli.CommandLine.UnmatchedArgumentException;

/// Runs the command line: it finds the command, and turns the command's exceptions into messages
/// and exit codes.
public final class CommandRunner {

  private static final String COMPLETION = "completion";

  private CommandRunner() {}

  /// Parses the arguments and runs the command.
  ///
  /// @param console the streams that the command uses
  /// @return the exit code of the process
  public static int run(Console console, String... arguments) {
    String[] command;
    try {
      command =
          ArgumentOrder.of(List.of(arguments), name -> of(name, console)).toArray(String[]::new);
    } catch (CommandFailedException e) {
      console.message(e.getMessage());
      return e.exitCode().code();
    }
    int code = of(command[0], console).execute(command);
    if (code == ExitCode.OK.code() && console.hasLostOutput()) {
      console.message("standard output could not be written completely");
      return ExitCode.OUTPUT.code();
    }
    return code;
  }

  /// Only the command of this name, if there is one: reading the options of all commands takes
  /// longer than a request. A node does not even load the classes of the others.
  public static CommandLine of(String name, Console console) {
    List<Object> known =
        name.equals(ArgumentOrder.SERVE)
            ? List.of(new ServeCommand())
            : CommandSection.allCommands();
    List<Object> named = known.stream().filter(each -> isNamed(each, name)).toList();
    var line = new CommandLine(new TrefoilCommand());
    (named.isEmpty() || name.equals(COMPLETION) ? known : named).forEach(line::addSubcommand);
    return configured(line, console);
  }

  private static boolean isNamed(Object command, String name) {
    var names = command.getClass().getAnnotation(CommandLine.Command.class);
    return names.name().equals(name) || List.of(names.aliases()).contains(name);
  }

  private static CommandLine configured(CommandLine line, Console console) {
    // Its warnings, as of a single quote in a setting, are about input that it handles well.
    CommandLine.tracer().setLevel(CommandLine.TraceLevel.OFF);
    line.setExpandAtFiles(false)
        .registerConverter(Key.class, converter(Key::new))
        .registerConverter(Version.class, converter(Version::parse))
        .registerConverter(SeedRange.class, converter(SeedRange::parse))
        .setCaseInsensitiveEnumValuesAllowed(true)
        .setOut(new PrintWriter(console.out(), true, StandardCharsets.UTF_8))
        .setErr(new PrintWriter(console.err(), true, StandardCharsets.UTF_8))
        .setParameterExceptionHandler((e, given) -> usageError(console, e, List.of(given)))
        .setExecutionExceptionHandler((e, _, parsed) -> failed(console, e, parsed))
        .setExecutionStrategy(parsed -> execute(console, parsed));
    line.getSubcommands().values().forEach(CommandRunner::separate);
    CommandSection.groupHelpOf(line);
    listExitCodes(line);
    nameProgramInExamples(line);
    return line;
  }

  private static void nameProgramInExamples(CommandLine command) {
    command
        .getHelpSectionMap()
        .put(
            CommandLine.Model.UsageMessageSpec.SECTION_KEY_FOOTER,
            help -> ProgramName.in(help.footer()));
    command.getSubcommands().values().forEach(CommandRunner::nameProgramInExamples);
  }

  /// Shows the message of a parser that refuses an argument, without the name of its exception.
  private static <T> ITypeConverter<T> converter(Function<String, T> parser) {
    return text -> {
      try {
        return parser.apply(text);
      } catch (IllegalArgumentException e) {
        throw new TypeConversionException(e.getMessage());
      }
    };
  }

  /// A key, a value or a name may begin with a dash. `-hello` must not be taken for `-h` and more.
  /// Only a setting stands right behind its option, as in `-Dname=value`.
  private static void separate(CommandLine command) {
    boolean hasSettings = command.getCommandSpec().optionsMap().containsKey("-D");
    command.setPosixClusteredShortOptionsAllowed(hasSettings);
    command.getSubcommands().values().forEach(CommandRunner::separate);
  }

  private static void listExitCodes(CommandLine command) {
    if (!(command.getCommand() instanceof LockCommand)) {
      command.getCommandSpec().usageMessage().exitCodeList(exitCodes());
    }
    command.getSubcommands().values().forEach(CommandRunner::listExitCodes);
  }

  private static Map<String, String> exitCodes() {
    Map<String, String> codes = new LinkedHashMap<>();
    Arrays.stream(ExitCode.values()).forEach(code -> codes.put(" " + code.code(), code.meaning()));
    return codes;
  }

  private static int usageError(Console console, ParameterException e, List<String> arguments) {
    String command = e.getCommandLine().getCommandSpec().qualifiedName();
    String message = e.getMessage().replace("option option", "option");
    if (e instanceof UnmatchedArgumentException word
        && e.getCommandLine().getParent() == null
        && !word.isUnknownOption()) {
      message = "there is no command '" + word.getUnmatched().getFirst() + "'";
    }
    // picocli says this of a command that only groups others, such as `recovery`, without naming
    // them.
    if (message.equals("Missing required subcommand")) {
      message =
          "a command is missing: "
              + String.join(", ", e.getCommandLine().getSubcommands().keySet());
    }
    if (arguments.contains("--json")) {
      print(console, new CommandFailedException(ExitCode.USAGE, message));
    }
    console.message(message);
    if (e instanceof UnmatchedArgumentException unmatched && unmatched.isUnknownOption()) {
      console.err().println("Before keys and values that begin with a dash, write '--'.");
    }
    UnmatchedArgumentException.printSuggestions(e, e.getCommandLine().getErr());
    console.err().println(ProgramName.in("Try '" + command + " --help'."));
    return ExitCode.USAGE.code();
  }

  /// Runs the command. If the command line asks for help and also has arguments, `-h` may have been
  /// meant as a value. The exit code then tells the caller that nothing was done.
  private static int execute(Console console, ParseResult parsed) {
    ParseResult command = last(parsed);
    if (command.commandSpec().userObject() instanceof Subcommand chosen) {
      chosen.connect(console);
    }
    int code = new CommandLine.RunLast().execute(parsed);
    boolean isHelp = command.isUsageHelpRequested() || command.isVersionHelpRequested();
    if (!isHelp || command.matchedPositionals().isEmpty()) {
      return code;
    }
    console.message("only the help was printed; before values that begin with a dash, write '--'");
    return ExitCode.USAGE.code();
  }

  /// Nobody interrupts a command. If it ends by an interrupt, that is a defect, too.
  private static int failed(Console console, Exception thrown, ParseResult parsed) {
    Exception known = thrown instanceof TrefoilException e ? Failures.of(e.problem()) : thrown;
    if (!(known instanceof CommandFailedException failure)) {
      console.message("this is a defect of the program; please report the lines below");
      thrown.printStackTrace(console.err());
      return ExitCode.DEFECT.code();
    }
    if (wantsJson(parsed)) {
      print(console, failure);
    }
    Optional<EndpointOptions> nodes = endpointOptions(parsed);
    console.message(
        nodes.map(options -> options.addedTo(failure.getMessage())).orElse(failure.getMessage()));
    nodes.flatMap(options -> options.adviceOn(failure)).ifPresent(console::message);
    return failure.exitCode().code();
  }

  private static Optional<EndpointOptions> endpointOptions(ParseResult parsed) {
    for (var mixin : last(parsed).commandSpec().mixins().values()) {
      if (mixin.userObject() instanceof EndpointOptions options) {
        return Optional.of(options);
      }
    }
    return Optional.empty();
  }

  /// A problem is one line, as some commands print one document per line.
  private static void print(Console console, CommandFailedException failure) {
    console.print(failure.json().toString());
  }

  private static boolean wantsJson(ParseResult parsed) {
    return last(parsed).hasMatchedOption("--json");
  }

  /// The command itself, behind those that it belongs to.
  private static ParseResult last(ParseResult parsed) {
    return parsed.hasSubcommand() ? last(parsed.subcommand()) : parsed;
  }
}
