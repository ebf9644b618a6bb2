package io.trefoil.core.map.consensus;

import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.GenesisSettings;
import io.trefoil.core.map.protocol.MapBallot;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.map.protocol.MapMessage;
import io.trefoil.core.map.protocol.MapMessage.GenesisAccept;
import io.trefoil.core.map.protocol.MapMessage.GenesisAccepted;
import io.trefoil.core.map.protocol.MapMessage.GenesisPrepare;
import io.trefoil.core.map.protocol.MapMessage.GenesisPromised;
import io.trefoil.core.model.Address;
import io.trefoil.core.model.ClusterVersion;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.RestoreState;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/// A seed as a proposer of Paxos for the first map. It returns the messages; the caller sends each
/// to all seeds.
final class GenesisProposer {

  /// A proposal that has no majority after so many repetitions is made again under a higher ballot.
  /// A seed that has lost its disk since its promise cannot accept it.
  private static final int MAX_REPETITIONS = 8;

  private final MapMember self;
  private final GenesisSettings genesisSettings;
  private final RandomGenerator random;

  /// The highest known ballot. Every attempt uses a higher one.
  private MapBallot highest;

  /// The ballot of the current attempt; zero without one.
  private MapBallot ballot = MapBallot.ZERO;

  private final TreeMap<Address, GenesisPromised> promises = new TreeMap<>();
  private Optional<GenesisAccept> proposal = Optional.empty();
  private final Set<NodeId> promisers = new LinkedHashSet<>();
  private final Set<NodeId> accepters = new LinkedHashSet<>();
  private int repetitions;

  /// @param promised the highest ballot that this seed promised before it started, perhaps its own
  GenesisProposer(
      MapMember self, GenesisSettings genesisSettings, MapBallot promised, RandomGenerator random) {
    this.self = self;
    this.genesisSettings = genesisSettings;
    this.highest = promised;
    this.random = random;
  }

  /// The message to send to all seeds now. Begins an attempt if there is none. Sending it again has
  /// no effect on seeds that have answered.
  ///
  /// @param seeds all seeds, in order of address
  MapMessage ask(List<Address> seeds) {
    if (proposal.isPresent() && ++repetitions > MAX_REPETITIONS) {
      abandon();
    }
    if (ballot.equals(MapBallot.ZERO)) {
      ballot = new MapBallot(highest.round() + 1, self.id());
      highest = ballot;
    }
    return proposal.isPresent() ? proposal.get() : new GenesisPrepare(ballot, self, seeds);
  }

  /// Handles a promise.
  ///
  /// @param seeds all seeds; each must promise
  /// @return the proposal, if this was the last missing promise
  Optional<GenesisAccept> promised(GenesisPromised promise, List<Address> seeds) {
    if (proposal.isPresent()
        || !isCurrent(promise.ballot())
        || !seeds.contains(promise.self().address())) {
      return Optional.empty();
    }
    promises.put(promise.self().address(), promise);
    if (seeds.size() == genesisSettings.seeds() && promises.keySet().containsAll(seeds)) {
      propose(seeds.stream().map(promises::get).toList());
    }
    return proposal;
  }

  /// Handles an acceptance. It counts only from a node that promised, so that a seed that restarted
  /// with an empty disk does not count twice.
  void accepted(GenesisAccepted acceptance) {
    if (isCurrent(acceptance.ballot()) && promisers.contains(acceptance.by())) {
      accepters.add(acceptance.by());
    }
  }

  /// The map that a majority has accepted in this attempt.
  Optional<ClusterMap> decided() {
    return accepters.size() >= genesisSettings.majority()
        ? proposal.map(GenesisAccept::map)
        : Optional.empty();
  }

  /// Handles a ballot of another seed. Ends the current attempt if it is higher.
  ///
  /// @return whether no higher ballot is known
  boolean heardOf(MapBallot other) {
    if (other.compareTo(highest) < 0) {
      return false;
    }
    if (other.compareTo(highest) > 0) {
      highest = other;
      abandon();
    }
    return true;
  }

  private boolean isCurrent(MapBallot other) {
    return !ballot.equals(MapBallot.ZERO) && ballot.equals(other);
  }

  /// Ends the current attempt. The next one has a higher ballot.
  void abandon() {
    ballot = MapBallot.ZERO;
    promises.clear();
    proposal = Optional.empty();
    promisers.clear();
    accepters.clear();
    repetitions = 0;
  }

  /// All seeds have promised: proposes the map that may already be decided, or else a new one.
  private void propose(List<GenesisPromised> answers) {
    var members = answers.stream().map(GenesisPromised::self).toList();
    if (GenesisSeeds.sameIds(members).isPresent()) {
      return;
    }
    var map = acceptedBefore(answers).or(() -> found(members, answers));
    if (map.isPresent()) {
      proposal = Optional.of(new GenesisAccept(ballot, map.get()));
      members.stream().map(MapMember::id).forEach(promisers::add);
    }
  }

  private static Optional<ClusterMap> acceptedBefore(List<GenesisPromised> answers) {
    return answers.stream()
        .filter(answer -> answer.proposal().isPresent())
        .max(Comparator.comparing(GenesisPromised::accepted))
        .flatMap(GenesisPromised::proposal);
  }

  /// One seed that awaits a restore is enough to close the cluster. If the setting was forgotten on
  /// another seed, clients must still not find an empty store.
  private Optional<ClusterMap> found(List<MapMember> members, List<GenesisPromised> answers) {
    if (GenesisSeeds.sameNames(members).isPresent()) {
      return Optional.empty();
    }
    int version = answers.stream().mapToInt(GenesisPromised::maxVersion).min().orElseThrow();
    return Optional.of(
        genesisSettings
            .found(random.nextLong(), members)
            .withVersion(Math.max(ClusterVersion.OLDEST, version))
            .withRestoreState(isClosed() ? RestoreState.CLOSED : RestoreState.NONE));
  }

  private boolean isClosed() {
    return promises.values().stream().anyMatch(GenesisPromised::awaitsRestore);
  }
}
