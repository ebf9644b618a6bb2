package io.trefoil.core.register.proposer;

import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Register;
import io.trefoil.core.ring.ReplicaSet;
import java.util.LinkedHashSet;
import java.util.SequencedSet;

/// This node's leadership of one key: the rounds that follow from one prepare, as in Multi-Paxos.
///
/// Whether a term is running can be read from the node's own replica, so a term outlives its
/// [KeyQueue], and needs no lease. This class only adds what the voters' refusals have told us.
final class Term {

  /// The keys whose term is known to be over, although the own replica does not show it. They are
  /// kept for the whole node, because a late refusal may arrive after the key's queue is gone.
  ///
  /// This is only a hint. If a key is forgotten here, its next round tries another step. That is
  /// safe, because voters that have promised a rival's ballot refuse the step.
  static final class Ended {
    private static final int MAX_KEYS = 1_024;

    private final SequencedSet<Key> keys = new LinkedHashSet<>();

    private void add(Key key) {
      keys.addLast(key);
      if (keys.size() > MAX_KEYS) {
        keys.removeFirst();
      }
    }
  }

  private final ProposerContext context;
  private final Key key;
  private final Ended ended;
  private Ballot ballotToBeat = Ballot.ZERO;
  private Ballot lastProposed = Ballot.ZERO;

  Term(ProposerContext context, Key key, Ended ended) {
    this.context = context;
    this.key = key;
    this.ended = ended;
  }

  /// Whether the next round may skip the prepare, and build on this state of the own replica. The
  /// replica must have accepted a ballot of this node for the present voters, and must have
  /// promised nothing since.
  ///
  /// The ballot must also be from this run of the process. A crash can lose the last step that the
  /// own replica accepted, although the other voters chose it. Building on the step before it would
  /// undo an acknowledged change ([Rule#END_TERMS_AT_RESTART]).
  ///
  /// If too few voters are alive, we prepare as well. A failed prepare lets us tell the clients
  /// that nothing was done, while a failed accept would leave their outcome unknown.
  boolean continuesFrom(Register own, ReplicaSet voters) {
    Ballot last = own.accepted();
    return !isKnownToBeOver()
        && last.equals(own.promised())
        && last.epoch() == voters.epoch()
        && last.node().equals(context.self())
        && (context.clock().isOfThisRun(last)
            || !context.rules().contains(Rule.END_TERMS_AT_RESTART))
        && context.trips().live().areQuorum(voters);
  }

  /// Whether a refusal or a silence has [ended][#end] the term.
  boolean isKnownToBeOver() {
    return ended.keys.contains(key);
  }

  /// A round begins. It prepares if the term was over, so the hint is no longer needed.
  void roundBegins() {
    ended.keys.remove(key);
  }

  /// Makes the next round prepare.
  void end() {
    ended.add(key);
  }

  /// The ballot that the next prepare must exceed.
  Ballot ballotToBeat() {
    return ballotToBeat;
  }

  /// A round has failed, which ends the term.
  ///
  /// @param rival the ballot that the refusals named; [Ballot#ZERO] if they named none
  /// @param wasTooFarAhead whether a voter refused our ballot for its time. Then we forget earlier
  ///   rivals, because beating them is what may have taken the ballot so far ahead
  void outbidBy(Ballot rival, boolean wasTooFarAhead) {
    ballotToBeat = wasTooFarAhead ? rival : ballotToBeat.max(rival);
    end();
  }

  /// A round has succeeded, so earlier rivals no longer matter.
  void won() {
    ballotToBeat = Ballot.ZERO;
  }

  /// The ballot of the newest proposal; [Ballot#ZERO] if there was none.
  Ballot lastProposed() {
    return lastProposed;
  }

  void proposed(Ballot ballot) {
    lastProposed = ballot;
  }
}
