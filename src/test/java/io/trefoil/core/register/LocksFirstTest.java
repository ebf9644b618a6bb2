package io.trefoil.core.register;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;

/// The cases of transactions once more, without staged locks.
class LocksFirstTest {

  @Nested
  class Transactions extends TransactionsTest {
    @BeforeEach
    void stageNothing() {
      lockFirst();
    }
  }

  @Nested
  class Functions extends TransactionFunctionsTest {
    @BeforeEach
    void stageNothing() {
      lockFirst();
    }
  }

  @Nested
  class Isolation extends TransactionIsolationTest {
    @BeforeEach
    void stageNothing() {
      lockFirst();
    }
  }

  @Nested
  class Waiting extends WaitingTransactionsTest {
    @BeforeEach
    void stageNothing() {
      lockFirst();
    }
  }

  @Nested
  class Pipelines extends OptionalTransactionsTest {
    @BeforeEach
    void stageNothing() {
      lockFirst();
    }
  }
}
