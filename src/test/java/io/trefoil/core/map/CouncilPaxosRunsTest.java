package io.trefoil.core.map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.RuleTest;
import io.trefoil.core.machine.Effect;
import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.map.consensus.CouncilPaxos;
import io.trefoil.core.map.consensus.DurabilityBarrier;
import io.trefoil.core.map.consensus.LeaseGrants;
import io.trefoil.core.map.consensus.MapTurn;
import io.trefoil.core.map.consensus.Outbox;
import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.GenesisSettings;
import io.trefoil.core.map.protocol.MapAlarm;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.map.protocol.MapMessage;
import io.trefoil.core.map.protocol.MapMessage.OfCouncil;
import io.trefoil.core.map.protocol.MapPolicy;
import io.trefoil.core.map.protocol.MapWrite;
import io.trefoil.core.map.protocol.MapWrite.CouncilVote;
import io.trefoil.core.model.Address;
import io.trefoil.core.model.ClusterVersion;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Peer;
import io.trefoil.core.ring.Partitions;
import io.trefoil.simulation.Seeds;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The council alone, with nothing but quarrel: every member wants another map all the time,
/// packets are lost, doubled and late, members crash between a vote and its durability. One map is
/// decided. Scripted cases show that without any of its rules two are.
@Tag("simulation")
final class CouncilPaxosRunsTest {

  private static final int STEPS = 1_000;
  private static final int RUNS = Seeds.scaled(1_000);

  private static final List<MapMember> MEMBERS =
      IntStream.rangeClosed(1, 5).mapToObj(number -> member(number, 1)).toList();

  @ParameterizedTest
  @ValueSource(ints = {1, 3, 5})
  void oneMapIsDecided(int seats) {
    int decided = 0;
    for (long seed = Seeds.any(); seed < Seeds.any() + RUNS; seed++) {
      var run = new Run(seed, seats, Rule.ALL);
      run.quarrel();
      run.settle();
      assertTrue(run.decided.size() <= 1, "seed " + seed);
      decided += run.decided.size();
    }
    assertEquals(RUNS, decided, "once the quarrel is over a map is decided");
  }

  @RuleTest(Rule.PROPOSE_WHAT_WAS_ACCEPTED)
  void aMemberThatMissedADecisionMakesNoOther(Set<Rule> rules) {
    var run = new Run(0, 3, rules);
    run.propose(0, 1);
    run.propose(2, 1);
    assertEquals(1, run.decided.size(), "maps of one epoch");
  }

  @RuleTest(Rule.PERSIST_COUNCIL_VOTES)
  void aCrashTakesNoVoteBack(Set<Rule> rules) {
    var run = new Run(0, 3, rules);
    run.seats.get(1).diskHangs = true;
    run.propose(0, 1);
    run.seats.get(1).start();
    run.propose(2, 1);
    assertEquals(1, run.decided.size(), "maps of one epoch");
  }

  @RuleTest(Rule.KEEP_COUNCIL_PROMISES)
  void aProposalThatWasOvertakenIsNotDecided(Set<Rule> rules) {
    var run = new Run(0, 3, rules);
    List<Packet> late = run.prepare(0, 1);
    run.propose(2, 1);
    run.release(late, 0, 1);
    assertEquals(1, run.decided.size(), "maps of one epoch");
  }

  /// The proposer would take the votes for its first map as votes for its second one.
  @RuleTest(Rule.PROMISE_TO_ONESELF)
  void aProposerThatRestartsPutsNoSecondMapUnderItsBallot(Set<Rule> rules) {
    var run = new Run(0, 3, rules);
    run.seats.get(0).diskHangs = true;
    List<Packet> first = run.prepare(0, 1, 2);
    run.seats.get(0).start();
    List<Packet> second = run.prepare(0, 1);
    run.release(first, 1, 2);
    run.release(second, 0, 1);
    run.propose(2, 1);
    assertEquals(1, run.decided.size(), "maps of one epoch");
  }

  private static MapMember member(int number, int weight) {
    return MapMember.active(
        new NodeId(number), "n" + number, "", weight, new Address("10.0.0." + number, 7400));
  }

  private record Packet(Peer from, Peer to, OfCouncil message) {}

  /// One run: a council, its network, its disks.
  private static final class Run {
    final Set<ClusterMap> decided = new LinkedHashSet<>();
    private final SplittableRandom random;
    private final Set<Rule> rules;
    private final ClusterMap map;
    private final List<Seat> seats = new ArrayList<>();
    private final List<Packet> packets = new ArrayList<>();
    private long nanos;
    private int changes;

    Run(long seed, int size, Set<Rule> rules) {
      random = new SplittableRandom(seed);
      this.rules = rules;
      map =
          new GenesisSettings(5, new Partitions(1), 3, 4, ClusterVersion.OLDEST, false)
              .found(9, MEMBERS.subList(0, size));
      map.council().stream().sorted().forEach(id -> seats.add(new Seat(id)));
      seats.forEach(Seat::start);
    }

    void quarrel() {
      for (int step = 0; step < STEPS; step++) {
        var seat = seats.get(random.nextInt(seats.size()));
        int dice = random.nextInt(1_000);
        nanos += random.nextLong(20_000_000);
        if (dice < 600) {
          carry(random.nextInt(100) < 20, random.nextInt(100) < 10);
        } else if (dice < 800) {
          seat.write();
        } else if (dice < 980) {
          seat.pursue(wish());
        } else {
          seat.start();
        }
      }
    }

    /// Only the first goes on wanting; all packets arrive.
    void settle() {
      for (int step = 0; step < 10_000 && decided.isEmpty(); step++) {
        nanos += 5_000_000;
        seats.forEach(Seat::write);
        carry(false, false);
        if (step % 100 == 0) {
          seats.getFirst().pursue(wish());
        }
      }
    }

    /// After a long pause the first of these seats proposes a map. No other seat hears of it.
    void propose(int... among) {
      release(prepare(among), among);
    }

    /// The same, until the map is sent.
    ///
    /// @return the packets with the map, which are held back
    List<Packet> prepare(int... among) {
      nanos += Duration.ofMinutes(1).toNanos();
      seats.get(among[0]).pursue(wish());
      return exchange(packet -> packet.message instanceof MapMessage.Accept, among);
    }

    void release(List<Packet> held, int... among) {
      packets.addAll(held);
      exchange(_ -> false, among);
    }

    private List<Packet> exchange(Predicate<Packet> isHeld, int... among) {
      List<Packet> held = new ArrayList<>();
      while (!packets.isEmpty()) {
        Packet packet = packets.removeFirst();
        if (isHeld.test(packet)) {
          held.add(packet);
        } else {
          Arrays.stream(among)
              .mapToObj(seats::get)
              .filter(seat -> seat.peer.equals(packet.to))
              .forEach(seat -> seat.hear(packet.from, packet.message));
        }
        seats.forEach(Seat::writeAll);
      }
      return held;
    }

    private void carry(boolean lost, boolean doubled) {
      if (packets.isEmpty()) {
        return;
      }
      var packet = packets.remove(random.nextInt(packets.size()));
      if (doubled) {
        packets.add(packet);
      }
      if (!lost) {
        seats.stream()
            .filter(seat -> seat.peer.equals(packet.to))
            .forEach(seat -> seat.hear(packet.from, packet.message));
      }
    }

    /// A map that nobody wanted before.
    private ClusterMap wish() {
      var members = new ArrayList<>(map.members());
      members.set(0, member((int) members.getFirst().id().bits(), 2 + changes++ % 60));
      return map.next(members, map.council(), map.replicaSets());
    }

    /// One council member: its disk outlives it.
    private final class Seat {
      private final Peer peer;
      private final ArrayDeque<Effect.Persist<MapMessage, MapAlarm, MapWrite>> unwritten =
          new ArrayDeque<>();
      private CouncilVote disk = CouncilVote.none(map.epoch() + 1);
      private DurabilityBarrier barrier;
      private Outbox outbox;
      private CouncilPaxos paxos;
      private boolean diskHangs;

      Seat(NodeId id) {
        peer = new Peer(id, new Address("10.0.0." + id.bits(), 7400));
      }

      /// Starts, or crashes and starts again: what is not durable is lost.
      void start() {
        unwritten.clear();
        diskHangs = false;
        barrier = new DurabilityBarrier();
        outbox = new Outbox(peer.id(), Neighbourhood.of(MEMBERS.toArray(MapMember[]::new)));
        var grants = new LeaseGrants(MapPolicy.DEFAULT, Rule.ALL);
        grants.inForce(map, nanos);
        paxos = new CouncilPaxos(peer.id(), disk, grants, barrier, outbox, rules, random.split());
        paxos.begin(map);
      }

      void pursue(ClusterMap wanted) {
        paxos.pursue(Optional.of(wanted), moment());
        paxos.attemptDue(moment());
        talk();
      }

      void hear(Peer from, OfCouncil message) {
        paxos.heard(from, message, moment());
        talk();
      }

      void write() {
        var next = unwritten.poll();
        if (next != null) {
          disk = (CouncilVote) next.write();
          barrier.persisted(next.requestId(), moment());
          talk();
        }
      }

      void writeAll() {
        while (!diskHangs && !unwritten.isEmpty()) {
          write();
        }
      }

      private void talk() {
        for (var own = outbox.take(); own.isPresent(); own = outbox.take()) {
          paxos.heard(peer, (OfCouncil) own.get(), moment());
        }
        paxos.decided().ifPresent(decided::add);
      }

      private MapTurn moment() {
        return new MapTurn(new Now(nanos, 0), this::carryOut);
      }

      private void carryOut(Effect<MapMessage, MapAlarm, MapWrite> effect) {
        switch (effect) {
          case Effect.Send(Peer to, MapMessage message) ->
              packets.add(new Packet(peer, to, (OfCouncil) message));
          case Effect.Persist<MapMessage, MapAlarm, MapWrite> persist -> unwritten.add(persist);
          case Effect.Wake<?, ?, ?> _, Effect.Cancel<?, ?, ?> _, Effect.Announce<?, ?, ?> _ -> {
            // The run asks again of its own accord.
          }
          case Effect.Fetch<?, ?, ?> _, Effect.Scan<?, ?, ?> _, Effect.Reply<?, ?, ?> _ ->
              throw new AssertionError("not for a council: " + effect);
        }
      }
    }
  }
}
