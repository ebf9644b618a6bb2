package io.trefoil.core.membership;

import io.trefoil.core.MachineNetwork;
import io.trefoil.core.machine.Event;
import io.trefoil.core.machine.Notice;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.membership.protocol.MembershipAlarm;
import io.trefoil.core.membership.protocol.MembershipMessage;
import io.trefoil.core.membership.protocol.MembershipSettings;
import io.trefoil.core.membership.protocol.NodeMetadata;
import io.trefoil.core.membership.protocol.SignsOfLife;
import io.trefoil.core.model.Address;
import io.trefoil.core.model.MemberState;
import io.trefoil.core.model.NodeId;
import io.trefoil.simulation.hardware.LinkQuality;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;

/// Membership machines with links between them. The first three nodes are the seeds.
final class MembershipNetwork
    extends MachineNetwork<MembershipMessage, MembershipAlarm, Void, Swim> {

  private static final LinkQuality GOOD =
      LinkQuality.GOOD.taking(Duration.ofNanos(200_000), Duration.ofMillis(2));
  private static final List<Address> SEEDS = List.of(address(1), address(2), address(3));

  /// What one member saw happen to another.
  record Sighting(long nanos, NodeId observer, NodeId subject, MemberState state) {}

  final List<Site> sites = new ArrayList<>();
  final List<Sighting> sightings = new ArrayList<>();

  /// Those of nodes that had run for a minute without a pause.
  final List<Sighting> falseDeaths = new ArrayList<>();

  private final MembershipSettings settings;

  /// Nodes 1 to n, none of which runs yet.
  MembershipNetwork(int nodes, long seed, MembershipSettings settings) {
    super(seed, nodes, GOOD);
    this.settings = settings;
    for (int node = 1; node <= nodes; node++) {
      sites.add(new Site(node));
    }
  }

  /// A converged cluster of nodes 1 to n.
  static MembershipNetwork of(int nodes, long seed, MembershipSettings settings) {
    MembershipNetwork network = new MembershipNetwork(nodes, seed, settings);
    network.start(nodes);
    return network;
  }

  /// Starts the first nodes, and runs until they have converged.
  void start(int nodes) {
    sites.subList(0, nodes).forEach(Site::start);
    runUntilConverged(nodes, Duration.ofSeconds(60));
  }

  Site site(int node) {
    return sites.get(node - 1);
  }

  /// Makes all links lose packets.
  void lose(double share) {
    links().set(GOOD.losing(share));
  }

  /// Cuts the links from one node to another that match, and repairs all others.
  void cut(BiPredicate<Site, Site> which) {
    links().heal();
    for (int from = 0; from < sites.size(); from++) {
      for (int to = 0; to < sites.size(); to++) {
        if (which.test(sites.get(from), sites.get(to))) {
          links().cut(from, to);
        }
      }
    }
  }

  /// Runs until every running node holds `alive` members alive, itself included.
  ///
  /// @return how long that took
  Duration runUntilConverged(int alive, Duration most) {
    long began = nanos;
    while (nanos - began < most.toNanos()) {
      if (isConverged(alive)) {
        return Duration.ofNanos(nanos - began);
      }
      run(Duration.ofMillis(50));
    }
    throw new AssertionError("no single view of " + alive + " within " + most + ": " + views());
  }

  boolean isConverged(int alive) {
    return running().stream().allMatch(site -> site.alive() == alive);
  }

  List<Site> running() {
    return sites.stream().filter(Site::isRunning).toList();
  }

  /// How many members each running node holds alive, for messages.
  String views() {
    return running().stream().map(site -> site.id + ": " + site.alive()).toList().toString();
  }

  private static Address address(int node) {
    return new Address("10.0." + node / 250 + "." + node % 250, 7400);
  }

  /// One node.
  final class Site extends Host {
    long packetsSent;
    long bytesSent;
    private long soundSince;

    private Site(int node) {
      super(new NodeId(node), MembershipNetwork.address(node));
    }

    Swim swim() {
      return machine.orElseThrow();
    }

    /// How many members it holds alive.
    long alive() {
      return swim().members().stream().filter(c -> c.state() == MemberState.ALIVE).count();
    }

    @Override
    protected Swim boot() {
      NodeMetadata metadata =
          new NodeMetadata("node-" + id.bits(), address, "zone-a", 1, address.host() + ":8080", 1);
      return new Swim(id, runs, metadata, settings, SignsOfLife.NONE, Rule.ALL, random.split());
    }

    @Override
    public void start() {
      super.start();
      soundSince = nanos;
      tellSeeds(runs);
    }

    private void tellSeeds(long run) {
      if (machine.isPresent() && run == runs) {
        if (isRunning()) {
          tell(new Notice.SeedsResolved(SEEDS));
        }
        after(Duration.ofSeconds(5), () -> tellSeeds(run));
      }
    }

    @Override
    public void pause(Duration time) {
      super.pause(time);
      soundSince = nanos + time.toNanos();
    }

    private boolean isSound() {
      return isRunning() && nanos - soundSince > Duration.ofMinutes(1).toNanos();
    }

    @Override
    protected void send(Packet<MembershipMessage> packet) {
      packetsSent++;
      bytesSent += PacketSize.of(packet.message());
      super.send(packet);
    }

    @Override
    protected void announce(Event event) {
      super.announce(event);
      if (event instanceof Event.MemberChanged changed) {
        Sighting sighting = new Sighting(nanos, id, changed.node(), changed.state());
        sightings.add(sighting);
        if (changed.state() == MemberState.DEAD
            && sites.stream().anyMatch(site -> site.id.equals(changed.node()) && site.isSound())) {
          falseDeaths.add(sighting);
        }
      }
    }
  }
}
