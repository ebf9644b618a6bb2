package io.trefoil.service.problem;

import io.quarkus.oidc.OIDCException;
import io.quarkus.security.AuthenticationException;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jose4j.jwt.consumer.ErrorCodeValidator;
import org.jose4j.jwt.consumer.ErrorCodes;
import org.jose4j.jwt.consumer.InvalidJwtException;
import org.jose4j.lang.InvalidAlgorithmException;
import org.jose4j.lang.InvalidKeyException;
import org.jose4j.lang.UnresolvableKeyException;

/// Says why a token is refused. No message has the token or its claims, because it is also logged.
public final class TokenProblems {

  private TokenProblems() {}

  /// Why an identity provider did not identify a client.
  public static Problem of(Throwable failure, String token) {
    // Quarkus's parsers fail on a malformed token with exceptions of any kind.
    if (!(failure instanceof AuthenticationException)
            && cause(failure, OIDCException.class).isPresent()
        || cause(failure, SocketException.class).isPresent()
        || cause(failure, UnknownHostException.class).isPresent()
        || cause(failure, TimeoutException.class).isPresent()) {
      return Problem.of(ProblemKind.NOT_READY, "The identity provider does not answer this node.");
    }
    boolean isJwt = token.split("\\.", -1).length == 3;
    String reason = isJwt ? reason(failure) : "this node does not know it, and it is not a JWT";
    return Problem.of(ProblemKind.UNAUTHENTICATED, "The token is not valid: " + reason + ".");
  }

  /// Whether a token was refused because this node does not have the key that it names.
  public static boolean isOfUnknownKey(Throwable failure) {
    return cause(failure, UnresolvableKeyException.class).isPresent();
  }

  private static String reason(Throwable failure) {
    if (cause(failure, InvalidAlgorithmException.class).isPresent()
        || cause(failure, InvalidKeyException.class).isPresent()) {
      return "its algorithm (alg) is not that of the provider's key";
    }
    if (isOfUnknownKey(failure)) {
      return "its key (kid) is not among the provider's keys that this node has";
    }
    return cause(failure, InvalidJwtException.class)
        .map(
            invalid ->
                invalid.getErrorDetails().stream()
                    .map(error -> reason(error, invalid))
                    .distinct()
                    .collect(Collectors.joining("; ")))
        .or(() -> cause(failure, OIDCException.class).map(Throwable::getMessage))
        .orElse(
            failure instanceof AuthenticationException
                ? "the identity provider does not confirm it"
                : "it is a malformed JWT");
  }

  private static String reason(ErrorCodeValidator.Error error, InvalidJwtException invalid) {
    return switch (error.getErrorCode()) {
      case ErrorCodes.EXPIRED -> "it has expired (exp)";
      case ErrorCodes.EXPIRATION_MISSING -> "it has no expiry (exp)";
      case ErrorCodes.NOT_YET_VALID -> "by this node's clock, its time (nbf) has not begun";
      case ErrorCodes.AUDIENCE_MISSING -> "it has no audience (aud)";
      case ErrorCodes.AUDIENCE_INVALID -> "its audience (aud) is not quarkus.oidc.token.audience";
      case ErrorCodes.ISSUER_MISSING -> "it has no issuer (iss)";
      case ErrorCodes.ISSUER_INVALID -> "its issuer (iss) is not this node's identity provider";
      case ErrorCodes.SUBJECT_MISSING -> "it has no subject (sub)";
      case ErrorCodes.ISSUED_AT_MISSING -> "it has no time of issue (iat)";
      case ErrorCodes.ISSUED_AT_INVALID_PAST -> "it is older (iat) than quarkus.oidc.token.age";
      case ErrorCodes.SIGNATURE_MISSING -> "it has no signature";
      case ErrorCodes.SIGNATURE_INVALID -> "its signature does not fit the provider's key";
      case ErrorCodes.MALFORMED_CLAIM -> "one of its claims has the wrong type";
      default ->
          invalid.getCause() == null && error.getErrorMessage().startsWith("claim ")
              ? "its claims differ from quarkus.oidc.token.required-claims"
              : "it is a malformed JWT";
    };
  }

  private static <T> Optional<T> cause(Throwable failure, Class<T> type) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .filter(type::isInstance)
        .map(type::cast)
        .findFirst();
  }
}
