package io.trefoil.cli.simulate;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.Console;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.files.FileErrors;
import io.trefoil.simulation.heritage.HeritageRun;
import io.trefoil.simulation.heritage.HeritageScenario;
import io.trefoil.simulation.world.Violation;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Runs a heritage scenario and writes its log to a file.
final class HeritageLogFile {

  private final Console console;
  private final boolean isJson;

  HeritageLogFile(Console console, boolean isJson) {
    this.console = console;
    this.isJson = isJson;
  }

  /// Runs a scenario and writes its log.
  ///
  /// @return refused if an invariant was violated
  ExitCode write(HeritageScenario scenario, long seed, Path log) {
    List<Violation> violations = run(scenario, seed, log);
    if (isJson) {
      console.json(json(scenario, seed, log, violations));
    } else {
      console.print(
          "seed %d: %s, %d violations; the log is %s"
              .formatted(seed, scenario.label(), violations.size(), log));
      violations.forEach(violation -> console.print(violation.toString()));
    }
    return violations.isEmpty() ? ExitCode.OK : ExitCode.REFUSED;
  }

  private static List<Violation> run(HeritageScenario scenario, long seed, Path log) {
    try (Writer writer = Files.newBufferedWriter(log)) {
      var text = new StringBuilder();
      List<Violation> violations = HeritageRun.run(scenario, seed, text::append);
      writer.append(text);
      return violations;
    } catch (IOException e) {
      throw new CommandFailedException(ExitCode.USAGE, "--log: " + FileErrors.message(e));
    }
  }

  private static ObjectNode json(
      HeritageScenario scenario, long seed, Path log, List<Violation> violations) {
    ObjectNode json =
        JsonNodeFactory.instance
            .objectNode()
            .put("scenario", scenario.label())
            .put("seed", seed)
            .put("log", log.toString());
    violations.forEach(violation -> json.withArray("violations").add(violation.toString()));
    return json;
  }
}
