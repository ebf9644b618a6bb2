package io.trefoil.service;

import io.trefoil.core.model.Value;
import java.time.Duration;

/// A batch or a large value whose body has not been read yet.
///
/// @param bytes the size of the body, or an estimate if the client has not announced it
/// @param timeoutMillis the timeout of its operations, which begins when the body has arrived
/// @param discard reads the body and throws it away. It runs on the event loop of the request
public record BulkyRequest(int bytes, long timeoutMillis, Runnable discard) {

  /// How long the request may wait for its turn: half of its timeout, and 4 s for each MB. Even a
  /// refused body must be read, so a client that retries at once must not get many refusals.
  Duration maxWait() {
    return Duration.ofMillis(timeoutMillis / 2 + 4 * Value.transferMillis(bytes));
  }
}
