package io.trefoil.simulation.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.model.Record;
import io.trefoil.core.model.Version;
import io.trefoil.core.operation.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Compares the search and its shortcuts with one that tries every order.
@Tag("simulation")
@Tag("slow")
class LinearizabilityDifferentialTest {

  private static final int HISTORIES = 20_000;

  @Test
  void agreesWithTryingEveryOrder() {
    int accepted = 0;
    for (int seed = 0; seed < HISTORIES; seed++) {
      var random = new SplittableRandom(seed);
      List<ClientCall> calls = new RandomRegister(random, 0.4).history(random.nextInt(2, 8), 3);
      boolean expected = someOrderExplains(calls, 0, Optional.empty(), Version.NONE);
      Optional<String> violation = Linearizability.violation(calls);
      assertEquals(expected, violation.isEmpty(), calls::toString);
      accepted += expected ? 1 : 0;
    }
    assertTrue(accepted > HISTORIES / 20 && accepted < HISTORIES * 19 / 20, "of both: " + accepted);
  }

  @Test
  void sixtyOperationsWithEightAtATimeAreDecided() {
    for (int seed = 0; seed < 200; seed++) {
      var random = new SplittableRandom(seed);
      List<ClientCall> calls = new RandomRegister(random, 0).history(60, 8);
      String name = "seed " + seed;
      assertEquals(Optional.empty(), Linearizability.violation(calls), name);
    }
  }

  /// Whether the calls that are not done yet have a valid order, starting from this content of the
  /// key.
  private static boolean someOrderExplains(
      List<ClientCall> calls, int done, Optional<Record> shown, Version last) {
    boolean complete = true;
    for (int i = 0; i < calls.size(); i++) {
      ClientCall call = calls.get(i);
      if ((done >> i & 1) == 0 && isCertain(call)) {
        complete = false;
      }
      if ((done >> i & 1) == 0 && mayBeNext(calls, done, call)) {
        for (Version next : versions(calls, call, last)) {
          var step = RandomRegister.step(call.operation(), shown, next);
          boolean writes = step.outcome() instanceof Outcome.Done;
          if (fits(call, step.outcome())
              && someOrderExplains(calls, done | 1 << i, step.record(), writes ? next : last)) {
            return true;
          }
        }
      }
    }
    return complete;
  }

  private static boolean mayBeNext(List<ClientCall> calls, int done, ClientCall call) {
    for (int i = 0; i < calls.size(); i++) {
      ClientCall other = calls.get(i);
      if ((done >> i & 1) == 0
          && isCertain(other)
          && other.returned().orElseThrow().at().before(call.invoked())) {
        return false;
      }
    }
    return true;
  }

  private static boolean isCertain(ClientCall call) {
    return call.outcome()
        .map(o -> !(o instanceof Outcome.Unknown) && !(o instanceof Outcome.NotDone))
        .orElse(false);
  }

  /// The higher versions that a call may write: one that no client saw, or one that some did.
  private static List<Version> versions(List<ClientCall> calls, ClientCall call, Version last) {
    Stream<ClientCall> witnesses = isCertain(call) ? Stream.of(call) : calls.stream();
    return Stream.concat(
            Stream.of(new Version(last.ballot().withStep(last.ballot().step() + 1))),
            witnesses.flatMap(each -> each.version().stream()))
        .filter(version -> version.compareTo(last) > 0)
        .distinct()
        .toList();
  }

  private static boolean fits(ClientCall call, Outcome outcome) {
    Outcome told = call.outcome().orElseThrow();
    return told instanceof Outcome.Unknown ? outcome instanceof Outcome.Done : told.equals(outcome);
  }
}
