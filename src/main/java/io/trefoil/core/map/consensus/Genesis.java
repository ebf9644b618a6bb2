package io.trefoil.core.map.consensus;

import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.GenesisSettings;
import io.trefoil.core.map.protocol.MapBallot;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.map.protocol.MapMessage;
import io.trefoil.core.map.protocol.MapMessage.Advanced;
import io.trefoil.core.map.protocol.MapMessage.Answered;
import io.trefoil.core.map.protocol.MapMessage.ChangeStatus;
import io.trefoil.core.map.protocol.MapMessage.Decided;
import io.trefoil.core.map.protocol.MapMessage.Force;
import io.trefoil.core.map.protocol.MapMessage.GenesisAccept;
import io.trefoil.core.map.protocol.MapMessage.GenesisAccepted;
import io.trefoil.core.map.protocol.MapMessage.GenesisOutbid;
import io.trefoil.core.map.protocol.MapMessage.GenesisPrepare;
import io.trefoil.core.map.protocol.MapMessage.GenesisPromised;
import io.trefoil.core.map.protocol.MapMessage.MayStop;
import io.trefoil.core.map.protocol.MapMessage.OfCouncil;
import io.trefoil.core.map.protocol.MapMessage.Open;
import io.trefoil.core.map.protocol.MapMessage.Outdated;
import io.trefoil.core.map.protocol.MapMessage.Pull;
import io.trefoil.core.map.protocol.MapMessage.Replicate;
import io.trefoil.core.map.protocol.MapMessage.Report;
import io.trefoil.core.map.protocol.MapMessage.ReportAnswer;
import io.trefoil.core.map.protocol.MapMessage.Survey;
import io.trefoil.core.map.protocol.MapMessage.Surveyed;
import io.trefoil.core.map.protocol.MapWrite.GenesisVote;
import io.trefoil.core.model.Address;
import io.trefoil.core.model.Peer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// How a node without a map gets the first one (docs/internals/map.md). The seeds decide it once.
/// All other nodes ask them for it.
///
/// ## Why there is at most one first map
///
/// The seeds run one instance of Paxos (Lamport, "Paxos Made Simple", 2001) with the quorums of
/// Flexible Paxos (Howard, Malkhi, Spiegelman, 2016). **Every** seed must promise a ballot before a
/// map is proposed under it, and a **majority** must accept the map.
///
/// *If no disk is lost.* Let a majority S accept map M under ballot b, and let another map be
/// proposed under a ballot c > b. Its proposer has a promise of c from every seed, so also from a
/// seed s in S. After promising c, s refuses b. So s accepted b before, and its promise reported M,
/// or a map accepted under a ballot between b and c. The proposer takes the map with the highest
/// reported ballot. By induction over the ballots from b to c, this is M. One ballot never carries
/// two maps: a seed proposes only when its own promise of the ballot is on disk, and later always
/// uses a higher ballot.
///
/// *If disks are lost.* A seed with an empty disk answers as if nothing had happened, which Paxos
/// does not allow. It does no harm here while one seed of every majority keeps its disk: the proof
/// needs only one seed s, and the proposer has heard all seeds. So the loss of fewer than half of
/// the disks never leads to a second cluster. And while a seed that knows the first map is not
/// reachable, no cluster is founded at all: no answer never means "no map". This needs two rules.
/// Promises are counted by the seed's address: a seed that promises, loses its disk and promises
/// again under a new id is one seed. Acceptances are counted only from the ids that promised this
/// ballot.
///
/// *If the lists of seeds differ.* A seed promises only for its own list. So all seeds of a decided
/// map have one list, and two first maps have no seed in common.
///
/// *If all disks of the seeds are lost*, other nodes may still have the map. So a seed listens for
/// a while before it proposes. The members of a cluster keep asking the addresses of lost seeds. A
/// seed that hears of a map asks for it, and neither proposes nor promises any more. One such seed
/// is enough, because every seed must promise.
///
/// ## Why it terminates
///
/// The seed with the lowest address starts first. The others wait. A seed that hears of a ballot at
/// least as high as any it knows waits for a random time. The first seed repeats its messages every
/// period, so the others stay quiet while it is alive, however long another seed is missing.
/// Waiting writes nothing to disk.
public final class Genesis {

  /// Time between two attempts to reach the seeds. Longer means less traffic before the cluster
  /// exists, and a later first map.
  public static final Duration PERIOD = Duration.ofMillis(300);

  /// How long a seed waits for another one to propose, or to hear of an existing cluster, at least:
  /// long enough for some lost messages.
  private static final Duration DEFERENCE = PERIOD.multipliedBy(4);

  private final MapMember self;
  private final Peer me;
  private final GenesisSeeds seeds;
  private final GenesisAcceptor genesisAcceptor;
  private final GenesisProposer genesisProposer;
  private final DurabilityBarrier barrier;
  private final RandomGenerator random;
  private final Pull question;
  private final RoundLimit rounds;

  /// The time from which this seed may propose, on the monotonic clock.
  private long slotNanos;

  /// A node that has a map, as its packets say.
  private Optional<Peer> keeper = Optional.empty();

  /// @param vote the vote found on disk
  /// @param question asks a node for its map
  public Genesis(
      MapMember self,
      GenesisSettings genesisSettings,
      GenesisVote vote,
      Pull question,
      DurabilityBarrier barrier,
      RandomGenerator random) {
    this.self = self;
    this.me = new Peer(self.id(), self.address());
    this.seeds = new GenesisSeeds(self, genesisSettings.seeds());
    this.genesisAcceptor = new GenesisAcceptor(self, genesisSettings, vote);
    this.genesisProposer = new GenesisProposer(self, genesisSettings, vote.promised(), random);
    this.question = question;
    this.rounds = new RoundLimit(vote.promised());
    this.barrier = barrier;
    this.random = random;
  }

  public GenesisSeeds seeds() {
    return seeds;
  }

  /// The first map, if a majority accepted this node's proposal.
  public Optional<ClusterMap> decided() {
    return genesisProposer.decided();
  }

  /// The seeds' names were resolved. If there is a new address, the node asks at once.
  public void resolved(List<Address> resolved, MapTurn turn) {
    var before = seeds.addresses();
    boolean wasSeed = seeds.includeSelf();
    seeds.resolved(resolved);
    if (seeds.includeSelf() && !wasSeed) {
      slotNanos = turn.nanos() + DEFERENCE.multipliedBy(seeds.rank() + 1L).toNanos();
    }
    if (!seeds.addresses().equals(before)) {
      genesisProposer.abandon();
      ask(turn);
    }
  }

  /// A packet from a node with a map arrived. The cluster exists, so none is founded.
  public void heardOfMap(Peer peer, MapTurn turn) {
    if (!keeper.equals(Optional.of(peer))) {
      keeper = Optional.of(peer);
      turn.send(peer, question);
    }
  }

  /// A message that says why no cluster can be founded even if all seeds answer. Empty if one can.
  public Optional<String> failureReason() {
    return keeper
        .map(
            peer ->
                ("the node at %s has a map of this cluster and is asked for it. If it is gone for"
                        + " good, restart this node")
                    .formatted(peer.address()))
        .or(seeds::failureReason);
  }

  /// A period has passed without a map.
  public void periodPassed(MapTurn turn) {
    seeds.periodPassed();
    ask(turn);
  }

  /// Handles a message from another seed or from this node itself.
  public void heard(Peer from, MapMessage message, MapTurn turn) {
    switch (message) {
      case GenesisPrepare genesisPrepare -> inquired(from, genesisPrepare, turn);
      case GenesisAccept genesisAccept -> proposed(from, genesisAccept, turn);
      case GenesisPromised promise -> {
        seeds.heard(promise.self(), promise.seeds());
        if (promise.ballot().equals(MapBallot.ZERO)) {
          keeper = keeper.filter(peer -> !peer.address().equals(from.address()));
        }
        genesisProposer
            .promised(promise, seeds.addresses())
            .ifPresent(proposal -> toAll(proposal, turn));
      }
      case GenesisAccepted genesisAccepted -> genesisProposer.accepted(genesisAccepted);
      case GenesisOutbid(_, var promised) when rounds.allows(promised) -> follow(promised, turn);
      case Pull _ -> send(from, genesisAcceptor.nothingKnown(seeds.addresses()), turn);
      case GenesisOutbid _,
          Decided _,
          Advanced _,
          Outdated _,
          OfCouncil _,
          Report _,
          ReportAnswer _,
          ChangeStatus _,
          Replicate _,
          Open _,
          Force _,
          MayStop _,
          Survey _,
          Surveyed _,
          Answered _ -> {
        // Ignored: a ballot that is too high, a map (it is handled before it gets here), and
        // messages that only members of a cluster can answer.
      }
    }
  }

  /// Asks the seeds for a promise if this node may propose. Else it only asks whether there is a
  /// map.
  private void ask(MapTurn turn) {
    keeper.ifPresent(peer -> turn.send(peer, question));
    if (keeper.isEmpty() && seeds.includeSelf() && turn.nanos() >= slotNanos) {
      toAll(genesisProposer.ask(seeds.addresses()), turn);
    } else {
      seeds.others().forEach(seed -> turn.send(Peer.at(seed), question));
    }
  }

  private void inquired(Peer from, GenesisPrepare genesisPrepare, MapTurn turn) {
    seeds.heard(genesisPrepare.candidate(), genesisPrepare.seeds());
    if (keeper.isPresent() || !genesisPrepare.seeds().equals(seeds.addresses())) {
      send(from, genesisAcceptor.nothingKnown(seeds.addresses()), turn);
    } else if (seeds.includeSelf() && rounds.allows(genesisPrepare.ballot())) {
      defer(from, genesisPrepare.ballot(), turn);
      vote(from, Optional.of(genesisAcceptor.answer(genesisPrepare)), turn);
    }
  }

  private void proposed(Peer from, GenesisAccept genesisAccept, MapTurn turn) {
    if (keeper.isEmpty() && rounds.allows(genesisAccept.ballot())) {
      defer(from, genesisAccept.ballot(), turn);
      vote(from, genesisAcceptor.answer(genesisAccept), turn);
    }
  }

  /// Sends an answer as soon as the vote in it is on disk.
  private void vote(Peer to, Optional<MapMessage> answer, MapTurn turn) {
    genesisAcceptor.changed().ifPresent(vote -> barrier.write(vote, turn));
    answer.ifPresent(a -> barrier.answer(turn, later -> send(to, a, later)));
  }

  private void defer(Peer to, MapBallot ballot, MapTurn turn) {
    if (!to.equals(me)) {
      follow(ballot, turn);
    }
  }

  /// Lets the seed with this ballot propose, if it is the highest known.
  private void follow(MapBallot ballot, MapTurn turn) {
    if (genesisProposer.heardOf(ballot)) {
      long deference = DEFERENCE.toNanos();
      slotNanos = turn.nanos() + deference + random.nextLong(deference);
    }
  }

  private void toAll(MapMessage message, MapTurn turn) {
    seeds.addresses().forEach(seed -> send(Peer.at(seed), message, turn));
  }

  private void send(Peer to, MapMessage message, MapTurn turn) {
    if (to.address().equals(self.address())) {
      heard(me, message, turn);
    } else {
      turn.send(to, message);
    }
  }
}
