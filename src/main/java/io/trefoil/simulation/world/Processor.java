package io.trefoil.simulation.world;

import io.trefoil.core.machine.Input;
import io.trefoil.core.node.Alarm;
import io.trefoil.core.node.Envelope;
import java.util.ArrayDeque;
import java.util.Queue;

/// The processing speed of a host, which is unlimited unless a [Fault.SlowProcessor] sets it.
///
/// As on a real event loop, only packets wait for the processor, in the order of their arrival.
/// Requests of clients, alarms and results of the disk are handled at once, and delay the packets
/// by the time that they take.
final class Processor {

  /// The packets that have arrived and are not read yet.
  final Queue<Input<Envelope, Alarm>> socket = new ArrayDeque<>();

  /// The time for one step, in nanoseconds.
  long stepNanos;

  /// When the steps so far are done, in virtual time.
  long freeNanos;

  /// Whether an event that reads the next packet is in the world's queue.
  boolean isReadDue;

  /// Counts one step.
  void step(long nanos) {
    freeNanos = Math.max(freeNanos, nanos) + stepNanos;
  }
}
