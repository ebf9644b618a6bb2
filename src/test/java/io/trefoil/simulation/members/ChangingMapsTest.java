package io.trefoil.simulation.members;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.simulation.Report;
import io.trefoil.simulation.Scenario;
import io.trefoil.simulation.Seeds;
import io.trefoil.simulation.Simulation;
import io.trefoil.simulation.SimulationSettings;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Random runs in which nodes are down for longer than the eviction delay, return, lose disks,
/// join, leave and are cut off, so that the map changes many times while clients work. Afterwards
/// the cluster becomes stable within a minute, every key is stored with equal content on exactly
/// the nodes where the ring places it, and every history is linearizable. `-Dtrefoil.seeds=1200`
/// checks more than 50,000 histories; `-Dtrefoil.seed=N` starts with another seed.
class ChangingMapsTest {

  private static final int SEEDS = 10;
  private static final Duration DURATION = Duration.ofSeconds(60);
  private static final List<Scenario> SCENARIOS =
      List.of(
          Scenario.DEATHS,
          Scenario.REPLACEMENTS,
          Scenario.JOINS,
          Scenario.LONG_SPLITS,
          Scenario.REUNIONS,
          Scenario.FORKS,
          Scenario.OLD_DISKS,
          Scenario.ONE_SIDED,
          Scenario.UPGRADES,
          Scenario.TURMOIL,
          Scenario.MAYHEM);

  @Test
  void everyHistoryOfEveryRunIsLinearizableAndAllCopiesAreEqualInTheEnd() {
    var histories = new AtomicLong();
    var epochs = new AtomicLong();
    var runs = new AtomicLong();
    Seeds.some(SEEDS)
        .parallel()
        .forEach(
            seed -> {
              Report report = Simulation.run(settings(seed));
              assertTrue(report.isClean(), report::summary);
              runs.incrementAndGet();
              histories.addAndGet(report.histories());
              epochs.addAndGet(report.epochs());
            });
    System.out.printf("%s runs, %s histories, %s epochs%n", runs, histories, epochs);
    assertTrue(histories.get() > 20 * runs.get(), "histories: " + histories);
    assertTrue(epochs.get() > 5 * runs.get(), "epochs: " + epochs);
  }

  /// A node whose clock was ahead had promised, alone, what the others would have refused as too
  /// far ahead. Until that time had come no repair could beat it, and its copy stayed incomplete.
  @ParameterizedTest
  @CsvSource({"64, 3", "314, 5"})
  void aPromiseToAClockThatWasAheadKeepsNoCopyIncomplete(long seed, int nodes) {
    var settings = SimulationSettings.of(seed, nodes, Scenario.TURMOIL).with(DURATION);
    Report report = Simulation.run(settings);
    assertTrue(report.isClean(), report::summary);
  }

  /// Such a tombstone lay above all ballots of the time and was never taken for one left behind.
  @ParameterizedTest
  @ValueSource(longs = {800_056, 800_089})
  void aTombstoneOfAClockThatWasAheadStaysUntilItsTimeHasCome(long seed) {
    Report report = Simulation.run(SimulationSettings.of(seed, 3, Scenario.TURMOIL).with(DURATION));
    assertTrue(report.isClean(), report::summary);
  }

  /// A page was being taken in when its partition was dropped: what was read from disk meanwhile
  /// came back, and would have been met again by the next stay.
  @Test
  void registersCopiedWhileThePartitionIsDroppedAreErased() {
    Report report = Simulation.run(SimulationSettings.of(3_002_687, 5, Scenario.MAYHEM));
    assertTrue(report.isClean(), report::summary);
  }

  /// Damage on a disk is detected after the cluster became stable. The run waits for its repair.
  @Test
  void damageDetectedLateIsRepairedBeforeTheEnd() {
    Report report = Simulation.run(SimulationSettings.of(2_003_841, 5, Scenario.MAYHEM));
    assertTrue(report.isClean(), report::summary);
  }

  /// The last write is acknowledged just before the end. The run waits until all voters have it.
  @Test
  void theLastWriteReachesAllVotersBeforeTheEnd() {
    Report report = Simulation.run(SimulationSettings.of(246_000_174, 5, Scenario.MAYHEM));
    assertTrue(report.isClean(), report::summary);
  }

  /// All voters of a partition had changed while the first watchers waited. So their node never
  /// found a log without a gap, and refused all watchers as long as they came back.
  @ParameterizedTest
  @ValueSource(longs = {93_023, 93_029, 93_036})
  void aNodeThatCannotServeWatchersTriesAgain(long seed) {
    Report report = Simulation.run(SimulationSettings.of(seed, 2, Scenario.WATCHES));
    assertTrue(report.isClean(), report::summary);
  }

  /// A survivor had accepted the first value of a key again, to repair it. So its ballot was higher
  /// than that of the second value, which only the voters had that returned.
  @Test
  void aValueThatWasOnlyRepairedDoesNotReplaceANewerOne() {
    Report report = Simulation.run(SimulationSettings.of(1_389, 5, Scenario.REUNIONS));
    assertTrue(report.isClean(), report::summary);
  }

  private static SimulationSettings settings(long seed) {
    Scenario scenario = SCENARIOS.get((int) (seed % SCENARIOS.size()));
    int nodes = 3 + (int) (seed / SCENARIOS.size() % 4);
    return SimulationSettings.of(seed, nodes, scenario).with(DURATION);
  }
}
