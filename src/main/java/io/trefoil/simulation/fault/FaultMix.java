package io.trefoil.simulation.fault;

import io.trefoil.simulation.hardware.LinkQuality;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;

/// The combinations of faults that a run can have.
public enum FaultMix {
  /// No faults.
  CALM(Duration.ZERO),
  /// Packets are lost, duplicated, delayed and reordered.
  LOSSY(Duration.ZERO),
  /// Processes crash and restart.
  CRASHES(Duration.ofMillis(1_500), FaultKind.CRASH, FaultKind.CRASH, FaultKind.POWER_CUT),
  /// The network splits.
  SPLITS(Duration.ofMillis(1_500), FaultKind.SPLIT, FaultKind.ONE_WAY, FaultKind.BAD_LINK),
  /// Processes and disks pause.
  PAUSES(Duration.ofMillis(1_500), FaultKind.PAUSE, FaultKind.PAUSE, FaultKind.SLOW_DISK),
  /// Processes pause and crash, and the network splits. Clocks are right.
  FREEZES(
      Duration.ofSeconds(1),
      FaultKind.PAUSE,
      FaultKind.PAUSE,
      FaultKind.CRASH,
      FaultKind.SPLIT,
      FaultKind.BAD_LINK),
  /// Clocks are wrong.
  CLOCKS(Duration.ofSeconds(1), FaultKind.CLOCK_STEP, FaultKind.CLOCK_SKEW),
  /// Processes crash and restart, and one node loses its disk. The voters never change here, so a
  /// second loss could lose data.
  WIPES(
      Duration.ofMillis(1_500),
      FaultKind.CRASH,
      FaultKind.PAUSE,
      FaultKind.BAD_LINK,
      FaultKind.WIPE),
  /// Processes crash and restart, disks are slow or fail, and one disk loses a part of its content.
  /// The voters never change here, so a second loss could lose data.
  DISKS(
      Duration.ofMillis(1_500),
      FaultKind.CRASH,
      FaultKind.POWER_CUT,
      FaultKind.SLOW_DISK,
      FaultKind.FAILING_DISK,
      FaultKind.FAILING_DISK,
      FaultKind.DECAY),
  /// Processes are down for longer than the eviction delay, and return with their disks.
  DEATHS(
      Duration.ofSeconds(3),
      FaultKind.CRASH,
      FaultKind.CRASH,
      FaultKind.CRASH,
      FaultKind.STOP,
      FaultKind.PAUSE,
      FaultKind.POWER_CUT),
  /// Disks are lost one after another, while processes crash.
  REPLACEMENTS(
      Duration.ofSeconds(3),
      FaultKind.WIPE,
      FaultKind.WIPE,
      FaultKind.CRASH,
      FaultKind.STOP,
      FaultKind.PAUSE),
  /// Two machines at once start without their volumes, often after a link has lost their writes.
  UNMOUNTS(
      Duration.ofSeconds(3),
      FaultKind.UNMOUNT,
      FaultKind.UNMOUNT,
      FaultKind.ONE_WAY,
      FaultKind.BAD_LINK,
      FaultKind.CRASH),
  /// Disks go back in time, while processes crash.
  OLD_DISKS(
      Duration.ofSeconds(2),
      FaultKind.ROLLBACK,
      FaultKind.ROLLBACK,
      FaultKind.ROLLBACK,
      FaultKind.CRASH,
      FaultKind.CRASH,
      FaultKind.PAUSE),

  /// Nodes join and leave.
  JOINS(
      Duration.ofSeconds(3),
      FaultKind.JOIN,
      FaultKind.JOIN,
      FaultKind.DRAIN,
      FaultKind.LEAVE,
      FaultKind.STOP,
      FaultKind.CRASH),
  /// The network splits for longer than the eviction delay.
  LONG_SPLITS(
      Duration.ofSeconds(3),
      FaultKind.SPLIT,
      FaultKind.SPLIT,
      FaultKind.ONE_WAY,
      FaultKind.BAD_LINK,
      FaultKind.CRASH,
      FaultKind.PAUSE),
  /// Nodes can only send or only receive for longer than the eviction delay.
  ONE_SIDED(
      Duration.ofSeconds(4),
      FaultKind.MUTE,
      FaultKind.MUTE,
      FaultKind.DEAF,
      FaultKind.ONE_WAY,
      FaultKind.PAUSE,
      FaultKind.CRASH),
  /// Nodes go back to the earlier release for a while, and crash and restart.
  UPGRADES(
      Duration.ofSeconds(4),
      FaultKind.DOWNGRADE,
      FaultKind.DOWNGRADE,
      FaultKind.BAD_LINK,
      FaultKind.SLOW_DISK,
      FaultKind.CRASH,
      FaultKind.JOIN,
      FaultKind.STOP,
      FaultKind.SPLIT),
  /// A forger sends false claims and false maps, while processes crash and restart.
  FORGERIES(
      Duration.ofSeconds(1),
      FaultKind.FORGE,
      FaultKind.FORGE,
      FaultKind.FORGE,
      FaultKind.FORGE,
      FaultKind.CRASH,
      FaultKind.STOP,
      FaultKind.JOIN,
      FaultKind.PAUSE),
  /// All of these, and other faults.
  TURMOIL(
      Duration.ofSeconds(2),
      FaultKind.CRASH,
      FaultKind.CRASH,
      FaultKind.STOP,
      FaultKind.WIPE,
      FaultKind.WIPE,
      FaultKind.JOIN,
      FaultKind.DRAIN,
      FaultKind.LEAVE,
      FaultKind.SPLIT,
      FaultKind.ONE_WAY,
      FaultKind.BAD_LINK,
      FaultKind.PAUSE,
      FaultKind.POWER_CUT,
      FaultKind.CLOCK_STEP,
      FaultKind.CLOCK_SKEW,
      FaultKind.SLOW_DISK,
      FaultKind.FAILING_DISK),
  /// The same, and nodes change their addresses, links flap, disks lose parts of their content,
  /// forgers send false messages, the number of replicas changes, and nodes go back to the earlier
  /// release.
  MAYHEM(
      Duration.ofSeconds(2),
      FaultKind.SMALL_PACKETS,
      FaultKind.CLOCK_STEP_AND_RESTART,
      FaultKind.FORGE,
      FaultKind.CRASH,
      FaultKind.CRASH,
      FaultKind.STOP,
      FaultKind.STOP_ALL,
      FaultKind.WIPE,
      FaultKind.WIPE,
      FaultKind.DECAY,
      FaultKind.ROLLBACK,
      FaultKind.MOVE,
      FaultKind.MOVE,
      FaultKind.SWAP,
      FaultKind.REPLICATE,
      FaultKind.REPLICATE,
      FaultKind.DOWNGRADE,
      FaultKind.JOIN,
      FaultKind.DRAIN,
      FaultKind.LEAVE,
      FaultKind.SPLIT,
      FaultKind.ONE_WAY,
      FaultKind.FLAP,
      FaultKind.MUTE,
      FaultKind.DEAF,
      FaultKind.BAD_LINK,
      FaultKind.PAUSE,
      FaultKind.SUSPEND,
      FaultKind.POWER_CUT,
      FaultKind.CLOCK_STEP,
      FaultKind.CLOCK_SKEW,
      FaultKind.SLOW_DISK,
      FaultKind.FAILING_DISK,
      FaultKind.FULL_DISK),
  /// All faults that leave the map as it is and lose no disk.
  EVERYTHING(
      Duration.ofSeconds(1),
      FaultKind.CRASH,
      FaultKind.CRASH,
      FaultKind.CRASH,
      FaultKind.POWER_CUT,
      FaultKind.PAUSE,
      FaultKind.SPLIT,
      FaultKind.ONE_WAY,
      FaultKind.BAD_LINK,
      FaultKind.CLOCK_STEP,
      FaultKind.CLOCK_SKEW,
      FaultKind.SLOW_DISK);

  private static final double MAX_LOSS = 0.2;
  private static final double MAX_DUPLICATION = 0.2;
  private static final double MAX_TAIL = 0.1;
  private static final long MAX_SYNC_MILLIS = 30;
  private static final Duration SHORT = Duration.ofSeconds(4);
  private static final Duration LONG = Duration.ofSeconds(14);

  private final Duration every;
  private final List<FaultKind> kinds;

  FaultMix(Duration every, FaultKind... kinds) {
    this.every = every;
    this.kinds = List.of(kinds);
  }

  /// The mean time from one fault to the next; zero for none at all.
  Duration every() {
    return every;
  }

  /// Whether faults last long enough for the map to change, and more than one disk may be lost.
  public boolean changesMaps() {
    return switch (this) {
      case DEATHS,
          REPLACEMENTS,
          UNMOUNTS,
          OLD_DISKS,
          JOINS,
          LONG_SPLITS,
          ONE_SIDED,
          UPGRADES,
          FORGERIES,
          TURMOIL,
          MAYHEM ->
          true;
      case CALM, LOSSY, CRASHES, SPLITS, PAUSES, FREEZES, CLOCKS, WIPES, DISKS, EVERYTHING -> false;
    };
  }

  /// The longest time that a fault lasts.
  Duration maxLength() {
    return changesMaps() ? LONG : SHORT;
  }

  /// The kinds to choose from. A kind listed twice is twice as likely.
  List<FaultKind> kinds() {
    return kinds;
  }

  /// The longest time that a disk takes to make a write durable, during the whole run.
  public Duration sync(RandomGenerator random) {
    return Duration.ofMillis(this == CALM ? 2 : random.nextLong(1, MAX_SYNC_MILLIS));
  }

  /// The quality of the network during the whole run.
  public LinkQuality links(RandomGenerator random) {
    if (this == CALM) {
      return LinkQuality.GOOD;
    }
    return new LinkQuality(
        random.nextDouble(MAX_LOSS),
        random.nextDouble(MAX_DUPLICATION),
        Duration.ofNanos(random.nextLong(1_000_000)),
        Duration.ofMillis(random.nextLong(2, 40)),
        random.nextDouble(MAX_TAIL));
  }
}
