package io.trefoil.service.problem;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quarkus.oidc.OIDCException;
import io.quarkus.security.AuthenticationFailedException;
import java.net.ConnectException;
import org.junit.jupiter.api.Test;

/// What can be wrong with a token itself is in IdentityProviderTest.
class TokenProblemsTest {

  @Test
  void aProviderThatDoesNotAnswerIsNotTheFaultOfTheToken() {
    assertEquals(ProblemKind.UNAUTHENTICATED, kindOf(new AuthenticationFailedException()));
    assertEquals(ProblemKind.NOT_READY, kindOf(new OIDCException("away")));
    assertEquals(
        ProblemKind.NOT_READY, kindOf(new AuthenticationFailedException(new ConnectException())));
  }

  private static ProblemKind kindOf(Throwable failure) {
    return TokenProblems.of(failure, "a.b.c").kind();
  }
}
