package io.trefoil.resp.server;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.ssl.SslHandler;
import io.trefoil.redis.Reply;
import io.trefoil.redis.ReplyEncoder;
import io.trefoil.resp.Session;
import io.trefoil.resp.channel.Delivery;
import io.trefoil.resp.channel.Subscriber;
import io.trefoil.resp.codec.FramingException;
import io.trefoil.resp.codec.ReceivedCommand;
import io.trefoil.runtime.observe.LogLimit;
import io.trefoil.service.Budget;
import io.trefoil.service.ClientMemory;
import io.trefoil.service.problem.Problem;
import io.trefoil.service.problem.ProblemException;
import io.trefoil.service.problem.ProblemKind;
import io.vertx.core.impl.ContextInternal;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jboss.logging.Logger;

/// Moves the commands of one connection from its inbox through its pipeline to its outbox.
///
/// While the node is behind, it reads only a little ahead. While the client is behind with its
/// replies, nothing more is begun, but reading goes on within a budget: many clients write a whole
/// pipeline before they read.
///
/// Clients repeat a whole pipeline if the connection closes before its last reply. So the node
/// leaves a client only when it has answered all that has arrived. Only one that does not read is
/// dropped.
///
/// A Redis client looks for another node only when its connection closes. So the connection ends
/// when the node has been unable to serve for a while. No error announces that: a client would take
/// it for the reply to its next command, or for a protocol error.
final class RespConnection extends ChannelInboundHandlerAdapter implements Subscriber {

  private static final Logger LOG = Logger.getLogger(RespConnection.class);
  private static final LogLimit ABANDONED = new LogLimit(Duration.ofMinutes(1));

  /// After so many rounds, other connections of the event loop get to run.
  private static final int MAX_ROUNDS = 16;

  private static final int MAX_UNAUTHENTICATED_ROUNDS = 2;

  /// How long a reply waits for later ones, to be sent with them.
  private static final long FLUSH_MILLIS = 1;

  /// After so many seconds of an outage, the connection ends as soon as its client waits for
  /// nothing. A shorter outage, and the first seconds of a new connection, only bring errors.
  static final int LEAVE_SECONDS = 10;

  /// After so many seconds, it also ends in a transaction or a pipeline, between two commands.
  static final int FORCED_LEAVE_SECONDS = 20;

  /// A subscriber that has left so many bytes unread is disconnected at its next message.
  private static final int MAX_UNREAD_BYTES = 4 << 20;

  /// So much is read ahead, to know when commands have arrived and where their pipeline ends.
  private static final int READ_AHEAD_BYTES = 1 << 20;

  /// How long a stopping node keeps the socket of a client that may still be sending. Bytes that
  /// arrive at a closed socket reset the connection, which destroys the replies on their way.
  private static final long LINGER_MILLIS = 1_000;

  private final Channel channel;
  private final ContextInternal context;
  private final Session session;
  private final CommandInbox inbox;
  private final CommandPipeline pipeline;
  private final ReplyOutbox outbox;
  private final HeldMemory ahead = new HeldMemory();
  private final HeldMemory unread = new HeldMemory();
  private final CompletableFuture<Void> closable = new CompletableFuture<>();

  private enum Phase {
    OPEN,
    /// No more commands are taken.
    ENDING,
    /// All is answered. What still arrives is discarded: closing now could destroy unread replies.
    ENDED
  }

  private Phase phase = Phase.OPEN;

  /// The error after the last reply; null for none.
  private String farewell;

  /// Null unless the client must do something in time.
  private Future<?> deadline;

  /// For how many seconds in a row this connection has seen that the node cannot serve, and why.
  private int outageSeconds;

  private String outageReason;

  private boolean hasInputEnded;

  /// Whether the connection ends as soon as it is idle.
  private boolean isLeaving;

  private boolean wasQuiet;
  private boolean isOutputShut;

  /// When the last bytes reached this machine, by `System.nanoTime`. Once reading has paused, that
  /// is unknown, so the time stays as it was until the inbox is empty.
  private long arrivedNanos = System.nanoTime();

  private boolean hasPaused;

  /// Whether the client has left, and commands of it are still running; and the timer that ends
  /// them.
  private boolean isOrphan;

  private Future<?> orphanEnd;

  /// Null unless a reply may become due.
  private ScheduledFuture<?> replyTimer;

  private boolean isMoving;
  private boolean hasWork;
  private boolean isFlushDue;
  private boolean isYielding;

  RespConnection(
      Channel channel,
      ContextInternal context,
      Session session,
      PortCommands table,
      Grouping grouping) {
    this.channel = channel;
    this.context = context;
    this.session = session;
    this.inbox = new CommandInbox(session);
    this.pipeline = new CommandPipeline(session, table, grouping, inbox, this::step);
    this.outbox = new ReplyOutbox(channel);
    session.subscriptions().deliverTo(this);
  }

  @Override
  public void receive(Delivery delivery) {
    later(
        () -> {
          if (admits(delivery)) {
            // The confirmation of the subscription comes first.
            pipeline.drain(outbox);
            outbox.add(delivery.head(session.protocol()), delivery.message());
          } else {
            delivery.message().release();
          }
        });
  }

  /// Whether a message is to be sent. Ends the connection of a subscriber that may not have it.
  private boolean admits(Delivery delivery) {
    if (phase != Phase.OPEN || !session.subscriptions().contains(delivery.topic())) {
      return false;
    }
    if (outbox.bytes() > MAX_UNREAD_BYTES) {
      drop();
    } else if (!session.may(delivery.channel().toRead())) {
      end(null);
    }
    return phase == Phase.OPEN;
  }

  @Override
  public void messagesLost() {
    later(
        () -> {
          if (!session.subscriptions().isEmpty()) {
            end(null);
          }
        });
  }

  /// Ends the connection as soon as all that has arrived is answered. The result ends when the
  /// socket may be closed. For any thread.
  CompletableFuture<Void> stop() {
    later(
        () -> {
          leave("This node is stopping.");
          wasQuiet = isIdle() && System.nanoTime() - arrivedNanos > LINGER_MILLIS * 1_000_000;
        });
    return closable;
  }

  /// The node would refuse the waiting commands too, but a rate limit could make that take minutes.
  private void leave(String reason) {
    isLeaving = true;
    pipeline.refuseWaiting(
        new ProblemException(Problem.of(ProblemKind.NOT_READY, reason + " Nothing was done.")));
  }

  private boolean isIdle() {
    return pipeline.isEmpty() && inbox.isEmpty();
  }

  /// Notes one more second in which the node could not serve. For any thread.
  ///
  /// @param seconds how long that has lasted; 0 if it is over
  /// @param reason why the node is not ready, as a message
  void outageLasts(int seconds, String reason) {
    later(
        () -> {
          outageSeconds = Math.min(outageSeconds + 1, seconds);
          outageReason = reason;
        });
  }

  @Override
  public void handlerAdded(ChannelHandlerContext handler) {
    watchTime();
  }

  @Override
  public void channelRead(ChannelHandlerContext handler, Object message) {
    ByteBuf piece = (ByteBuf) message;
    if (phase == Phase.OPEN) {
      hasPaused &= !inbox.isEmpty();
      arrivedNanos = hasPaused ? arrivedNanos : System.nanoTime();
      pipeline.arrived(piece.readableBytes());
      inbox.add(ByteBufUtil.getBytes(piece), arrivedNanos);
    }
    piece.release();
    if (inbox.bytes() >= CommandPipeline.PACKET_BYTES) {
      step(this::limitInbox);
    }
  }

  /// Small pieces wait until here, so that the first reply is given with a view of what follows.
  @Override
  public void channelReadComplete(ChannelHandlerContext handler) {
    step(this::limitInbox);
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext handler) {
    step(
        () -> {
          if (phase == Phase.OPEN && channel.isWritable() && !session.isUnauthenticated()) {
            // The client has read a part of its replies.
            cancelDeadline();
          }
        });
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext handler, Object event) {
    if (event instanceof ChannelInputShutdownEvent) {
      step(() -> hasInputEnded = true);
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext handler, Throwable cause) {
    LOG.debug("A connection broke", cause);
    channel.unsafe().close(channel.newPromise());
  }

  /// As in Redis, commands still run if their client has left without waiting for the replies. That
  /// ends after one timeout, because the client may go on at another node.
  @Override
  public void channelInactive(ChannelHandlerContext handler) {
    hasInputEnded = true;
    isOrphan = phase != Phase.ENDED && !session.isUnauthenticated();
    cancelDeadline();
    if (isOrphan) {
      orphanEnd = after(session.settings().resp().timeout().toMillis(), this::abandon);
      step(() -> {});
    } else {
      release();
    }
    handler.fireChannelInactive();
  }

  private void abandon() {
    if (ABANDONED.next().isPresent()) {
      LOG.warnf(
          "The Redis client at %s has left without its replies. Its last commands may not have run.",
          session.address());
    }
    release();
  }

  private void release() {
    if (isOrphan) {
      orphanEnd.cancel(false);
    }
    isOrphan = false;
    phase = Phase.ENDED;
    cancelDeadline();
    inbox.clear();
    pipeline.close();
    outbox.clear();
    ahead.close();
    unread.close();
    closable.complete(null);
  }

  private void later(Runnable change) {
    channel.eventLoop().execute(() -> step(change));
  }

  /// Makes a change on the connection's thread, and does all that follows from it.
  private void step(Runnable change) {
    if (!channel.eventLoop().inEventLoop()) {
      later(change);
      return;
    }
    hasWork = true;
    if (isMoving) {
      change.run();
      return;
    }
    isMoving = true;
    ContextInternal outer = context.beginDispatch();
    try {
      change.run();
      move();
    } catch (RuntimeException defect) {
      LOG.error("A connection of the Redis protocol failed", defect);
      drop();
    } finally {
      context.endDispatch(outer);
      isMoving = false;
    }
  }

  private void move() {
    for (int round = 0; hasWork && !isYielding && (channel.isActive() || isOrphan); round++) {
      hasWork = false;
      pipeline.drain(outbox);
      if (isOrphan) {
        outbox.clear();
      } else if (outbox.bytes() >= ReplyOutbox.PART) {
        outbox.flush();
      }
      if (channel.isWritable() || isOrphan) {
        decode();
        pipeline.start();
      }
      watchReply();
      if (!hasWork) {
        send();
      } else if (round >= (session.isUnauthenticated() ? MAX_UNAUTHENTICATED_ROUNDS : MAX_ROUNDS)) {
        isYielding = true;
        after(0, () -> isYielding = false);
      }
    }
    if (channel.isActive()) {
      count();
      watchTime();
      boolean reads = !hasInputEnded && (inbox.bytes() == 0 || readsAhead());
      hasPaused |= !reads;
      channel.config().setAutoRead(reads);
    }
  }

  private boolean readsAhead() {
    Budget budget = session.memory().requests();
    return !session.isUnauthenticated()
        && (!channel.isWritable()
            || inbox.bytes() < READ_AHEAD_BYTES && budget.used() < budget.capacity() / 4);
  }

  /// One timer serves all commands, so a quick one costs none.
  private void watchReply() {
    long millis = pipeline.millisUntilDue();
    if (millis != Long.MAX_VALUE
        && (replyTimer == null || replyTimer.getDelay(TimeUnit.MILLISECONDS) > millis + 1)) {
      if (replyTimer != null) {
        replyTimer.cancel(false);
      }
      replyTimer =
          after(
              millis,
              () -> {
                replyTimer = null;
                pipeline.giveUpIfOverdue();
              });
    }
  }

  private void decode() {
    try {
      while (phase == Phase.OPEN && pipeline.hasRoom()) {
        if (isTimeToLeave()) {
          leave(outageReason);
        }
        Optional<ReceivedCommand> next = session.hasQuit() ? Optional.empty() : inbox.next();
        if (next.isEmpty()) {
          if (hasInputEnded || session.hasQuit() || isLeaving && isIdle()) {
            end(null);
          }
          return;
        }
        if (!session.isUnauthenticated()) {
          cancelDeadline();
        }
        if (next.get().isBlank()) {
          // It takes a round, or a flood of them would keep the event loop.
          step(next.get()::release);
          return;
        }
        pipeline.add(next.get(), inbox.arrivedNanos());
      }
    } catch (FramingException malformed) {
      end("ERR " + malformed.getMessage());
    }
  }

  /// Some libraries reconnect without telling the application. They would send the rest of a
  /// transaction without its MULTI or WATCH, so an open transaction gets more time.
  private boolean isTimeToLeave() {
    if (isLeaving || outageSeconds < LEAVE_SECONDS || inbox.hasHalfCommand()) {
      return false;
    }
    return outageSeconds >= FORCED_LEAVE_SECONDS || isIdle() && !session.hasTransaction();
  }

  private void send() {
    if (isOrphan && pipeline.isEmpty()) {
      release();
    } else if (pipeline.isEmpty()) {
      if (farewell != null) {
        outbox.add(ReplyEncoder.encode(new Reply.Failure(farewell), session.protocol()));
        farewell = null;
      }
      outbox.flush();
      if (phase != Phase.OPEN && outbox.bytes() == 0) {
        hangUp();
      }
    } else if (outbox.bytes() > 0 && !isFlushDue && channel.isWritable()) {
      isFlushDue = true;
      after(
          FLUSH_MILLIS,
          () -> {
            isFlushDue = false;
            outbox.flush();
          });
    }
  }

  private void hangUp() {
    if (phase == Phase.ENDING) {
      phase = Phase.ENDED;
      SslHandler tls = channel.pipeline().get(SslHandler.class);
      (tls == null ? channel.writeAndFlush(Unpooled.EMPTY_BUFFER) : tls.closeOutbound())
          .addListener(
              _ ->
                  step(
                      () -> {
                        if (channel instanceof DuplexChannel socket) {
                          socket.shutdownOutput();
                        }
                        isOutputShut = true;
                        after(wasQuiet ? 0 : LINGER_MILLIS, () -> closable.complete(null));
                      }));
    }
    if (hasInputEnded && isOutputShut) {
      drop();
    }
  }

  private Budget budget(Budget ofClients) {
    return session.isUnauthenticated() ? session.memory().unauthenticated() : ofClients;
  }

  private void count() {
    ClientMemory memory = session.memory();
    if (!ahead.set(budget(memory.requests()), session, inbox.bytes() + pipeline.uncountedBytes())) {
      later(this::endForMemory);
    }
    // Once the output is shut down, Netty holds nothing, but says that it is endlessly behind.
    long behind = channel.bytesBeforeWritable();
    long unsent =
        outbox.ownBytes() + pipeline.replyBytes() + (behind == Long.MAX_VALUE ? 0 : behind);
    if (!unread.set(budget(memory.answers()), session, unsent)) {
      later(this::drop);
    }
  }

  /// A client that does not read may send more only while its budget has room.
  private void limitInbox() {
    if (phase == Phase.OPEN && !channel.isWritable() && !ahead.hasRoom()) {
      endForMemory();
    }
  }

  private void endForMemory() {
    end(
        "ERR This client sent more commands ahead of their replies than this node has"
            + " memory for. This command and all later ones were not run.");
  }

  /// An idle client has all the time. A client has a deadline if the node waits for its token, for
  /// the rest of a command, for it to read replies, or for it to close the connection.
  private void watchTime() {
    boolean isWaiting = pipeline.isEmpty() || !channel.isWritable();
    boolean isOwed =
        phase == Phase.OPEN
            ? session.isUnauthenticated()
                || !channel.isWritable()
                || inbox.hasHalfCommand() && inbox.bytes() == 0
            : isWaiting;
    if (!isOwed) {
      cancelDeadline();
    } else if (deadline == null) {
      deadline = after(ClientMemory.UPLOAD_TIME.toMillis(), this::timedOut);
    }
  }

  private void timedOut() {
    if (phase == Phase.OPEN && channel.isWritable()) {
      end(
          "%s did not arrive within %d s."
              .formatted(
                  session.isUnauthenticated()
                      ? "NOAUTH A valid token"
                      : "ERR The rest of the command",
                  ClientMemory.UPLOAD_TIME.toSeconds()));
    } else {
      drop();
    }
  }

  private ScheduledFuture<?> after(long millis, Runnable change) {
    return channel.eventLoop().schedule(() -> step(change), millis, TimeUnit.MILLISECONDS);
  }

  private void cancelDeadline() {
    if (deadline != null) {
      deadline.cancel(false);
      deadline = null;
    }
  }

  private void end(String error) {
    if (phase == Phase.OPEN) {
      phase = Phase.ENDING;
      farewell = error;
      inbox.clear();
      cancelDeadline();
    }
  }

  /// Closes the connection without sending what its client has not read.
  private void drop() {
    phase = Phase.ENDED;
    channel.unsafe().close(channel.newPromise());
  }
}
