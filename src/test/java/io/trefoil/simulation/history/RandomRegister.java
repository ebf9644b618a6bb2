package io.trefoil.simulation.history;

import static io.trefoil.simulation.history.HistoryScript.KEY;

import io.trefoil.core.model.Record;
import io.trefoil.core.model.Version;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/// A register that is linearizable by construction: each operation takes effect at one time between
/// its request and its answer. One in four is answered with unknown, whether it took effect or not,
/// and some of these take effect long after the answer. It can be told to make mistakes.
final class RandomRegister {

  private final SplittableRandom random;
  private final HistoryScript historyScript = new HistoryScript();
  private final List<Integer> waiting = new ArrayList<>();
  private final List<Integer> applied = new ArrayList<>();
  private final List<Outcome> outcomes = new ArrayList<>();
  private Optional<Record> record = Optional.empty();

  private final List<Optional<Record>> past = new ArrayList<>(List.of(record));
  private final double mistakes;
  private Condition lastTold = new Condition.Present();

  /// @param mistakes the share of operations that are carried out wrongly, 0 to 1
  RandomRegister(SplittableRandom random, double mistakes) {
    this.mistakes = mistakes;
    this.random = random;
  }

  /// A history.
  ///
  /// @param calls the number of calls
  /// @param atOnce the largest number of calls under way at the same time
  List<ClientCall> history(int calls, int atOnce) {
    int asked = 0;
    while (asked < calls || !applied.isEmpty() || !waiting.isEmpty()) {
      int choice = random.nextInt(3);
      if (choice == 0 && asked < calls && waiting.size() + applied.size() < atOnce) {
        waiting.add(ask(asked++));
        outcomes.add(null);
      } else if (choice == 1 && !waiting.isEmpty()) {
        apply(waiting.remove(/* index */ random.nextInt(waiting.size())));
      } else if (choice == 2 && !applied.isEmpty()) {
        int call = applied.remove(/* index */ random.nextInt(applied.size()));
        historyScript.end(call, outcomes.get(call));
        ClientCall.versionIn(outcomes.get(call))
            .ifPresent(version -> lastTold = new Condition.VersionIn(List.of(version)));
      }
    }
    return historyScript.history().calls();
  }

  private int ask(int number) {
    String word = number % 3 == 0 ? "w" + number : Integer.toString(number);
    return switch (random.nextInt(12)) {
      case 0, 1, 2 -> historyScript.read();
      case 3 -> historyScript.delete();
      case 4 -> historyScript.create(word);
      case 5 -> historyScript.put(word, lastTold);
      case 6 -> historyScript.update(word);
      case 7 -> historyScript.ask(new Operation.Expire(KEY, lastTold));
      case 8, 9 -> historyScript.add(random.nextInt(-1, 3));
      default -> historyScript.put(word);
    };
  }

  private void apply(int call) {
    Operation operation = historyScript.history().calls().get(call).operation();
    boolean unknown = !(operation instanceof Operation.Get) && random.nextInt(4) == 0;
    if (unknown && random.nextBoolean()) {
      historyScript.unknown(call);
      if (random.nextBoolean()) {
        carryOut(operation);
      }
      return;
    }
    Outcome outcome = random.nextDouble() < mistakes ? bungle(operation) : carryOut(operation);
    outcomes.set(call, unknown ? new Outcome.Unknown(new Outcome.Reason.Forgotten()) : outcome);
    applied.add(call);
  }

  /// Carries an operation out twice, or denies that it did, or uses an earlier record.
  private Outcome bungle(Operation operation) {
    Outcome first = carryOut(operation);
    return switch (random.nextInt(5)) {
      case 0 -> carryOut(operation);
      case 1 -> new Outcome.NotDone(new Outcome.Reason.Contended());
      case 2 ->
          first instanceof Outcome.Done ? new Outcome.Refused(record.map(Record::version)) : first;
      default -> {
        record = past.get(random.nextInt(past.size()));
        yield carryOut(operation);
      }
    };
  }

  private Outcome carryOut(Operation operation) {
    Step step = step(operation, record, historyScript.version("step " + past.size()));
    record = step.record();
    past.add(record);
    return step.outcome();
  }

  record Step(Outcome outcome, Optional<Record> record) {}

  /// What an operation does, by the store's own functions.
  static Step step(Operation operation, Optional<Record> held, Version next) {
    if (!(operation instanceof Operation.Change change)) {
      return new Step(new Outcome.Found(held), held);
    }
    if (!change.condition().holdsFor(held, 0)) {
      return new Step(new Outcome.Refused(held.map(Record::version)), held);
    }
    return switch (((Operation.BuiltIn) change).apply(held, 0)) {
      case Operation.Update.Keep(var reply) -> new Step(new Outcome.Unchanged(reply), held);
      case Operation.Update.Impossible(var cause) -> new Step(new Outcome.Invalid(cause), held);
      case Operation.Update.To(var value, _, var reply) ->
          new Step(new Outcome.Done(next, 2, reply), value.map(each -> Record.of(next, each)));
    };
  }
}
