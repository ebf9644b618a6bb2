package io.trefoil.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quarkus.oidc.OIDCException;
import io.quarkus.security.AuthenticationFailedException;
import io.trefoil.service.problem.ProblemKind;
import org.junit.jupiter.api.Test;

/// What each role may do is in TokensTest.
class AccessPolicyTest {

  @Test
  void aProviderThatDoesNotAnswerIsNotTheFaultOfTheToken() {
    assertEquals(
        ProblemKind.UNAUTHENTICATED,
        AccessPolicy.problemOf(new AuthenticationFailedException()).kind());
    assertEquals(ProblemKind.NOT_READY, AccessPolicy.problemOf(new OIDCException("away")).kind());
  }
}
