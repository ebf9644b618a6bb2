package io.trefoil.simulation.fault;

import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.model.MemberStatus;
import io.trefoil.simulation.hardware.LinkQuality;
import io.trefoil.simulation.world.Fault;
import io.trefoil.simulation.world.Host.Release;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/// The kinds of faults, each with its beginning and its end.
public enum FaultKind {
  /// A process is killed and started again on its disk.
  CRASH,
  /// All processes are killed at once, as by a power cut, and started again.
  POWER_CUT,
  /// A process is started on an empty disk, with a new identity.
  WIPE,
  /// Two processes are started without their volumes, and later with them again.
  UNMOUNT,
  /// A disk is copied, and later replaced by the copy.
  ROLLBACK,

  /// A process is killed and started again on its disk, at another address.
  MOVE,
  /// Two processes are killed and started again at each other's addresses.
  SWAP,
  /// A process is replaced by one of the earlier release, and later by one of this release again.
  /// It is refused meanwhile if the cluster's version has risen.
  DOWNGRADE,
  /// A process is paused and resumed.
  PAUSE,
  /// A machine is suspended and resumed: its monotonic clock stands still meanwhile.
  SUSPEND,
  /// The network splits into two parts.
  SPLIT,
  /// One direction between two nodes is cut.
  ONE_WAY,
  /// One direction between two nodes is cut and restored several times.
  FLAP,
  /// A node receives packets from all others, but none of its own arrive.
  MUTE,
  /// A node's packets arrive at all others, but it receives none.
  DEAF,
  /// One direction between two nodes loses most packets and delays the others.
  BAD_LINK,
  /// A node's paths carry only small packets. The limit is low, because simulated values are small.
  SMALL_PACKETS,
  /// One clock steps by up to an hour either way, and back.
  CLOCK_STEP,
  /// One clock steps likewise and stays wrong. Another process is killed and started again.
  CLOCK_STEP_AND_RESTART,
  /// The clocks of one machine run up to a tenth too fast or too slow.
  CLOCK_SKEW,
  /// One disk becomes up to a hundred times as slow.
  SLOW_DISK,
  /// A disk fails at the next write, which ends the process. Later the process starts on a working
  /// disk with the same content.
  FAILING_DISK,
  /// A disk is full for a while, and the node refuses new values, or at first only says so.
  FULL_DISK,
  /// All processes are killed at once, and a part of one disk's content is unreadable afterwards.
  DECAY,
  /// A process is started if none runs: a node joins or returns.
  JOIN,
  /// A node is told to leave, and later to stay after all.
  DRAIN,
  /// A node is told to leave, and later leaves.
  LEAVE,
  /// Three or five replicas are requested, and later the other number.
  REPLICATE,

  /// A process announces that it will be back, stops, and is started again.
  STOP,
  /// All processes do that at once.
  STOP_ALL,
  /// A forger sends false claims and false maps.
  FORGE;

  private static final long HOUR_MILLIS = Duration.ofHours(1).toMillis();
  private static final int MAX_FLAPS = 20;
  private static final double MAX_SKEW = 1e5;
  private static final double MAX_SLOWNESS = 100;

  /// The faults at the beginning and at the end of one occurrence.
  ///
  /// @param times how often the occurrence begins and ends, at equal intervals
  record Episode(List<Fault> begin, List<Fault> end, int times) {

    Episode(List<Fault> begin, List<Fault> end) {
      this(begin, end, 1);
    }
  }

  /// Cuts one direction between a node and another.
  private interface Cut {
    Fault between(int host, int other);
  }

  Episode draw(RandomGenerator random, int hosts) {
    int host = random.nextInt(hosts);
    int other = (host + random.nextInt(1, Math.max(2, hosts))) % hosts;
    return switch (this) {
      case CRASH -> episode(new Fault.Crash(host), new Fault.Restart(host));
      case POWER_CUT -> powerCut(hosts);
      case WIPE -> new Episode(List.of(new Fault.Wipe(host)), List.of());
      case UNMOUNT ->
          new Episode(
              List.of(new Fault.Unmount(List.of(host, other))),
              List.of(new Fault.Remount(host), new Fault.Remount(other)));
      case ROLLBACK -> episode(new Fault.Copy(host), new Fault.Restore(host));
      case MOVE -> new Episode(List.of(new Fault.Move(host)), List.of());
      case SWAP -> new Episode(List.of(new Fault.Swap(host, other)), List.of());
      case DOWNGRADE ->
          episode(new Fault.Install(host, Release.EARLIER), new Fault.Install(host, Release.THIS));
      case PAUSE -> episode(new Fault.Pause(host), new Fault.Resume(host));
      case SUSPEND -> episode(new Fault.Suspend(host), new Fault.Resume(host));
      case SPLIT -> episode(new Fault.Split(List.of(side(random, hosts))), new Fault.Reconnect());
      case ONE_WAY -> episode(new Fault.OneWay(host, other), new Fault.Reconnect());
      case FLAP ->
          new Episode(
              List.of(new Fault.OneWay(host, other)),
              List.of(new Fault.Reconnect()),
              random.nextInt(2, MAX_FLAPS));
      case MUTE -> isolate(host, hosts, Fault.OneWay::new);
      case DEAF -> isolate(host, hosts, (deaf, each) -> new Fault.OneWay(each, deaf));
      case SMALL_PACKETS ->
          episode(new Fault.SmallPackets(host, random.nextInt(150, 600)), new Fault.Reconnect());
      case BAD_LINK -> episode(new Fault.Link(host, other, bad(random)), new Fault.Reconnect());
      case CLOCK_STEP -> clockStep(host, random.nextLong(-HOUR_MILLIS, HOUR_MILLIS + 1));
      case CLOCK_STEP_AND_RESTART ->
          new Episode(
              List.of(
                  new Fault.ClockStep(host, random.nextLong(-HOUR_MILLIS, HOUR_MILLIS + 1)),
                  new Fault.Crash(other)),
              List.of(new Fault.Restart(other)));
      case CLOCK_SKEW ->
          episode(
              new Fault.ClockSkew(host, random.nextDouble(-MAX_SKEW, MAX_SKEW)),
              new Fault.ClockSkew(host, 0));
      case SLOW_DISK ->
          episode(
              new Fault.SlowDisk(host, random.nextDouble(1, MAX_SLOWNESS)),
              new Fault.SlowDisk(host, 1));
      case FAILING_DISK ->
          new Episode(
              List.of(new Fault.FailingDisk(host)),
              List.of(new Fault.SoundDisk(host), new Fault.Restart(host)));
      case FULL_DISK ->
          episode(new Fault.FullDisk(host, random.nextBoolean()), new Fault.FreeDisk(host));
      case DECAY -> powerCut(hosts, new Fault.Decay(host));
      case JOIN -> new Episode(List.of(new Fault.Restart(host)), List.of());
      case DRAIN ->
          episode(
              new Fault.ChangeStatus(host, MemberStatus.LEAVING),
              new Fault.ChangeStatus(host, MemberStatus.ACTIVE));
      case LEAVE ->
          episode(new Fault.ChangeStatus(host, MemberStatus.LEAVING), new Fault.Stop(host, true));
      case REPLICATE -> replicate(random.nextBoolean());
      case STOP -> episode(new Fault.Stop(host, false), new Fault.Restart(host));
      case STOP_ALL ->
          new Episode(
              IntStream.range(0, hosts)
                  .<Fault>mapToObj(each -> new Fault.Stop(each, false))
                  .toList(),
              powerCut(hosts).end());
      case FORGE -> new Episode(List.of(new Fault.Forge(host)), List.of());
    };
  }

  private static Episode episode(Fault begin, Fault end) {
    return new Episode(List.of(begin), List.of(end));
  }

  /// Cuts one direction between a node and every other node.
  private static Episode isolate(int host, int hosts, Cut cut) {
    var begin = new ArrayList<Fault>();
    for (int other = 0; other < hosts; other++) {
      if (other != host) {
        begin.add(cut.between(host, other));
      }
    }
    return new Episode(begin, List.of(new Fault.Reconnect()));
  }

  private static Episode replicate(boolean isRaisedFirst) {
    var three = new Fault.Replicate(ClusterMap.DEFAULT_REPLICATION);
    var five = new Fault.Replicate(ClusterMap.HIGH_REPLICATION);
    return isRaisedFirst ? episode(five, three) : episode(three, five);
  }

  private static Episode clockStep(int host, long millis) {
    return episode(new Fault.ClockStep(host, millis), new Fault.ClockStep(host, -millis));
  }

  private static Episode powerCut(int hosts, Fault... first) {
    var begin = new ArrayList<Fault>();
    var end = new ArrayList<Fault>(List.of(first));
    for (int host = 0; host < hosts; host++) {
      begin.add(new Fault.Crash(host));
      end.add(new Fault.Restart(host));
    }
    return new Episode(begin, end);
  }

  private static List<Integer> side(RandomGenerator random, int hosts) {
    var side = new ArrayList<Integer>();
    for (int host = 0; host < hosts; host++) {
      if (random.nextBoolean()) {
        side.add(host);
      }
    }
    return side;
  }

  private static LinkQuality bad(RandomGenerator random) {
    return new LinkQuality(
        random.nextDouble(0.5, 0.95), 0.1, Duration.ZERO, Duration.ofMillis(200), 0.2);
  }
}
