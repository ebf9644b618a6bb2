package io.trefoil.cli;

import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_COMMAND_LIST;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING;

import io.trefoil.cli.access.ChartSecretsCommand;
import io.trefoil.cli.access.InitCommand;
import io.trefoil.cli.access.TokenCommand;
import io.trefoil.cli.backup.BackupCommand;
import io.trefoil.cli.backup.RestoreCommand;
import io.trefoil.cli.bench.BenchCommand;
import io.trefoil.cli.cluster.AwaitStableCommand;
import io.trefoil.cli.cluster.ClusterCommand;
import io.trefoil.cli.cluster.CouncilCommand;
import io.trefoil.cli.cluster.DecommissionCommand;
import io.trefoil.cli.cluster.ExplainCommand;
import io.trefoil.cli.cluster.OpenCommand;
import io.trefoil.cli.cluster.PrepareStopCommand;
import io.trefoil.cli.cluster.PreviewCommand;
import io.trefoil.cli.cluster.RecommissionCommand;
import io.trefoil.cli.cluster.ReplicationCommand;
import io.trefoil.cli.cluster.RingCommand;
import io.trefoil.cli.cluster.TopCommand;
import io.trefoil.cli.console.CompletionCommand;
import io.trefoil.cli.keys.AddCommand;
import io.trefoil.cli.keys.BatchCommand;
import io.trefoil.cli.keys.CountCommand;
import io.trefoil.cli.keys.DeleteCommand;
import io.trefoil.cli.keys.ExpireCommand;
import io.trefoil.cli.keys.GetCommand;
import io.trefoil.cli.keys.ListCommand;
import io.trefoil.cli.keys.PutCommand;
import io.trefoil.cli.keys.TransactionCommand;
import io.trefoil.cli.keys.WatchCommand;
import io.trefoil.cli.load.LoadCommand;
import io.trefoil.cli.local.LocalCommand;
import io.trefoil.cli.lock.LockCommand;
import io.trefoil.cli.recovery.RecoveryCommand;
import io.trefoil.cli.serve.AotTrainingCommand;
import io.trefoil.cli.serve.CheckDiskCommand;
import io.trefoil.cli.serve.ServeCommand;
import io.trefoil.cli.simulate.LabCommand;
import io.trefoil.cli.simulate.SimulateCommand;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Help;

/// The commands for one task, which `trefoil --help` lists under one heading. The sections are the
/// only list of commands, so a command cannot exist without a section.
record CommandSection(String heading, List<Object> commands) {

  private static Stream<CommandSection> all() {
    return Stream.of(
        of(
            "Set up and run",
            new ServeCommand(),
            new LocalCommand(),
            new InitCommand(),
            new TokenCommand(),
            new CompletionCommand(),
            new ChartSecretsCommand(),
            new AotTrainingCommand()),
        of(
            "Work with keys",
            new PutCommand(),
            new GetCommand(),
            new DeleteCommand(),
            new AddCommand(),
            new ExpireCommand(),
            new ListCommand(),
            new CountCommand(),
            new BatchCommand(),
            new TransactionCommand(),
            new WatchCommand(),
            new LockCommand()),
        of("Import and back up data", new LoadCommand(), new BackupCommand(), new RestoreCommand()),
        of(
            "Inspect a cluster",
            new ClusterCommand(),
            new TopCommand(),
            new AwaitStableCommand(),
            new RingCommand(),
            new ExplainCommand()),
        of(
            "Change a cluster",
            new PreviewCommand(),
            new DecommissionCommand(),
            new RecommissionCommand(),
            new ReplicationCommand(),
            new PrepareStopCommand()),
        of(
            "Recover from failures",
            new CheckDiskCommand(),
            new CouncilCommand(),
            new OpenCommand(),
            new RecoveryCommand()),
        of("Measure and test", new BenchCommand(), new SimulateCommand(), new LabCommand()));
  }

  private static CommandSection of(String heading, Object... commands) {
    return new CommandSection(heading, List.of(commands));
  }

  /// A new instance of every command, in the order of the help.
  static List<Object> allCommands() {
    return all().flatMap(section -> section.commands.stream()).toList();
  }

  /// Replaces the flat list of commands in the help of `trefoil` with the sections.
  static void groupHelpOf(CommandLine root) {
    var renderers = root.getHelpSectionMap();
    renderers.remove(SECTION_KEY_COMMAND_LIST_HEADING);
    renderers.put(
        SECTION_KEY_COMMAND_LIST,
        help -> all().map(section -> section.render(help)).collect(Collectors.joining()));
  }

  private String render(Help root) {
    Map<String, Help> shown = new LinkedHashMap<>(root.subcommands());
    shown.values().removeIf(help -> !contains(help.commandSpec().userObject()));
    return root.createHeading("%n%s:%n", heading) + root.commandList(shown);
  }

  private boolean contains(Object command) {
    return commands.stream().anyMatch(each -> each.getClass() == command.getClass());
  }
}
