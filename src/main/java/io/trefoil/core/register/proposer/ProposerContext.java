package io.trefoil.core.register.proposer;

import io.trefoil.core.clock.HybridClock;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.ChangeResult;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.StoredOutcome;
import io.trefoil.core.operation.Interpreter;
import io.trefoil.core.operation.Request;
import io.trefoil.core.register.protocol.ClusterDirectory;
import io.trefoil.core.register.quorum.RoundTrips;
import io.trefoil.core.register.quorum.SettleBatcher;
import io.trefoil.core.register.replica.Replica;
import io.trefoil.core.register.replica.Retention;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/// The parts of a node that its proposer works with.
///
/// @param trips the node's open questions to voters
/// @param settler tells voters which ballots all of them hold
/// @param replica this node's own replica
/// @param retention decides when the outcome of an Idempotency-Key may be forgotten
/// @param random for the length of a backoff
/// @param interpreter runs programs, such as Redis commands
/// @param rules the rules that are switched on; all of them, except in tests
public record ProposerContext(
    NodeId self,
    ClusterDirectory directory,
    HybridClock clock,
    RoundTrips trips,
    SettleBatcher settler,
    Replica replica,
    Retention retention,
    RandomGenerator random,
    Interpreter interpreter,
    Set<Rule> rules) {
  /// The result for a request whose Idempotency-Key has an outcome: the stored result for a retry,
  /// and an error for a different or a superseded request. Empty for the next request of a session,
  /// which has to be applied.
  public Optional<ChangeResult> replay(Request request, StoredOutcome stored) {
    if (request.sequence() == stored.sequence()) {
      return Optional.of(
          stored.fingerprint() == Fingerprint.of(request)
              ? stored.result()
              : new ChangeResult.Invalid(ChangeResult.Cause.IDEMPOTENCY_KEY_REUSED));
    }
    return request.sequence() < stored.sequence() && rules.contains(Rule.REFUSE_SUPERSEDED)
        ? Optional.of(new ChangeResult.Invalid(ChangeResult.Cause.SUPERSEDED))
        : Optional.empty();
  }
}
