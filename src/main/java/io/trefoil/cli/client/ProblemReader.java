package io.trefoil.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.channels.UnresolvedAddressException;
import java.time.Duration;
import javax.net.ssl.SSLHandshakeException;

/// Finds out from an error, or from a missing answer, whether the operation was done. In doubt the
/// outcome is unknown, because repeating a write that was done could overwrite a newer value.
final class ProblemReader {

  private static final String PREFIX = "urn:trefoil:problem:";
  private static final String CONNECT_TIMEOUT = "the connection timed out";
  private static final ObjectMapper JSON = new ObjectMapper();

  private ProblemReader() {}

  /// Whether a node answered, and not another server at the same address.
  static boolean isFromNode(HttpResponse<?> response) {
    return response.headers().firstValue(Answer.COORDINATOR).isPresent();
  }

  /// Reads the problem from an answer (RFC 9457 problem JSON).
  static RequestProblem of(URI endpoint, HttpCall call, HttpResponse<byte[]> response) {
    return of(endpoint, call, response, response.body());
  }

  /// The same, if the body was read in another way.
  static RequestProblem of(URI endpoint, HttpCall call, HttpResponse<?> response, byte[] body) {
    JsonNode json = json(body);
    return json.path("type").asText("").startsWith(PREFIX)
        ? of(endpoint, call.isRead(), json, retryAfter(response))
        : notUnderstood(endpoint, call.isRead(), response.statusCode());
  }

  /// Reads a problem document.
  static RequestProblem of(URI endpoint, boolean isRead, JsonNode json, Duration retryAfter) {
    String name = json.path("type").asText("").replace(PREFIX, "");
    OutcomeKind reported = OutcomeKind.of(json.path("outcome").asText(""));
    return new RequestProblem(
        name,
        json.path("status").asInt(),
        outcome(isRead, reported),
        json.path("detail").asText(json.path("title").asText(name)),
        retryAfter,
        endpoint,
        json);
  }

  /// The problem of a request that got no answer.
  static RequestProblem of(URI endpoint, HttpCall call, IOException thrown) {
    return switch (thrown) {
      case HttpConnectTimeoutException _ -> unreachable(endpoint, CONNECT_TIMEOUT);
      case ConnectException e when e.getCause() instanceof UnresolvedAddressException ->
          unreachable(endpoint, "its host name cannot be resolved");
      case ConnectException _ -> unreachable(endpoint, "the connection was refused");
      case SSLHandshakeException e ->
          unreachable(
              endpoint, "no TLS connection (" + firstCause(e) + "); --ca or --cert can help");
      case UnknownHostException _ -> unreachable(endpoint, "its host name cannot be resolved");
      case HttpTimeoutException _ -> noAnswer(endpoint, call, "did not answer in time");
      default -> noAnswer(endpoint, call, "closed the connection before it answered");
    };
  }

  /// Whether no connection was made in time.
  static boolean isConnectTimeout(RequestProblem problem) {
    return problem.equals(unreachable(problem.endpoint(), CONNECT_TIMEOUT));
  }

  /// What was wrong at first. The messages of later exceptions begin with the names of classes.
  private static String firstCause(Throwable thrown) {
    return thrown.getCause() == null ? thrown.getMessage() : firstCause(thrown.getCause());
  }

  private static RequestProblem unreachable(URI endpoint, String reason) {
    String sentence = endpoint + " cannot be reached: " + reason;
    return withoutDocument("unreachable", 0, OutcomeKind.NONE, sentence, endpoint);
  }

  private static RequestProblem noAnswer(URI endpoint, HttpCall call, String reason) {
    OutcomeKind outcome = outcome(call.isRead(), OutcomeKind.UNKNOWN);
    return withoutDocument("no-answer", 0, outcome, endpoint + " " + reason, endpoint);
  }

  static RequestProblem notUnderstood(URI endpoint, boolean isRead, int status) {
    boolean isRefusal = status >= 300 && status < 500;
    OutcomeKind outcome = isRefusal ? OutcomeKind.NONE : outcome(isRead, OutcomeKind.UNKNOWN);
    String sentence =
        endpoint + " answered with status " + status + ", but not like a Trefoil node";
    return withoutDocument("not-understood", status, outcome, sentence, endpoint);
  }

  private static RequestProblem withoutDocument(
      String name, int status, OutcomeKind outcome, String sentence, URI endpoint) {
    return new RequestProblem(
        name, status, outcome, sentence, Duration.ZERO, endpoint, JSON.missingNode());
  }

  /// A read changes nothing, so its outcome is never unknown.
  private static OutcomeKind outcome(boolean isRead, OutcomeKind reported) {
    return isRead && reported == OutcomeKind.UNKNOWN ? OutcomeKind.NONE : reported;
  }

  private static JsonNode json(byte[] body) {
    try {
      return JSON.readTree(body);
    } catch (IOException _) {
      return JSON.missingNode();
    }
  }

  private static Duration retryAfter(HttpResponse<?> response) {
    String seconds = response.headers().firstValue("Retry-After").orElse("");
    return seconds.matches("[0-9]{1,4}")
        ? Duration.ofSeconds(Long.parseLong(seconds))
        : Duration.ZERO;
  }
}
