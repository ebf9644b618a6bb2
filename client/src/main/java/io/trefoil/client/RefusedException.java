package io.trefoil.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.trefoil.client.http.Problems;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The key's current state does not allow the operation: a condition did not hold, or the key has no
 * suitable value. Nothing was changed, and a retry gets the same answer until the key changes.
 * Reusing an Idempotency-Key for a different write is refused, too.
 */
public final class RefusedException extends TrefoilException {
  private static final long serialVersionUID = 1;

  static final String LOCK_LOST = "lock-lost";

  RefusedException(RequestProblem problem) {
    super(problem);
  }

  /** The operations because of which a transaction was refused; empty for any other refusal. */
  public List<FailedOperation> failedOperations() {
    List<FailedOperation> failed = new ArrayList<>();
    for (JsonNode each : problem().document().path("failed")) {
      RequestProblem cause = Problems.ofRefusedOperation(problem().endpoint(), each);
      failed.add(new FailedOperation(each.path("index").asInt(), each.path("key").asText(), cause));
    }
    return List.copyOf(failed);
  }

  /**
   * Whether the write was {@linkplain WriteOptions#fencedBy fenced} by a lock that is no longer
   * held.
   */
  public boolean isLockLost() {
    return problem().name().equals(LOCK_LOST);
  }

  /** The version that the key had; empty if it had no value, or the node did not say. */
  public Optional<String> currentVersion() {
    return Optional.ofNullable(problem().document().path("version").textValue());
  }
}
