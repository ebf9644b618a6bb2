package io.trefoil.core.register;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.machine.Rule;
import io.trefoil.core.operation.Outcome;
import io.trefoil.simulation.Seeds;
import io.trefoil.simulation.history.ClientCall;
import io.trefoil.simulation.history.History;
import io.trefoil.simulation.history.Linearizability;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Random histories of the register protocol, each checked exactly; and the proof that the check
/// would notice, by switching off a rule. `-Dtrefoil.histories=100000` runs more.
@Tag("simulation")
class TurmoilTest {

  private static final int HISTORIES = Integer.getInteger("trefoil.histories", Seeds.scaled(5_000));

  @Test
  void everyHistoryIsLinearizable() {
    var done = new AtomicLong();
    var unknown = new AtomicLong();
    var epochs = new AtomicLong();
    LongStream.range(Seeds.any(), Seeds.any() + HISTORIES)
        .parallel()
        .forEach(
            seed -> {
              Turmoil turmoil = new Turmoil(seed, Rule.ALL, seed % 2 == 1);
              History history = turmoil.run();
              epochs.addAndGet(turmoil.epoch());
              Optional<String> violation = Linearizability.violation(history);
              assertEquals(Optional.empty(), violation, () -> "seed " + seed);
              for (ClientCall call : history.calls()) {
                boolean isUnknown =
                    call.outcome().filter(Outcome.Unknown.class::isInstance).isPresent();
                (isUnknown ? unknown : done).addAndGet(call.outcome().isPresent() ? 1 : 0);
              }
            });
    System.out.printf(
        "%d histories, %s operations with a definite end, %s unknown, %s epochs%n",
        HISTORIES, done, unknown, epochs);
    assertTrue(done.get() > 3L * HISTORIES, "a good third of the nine operations end definitely");
  }

  /// Without one of these rules many histories break, whatever the seeds are.
  @ParameterizedTest
  @EnumSource(
      names = {"KEEP_RECEIPTS", "ACCEPT_FIRST_WRITE_IF_NOT_AHEAD", "ACCEPT_OWN_FIRST_WRITE_LAST"})
  @Tag("slow")
  void theCheckNoticesAWriteThatIsLostOrDoneTwice(Rule rule) {
    Set<Rule> others = EnumSet.complementOf(EnumSet.of(rule));
    assertTrue(
        LongStream.range(0, 20_000)
            .mapToObj(seed -> new Turmoil(seed, others, false).run())
            .anyMatch(history -> Linearizability.violation(history).isPresent()));
  }

  @Test
  void aRepeatedOperationHasOneOutcome() {
    LongStream.range(Seeds.any(), Seeds.any() + HISTORIES / 10)
        .parallel()
        .forEach(
            seed -> {
              History history = Turmoil.repeating(seed, Rule.ALL, seed % 2 == 1).run();
              Optional<String> violation = Linearizability.violation(history);
              assertEquals(Optional.empty(), violation, () -> "seed " + seed);
            });
  }

  /// The same holds for these rules.
  @ParameterizedTest
  @EnumSource(names = {"REMEMBER_REFUSALS", "ASK_IDEMPOTENCY_TABLE", "REFUSE_SUPERSEDED"})
  void theCheckNoticesAnOperationWithTwoOutcomes(Rule rule) {
    Set<Rule> others = EnumSet.complementOf(EnumSet.of(rule));
    assertTrue(
        LongStream.range(0, 20_000)
            .mapToObj(seed -> Turmoil.repeating(seed, others, false).run())
            .anyMatch(history -> Linearizability.violation(history).isPresent()));
  }

  @Test
  void everyHistoryWithTransactionsIsStrictlySerializable() {
    int histories = HISTORIES / 10;
    long committed =
        LongStream.range(Seeds.any(), Seeds.any() + histories)
            .parallel()
            .map(
                seed -> {
                  History history = Turmoil.transacting(seed, Rule.ALL, seed % 2 == 1).run();
                  assertEquals(
                      Optional.empty(), Linearizability.violation(history), () -> "seed " + seed);
                  return history.calls().stream()
                      .filter(
                          call ->
                              call.outcome().orElse(null) instanceof Outcome.Transacted done
                                  && done.isCommitted())
                      .count();
                })
            .sum();
    System.out.printf("%d histories, %d committed transactions%n", histories, committed);
    assertTrue(committed > 2L * histories, "enough transactions commit");
  }

  @Test
  void everyHistoryWithWithdrawnCommitsIsStrictlySerializable() {
    LongStream.range(Seeds.any(), Seeds.any() + HISTORIES / 10)
        .parallel()
        .forEach(
            seed -> {
              History history = Turmoil.withdrawing(seed, Rule.ALL, seed % 2 == 1).run();
              assertEquals(
                  Optional.empty(), Linearizability.violation(history), () -> "seed " + seed);
            });
  }

  @ParameterizedTest
  @EnumSource(names = {"WAIT_FOR_LOCKS", "MATCH_LOCKS", "KEEP_DECISIONS", "READ_TWICE"})
  @Tag("slow")
  void theCheckNoticesHalfATransaction(Rule rule) {
    Set<Rule> others = EnumSet.complementOf(EnumSet.of(rule));
    assertTrue(
        LongStream.range(0, 3_000)
            .mapToObj(seed -> Turmoil.transacting(seed, others, false).run())
            .anyMatch(history -> Linearizability.violation(history).isPresent()));
  }
}
