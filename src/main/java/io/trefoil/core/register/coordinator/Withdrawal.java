package io.trefoil.core.register.coordinator;

import io.trefoil.core.operation.Operation;

/// Gives up a change that has no answer in time, and finds out whether it was applied.
///
/// From the given time on, the change's batch is sent under the same number, but with a substitute
/// in its place. The receipt lets only one of the two versions of the batch take effect, and tells
/// every proposer the result of that one (see [Batcher]). So the answer is either the change's own
/// result, or a refusal, after which no late copy of the change is applied.
///
/// @param nanos when to give up, on the monotonic clock
/// @param substitute a change of the same key and lane that is always refused
public record Withdrawal(long nanos, Operation.Change substitute) {}
