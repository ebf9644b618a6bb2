package io.trefoil.client.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.trefoil.client.OutcomeKind;
import io.trefoil.client.RequestProblem;
import java.io.IOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;

/**
 * Decides from an error response, or from the lack of a response, whether an operation was done.
 * Whenever a write may have reached a node, its outcome is unknown unless a node says otherwise. A
 * false "not done" would invite a retry that could overwrite a newer value.
 */
final class ProblemReader {
  private static final String PREFIX = "urn:trefoil:problem:";
  private static final String CONNECT_TIMEOUT = "the connection timed out";
  private static final Duration USUAL_RETRY_AFTER = Duration.ofSeconds(1);

  private ProblemReader() {}

  /** What a complete response means. */
  static Answer answer(URI endpoint, HttpCall call, HttpReply response) {
    int status = response.status();
    if (response.isSuccess()) {
      var done = new Answer.Done(endpoint, response);
      return call.flawOf(done)
          .<Answer>map(
              flaw ->
                  new Answer.Failed(
                      notUnderstood(endpoint, call, status, "sent an answer " + flaw)))
          .orElse(done);
    }
    JsonNode json = Json.parse(response.body());
    return new Answer.Failed(
        json.path("type").asText().startsWith(PREFIX)
            ? of(endpoint, call.isRead(), json, retryAfter(response))
            : Problems.withRetryAfter(foreign(endpoint, call, status), retryAfter(response)));
  }

  /**
   * Reads a problem document inside a successful answer: the outcome of one operation of a batch,
   * or the end of a stream. Such a document has no headers, so it gets the {@code Retry-After} that
   * a node sends with the same problem for a whole request.
   */
  static RequestProblem ofPart(URI endpoint, boolean isRead, JsonNode json) {
    RequestProblem problem = of(endpoint, isRead, json, Duration.ZERO);
    boolean asksForPause =
        problem.status() == 429 || problem.status() == 503 && problem.isWorthRepeating();
    return asksForPause ? Problems.withRetryAfter(problem, USUAL_RETRY_AFTER) : problem;
  }

  /** Reads a problem document (RFC 9457). */
  private static RequestProblem of(
      URI endpoint, boolean isRead, JsonNode json, Duration retryAfter) {
    String name = json.path("type").asText().replace(PREFIX, "");
    OutcomeKind outcome = outcome(isRead, OutcomeKind.of(json.path("outcome").asText()));
    String detail = json.path("detail").asText(json.path("title").asText(name));
    return new RequestProblem(
        name, json.path("status").asInt(), outcome, detail, retryAfter, endpoint, json);
  }

  /** The problem of a request that got no answer. */
  static RequestProblem of(URI endpoint, HttpCall call, IOException thrown) {
    Throwable first = rootCause(thrown);
    if (first instanceof BindException
        || String.valueOf(first.getMessage()).contains("Too many open files")) {
      return unreachable(
          endpoint, "this process cannot open a connection (" + first.getMessage() + ")");
    }
    if (first instanceof Error) {
      return ofClient(endpoint, call, first);
    }
    if (thrown instanceof Connection.NotConnectedException
        || thrown instanceof SSLHandshakeException) {
      return unreachable(endpoint, whyNotConnected(thrown, first));
    }
    return noAnswer(endpoint, call, "closed the connection before it answered");
  }

  /**
   * The problem of a request that failed in this process, for example because a class is missing.
   * The request may have been sent.
   */
  static RequestProblem ofClient(URI endpoint, HttpCall call, Throwable thrown) {
    Throwable first = rootCause(thrown);

    String detail =
        "the client has failed, not the node: "
            + thrown
            + (first == thrown ? "" : ", caused by " + first);
    return Problems.noticed(
        "client-error", outcome(call.isRead(), OutcomeKind.UNKNOWN), detail, endpoint);
  }

  /** A node that is not in the client's cluster counts as one that cannot be reached. */
  static RequestProblem ofStranger(URI endpoint, HttpReply refusal, String own) {
    String other = refusal.header(ClusterBinding.HEADER);
    return other.isEmpty() || other.equals(own)
        ? unreachable(endpoint, "it has not joined cluster " + own + ", or is in another one")
        : Problems.notDone(
            ClusterBinding.WRONG_CLUSTER,
            endpoint + " is in cluster " + other + ", but this client belongs to cluster " + own,
            endpoint);
  }

  /**
   * A learned address may have passed to another program, or may want a token that the configured
   * ones do not. None of that must end the request.
   */
  static Answer ofLearned(HttpCall call, Answer answer) {
    if (!(answer instanceof Answer.Failed failed)) {
      return answer;
    }
    RequestProblem problem = failed.problem();
    if (problem.document().isMissingNode()) {
      return new Answer.Failed(
          noAnswer(problem.endpoint(), call, "did not answer like a Trefoil node"));
    }
    return problem.status() == 401
        ? new Answer.Failed(unreachable(problem.endpoint(), problem.detail()))
        : answer;
  }

  private static String whyNotConnected(IOException thrown, Throwable first) {
    if (first instanceof SocketTimeoutException) {
      return CONNECT_TIMEOUT;
    }
    if (first instanceof UnknownHostException) {
      return "its host name cannot be resolved";
    }
    if (thrown instanceof SSLException || thrown.getCause() instanceof SSLException) {
      return "no TLS connection (" + first.getMessage() + ")";
    }
    return first instanceof ConnectException
        ? "the connection was refused"
        : String.valueOf(first.getMessage());
  }

  private static Throwable rootCause(Throwable thrown) {
    return thrown.getCause() == null ? thrown : rootCause(thrown.getCause());
  }

  static boolean isConnectTimeout(RequestProblem problem) {
    return problem.status() == 0 && problem.detail().endsWith(CONNECT_TIMEOUT);
  }

  private static RequestProblem unreachable(URI endpoint, String reason) {
    return Problems.notDone("unreachable", endpoint + " cannot be reached: " + reason, endpoint);
  }

  static RequestProblem late(URI endpoint, HttpCall call) {
    return noAnswer(endpoint, call, "did not answer in time");
  }

  static RequestProblem noAnswer(URI endpoint, HttpCall call, String reason) {
    String detail = endpoint + " " + reason;
    return Problems.noticed(
        "no-answer", outcome(call.isRead(), OutcomeKind.UNKNOWN), detail, endpoint);
  }

  static RequestProblem foreign(URI endpoint, HttpCall call, int status) {
    return notUnderstood(
        endpoint, call, status, "answered with status " + status + ", but not like a Trefoil node");
  }

  private static RequestProblem notUnderstood(
      URI endpoint, HttpCall call, int status, String what) {
    boolean isRefusal = status >= 300 && status < 500;
    OutcomeKind outcome =
        isRefusal ? OutcomeKind.NONE : outcome(call.isRead(), OutcomeKind.UNKNOWN);
    return new RequestProblem(
        "not-understood",
        status,
        outcome,
        endpoint + " " + what,
        Duration.ZERO,
        endpoint,
        MissingNode.getInstance());
  }

  /** A read changes nothing, so its outcome is never unknown. */
  private static OutcomeKind outcome(boolean isRead, OutcomeKind reported) {
    return isRead && reported == OutcomeKind.UNKNOWN ? OutcomeKind.NONE : reported;
  }

  private static Duration retryAfter(HttpReply response) {
    String seconds = response.header("Retry-After");
    return seconds.matches("[0-9]{1,4}")
        ? Duration.ofSeconds(Long.parseLong(seconds))
        : Duration.ZERO;
  }
}
