package io.trefoil.runtime.host;

import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.ServerChannel;
import io.netty.channel.SingleThreadEventLoop;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.EventExecutor;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.impl.ContextInternal;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// Finds out when the process has read what waits in its sockets now (docs/internals/registers.md).
///
/// The connections that wait must be accepted first. Then every event loop must poll its sockets.
/// Neither needs an idle moment, so this also ends on a process that is busy all the time.
@ChannelHandler.Sharable
final class SocketBacklog extends ChannelInboundHandlerAdapter {

  /// The JDK reports at most so many sockets in one poll. The others come first in the next.
  private static final int SOCKETS_PER_POLL = 1_024;

  private final ContextInternal context;
  private final List<ChannelPipeline> listeners = new ArrayList<>();
  private int accepted;

  private SocketBacklog(ContextInternal context) {
    this.context = context;
  }

  /// Ends when every socket that has something to read now has been read from.
  ///
  /// @param context of the event loop that accepts connections, which must call this
  static Future<Void> read(ContextInternal context) {
    return new SocketBacklog(context).read();
  }

  private Future<Void> read() {
    ((SingleThreadEventLoop) context.nettyEventLoop())
        .registeredChannelsIterator()
        .forEachRemaining(
            channel -> {
              if (channel instanceof ServerChannel) {
                listeners.add(channel.pipeline().addFirst(this));
              }
            });
    return accept().onComplete(_ -> listeners.forEach(this::leave)).compose(_ -> pollAll());
  }

  /// A listener that has closed has no handlers any more.
  private void leave(ChannelPipeline listener) {
    if (listener.context(this) != null) {
      listener.remove(this);
    }
  }

  @Override
  public void channelRead(ChannelHandlerContext listener, Object connection) {
    accepted++;
    listener.fireChannelRead(connection);
  }

  /// Ends when a poll has found the listeners' queues empty, or more has come than they can hold.
  private Future<Void> accept() {
    int before = accepted;
    return poll(context.nettyEventLoop(), 1)
        .compose(
            _ ->
                accepted == before || accepted > (long) NetUtil.SOMAXCONN * listeners.size()
                    ? Future.succeededFuture()
                    : accept());
  }

  /// One more poll is for the connections that a loop has only just been given.
  private Future<Void> pollAll() {
    List<Future<Void>> loops = new ArrayList<>();
    for (EventExecutor loop : context.owner().getEventLoopGroup()) {
      int sockets = ((SingleThreadEventLoop) loop).registeredChannels() + accepted;
      loops.add(poll(loop, 2 + sockets / SOCKETS_PER_POLL));
    }
    return Future.all(loops).mapEmpty();
  }

  /// A task that an event loop schedules for itself runs only after its next poll.
  private Future<Void> poll(EventExecutor loop, int times) {
    Promise<Void> polled = context.promise();
    loop.execute(() -> loop.schedule(() -> polled.complete(), 0, TimeUnit.NANOSECONDS));
    return times == 1 ? polled.future() : polled.future().compose(_ -> poll(loop, times - 1));
  }
}
