package io.trefoil.simulation.world;

import io.trefoil.core.model.MemberStatus;
import io.trefoil.simulation.hardware.LinkQuality;
import java.time.Duration;
import java.util.List;

/// A fault in a world, or the end of one. Hosts are identified by their numbers. A fault that does
/// not apply, such as the crash of a host that is down, has no effect.
public sealed interface Fault {

  /// A process is killed. Its disk loses what was not durable.
  record Crash(int host) implements Fault {}

  /// A process is started on the existing disk.
  record Restart(int host) implements Fault {}

  /// A process is killed and started on an empty disk, with a new identity.
  record Wipe(int host) implements Fault {}

  /// Processes are killed and started without their volumes, each in an empty folder.
  record Unmount(List<Integer> hosts) implements Fault {}

  /// A process is killed and started on the volume that was not mounted. The other folder is lost.
  record Remount(int host) implements Fault {}

  /// The content of a disk is copied, as a snapshot of its volume would have it.
  record Copy(int host) implements Fault {}

  /// A process is killed and started on the last copy of its disk: the disk goes back in time.
  record Restore(int host) implements Fault {}

  /// A process is killed and started on a copy of another host's disk, while the process there goes
  /// on: two processes have one identity.
  record Twin(int host, int other) implements Fault {}

  /// A host becomes a clone of another machine: it gets that host's name and a copy of its disk. A
  /// process that ran on it is killed, and none is started.
  record Clone(int host, int original) implements Fault {}

  /// A process is killed and started with its disk at an unused address: the same identity at
  /// another address.
  record Move(int host) implements Fault {}

  /// Two processes are killed and started at each other's addresses.
  record Swap(int host, int other) implements Fault {}

  /// A process is killed and started as one of another release. That release does not start on a
  /// disk that is too new for it.
  record Install(int host, Host.Release release) implements Fault {}

  /// A process is paused as by SIGSTOP: packets queue up, alarms are missed.
  record Pause(int host) implements Fault {}

  /// A machine is suspended: its process is paused, and its monotonic clock stands still.
  record Suspend(int host) implements Fault {}

  /// A paused process or a suspended machine continues.
  record Resume(int host) implements Fault {}

  /// The network splits into groups. Hosts in none of them form another group.
  record Split(List<List<Integer>> groups) implements Fault {}

  /// No packet gets from one host to another.
  record OneWay(int from, int to) implements Fault {}

  /// One direction between two hosts gets another quality.
  record Link(int from, int to, LinkQuality quality) implements Fault {}

  /// All links that were not set individually get another quality.
  record Links(LinkQuality quality) implements Fault {}

  /// Ends splits, one-way cuts and individual link settings.
  record Reconnect() implements Fault {}

  /// Ends all faults: the network is as at the beginning, paused processes continue, dead ones
  /// start, all run this release, clocks are correct, and disks and processors have their normal
  /// speed.
  record Heal() implements Fault {}

  /// A wall clock is set forward or back.
  record ClockStep(int host, long millis) implements Fault {}

  /// The clocks of a host run fast from now on; slow if the number is negative.
  record ClockSkew(int host, double partsPerMillion) implements Fault {}

  /// A disk fails at its next write, which ends the process, and at every later write until
  /// [SoundDisk].
  record FailingDisk(int host) implements Fault {}

  /// A disk works again.
  record SoundDisk(int host) implements Fault {}

  /// A disk is full until [FreeDisk].
  ///
  /// @param isExhausted whether the node takes no new values any more
  record FullDisk(int host, boolean isExhausted) implements Fault {}

  /// A disk has space again.
  record FreeDisk(int host) implements Fault {}

  /// Parts of a disk's content become unreadable. A running process notices when it reads them.
  record Decay(int host) implements Fault {}

  /// The operator tells the node on a host to leave or to stay after all, or gives its disk up. The
  /// admin command is sent once; if it reaches no steward, it is lost.
  record ChangeStatus(int host, MemberStatus status) implements Fault {}

  /// The operator sets another number of replicas of each key.
  record Replicate(int replicas) implements Fault {}

  /// The operator opens the cluster, in place of the one with this id.
  record Open(long replaces) implements Fault {}

  /// A process announces that it stops, for good or for a while, and stops a moment later.
  record Stop(int host, boolean forGood) implements Fault {}

  /// A forger sends false claims about the node on a host, and false maps, to every process.
  record Forge(int host) implements Fault {}

  /// A process takes time for each input other than an alarm, and for each message that it sends.
  /// Packets wait in its socket meanwhile.
  record SlowProcessor(int host, Duration stepTime) implements Fault {}

  /// A process starts on a host that has none, and its processor is slower by a factor for a while.
  /// Only then does the host find it warm.
  record ColdStart(int host, int factor, Duration lasting) implements Fault {}

  /// Only messages of up to so many bytes travel to and from a host, as if its TCP were blocked.
  /// Those of membership always do. It ends with [Reconnect].
  record SmallPackets(int host, int bytes) implements Fault {}

  /// A disk becomes slower by a factor.
  record SlowDisk(int host, double factor) implements Fault {}
}
