package io.trefoil.resp.server;

import static java.nio.charset.StandardCharsets.UTF_8;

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
/// It reads ahead within its client's budget, because many clients write a whole pipeline before
/// they read, and repeat it if the writing stalls. While the client is behind with its replies,
/// nothing more is begun.
///
/// Clients also repeat a whole pipeline if the connection closes before its last reply, and some
/// reconnect without their WATCH. So a node that stops or cannot serve closes the connection when
/// all is answered and no transaction is open. If that takes too long, it [cuts][#cutOff] the
/// pipeline off. Only a client that does not read is dropped.
final class RespConnection extends ChannelInboundHandlerAdapter
    implements Subscriber, Steps.Machine {

  private static final Logger LOG = Logger.getLogger(RespConnection.class);
  private static final LogLimit ABANDONED = new LogLimit(Duration.ofMinutes(1));
  private static final LogLimit CUT_OFF = new LogLimit(Duration.ofMinutes(1));

  private static final int MAX_ROUNDS = 16;
  private static final int MAX_UNAUTHENTICATED_ROUNDS = 2;

  /// How long a reply waits for later ones, to be sent with them.
  private static final long FLUSH_MILLIS = 1;

  /// The same while the connection waits to be idle. Callers that share it send their next command
  /// when they have a reply, so it would never be idle if they got their replies one by one.
  private static final long LEAVING_FLUSH_MILLIS = 250;

  /// After so many seconds of an outage, the connection ends as soon as its client waits for
  /// nothing. A shorter outage, and the first seconds of a new connection, only bring errors.
  static final int LEAVE_SECONDS = 10;

  /// After so many seconds, it is cut off.
  static final int FORCED_LEAVE_SECONDS = 20;

  /// A subscriber that has left so many bytes unread is disconnected at its next message.
  private static final int MAX_UNREAD_BYTES = 4 << 20;

  /// The most that is read ahead of a large command. Such commands take their bytes quickly, and
  /// need the budget themselves.
  private static final int AHEAD_OF_LARGE_BYTES = 1 << 20;

  /// How long a client that keeps its socket open gets to read its last reply.
  private static final long LAST_READ_MILLIS = 250;

  private enum Phase {
    SERVING,
    /// The node stops, so the connection ends as soon as it is idle.
    STOPPING,
    /// No more commands are taken, and what still arrives is discarded.
    ENDING,
    /// All is answered, and the last replies are on their way into the socket.
    FLUSHING,
    /// The output is shut. Closing the socket before the client does could destroy unread replies.
    LINGERING,
    /// The client has left, and commands of it still run.
    ORPHANED,
    CLOSED
  }

  private final Channel channel;
  private final Steps steps;
  private final Session session;
  private final CommandInbox inbox;
  private final CommandPipeline pipeline;
  private final ReplyOutbox outbox;
  private final HeldMemory ahead = new HeldMemory();
  private final HeldMemory unread = new HeldMemory();
  private final CompletableFuture<Void> finished = new CompletableFuture<>();
  private final CompletableFuture<Void> released = new CompletableFuture<>();

  private Phase phase = Phase.SERVING;
  private boolean hasInputEnded;

  /// What is sent after the last reply; null for nothing.
  private byte[] farewell;

  /// For how many seconds in a row this connection has seen that the node cannot serve.
  private int outageSeconds;

  // Each timer is null unless it runs.
  /// For what the client must do in time.
  private Future<?> deadline;

  private Future<?> orphanTimer;
  private Future<?> flushTimer;
  private ScheduledFuture<?> replyTimer;

  RespConnection(
      Channel channel,
      ContextInternal context,
      Session session,
      PortCommands table,
      Grouping grouping) {
    this.channel = channel;
    this.steps = new Steps(channel.eventLoop(), context, this);
    this.session = session;
    this.inbox = new CommandInbox(session);
    this.pipeline = new CommandPipeline(session, table, grouping, steps::now);
    this.outbox = new ReplyOutbox(channel);
    session.subscriptions().deliverTo(this);
  }

  @Override
  public void receive(Delivery delivery) {
    steps.later(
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
    if (!isOpen() || !session.subscriptions().contains(delivery.topic())) {
      return false;
    }
    if (outbox.bytes() > MAX_UNREAD_BYTES) {
      drop();
    } else if (!session.may(delivery.channel().toRead())) {
      end(null);
    }
    return isOpen();
  }

  @Override
  public void messagesLost() {
    steps.later(
        () -> {
          if (!session.subscriptions().isEmpty()) {
            end(null);
          }
        });
  }

  /// Ends the connection as soon as it is idle. The result ends when its client has had time to
  /// read the last reply. For any thread.
  CompletableFuture<Void> stop() {
    steps.later(() -> phase = phase == Phase.SERVING ? Phase.STOPPING : phase);
    return finished;
  }

  /// Ends when the connection is closed, and nothing runs for it any more.
  CompletableFuture<Void> released() {
    return released;
  }

  /// Ends the connection after the commands that have begun. For any thread.
  ///
  /// If others wait, the client gets a line that is no reply of the protocol. Every library reports
  /// that to its caller, and none repeats the pipeline. After a plain close, redis-py and go-redis
  /// would repeat it; and Jedis would hide an error reply for each command.
  ///
  /// @param reason a message
  void cutOff(String reason) {
    steps.now(
        () -> {
          if (!isOpen()) {
            return;
          }
          boolean isCut = pipeline.dropWaiting() || !inbox.isEmpty();
          if (isCut && CUT_OFF.next().isPresent()) {
            LOG.warnf(
                "The pipeline of the Redis client at %s is cut off. %s", session.address(), reason);
          }
          String line =
              "Trefoil cut off the pipeline; its first commands may have run. " + reason + "\r\n";
          end(isCut ? line.getBytes(UTF_8) : null);
        });
  }

  /// Whether commands are taken from a client that is still there.
  private boolean isOpen() {
    return phase == Phase.SERVING || phase == Phase.STOPPING;
  }

  /// A Redis client looks for another node only when its connection closes.
  private boolean isLeaving() {
    return phase == Phase.STOPPING || outageSeconds >= LEAVE_SECONDS;
  }

  private boolean isIdle() {
    return pipeline.isEmpty() && inbox.isEmpty();
  }

  /// Notes one more second in which the node could not serve. For any thread.
  ///
  /// @param seconds how long that has lasted; 0 if it is over
  /// @param reason why the node is not ready, as a message
  void outageLasts(int seconds, String reason) {
    steps.later(
        () -> {
          outageSeconds = Math.min(outageSeconds + 1, seconds);
          if (outageSeconds >= FORCED_LEAVE_SECONDS) {
            cutOff(reason);
          }
        });
  }

  @Override
  public void handlerAdded(ChannelHandlerContext handler) {
    watchTime();
  }

  @Override
  public void channelRead(ChannelHandlerContext handler, Object message) {
    ByteBuf piece = (ByteBuf) message;
    if (isOpen()) {
      if (isIdle()) {
        pipeline.begin();
      }
      inbox.add(ByteBufUtil.getBytes(piece));
    }
    piece.release();
    steps.now(this::limitInbox);
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext handler) {
    steps.now(
        () -> {
          if (isOpen() && channel.isWritable() && !session.isUnauthenticated()) {
            // The client has read a part of its replies.
            cancelDeadline();
          }
        });
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext handler, Object event) {
    if (event instanceof ChannelInputShutdownEvent) {
      steps.now(() -> hasInputEnded = true);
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
    cancelDeadline();
    if ((isOpen() || phase == Phase.ENDING) && !session.isUnauthenticated()) {
      orphanTimer = steps.after(session.settings().resp().timeout().toMillis(), this::abandon);
      steps.now(() -> phase = Phase.ORPHANED);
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
    if (orphanTimer != null) {
      orphanTimer.cancel(false);
    }
    phase = Phase.CLOSED;
    cancelDeadline();
    inbox.clear();
    pipeline.close();
    outbox.clear();
    ahead.close();
    unread.close();
    finished.complete(null);
    released.complete(null);
  }

  @Override
  public void round() {
    if (phase == Phase.CLOSED) {
      return;
    }
    pipeline.drain(outbox);
    if (phase == Phase.ORPHANED) {
      outbox.clear();
    } else if (outbox.bytes() >= ReplyOutbox.PART) {
      outbox.flush();
    }
    if (channel.isWritable() || phase == Phase.ORPHANED) {
      decode();
      pipeline.start();
    }
    watchReply();
  }

  @Override
  public int maxRounds() {
    return session.isUnauthenticated() ? MAX_UNAUTHENTICATED_ROUNDS : MAX_ROUNDS;
  }

  @Override
  public void settle() {
    if (channel.isActive()) {
      count();
      watchTime();
      boolean reads = !hasInputEnded && (inbox.bytes() == 0 || readsAhead());
      if (!reads) {
        inbox.pause();
      }
      channel.config().setAutoRead(reads);
    }
  }

  @Override
  public void broken(RuntimeException defect) {
    LOG.error("A connection of the Redis protocol failed", defect);
    drop();
  }

  private boolean readsAhead() {
    return !session.isUnauthenticated()
        && (!channel.isWritable()
            || (inbox.bytes() < AHEAD_OF_LARGE_BYTES || !pipeline.hasLargeCommand())
                && session.memory().requests().hasRoomAhead(session.client()));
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
          steps.after(
              millis,
              () -> {
                replyTimer = null;
                pipeline.giveUpIfOverdue();
              });
    }
  }

  private void decode() {
    try {
      while ((isOpen() || phase == Phase.ORPHANED) && pipeline.hasRoom()) {
        if (!inbox.isEmpty() && pipeline.isTooLate(inbox.arrivedNanos())) {
          cutOff("go-redis would not wait for the rest.");
        }
        Optional<ReceivedCommand> next = session.hasQuit() ? Optional.empty() : inbox.next();
        if (next.isEmpty()) {
          if (hasInputEnded
              || session.hasQuit()
              || isLeaving() && isIdle() && !session.hasTransaction()) {
            end(null);
          }
          return;
        }
        if (!session.isUnauthenticated()) {
          cancelDeadline();
        }
        if (next.get().isBlank()) {
          // It takes a round, or a flood of them would keep the event loop.
          steps.now(next.get()::release);
          return;
        }
        pipeline.add(next.get(), inbox.arrivedNanos());
      }
    } catch (FramingException malformed) {
      end(error("ERR " + malformed.getMessage()));
    }
  }

  @Override
  public void rest() {
    switch (phase) {
      case SERVING, STOPPING -> send();
      case ENDING -> {
        if (pipeline.isEmpty() && farewell != null) {
          outbox.add(farewell);
          farewell = null;
        }
        send();
        if (phase == Phase.ENDING && pipeline.isEmpty() && outbox.bytes() == 0) {
          hangUp();
        }
      }
      case LINGERING -> {
        if (hasInputEnded) {
          drop();
        }
      }
      case ORPHANED -> {
        if (pipeline.isEmpty()) {
          release();
        }
      }
      case FLUSHING, CLOSED -> {}
    }
  }

  private void send() {
    if (pipeline.isEmpty()) {
      outbox.flush();
    } else if (outbox.bytes() > 0 && flushTimer == null && channel.isWritable()) {
      flushTimer =
          steps.after(
              isLeaving() ? LEAVING_FLUSH_MILLIS : FLUSH_MILLIS,
              () -> {
                flushTimer = null;
                outbox.flush();
              });
    }
  }

  private void hangUp() {
    phase = Phase.FLUSHING;
    SslHandler tls = channel.pipeline().get(SslHandler.class);
    (tls == null ? channel.writeAndFlush(Unpooled.EMPTY_BUFFER) : tls.closeOutbound())
        .addListener(_ -> steps.now(this::linger));
  }

  private void linger() {
    if (phase == Phase.FLUSHING) {
      phase = Phase.LINGERING;
      if (channel instanceof DuplexChannel socket) {
        socket.shutdownOutput();
      }
      steps.after(
          Math.max(0, LAST_READ_MILLIS - outbox.quietMillis()), () -> finished.complete(null));
    }
  }

  private Budget budget(Budget ofClients) {
    return session.isUnauthenticated() ? session.memory().unauthenticated() : ofClients;
  }

  private void count() {
    ClientMemory memory = session.memory();
    if (!ahead.set(budget(memory.requests()), session, inbox.bytes() + pipeline.uncountedBytes())) {
      steps.later(this::endForMemory);
    }
    // Once the output is shut down, Netty holds nothing, but says that it is endlessly behind.
    long behind = channel.bytesBeforeWritable();
    long unsent =
        outbox.ownBytes() + pipeline.replyBytes() + (behind == Long.MAX_VALUE ? 0 : behind);
    if (!unread.set(budget(memory.answers()), session, unsent)) {
      steps.later(this::drop);
    }
  }

  /// A client that does not read may send more only while its budget has room.
  private void limitInbox() {
    if (isOpen() && !channel.isWritable() && !ahead.hasRoom()) {
      endForMemory();
    }
  }

  private void endForMemory() {
    cutOff("The client sent more commands ahead of their replies than the node has memory for.");
  }

  /// An idle client has all the time. A client has a deadline if the node waits for its token, for
  /// the rest of a command, for it to read replies, or for it to close the connection.
  private void watchTime() {
    boolean isWaiting = pipeline.isEmpty() || !channel.isWritable();
    boolean isOwed =
        isOpen()
            ? session.isUnauthenticated()
                || !channel.isWritable()
                || inbox.hasHalfCommand() && inbox.bytes() == 0
            : isWaiting;
    if (!isOwed) {
      cancelDeadline();
    } else if (deadline == null) {
      deadline = steps.after(ClientMemory.UPLOAD_TIME.toMillis(), this::timedOut);
    }
  }

  private void timedOut() {
    if (isOpen() && channel.isWritable()) {
      end(
          error(
              "%s did not arrive within %d s."
                  .formatted(
                      session.isUnauthenticated()
                          ? "NOAUTH A valid token"
                          : "ERR The rest of the command",
                      ClientMemory.UPLOAD_TIME.toSeconds())));
    } else {
      drop();
    }
  }

  private void cancelDeadline() {
    if (deadline != null) {
      deadline.cancel(false);
      deadline = null;
    }
  }

  private byte[] error(String text) {
    return ReplyEncoder.encode(new Reply.Failure(text), session.protocol());
  }

  /// Takes no more commands.
  ///
  /// @param last what is sent after the last reply; null for nothing
  private void end(byte[] last) {
    inbox.clear();
    if (isOpen()) {
      phase = Phase.ENDING;
      farewell = last;
      cancelDeadline();
    }
  }

  /// Closes the connection without sending what its client has not read.
  private void drop() {
    phase = Phase.CLOSED;
    channel.unsafe().close(channel.newPromise());
  }
}
