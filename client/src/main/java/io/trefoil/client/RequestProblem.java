package io.trefoil.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Why a request failed, as a node reported it or as the client noticed.
 *
 * @param name the last part of the type {@code urn:trefoil:problem:NAME} (see "Errors" in
 *     docs/reference/http.md). The client itself uses {@code unreachable}, {@code no-answer},
 *     {@code not-understood}, {@code not-ready}, {@code timeout}, {@code contended}, {@code
 *     lock-lost}, {@code wrong-cluster}, {@code interrupted}, {@code closed} and {@code
 *     client-error}
 * @param status the HTTP status; 0 if there was no answer
 * @param outcome whether the operation was done
 * @param detail a message for people
 * @param retryAfter how long to wait before the request is repeated; zero if the node did not say
 * @param endpoint the node that was asked
 * @param document the problem document (RFC 9457) as received; Jackson's {@code MissingNode} if
 *     there was none
 */
public record RequestProblem(
    String name,
    int status,
    OutcomeKind outcome,
    String detail,
    Duration retryAfter,
    URI endpoint,
    JsonNode document) {

  /**
   * Whether the same request may succeed later or at another node: nothing was done, the request
   * itself is valid, and its caller has not stopped it.
   */
  public boolean isWorthRepeating() {
    return outcome == OutcomeKind.NONE && isPassing();
  }

  /**
   * Whether the cause may be temporary: the status is 408, 429 or 5xx, or there was no answer for a
   * reason other than an interrupt, a closed client or an error in the client. This does not say
   * that a retry is safe; see {@link #isWorthRepeating}.
   */
  public boolean isPassing() {
    return status == 0
        ? outcome != OutcomeKind.REFUSED && !isOfClient()
        : status == 408 || status == 429 || status >= 500;
  }

  /**
   * The detail, the cause of a transaction's first failure, the replicas that did not answer, and
   * the version of the key.
   */
  public String message() {
    List<String> missing = new ArrayList<>();
    document.path("missing").forEach(node -> missing.add(node.asText()));
    return detail
        + (document.has("failed") ? " " + document.at("/failed/0/detail").asText() : "")
        + (missing.isEmpty() ? "" : " Missing: " + String.join(" ", missing) + ".")
        + (document.has("version")
            ? " The key's ETag is " + document.get("version").asText() + "."
            : "");
  }

  /**
   * Whether the cause is in this process: an interrupt, a closed client, or an error in the client.
   */
  public boolean isOfClient() {
    return List.of("interrupted", "closed", "client-error").contains(name);
  }
}
