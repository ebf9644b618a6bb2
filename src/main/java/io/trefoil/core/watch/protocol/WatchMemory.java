package io.trefoil.core.watch.protocol;

import io.trefoil.core.model.Key;

/// The memory limits of the watch machine, as approximate numbers of bytes in the heap.
///
/// @param bytes the sum of [#log], [#follower] and [#queues]
public record WatchMemory(long bytes) {

  /// The limits of a node with much memory, and of one in the simulator. More would not help: the
  /// log then holds as many changes as a log may have.
  public static final WatchMemory LARGEST = new WatchMemory(80L << 20);

  /// The memory for one change in a log, with a short key.
  public static int bytesOf(Key key) {
    return 250 + 2 * key.text().length();
  }

  /// For this node's change log.
  public long log() {
    return bytes / 4;
  }

  /// For the changes that a node with watchers remembers from the logs of all voters.
  public long follower() {
    return bytes / 8 * 5;
  }

  /// For the events that wait for their values.
  public long queues() {
    return bytes / 8;
  }

  /// How many values are read at a time. Their size is not known before, so each counts as 1 MiB.
  /// They are held only until they are sent, and come on top of `bytes`.
  public int values() {
    return Math.clamp(bytes >> 20, 3, 48);
  }
}
