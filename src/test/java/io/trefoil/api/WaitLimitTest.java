package io.trefoil.api;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.trefoil.WaitLimit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/// Tests that start Quarkus have their own copy of Awaitility.
@QuarkusTest
@TestProfile(FakeNode.class)
class WaitLimitTest {

  @Test
  void aWaitThatNamesNoLimitHasTheLongest() {
    var limitMillis = new AtomicLong();
    await()
        .conditionEvaluationListener(
            check -> limitMillis.set(check.getElapsedTimeInMS() + check.getRemainingTimeInMS()))
        .until(() -> true);
    assertEquals(WaitLimit.MAX_WAIT.toMillis(), limitMillis.get());
  }
}
