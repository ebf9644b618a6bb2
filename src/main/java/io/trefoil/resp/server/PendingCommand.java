package io.trefoil.resp.server;

import io.trefoil.resp.AllowedCommand;
import io.trefoil.resp.codec.ReceivedCommand;

/// A command in a [CommandPipeline], from its decoding until its reply is handed over.
final class PendingCommand {

  enum State {
    /// Its rights are being checked, or its script is being fetched. It has had no effect.
    PREPARING,
    /// Its [PendingCommand#work] is known, and waits for its turn.
    WAITING,
    RUNNING,
    /// It has its reply.
    ANSWERED,
    /// Its reply is `NOTDONE` or `UNKNOWN`. The commands behind it are refused, so that none
    /// overtakes it.
    FAILED
  }

  final ReceivedCommand received;

  /// When it reached this machine, by `System.nanoTime`.
  final long arrivedNanos;

  State state = State.PREPARING;

  /// Null unless it was prepared.
  CommandWork work;

  /// Whether it may share an operation with its neighbours.
  boolean mayShare;

  /// Ends the work that is under way for it with a timeout; null if there is none.
  Runnable giveUp;

  /// Null until it [has ended][#hasEnded].
  byte[] reply;

  PendingCommand(ReceivedCommand received, long arrivedNanos) {
    this.received = received;
    this.arrivedNanos = arrivedNanos;
  }

  boolean hasEnded() {
    return state == State.ANSWERED || state == State.FAILED;
  }

  /// Its work must be on one key.
  AllowedCommand command() {
    return ((CommandWork.OnKey) work).command();
  }

  boolean writes() {
    return command().spec().writes();
  }
}
