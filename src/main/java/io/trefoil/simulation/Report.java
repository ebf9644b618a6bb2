package io.trefoil.simulation;

import io.trefoil.core.operation.Outcome;
import io.trefoil.simulation.history.ClientCall;
import io.trefoil.simulation.history.History;
import io.trefoil.simulation.invariant.ForcedPartitions;
import io.trefoil.simulation.world.Violation;
import io.trefoil.simulation.world.World;
import java.time.Duration;
import java.util.List;

/// The result of a run.
///
/// @param settings the settings of the run
/// @param violations the rules that were broken; empty if the run is clean
/// @param traceHash equal for equal runs
/// @param events the number of inputs that nodes handled
/// @param packets the number of packets that they sent
/// @param operations how the clients' operations ended
/// @param histories the number of keys whose histories were checked
/// @param forced the number of further keys in partitions that continued with a survivor alone;
///   their histories are not checked
/// @param lost the number of partitions lost for good, because the survivor's disk was lost while
///   the other voters were being evicted
/// @param councilLost whether the council was lost for good, because its only member's disk was
///   lost at the same time
/// @param epochs the highest epoch that a node adopted
/// @param virtualTime the virtual length of the run
public record Report(
    SimulationSettings settings,
    List<Violation> violations,
    long traceHash,
    long events,
    long packets,
    OperationCounts operations,
    int histories,
    int forced,
    int lost,
    boolean councilLost,
    long epochs,
    Duration virtualTime) {

  /// The number of operations by outcome.
  ///
  /// @param done answered, done, or refused by their condition
  /// @param notDone reported as not done
  /// @param unknown reported as unknown
  /// @param unanswered without an answer: the node died first, or the client gave up
  public record OperationCounts(int done, int notDone, int unknown, int unanswered) {

    @Override
    public String toString() {
      return "operations: %d done, %d not done, %d unknown, %d unanswered"
          .formatted(done, notDone, unknown, unanswered);
    }

    static OperationCounts of(History history) {
      int[] counts = new int[4];
      for (ClientCall call : history.calls()) {
        counts[call.outcome().map(OperationCounts::place).orElse(3)]++;
      }
      return new OperationCounts(counts[0], counts[1], counts[2], counts[3]);
    }

    private static int place(Outcome outcome) {
      return switch (outcome) {
        case Outcome.Found _,
            Outcome.Inspected _,
            Outcome.Transacted _,
            Outcome.Listed _,
            Outcome.OfStore _,
            Outcome.Done _,
            Outcome.Refused _,
            Outcome.Unchanged _,
            Outcome.Invalid _ ->
            0;
        case Outcome.NotDone _ -> 1;
        case Outcome.Unknown _ -> 2;
      };
    }
  }

  static Report of(
      SimulationSettings settings,
      World world,
      History history,
      ForcedPartitions forcedPartitions,
      DataLossGuard dataLossGuard,
      long traceHash) {
    long packets = 0;
    for (int host = 0; host < world.hosts().size(); host++) {
      packets += world.network().packetsFrom(host);
    }
    int forced = (int) history.byKey().keySet().stream().filter(forcedPartitions::contains).count();
    return new Report(
        settings,
        List.copyOf(world.violations()),
        traceHash,
        world.events(),
        packets,
        OperationCounts.of(history),
        history.byKey().size() - forced,
        forced,
        dataLossGuard.partitionsLost(),
        dataLossGuard.isCouncilLost(),
        forcedPartitions.epoch(),
        Duration.ofNanos(world.nanos()));
  }

  /// Whether no rule was broken.
  public boolean isClean() {
    return violations.isEmpty();
  }

  /// Whether more was lost than the cluster itself can recover. Then it need not become stable
  /// again.
  public boolean isUnrecoverable() {
    return lost > 0 || councilLost;
  }

  /// One line for a clean run. Otherwise also the first violation and the command that repeats the
  /// run.
  public String summary() {
    String line =
        ("seed %d: %d nodes, %s, %.1f s, %d events, %d packets, %d epochs, %d histories and %d"
                + " with survivors, %d partitions lost%s, %s, trace %016x")
            .formatted(
                settings.seed(),
                settings.nodes(),
                settings.scenario().label(),
                virtualTime.toMillis() / 1e3,
                events,
                packets,
                epochs,
                histories,
                forced,
                lost,
                councilLost ? " and the council" : "",
                operations,
                traceHash);
    return isClean() ? line : line + "\n" + violations.getFirst() + "\n" + settings.command();
  }
}
