package io.trefoil.resp.server;

import io.trefoil.resp.AllowedCommand;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/// Decides whether commands that wait in a pipeline run as one transaction
/// (docs/internals/redis.md). That keeps their order, and takes a few round trips for all of them
/// instead of a few for each. One instance serves all connections of a node. Thread-safe.
final class Grouping {
  /// The most commands of one operation. Their keys may stay locked while one of them has no
  /// quorum. And on one key, so many short replies still fit into a datagram.
  private static final int MAX_COMMANDS = 64;

  /// A transaction takes about as long as so many single operations. Locking so many keys takes as
  /// long as one single write.
  private static final int BREAK_EVEN = 4;

  /// With more operations under way, the node is busy enough, and a transaction costs it twice as
  /// much for each key.
  private static final int MAX_RUNNING = 4;

  private final BooleanSupplier survivesFailure;
  private final BooleanSupplier isPathBlocked;
  private final AtomicInteger running = new AtomicInteger();

  /// @param survivesFailure whether every key would keep its quorum if one more node failed
  Grouping(BooleanSupplier survivesFailure, BooleanSupplier isPathBlocked) {
    this.isPathBlocked = isPathBlocked;
    this.survivesFailure = survivesFailure;
  }

  /// Counts an operation of any connection that begins (1) or ends (-1).
  void count(int change) {
    running.addAndGet(change);
  }

  /// Whether groups may be formed now.
  boolean isAllowed() {
    return running.get() <= MAX_RUNNING && survivesFailure.getAsBoolean();
  }

  /// How many commands may share an operation, also on one key. While a path is known to be
  /// blocked, each runs by itself, because together they may not fit into a datagram.
  int mostCommands() {
    return isPathBlocked.getAsBoolean() ? 1 : MAX_COMMANDS;
  }

  /// How many of the first commands should run as a group; 0 for none. A group with a write locks
  /// all its keys. So if writes are rare, only the reads before the first write form one.
  static int sizeOf(List<AllowedCommand> waiting) {
    if (BREAK_EVEN * operations(waiting, true) >= operations(waiting, false)
        && operations(waiting, true) >= BREAK_EVEN) {
      return waiting.size();
    }
    List<AllowedCommand> reads = waiting.stream().takeWhile(each -> !each.spec().writes()).toList();
    return operations(reads, false) >= BREAK_EVEN ? reads.size() : 0;
  }

  /// How many operations the commands need without a group. Neighbours on one key share one.
  private static int operations(List<AllowedCommand> commands, boolean onlyWrites) {
    int count = 0;
    boolean isCounted = false;
    for (int i = 0; i < commands.size(); i++) {
      isCounted = isCounted && commands.get(i).key().equals(commands.get(i - 1).key());
      if (!isCounted && (!onlyWrites || commands.get(i).spec().writes())) {
        isCounted = true;
        count++;
      }
    }
    return count;
  }
}
