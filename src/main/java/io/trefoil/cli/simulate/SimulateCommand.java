package io.trefoil.cli.simulate;

import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.console.Progress;
import io.trefoil.cli.console.ResultCommand;
import io.trefoil.runtime.settings.ProgramName;
import io.trefoil.simulation.Scenario;
import io.trefoil.simulation.Simulation;
import io.trefoil.simulation.SimulationSettings;
import io.trefoil.simulation.heritage.HeritageScenario;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/// `trefoil simulate`: runs clusters in virtual time under faults, and checks invariants.
@Command(
    name = "simulate",
    header = "Run clusters in virtual time under faults, and check them.",
    description =
        "The same seed always gives the same run. Several runs use all cores. They stop at the"
            + " first violation, and the command that repeats it is printed. The heritage scenarios"
            + " (singlefailure, ..., update) simulate ten nodes for 700 s, and write a log for the"
            + " graders of the original assignment.",
    footer = {
      "  trefoil simulate --seed 7",
      "  trefoil simulate --seeds 1..100 --nodes 7 --scenario splits",
      "  trefoil simulate --seeds 1..20 --duration 60s --json",
      "  trefoil simulate --seeds 0..20 --scenario lossy --without KEEP_RECEIPTS",
      "  trefoil simulate --scenario create --seed 7 --log dbg.log"
    })
public final class SimulateCommand extends ResultCommand {

  private static final String ALL = "all";

  @Option(
      names = "--nodes",
      paramLabel = "N",
      defaultValue = "5",
      description = "The number of nodes. Default: ${DEFAULT-VALUE}.")
  private int nodes;

  @Option(names = "--seed", paramLabel = "SEED", description = "The run's seed. Default: 1.")
  private Long seed;

  @Option(
      names = "--seeds",
      paramLabel = "A..B",
      description = "One run for each seed from A to B.")
  private SeedRange seeds;

  @Option(
      names = "--keep-going",
      description = "Do not stop at the first violation; list the seeds of all violated runs.")
  private boolean keepGoing;

  @Option(
      names = "--scenario",
      paramLabel = "NAME",
      defaultValue = "mayhem",
      completionCandidates = ScenarioNames.class,
      description =
          "What happens to the nodes: ${COMPLETION-CANDIDATES}. With 'all', each seed runs every"
              + " scenario but the heritage ones. Default: ${DEFAULT-VALUE}.")
  private String scenario;

  @Option(
      names = "--duration",
      paramLabel = "TIME",
      defaultValue = "30s",
      converter = Seconds.class,
      description =
          "How long faults are injected, in virtual time. The scenario overload has none, and"
              + " always runs to its end. Default: ${DEFAULT-VALUE}.")
  private Duration duration;

  @Option(
      names = "--log",
      paramLabel = "FILE",
      description = "The log file of a heritage scenario. An existing file is replaced.")
  private Path log;

  @Option(
      names = "--without",
      paramLabel = "RULE",
      completionCandidates = RuleNames.class,
      description =
          "A protocol rule to switch off, to see what breaks without it: ${COMPLETION-CANDIDATES}.")
  private List<String> without = List.of();

  @Option(
      names = "--production",
      description =
          "Give the nodes the delays and the memory of real ones. Without it, both are small, so"
              + " that rare events are frequent.")
  private boolean production;

  @Spec private CommandSpec spec;

  @Override
  protected void run() {
    if (seed != null && seeds != null) {
      throw new CommandFailedException(
          ExitCode.USAGE, "both --seed and --seeds are given; use one of them");
    }
    Optional<HeritageScenario> heritage = HeritageScenario.named(scenario);
    if (heritage.isPresent()) {
      setExitCode(heritage(heritage.get()).code());
      return;
    }
    if (log != null) {
      throw new CommandFailedException(
          ExitCode.USAGE, "--log can only be used with one of " + HeritageScenario.names());
    }
    try {
      SeedRange range = seeds == null ? SeedRange.of(seed == null ? 1 : seed) : seeds;
      List<Scenario> scenarios =
          scenario.equals(ALL) ? List.of(Scenario.values()) : List.of(Scenario.named(scenario));
      SimulationRuns runs = runs(range, scenarios);
      print(runs, range.count() == 1 && scenarios.size() == 1);
      setExitCode((runs.isClean() ? ExitCode.OK : ExitCode.REFUSED).code());
    } catch (IllegalArgumentException e) {
      throw new CommandFailedException(ExitCode.USAGE, e.getMessage());
    }
  }

  private ExitCode heritage(HeritageScenario scenario) {
    for (String option : List.of("--nodes", "--duration", "--seeds", "--without", "--production")) {
      if (spec.commandLine().getParseResult().hasMatchedOption(option)) {
        throw new CommandFailedException(
            ExitCode.USAGE,
            scenario.label()
                + " is always one run of ten nodes for 700 s, without the option "
                + option);
      }
    }
    if (log == null) {
      throw new CommandFailedException(
          ExitCode.USAGE, scenario.label() + " writes a log: name its file with --log FILE");
    }
    return new HeritageLogFile(console, isJson()).write(scenario, seed == null ? 1 : seed, log);
  }

  private SimulationRuns runs(SeedRange range, List<Scenario> scenarios) {
    SimulationRuns runs = new SimulationRuns();
    try (Progress progress = Progress.of(console, "Simulating", range.count())) {
      range
          .seeds()
          .parallel()
          .filter(_ -> keepGoing || runs.isClean())
          .forEach(
              seed -> {
                scenarios.parallelStream()
                    .filter(_ -> keepGoing || runs.isClean())
                    .forEach(each -> runs.add(Simulation.run(settings(seed, each))));
                progress.step(1);
                progress.note(() -> runs.violated() + " violated");
              });
    }
    return runs;
  }

  private SimulationSettings settings(long seed, Scenario scenario) {
    return SimulationSettings.of(seed, nodes, scenario)
        .with(duration)
        .without(without)
        .withProduction(production);
  }

  private void print(SimulationRuns runs, boolean isSingle) {
    if (isJson()) {
      console.json(runs.json());
    } else if (isSingle) {
      console.print(ProgramName.in(runs.last().summary()));
    } else {
      runs.lines().forEach(console::print);
    }
  }

  /// The scenarios' names, for the help text.
  static final class ScenarioNames implements Iterable<String> {

    @Override
    public Iterator<String> iterator() {
      return Stream.concat(Scenario.names().stream(), HeritageScenario.names().stream()).iterator();
    }
  }

  /// The rules' names, for the help text.
  static final class RuleNames implements Iterable<String> {

    @Override
    public Iterator<String> iterator() {
      return SimulationSettings.ruleNames().iterator();
    }
  }

  /// Reads whole seconds, as in `30s`.
  static final class Seconds implements ITypeConverter<Duration> {

    private static final Pattern FORM = Pattern.compile("(\\d{1,9})s?");

    @Override
    public Duration convert(String text) {
      Matcher form = FORM.matcher(text);
      if (!form.matches()) {
        throw new TypeConversionException("'" + text + "' is not a time such as 30s");
      }
      return Duration.ofSeconds(Long.parseLong(form.group(1)));
    }
  }
}
