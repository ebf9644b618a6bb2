package io.trefoil.service.problem;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trefoil.core.operation.Outcome.Reason;
import org.junit.jupiter.api.Test;

class OutcomeProblemsTest {

  @Test
  void aListingThatMeetsContentionBlamesNoQuorum() {
    assertEquals(
        ProblemKind.CONTENDED, OutcomeProblems.readFailed(new Reason.Contended()).problem().kind());
  }
}
