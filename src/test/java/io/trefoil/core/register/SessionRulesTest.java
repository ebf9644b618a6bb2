package io.trefoil.core.register;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trefoil.core.RuleTest;
import io.trefoil.core.machine.Rule;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;

/// What clients would see if superseded writes of a session were applied.
class SessionRulesTest extends TransactionScript {
  @BeforeEach
  void start(Set<Rule> rules) {
    network = new RegisterNetwork(NODES, rules);
  }

  @RuleTest(Rule.REFUSE_SUPERSEDED)
  void aLateCopyIsNotAppliedAgain() {
    write(inSession(add(1), 1), 0, 1, 2);
    write(inSession(add(1), 2), 0, 1);

    assertEquals(SUPERSEDED, ask(inSession(add(1), 1), 2, 1));
    assertEquals("2", read(0, 1, 2));
  }

  @RuleTest(Rule.REFUSE_SUPERSEDED)
  void aLateCopyDoesNotBringADeletedKeyBack() {
    write(inSession(put("a"), 1), 0, 1, 2);
    write(inSession(DELETE, 2), 0, 1, 2);
    network.run(COLLECTION_MILLIS);

    assertEquals(SUPERSEDED, ask(inSession(put("a"), 1), 0, 1, 2));
    assertEquals(ABSENT, read(0, 1, 2));
  }

  @RuleTest(Rule.REFUSE_SUPERSEDED)
  void aLateCopyOfATransactionIsNotAppliedAgain() {
    committed(ask(inSession(transfer(5), 1), ALL));
    committed(ask(inSession(transfer(1), 2), ALL));

    assertEquals(SUPERSEDED, ask(inSession(transfer(5), 1), OTHERS));
    assertEquals(List.of("-6", "6"), balances(ALL));
  }
}
