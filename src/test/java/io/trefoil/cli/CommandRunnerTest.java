package io.trefoil.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.runtime.view.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class CommandRunnerTest {

  private static final Pattern EMPTY_SECTION = Pattern.compile("\\n\\S[^\\n]*:\\n(\\n|$)");

  private final TestConsole captured = new TestConsole();

  /// What a person is shown; the build's own commands are hidden.
  static List<String> commands() {
    return CommandRunner.of("", new TestConsole().console()).getSubcommands().values().stream()
        .filter(command -> !command.getCommandSpec().usageMessage().hidden())
        .map(CommandLine::getCommandName)
        .toList();
  }

  @Test
  void theVersionIsThatOfTheBuild() throws IOException {
    assertEquals(0, captured.run("--version"));
    assertTrue(captured.out().startsWith("trefoil " + Release.VERSION + "\non Java 2"));
    assertTrue(
        Files.readString(Path.of("pom.xml"))
            .contains(
                "<artifactId>trefoil</artifactId>\n  <version>" + Release.VERSION + "</version>"));
  }

  @Test
  void theRootNamesEveryVisibleCommandOnce() {
    assertEquals(0, captured.run("--help"));
    Pattern row = Pattern.compile("(?m)^  ([a-z][a-z-]*)(, \\w+)? +[A-Z]");
    assertEquals(
        commands().stream().distinct().toList(),
        row.matcher(captured.out()).results().map(match -> match.group(1)).toList());
  }

  @ParameterizedTest
  @CsvSource({
    "--help, Set up and run, local",
    "--help, Work with keys, get",
    "help, Recover from failures, council",
    "token --help, Commands, revoke"
  })
  void aCommandIsListedUnderItsHeading(String line, String heading, String command) {
    assertEquals(0, captured.run(line.split(" ")));
    String help = captured.out();
    Pattern section = Pattern.compile("\n\n" + heading + ":\n(  .*\n)*  " + command + " ");
    assertTrue(section.matcher(help).find(), help);
    assertFalse(EMPTY_SECTION.matcher(help).find(), help);
  }

  @ParameterizedTest
  @MethodSource("commands")
  @ValueSource(strings = {"local kill", "local start", "recovery list"})
  void everyCommandHelpsWithArgumentsExitCodesAndExamples(String command) {
    assertEquals(0, captured.run((command + " --help").split(" ")));
    String help = captured.out();
    assertTrue(help.contains("Usage: trefoil " + command), help);
    String code = command.equals("lock") ? "76    the lock was lost" : "4    unknown";
    assertTrue(help.contains("\n   " + code), help);
    assertTrue(help.contains("\nExamples:\n  trefoil " + command), help);
    assertTrue(!EMPTY_SECTION.matcher(help).find(), help);
  }

  @Test
  void theHelpOfPutShowsHowToWriteAValueThatBeginsWithADash() {
    captured.run("put", "--help");
    assertTrue(captured.out().contains("trefoil put offset -- -5"), captured.out());
  }

  /// It may have been meant as a value.
  @ParameterizedTest
  @ValueSource(strings = {"put a -h", "put a -V", "lock a echo -h", "get -V a"})
  void helpInPlaceOfADeedIsNoSuccess(String line) {
    assertEquals(2, captured.run(line.split(" ")));
    assertTrue(captured.err().contains("only the help was printed"), captured.err());
  }

  @Test
  void aFolderThatIsNoStoreIsAWrongArgument() {
    assertEquals(2, captured.run("recovery", "dump", "no-such-folder"));
    assertTrue(captured.err().contains("no-such-folder is not a store"), captured.err());
  }

  @ParameterizedTest
  @CsvSource({"council, force", "lab, traces", "recovery, 'list, export, discard, dump'"})
  void aCommandThatOnlyGroupsOthersNamesThem(String group, String commands) {
    assertEquals(2, captured.run(group));
    assertTrue(captured.err().contains("a command is missing: " + commands + "\n"), captured.err());
    assertEquals(0, captured.run(group, "--help"));
  }

  /// Those that do something, and of those that only group others the others. The script of
  /// `completion` is for a program already.
  static List<String> deeds() {
    return CommandRunner.of("", new TestConsole().console()).getSubcommands().values().stream()
        .filter(command -> !command.getCommandSpec().usageMessage().hidden())
        .flatMap(
            command ->
                command.getCommand() instanceof Callable<?>
                    ? Stream.of(command)
                    : command.getSubcommands().values().stream())
        .map(command -> command.getCommandSpec().qualifiedName().replaceFirst("trefoil ", ""))
        .filter(command -> !command.equals("completion"))
        .toList();
  }

  @ParameterizedTest
  @MethodSource("deeds")
  void everyCommandTellsResultsToProgramsToo(String command) {
    captured.run((command + " --help").split(" "));
    assertTrue(captured.out().contains("--json"), captured.out());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "no-such-command",
        "help no-such-command",
        "-e localhost:1",
        "backup b --prefix=",
        "delete",
        "delete --prefix=",
        "delete a --prefix b",
        "delete a --dry-run",
        "delete --all --prefix a",
        "delete --prefix a --if-match 1",
        "list --delimiter=",
        "list --long --values",
        "get",
        "get a b",
        "get a --no-such-option",
        "get a --timeout soon",
        "get a --timeout 0",
        "get a --endpoint ftp://localhost",
        "get a --endpoint ,",
        "watch --endpoint ,",
        "watch --ca no/such/file",
        "get a --consistency eventual",
        "put a b --file c",
        "put a --file no/such/file",
        "load no/such/file",
        "load pom.xml --clients 0",
        "load pom.xml --retry-timeout -1",
        "local --nodes 0",
        "local --nodes 21",
        "local --http-port 65534",
        "local --peer-port 0",
        "local --start-timeout 0",
        "lock a --wait -1 -- true",
        "lock a true --ttl 5",
        "lock a true -- false",
        "load /dev/null",
        "batch /dev/null"
      })
  void whatCannotBeUsedExitsWith2AndSaysWhyInOneMessage(String line) {
    assertEquals(2, captured.run(line.split(" ")));
    assertEquals("", captured.out());
    assertTrue(captured.err().startsWith("trefoil: "), captured.err());
    assertTrue(captured.err().lines().count() <= 3, captured.err());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "put a --file FOLDER",
        "batch FOLDER",
        "get a --token-file FOLDER",
        "get a --header-file FOLDER",
        "get a --ca FOLDER"
      })
  void aFolderInThePlaceOfAFileIsNamed(String line, @TempDir Path folder) {
    assertEquals(2, captured.run(line.replace("FOLDER", folder.toString()).split(" ")));
    assertEquals("trefoil: " + folder + ": Is a directory\n", captured.err());
  }

  @ParameterizedTest
  @ValueSource(strings = {"put key -hello", "put key -Vx", "put key -file", "get key -help"})
  void whatBeginsWithADashIsNoOptionWithMoreBehindIt(String line) {
    assertEquals(2, captured.run(line.split(" ")));
    assertTrue(captured.err().contains("write '--'"), captured.err());
  }

  /// `-D` needs its value right behind it, so those commands have no such protection. They take no
  /// names.
  static List<String> commandsWithoutSettings() {
    return commandsIn(CommandRunner.of("", new TestConsole().console()))
        .filter(command -> !command.getCommandSpec().optionsMap().containsKey("-D"))
        .map(command -> command.getCommandSpec().qualifiedName().replaceFirst("trefoil ", ""))
        .toList();
  }

  private static Stream<CommandLine> commandsIn(CommandLine parent) {
    return parent.getSubcommands().values().stream()
        .flatMap(command -> Stream.concat(Stream.of(command), commandsIn(command)));
  }

  @ParameterizedTest
  @MethodSource("commandsWithoutSettings")
  void aNameThatBeginsWithADashIsNeverTakenForHelp(String command) {
    assertEquals(2, captured.run((command + " -hello -- job").split(" ")), captured.out());
    assertEquals("", captured.out());
  }

  @Test
  void aUsageErrorIsJsonForPrograms() {
    assertEquals(2, captured.run("get", "--json", "a", "--no-such-option"));
    assertTrue(captured.out().contains("\"detail\""), captured.out());
    assertEquals(2, captured.run("get", "a", "-e", "localhost:99999"));
    assertTrue(captured.err().contains("ports are 1 to 65535"), captured.err());
  }

  @Test
  void optionsWithoutACommandBelongToServe() {
    assertEquals(2, captured.run("--no-such-option"));
    assertTrue(captured.err().contains("Try 'trefoil serve --help'"), captured.err());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      -e a:1 get k                  | get -e a:1 k
      --json --endpoint=a:1 status  | status --json --endpoint=a:1
      --context local get list      | get --context local list
      -e a:1 recovery list k        | recovery list -e a:1 k
      -e a:1 lock a -- ls -l        | lock -e a:1 a -- ls -l
      --values list                 | list --values
      -Da=b local                   | local -Da=b
      --name get --data local       | serve --name get --data local
      --nmae a                      | serve --nmae a
      -e a:1 gte k                  | gte
      help                          | --help
      help put                      | put --help
      --help put                    | put --help
      -e a:1 help local kill node-1 | local kill --help
      help ptu                      | ptu
      put help me                   | put help me
      """)
  void theCommandIsFoundBehindOptions(String given, String read) {
    assertEquals(
        List.of(read.split(" ")),
        ArgumentOrder.of(
            List.of(given.split(" ")), name -> CommandRunner.of(name, captured.console())));
  }

  @ParameterizedTest
  @ValueSource(strings = {"serve", "local"})
  void keysDoNotGoIntoCommandsThatOthersCanRead(String command) {
    assertEquals(2, captured.run(command, "-Dtrefoil.peer.keys=hush"));
    assertTrue(captured.err().contains("trefoil.peer.keys-file"), captured.err());
    assertFalse(captured.err().contains("hush"), captured.err());
  }

  @Test
  void aSettingWithoutItsValueIsToldInPlainWords() {
    assertEquals(2, captured.run("serve", "-Dtrefoil.lease"));
    assertTrue(captured.err().startsWith("trefoil: Value for option '-D' "), captured.err());
  }

  @Test
  void aMistypedCommandIsAnsweredWithTheNearest() {
    captured.run("clutser");
    assertTrue(captured.err().contains("trefoil cluster"), captured.err());
  }

  @Test
  void aKeyThatIsNoneIsNamedBeforeAnythingIsSent() {
    assertEquals(2, captured.run("get", "k".repeat(513)));
    assertTrue(captured.err().contains("the key has 513 bytes"), captured.err());
  }
}
