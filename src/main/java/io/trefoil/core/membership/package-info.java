/// Membership and failure detection: SWIM with Lifeguard, as described in
/// docs/internals/membership.md. The state machine is [io.trefoil.core.membership.Swim].
///
/// ## Rejected alternatives
///
/// - **Random probe targets, as in SWIM.** A third of the members would go unprobed in each period,
///   so some crashes would be found seconds late.
/// - **A shorter period, or more gossip.** Both cost traffic at all times, while second opinions
///   cost only around a suspect.
/// - **A longer time to refute.** It would delay every detection by as much, which the final pings
///   do not.
/// - **More relays instead of repeated pings.** A path through a relay has more packets that can be
///   lost.
/// - **Refutations at the priority of other alive updates, as in SWIM.** After a network partition,
///   suspicions would fill every packet, and healthy members would be declared dead.
/// - **Letting a member refute a later run.** The run is on disk and part of ballots, so the
///   process would have to restart.
package io.trefoil.core.membership;
