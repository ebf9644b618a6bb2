package io.trefoil.api.memory;

import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import io.trefoil.service.Budget;
import io.trefoil.service.problem.ProblemException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/// Counts the memory of pipelined HTTP/1 requests: those that a client sends before its earlier
/// requests are answered. Vert.x queues them, and a decoded request takes far more memory than its
/// bytes on the wire. A connection is closed if the budget has no room for its requests, or evicts
/// them.
final class RequestsAhead extends ChannelDuplexHandler {

  /// About the memory of a request without a body, with a few headers.
  static final int REQUEST_BYTES = 4 << 10;

  /// About the memory of a header, without its text.
  private static final int HEADER_BYTES = 100;

  /// The handler of Vert.x that takes requests.
  static final String SERVER = "handler";

  private final Budget.Hold memory;

  /// The bytes counted for each unanswered request, oldest first. A request that was not pipelined
  /// counts as 0. The first entry is the request that caused this handler to be installed.
  private final Deque<Integer> waiting = new ArrayDeque<>(List.of(0));

  private RequestsAhead(Budget.Hold memory) {
    this.memory = memory;
  }

  private static int sizeOf(HttpRequest request) {
    int bytes = REQUEST_BYTES + request.uri().length();
    for (var header : request.headers()) {
      bytes += HEADER_BYTES + header.getKey().length() + header.getValue().length();
    }
    return bytes;
  }

  /// Whether a connection has a request that is not answered completely.
  static boolean isAnswering(Channel channel) {
    RequestsAhead requests = channel.pipeline().get(RequestsAhead.class);
    return requests != null && !requests.waiting.isEmpty();
  }

  /// Counts the requests of a connection whose first request has just arrived.
  static void install(Channel channel, Budget budget, String client) {
    Budget.Hold memory = budget.open(client);
    memory.evictable(() -> channel.eventLoop().execute(() -> drop(channel)));
    HeadTimer.headRead(channel);
    channel.pipeline().addBefore(SERVER, null, new RequestsAhead(memory));
  }

  /// Closes a connection without sending what its client has not read.
  static void drop(Channel channel) {
    channel.unsafe().close(channel.newPromise());
  }

  private void hold(int bytes, Channel channel) {
    try {
      if (bytes != 0 && channel.isOpen()) {
        memory.grow(bytes);
      }
    } catch (ProblemException _) {
      drop(channel);
    }
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    if (message instanceof HttpRequest request) {
      HeadTimer.headRead(context.channel());
      waiting.add(waiting.isEmpty() ? 0 : sizeOf(request));
      hold(waiting.getLast(), context.channel());
    }
    if (message instanceof LastHttpContent) {
      HeadTimer.requestRead(context.channel());
    }
    if (context.channel().isOpen()) {
      context.fireChannelRead(message);
    } else {
      ReferenceCountUtil.release(message);
    }
  }

  @Override
  public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
    boolean isInterim =
        message instanceof HttpResponse response
            && response.status().equals(HttpResponseStatus.CONTINUE);
    if (message instanceof LastHttpContent && !isInterim && !waiting.isEmpty()) {
      hold(-waiting.remove(), context.channel());
    }
    context.write(message, promise);
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext context) {
    memory.close();
  }
}
