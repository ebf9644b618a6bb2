package io.trefoil.resp.server;

import io.trefoil.resp.Session;
import io.trefoil.resp.codec.CommandDecoder;
import io.trefoil.resp.codec.FramingException;
import io.trefoil.resp.codec.ReceivedCommand;
import io.trefoil.runtime.settings.LimitSettings;
import io.trefoil.service.Budget;
import java.nio.ByteBuffer;
import java.util.Deque;
import java.util.LinkedList;
import java.util.Optional;

/// The bytes that a connection has received. They stay bytes until their command is next, because
/// commands take several times as much memory.
final class CommandInbox {

  /// About the memory of a piece without its bytes.
  private static final int PIECE_BYTES = 96;

  /// Keys, tokens and scripts need room, even if values must be tiny.
  private static final int MIN_WORD = 64 << 10;

  private final Session session;

  /// Linked, because an array would keep its largest size.
  private final Deque<Piece> pieces = new LinkedList<>();

  private record Piece(ByteBuffer bytes, long arrivedNanos) {}

  private long bytes;
  private long arrivedNanos;

  /// When the last piece reached this machine, by `System.nanoTime`.
  private long readNanos = System.nanoTime();

  private boolean hasPaused;

  /// Null between commands.
  private CommandDecoder decoder;

  CommandInbox(Session session) {
    this.session = session;
  }

  void add(byte[] piece) {
    hasPaused &= !isEmpty();
    readNanos = hasPaused ? readNanos : System.nanoTime();
    if (piece.length > 0) {
      pieces.add(new Piece(ByteBuffer.wrap(piece), readNanos));
      bytes += piece.length + PIECE_BYTES;
    }
  }

  /// Notes that the connection stops reading. When later bytes have reached this machine is unknown
  /// then, so they get the time of the last ones, until the inbox is empty.
  void pause() {
    hasPaused = true;
  }

  /// The memory of what is not decoded yet.
  long bytes() {
    return bytes;
  }

  boolean hasHalfCommand() {
    return decoder != null;
  }

  boolean isEmpty() {
    return bytes == 0 && decoder == null;
  }

  /// When the end of the command arrived that [#next] has given last.
  long arrivedNanos() {
    return arrivedNanos;
  }

  /// The next command; empty if it has not arrived whole.
  Optional<ReceivedCommand> next() throws FramingException {
    while (!pieces.isEmpty()) {
      if (decoder == null) {
        decoder = newDecoder();
      }
      Optional<ReceivedCommand> command = decoder.read(pieces.getFirst().bytes);
      arrivedNanos = pieces.getFirst().arrivedNanos;
      if (!pieces.getFirst().bytes.hasRemaining()) {
        bytes -= pieces.remove().bytes.capacity() + PIECE_BYTES;
      }
      if (command.isPresent()) {
        decoder = null;
        return command;
      }
    }
    return Optional.empty();
  }

  /// Unauthenticated clients use the budget for what needs no token, so that they take nothing from
  /// clients.
  private CommandDecoder newDecoder() {
    LimitSettings limits = session.settings().limits();
    int word = Math.max(MIN_WORD, limits.valueBytes());
    int command = Math.max(limits.batchBytes(), word + MIN_WORD);
    Budget budget =
        session.isUnauthenticated()
            ? session.memory().unauthenticated()
            : session.memory().requests();
    return new CommandDecoder(
        new CommandDecoder.Allowance(word, command, session.isUnauthenticated()),
        () -> budget.open(session.client()));
  }

  void clear() {
    pieces.clear();
    bytes = 0;
    if (decoder != null) {
      decoder.abandon();
      decoder = null;
    }
  }
}
