package io.trefoil.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// A few random runs of every scenario, which must be clean with any seed. `.ci/search` makes many.
@Tag("simulation")
class RandomHistoriesTest {

  /// Runs in which the map changes take much longer.
  private static Stream<SimulationSettings> runs() {
    return Stream.of(Scenario.values())
        .flatMap(
            scenario ->
                Seeds.some(scenario.mix().changesMaps() ? 1 : 3)
                    .mapToObj(seed -> settings(seed + scenario.ordinal(), scenario)));
  }

  /// Every third seed has a small cache. The division gives it every number of nodes.
  private static SimulationSettings settings(long seed, Scenario scenario) {
    return SimulationSettings.of(seed, 3 + (int) (seed / 3 % 3), scenario);
  }

  @Test
  @Tag("slow")
  void everyRunOfEveryScenarioIsClean() {
    List<Report> reports = runs().toList().parallelStream().map(Simulation::run).toList();
    reports.forEach(report -> assertTrue(report.isClean(), report::summary));

    long histories = reports.stream().mapToLong(Report::histories).sum();
    long done = reports.stream().mapToLong(report -> report.operations().done()).sum();
    double epochs =
        reports.stream()
            .filter(report -> report.settings().scenario().mix().changesMaps())
            .collect(Collectors.averagingLong(Report::epochs));
    assertTrue(histories > 20L * reports.size(), "histories: " + histories);
    assertTrue(done > 240L * reports.size(), "operations that were done: " + done);
    assertTrue(epochs > 5, "epochs of a run in which the map changes: " + epochs);
  }

  /// The scenarios with the most kinds of faults and operations, for the quick build.
  @ParameterizedTest
  @EnumSource(names = {"MAYHEM", "TRANSACTIONS"})
  void aRunWithManyFaultsIsClean(Scenario scenario) {
    Report report = Simulation.run(settings(Seeds.any(), scenario));

    assertTrue(report.isClean(), report::summary);
  }

  @Test
  void theSameSeedGivesTheSameRun() {
    for (long seed : Seeds.some(3).toArray()) {
      SimulationSettings settings = SimulationSettings.of(seed, 5, Scenario.EVERYTHING);
      Report first = Simulation.run(settings);
      assertEquals(first, Simulation.run(settings));
      assertTrue(first.events() > 1_000, first::summary);
    }
  }
}
