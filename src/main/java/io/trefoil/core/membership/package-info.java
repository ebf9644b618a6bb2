/// Membership and failure detection: SWIM with Lifeguard, as described in
/// docs/internals/membership.md. The state machine is [io.trefoil.core.membership.Swim].
package io.trefoil.core.membership;
