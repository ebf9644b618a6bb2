package io.trefoil.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.machine.Rule;
import io.trefoil.core.map.protocol.MapPolicy;
import io.trefoil.core.node.Node;
import io.trefoil.core.node.NodeSettings;
import io.trefoil.core.register.protocol.RegisterMemory;
import io.trefoil.core.register.protocol.RegisterSettings;
import io.trefoil.redis.program.ProgramInterpreter;
import io.trefoil.simulation.world.NodeFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("simulation")
class SimulationTest {

  @Test
  void theSameSeedGivesTheSameTrace() {
    SimulationSettings settings = SimulationSettings.of(3, 3, Scenario.CRASHES);
    Report first = Simulation.run(settings);
    assertEquals(first, Simulation.run(settings));
    Report other = Simulation.run(SimulationSettings.of(4, 3, Scenario.CRASHES));
    assertNotEquals(first.traceHash(), other.traceHash());
  }

  @Test
  void aCalmRunAnswersEverything() {
    Report report = Simulation.run(SimulationSettings.of(1, 5, Scenario.CALM));
    assertTrue(report.isClean(), report::summary);
    assertEquals(0, report.operations().notDone());
    assertEquals(0, report.operations().unanswered());
    assertEquals(20, report.histories());
  }

  /// The crowd fills the idempotency table and repeats its requests late, and the checker sees the
  /// results.
  @ParameterizedTest
  @ValueSource(strings = {"ASK_IDEMPOTENCY_TABLE", "KEEP_RECEIPTS"})
  void mayhemFindsAChangeThatIsAppliedTwice(String rule) {
    assertTrue(
        LongStream.range(0, 20)
            .mapToObj(
                seed -> SimulationSettings.of(seed, 3, Scenario.MAYHEM).without(List.of(rule)))
            .flatMap(settings -> Simulation.run(settings).violations().stream())
            .anyMatch(violation -> violation.rule().equals("every history is linearizable")));
  }

  /// In the first run, a clock that is ahead writes a tombstone in an old term. In the second, a
  /// starved node is the coordinator of a staged lock, and also its key's first proposer.
  @ParameterizedTest
  @ValueSource(longs = {273003215, 273003504})
  void rareRunsOfMayhemAreClean(long seed) {
    Report report =
        Simulation.run(
            SimulationSettings.of(seed, 3, Scenario.MAYHEM).with(Duration.ofSeconds(10)));
    assertTrue(report.isClean(), report::summary);
  }

  /// Without this rule nearly every run breaks.
  @Test
  void aBrokenRunSaysHowToRepeatIt() {
    Report broken =
        LongStream.range(0, 20)
            .mapToObj(seed -> SimulationSettings.of(seed, 3, Scenario.FORGERIES))
            .map(settings -> Simulation.run(settings.without(List.of("ASK_FOR_MAPS"))))
            .filter(report -> !report.isClean())
            .findFirst()
            .orElseThrow();
    String command =
        "trefoil simulate --seed " + broken.settings().seed() + " --nodes 3 --scenario forgeries";
    assertTrue(broken.summary().contains(command), broken::summary);
    assertTrue(broken.summary().contains(" --without ASK_FOR_MAPS"), broken::summary);
    assertEquals(
        broken.violations(), Simulation.run(broken.settings()).violations(), "it breaks again");
  }

  @Test
  void invalidSettingsAreRefused() {
    assertRefused("1 to 10000 nodes", () -> SimulationSettings.of(1, 0, Scenario.CALM));
    assertRefused(
        "not above zero", () -> SimulationSettings.of(1, 3, Scenario.CALM).with(Duration.ZERO));
    assertRefused(
        "no rule is called nonsense; there are REFUSE_OTHER_EPOCH",
        () -> SimulationSettings.of(1, 3, Scenario.CALM).without(List.of("nonsense")));
    assertRefused("there are calm, lossy", () -> Scenario.named("nonsense"));
  }

  @Test
  void everyScenarioIsFoundByItsName() {
    for (String name : Scenario.names()) {
      assertEquals(name, Scenario.named(name).label());
    }
    assertFalse(Scenario.names().isEmpty());
  }

  @Test
  void aRunCanHaveTheSettingsOfProduction() {
    var settings = SimulationSettings.of(15, 3, Scenario.MAYHEM).withProduction(true);
    List<NodeSettings> started = new ArrayList<>();
    NodeFactory nodes =
        (node, recovered, seed) -> {
          started.add(node);
          return new Node(node, recovered, new ProgramInterpreter(), Rule.ALL, seed);
        };
    new Simulation(settings, nodes, _ -> true).world().startSeeds();

    NodeSettings node = started.getFirst();
    assertEquals(RegisterSettings.DEFAULT_IDEMPOTENCY, node.idempotency());
    assertEquals(RegisterMemory.of(node.memory().pool()), node.memory());
    assertEquals(MapPolicy.DEFAULT, node.policy());
    assertTrue(settings.command().endsWith(" --production"), settings::command);
  }

  private static void assertRefused(
      String reason, org.junit.jupiter.api.function.Executable attempt) {
    String message = assertThrows(IllegalArgumentException.class, attempt).getMessage();
    assertTrue(message.contains(reason), message);
  }
}
