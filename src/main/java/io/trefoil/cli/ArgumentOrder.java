package io.trefoil.cli;

import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/// Brings arguments into the order that picocli reads: the command first. Options may stand before
/// it, and `help put` is `put --help`. Without a command it is `serve`, as in a container.
final class ArgumentOrder {

  static final String SERVE = "serve";
  private static final String HELP = "help";
  private static final Set<String> OPTIONS_OF_ALL = Set.of("-h", "--help", "-V", "--version");

  private ArgumentOrder() {}

  /// The arguments with the command first.
  ///
  /// @param commands gives `trefoil` with the command of a name, or with all for another text
  /// @throws CommandFailedException if there is no command, and the options are not for a node
  static List<String> of(List<String> given, Function<String, CommandLine> commands) {
    if (given.isEmpty()) {
      return List.of(SERVE);
    }
    String first = given.getFirst();
    if (!first.startsWith("-") && !first.equals(HELP) || OPTIONS_OF_ALL.containsAll(given)) {
      return given;
    }
    CommandLine node = commands.apply(SERVE);
    if (endOfOptions(given, node) == given.size()) {
      return joined(List.of(SERVE), given, List.of());
    }
    CommandLine all = commands.apply("");
    int end = endOfOptions(given, all);
    List<String> rest = given.subList(end, given.size());
    if (rest.indexOf(HELP) == 0) {
      return help(rest.stream().dropWhile(HELP::equals).toList(), all);
    }
    int words = commandWords(rest, all);
    if (words > 0) {
      return joined(
          rest.subList(0, words), given.subList(0, end), rest.subList(words, rest.size()));
    }
    if (!options(node, first).isEmpty() || options(all, first).isEmpty()) {
      return joined(List.of(SERVE), given, List.of());
    }
    if (rest.isEmpty()) {
      throw new CommandFailedException(
          ExitCode.USAGE, "a command is missing after the options; 'trefoil help' lists them");
    }
    return unknown(rest);
  }

  private static List<String> help(List<String> topic, CommandLine all) {
    int words = commandWords(topic, all);
    return words == 0 && !topic.isEmpty()
        ? unknown(topic)
        : joined(topic.subList(0, words), List.of("--help"), List.of());
  }

  /// For a word that is no command, picocli suggests the nearest ones.
  private static List<String> unknown(List<String> words) {
    return words.subList(0, 1);
  }

  /// The index of the first word that is neither an option nor its value.
  private static int endOfOptions(List<String> given, CommandLine root) {
    int index = 0;
    while (index < given.size() && given.get(index).startsWith("-")) {
      String option = given.get(index++);
      if (index < given.size() && isValue(given.get(index), option, root)) {
        index++;
      }
    }
    return index;
  }

  /// An option may have a value in one command, and none in another.
  private static boolean isValue(String word, String option, CommandLine root) {
    List<OptionSpec> own = options(root.getSubcommands().getOrDefault(word, root), option);
    return (own.isEmpty() ? options(root, option) : own)
        .stream().anyMatch(each -> each.arity().min() > 0);
  }

  /// The options of this name in a command and its subcommands.
  private static List<OptionSpec> options(CommandLine command, String name) {
    return Stream.concat(
            Stream.ofNullable(command.getCommandSpec().optionsMap().get(name)),
            command.getSubcommands().values().stream()
                .flatMap(each -> options(each, name).stream()))
        .toList();
  }

  /// How many of the first words name a command: two in `recovery list orders/`.
  private static int commandWords(List<String> words, CommandLine parent) {
    CommandLine command = words.isEmpty() ? null : parent.getSubcommands().get(words.getFirst());
    return command == null ? 0 : 1 + commandWords(words.subList(1, words.size()), command);
  }

  private static List<String> joined(
      List<String> command, List<String> options, List<String> rest) {
    return Stream.of(command, options, rest).flatMap(List::stream).toList();
  }
}
