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
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/// Counts the memory of pipelined HTTP/1 requests: those that a client sends before its earlier
/// requests are answered. Vert.x queues them, and a decoded request takes far more memory than its
/// bytes on the wire. Their own tokens have not been checked yet, so they count for the client of
/// the last request that had one, or else for their address. A connection is closed if the budget
/// has no room for its requests, or if they wait for too long.
final class RequestsAhead extends ChannelDuplexHandler {

  /// About the memory of a request without a body, with a few headers.
  static final int REQUEST_BYTES = 4 << 10;

  /// About the memory of a header, without its text.
  static final int HEADER_BYTES = 100;

  /// The handler of Vert.x that takes requests.
  static final String SERVER = "handler";

  /// How long pipelined requests may wait for the end of the answer before them. A request takes a
  /// minute at most, so only a stream without an end takes longer.
  static final Duration MAX_WAIT = Duration.ofMinutes(2);

  private Budget.Hold memory;

  /// The authenticated client for which [#memory] counts; null if there is none.
  private String client;

  /// Closes the connection after [#MAX_WAIT]; null while no request waits.
  private Future<?> timer;

  /// The bytes counted for each unanswered request, oldest first. The request that is being
  /// answered counts as 0. At first, that is the request that caused this handler to be installed.
  private final Deque<Integer> waiting = new ArrayDeque<>(List.of(0));

  private RequestsAhead(Budget.Hold memory) {
    this.memory = memory;
  }

  /// About the memory of a request without its body.
  static int sizeOf(String uri, Iterable<Map.Entry<String, String>> headers) {
    int bytes = REQUEST_BYTES + uri.length();
    for (var header : headers) {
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
    HeadTimer.headRead(channel);
    channel.pipeline().addBefore(SERVER, null, new RequestsAhead(budget.open(client)));
  }

  /// Counts the waiting requests of a connection for this client from now on.
  static void authenticated(Channel channel, Budget budget, String client) {
    RequestsAhead requests = channel.pipeline().get(RequestsAhead.class);
    if (requests != null && !client.equals(requests.client)) {
      requests.client = client;
      requests.memory.close();
      requests.memory = budget.open(client);
      requests.hold(requests.waiting.stream().mapToInt(bytes -> bytes).sum(), channel);
    }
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

  private void startTimer(Channel channel) {
    if (timer == null && waiting.size() > 1 && channel.isOpen()) {
      timer =
          channel.eventLoop().schedule(() -> drop(channel), MAX_WAIT.toSeconds(), TimeUnit.SECONDS);
    }
  }

  private void stopTimer() {
    if (timer != null) {
      timer.cancel(false);
      timer = null;
    }
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    if (message instanceof HttpRequest request) {
      HeadTimer.headRead(context.channel());
      waiting.add(waiting.isEmpty() ? 0 : sizeOf(request.uri(), request.headers()));
      hold(waiting.getLast(), context.channel());
      startTimer(context.channel());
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
      waiting.remove();
      stopTimer();
      startTimer(context.channel());
      if (!waiting.isEmpty()) {
        // This request no longer waits, and its answer may be a stream without an end.
        hold(-waiting.remove(), context.channel());
        waiting.addFirst(0);
      }
    }
    context.write(message, promise);
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext context) {
    stopTimer();
    memory.close();
  }
}
