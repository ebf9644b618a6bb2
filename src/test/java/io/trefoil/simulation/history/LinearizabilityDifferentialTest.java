package io.trefoil.simulation.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.model.Record;
import io.trefoil.core.model.Value;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Compares the search and its shortcuts with one that tries every order.
@Tag("simulation")
class LinearizabilityDifferentialTest {

  private static final int HISTORIES = 20_000;

  @Test
  void agreesWithTryingEveryOrder() {
    int accepted = 0;
    for (int seed = 0; seed < HISTORIES; seed++) {
      List<ClientCall> calls = tinyHistory(new SplittableRandom(seed));
      boolean expected = someOrderExplains(calls, 0, Optional.empty());
      Optional<String> violation = Linearizability.violation(calls);
      assertEquals(expected, violation.isEmpty(), "seed " + seed + ": " + calls);
      accepted += expected ? 1 : 0;
    }
    assertTrue(accepted > HISTORIES / 20 && accepted < HISTORIES * 19 / 20, "of both: " + accepted);
  }

  @Test
  void sixtyOperationsWithEightAtATimeAreDecided() {
    for (int seed = 0; seed < 200; seed++) {
      var random = new SplittableRandom(seed);
      List<ClientCall> calls = new RandomRegister(random).history(60, 8);
      String name = "seed " + seed;
      assertEquals(Optional.empty(), Linearizability.violation(calls), name);
    }
  }

  /// Two to seven calls with random, mostly wrong outcomes.
  private static List<ClientCall> tinyHistory(SplittableRandom random) {
    var historyScript = new HistoryScript();
    var words = List.of("", "a", "b", "c", "d", "e", "f", "g");
    var open = new ArrayList<Integer>();
    int asked = 0;
    int total = random.nextInt(2, 8);
    int written = 0;
    while (asked < total || !open.isEmpty() && random.nextInt(8) > 0) {
      if (asked < total && (open.isEmpty() || random.nextBoolean())) {
        List<String> told = historyScript.told();
        String shown = told.isEmpty() ? "" : told.get(random.nextInt(told.size()));
        String mine = words.get(written + 1);
        asked++;
        switch (random.nextInt(7)) {
          case 0, 1 -> open.add(historyScript.read());
          case 2 -> open.add(historyScript.delete());
          default -> {
            written++;
            open.add(
                switch (random.nextInt(4)) {
                  case 0 -> historyScript.put(mine);
                  case 1 -> historyScript.create(mine);
                  case 2 -> historyScript.update(mine);
                  default ->
                      shown.isEmpty() ? historyScript.put(mine) : historyScript.swap(shown, mine);
                });
          }
        }
      } else {
        int call = open.remove(random.nextInt(open.size()));
        end(historyScript, call, words.get(random.nextInt(written + 1)), random);
      }
    }
    return historyScript.history().calls();
  }

  private static void end(
      HistoryScript historyScript, int call, String shown, SplittableRandom random) {
    if (historyScript.history().calls().get(call).operation() instanceof Operation.Get) {
      historyScript.found(call, shown);
    } else {
      switch (random.nextInt(6)) {
        case 0 -> historyScript.refused(call, shown);
        case 1 -> historyScript.notDone(call);
        case 2 -> historyScript.unknown(call);
        default -> historyScript.done(call);
      }
    }
  }

  /// Whether the calls that are not done yet have a valid order, starting from this content of the
  /// key.
  private static boolean someOrderExplains(
      List<ClientCall> calls, int done, Optional<Record> shown) {
    boolean complete = true;
    for (int i = 0; i < calls.size(); i++) {
      ClientCall call = calls.get(i);
      if ((done >> i & 1) == 0 && isCertain(call)) {
        complete = false;
      }
      if ((done >> i & 1) == 0 && mayBeNext(calls, done, call)) {
        for (Optional<Record> after : results(call, shown)) {
          if (someOrderExplains(calls, done | 1 << i, after)) {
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

  /// The key's possible contents after the call; empty if the call cannot have ended like this.
  private static List<Optional<Record>> results(ClientCall call, Optional<Record> shown) {
    boolean holds = condition(call.operation()).holdsFor(shown, 0);
    Optional<Outcome> outcome = call.outcome();
    if (outcome.isPresent()) {
      switch (outcome.get()) {
        case Outcome.Found(var record) -> {
          return record.equals(shown) ? List.of(shown) : List.of();
        }
        case Outcome.Refused(var record) -> {
          return !holds && record.equals(shown) ? List.of(shown) : List.of();
        }
        case Outcome.NotDone _, Outcome.Inspected _ -> {
          return List.of();
        }
        case Outcome.Done _, Outcome.Unknown _ -> {
          // The condition decides, below.
        }
      }
    }
    if (!holds || call.operation() instanceof Operation.Get) {
      return List.of();
    }
    return List.of(after(call.operation()));
  }

  private static Optional<Record> after(Operation operation) {
    return switch (operation) {
      case Operation.Get _, Operation.Inspect _ ->
          throw new IllegalArgumentException("a read writes nothing");
      case Operation.Delete _ -> Optional.empty();
      case Operation.Put(var _, Value value, var _) ->
          HistoryScript.record(HistoryScript.word(value));
    };
  }

  private static Condition condition(Operation operation) {
    return switch (operation) {
      case Operation.Get _, Operation.Inspect _ -> new Condition.Always();
      case Operation.Delete(var _, var condition) -> condition;
      case Operation.Put(var _, var _, var condition) -> condition;
    };
  }
}
