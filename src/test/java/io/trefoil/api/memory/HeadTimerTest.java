package io.trefoil.api.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2ConnectionHandlerBuilder;
import io.netty.handler.codec.http2.Http2FrameAdapter;
import io.trefoil.core.memory.Allowance;
import io.trefoil.service.Budget;
import io.vertx.core.http.HttpServerOptions;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/// Clients that are slow, on a connection in virtual time.
class HeadTimerTest {

  private static final int LIMIT = (int) HeadTimer.MAX_TIME.toSeconds();

  private final EmbeddedChannel channel = new EmbeddedChannel();
  private final Budget heads = Budget.ofEqualParts("test", new Allowance(20_000));
  private long nanos;

  @BeforeEach
  void connect() {
    channel.freezeTime();
    var timer = new HeadTimer(new HttpServerOptions(), heads.open("a"), () -> nanos);
    channel.pipeline().addFirst(timer);
  }

  private void receive(byte... bytes) {
    channel.writeInbound(Unpooled.wrappedBuffer(bytes));
  }

  private void receive(String text) {
    receive(text.getBytes(StandardCharsets.US_ASCII));
  }

  /// Whether the connection is open after the client has sent these bytes every second.
  private boolean staysOpen(int seconds, byte... bytes) {
    for (int second = 0; second < seconds && channel.isOpen(); second++) {
      receive(bytes);
      nanos += TimeUnit.SECONDS.toNanos(1);
      channel.advanceTimeBy(1, TimeUnit.SECONDS);
      channel.runPendingTasks();
    }
    return channel.isOpen();
  }

  @Test
  void theConnectionOfAPeerStaysOpen() {
    assertTrue(staysOpen(3 * LIMIT, (byte) 1));
  }

  @Nested
  class Http1 {

    @BeforeEach
    void addDecoder() {
      channel.pipeline().addLast(new HttpRequestDecoder());
    }

    @Test
    void aConnectionPaysForALargeHeadAndIsClosedIfItCannot() {
      String large = "GET /" + "p".repeat(4_000) + " HTTP/1.1\r\nA: " + "a".repeat(4_000) + "\r\n";
      receive("PUT / HTTP/1.1\r\nContent-Length: 30000\r\n\r\n" + "v".repeat(30_000));
      assertEquals(0, heads.used());
      receive(large);
      assertTrue(heads.used() > 8_000);
      receive("\r\nGET / HTTP/1.1\r\n\r\n");
      assertTrue(heads.used() > 8_000 && channel.isOpen());

      heads.open("b").count(20_000);
      receive(large + "B: " + "b".repeat(1_000) + "\r\n");
      assertFalse(channel.isOpen());
      assertEquals(20_000, heads.used());
    }

    /// The timer learns of heads from the handlers that a node's connection has.
    @Test
    void eachHeadHasItsOwnTime() {
      channel.pipeline().addLast(RequestsAhead.SERVER, new ChannelInboundHandlerAdapter());
      receive("GET / HTTP/1.1\r\nContent-Length: 1\r\n\r\n");
      RequestsAhead.install(channel, Budget.ofBytes("test", new Allowance(1 << 20)), "a");
      receive("x");
      for (int request = 0; request < 3; request++) {
        channel.writeOutbound(LastHttpContent.EMPTY_LAST_CONTENT);
        receive("GET / HTTP/1.1\r\nHost: ");
        assertTrue(staysOpen(LIMIT - 1, (byte) 'a'));
        receive("\r\n\r\n");
      }
      channel.writeOutbound(LastHttpContent.EMPTY_LAST_CONTENT);
      assertFalse(staysOpen(LIMIT, (byte) 'G'));
    }

    @Test
    void requestsDoNotWaitForEverBehindAnAnswerWithoutAnEnd() {
      Budget budget = Budget.ofBytes("test", new Allowance(1 << 20));
      int almost = (int) RequestsAhead.MAX_WAIT.toSeconds() - 1;
      channel.pipeline().addLast(RequestsAhead.SERVER, new ChannelInboundHandlerAdapter());
      RequestsAhead.install(channel, budget, "a");
      receive("GET / HTTP/1.1\r\n\r\n".repeat(2));
      assertTrue(staysOpen(almost));
      channel.writeOutbound(LastHttpContent.EMPTY_LAST_CONTENT);
      assertTrue(staysOpen(almost));
      assertTrue(budget.used() > 0);

      assertFalse(staysOpen(2));
      assertEquals(0, budget.used());
    }

    @Test
    void waitingRequestsCountForTheClientOnceItIsKnown() {
      Budget unknown = Budget.ofBytes("test", new Allowance(1 << 20));
      Budget known = Budget.ofBytes("test", new Allowance(1 << 20));
      channel.pipeline().addLast(RequestsAhead.SERVER, new ChannelInboundHandlerAdapter());
      RequestsAhead.install(channel, unknown, "address");
      receive("GET / HTTP/1.1\r\n\r\n");
      long each = unknown.used();

      RequestsAhead.authenticated(channel, known, "token");
      receive("GET / HTTP/1.1\r\n\r\n");

      assertTrue(each > 0);
      assertEquals(0, unknown.used());
      assertEquals(2 * each, known.used());
      channel.close();
      assertEquals(0, known.used());
    }

    @Test
    void aBodyIsNoHead() {
      receive((byte) 'P');
      HeadTimer.headRead(channel);
      assertTrue(staysOpen(3 * LIMIT, (byte) 'x'));
    }
  }

  /// Frames are written as their length, type, flags, stream and content (RFC 9113, 4.1).
  @Nested
  class Http2 {

    private static final byte[] PING = frame("000008 06 00 00000000 0000000000000000");

    private final Http2ConnectionHandler server =
        new Http2ConnectionHandlerBuilder()
            .frameListener(new Http2FrameAdapter())
            .gracefulShutdownTimeoutMillis(0)
            .build();

    private static byte[] frame(String hex) {
      return HexFormat.of().parseHex(hex.replace(" ", ""));
    }

    @BeforeEach
    void begin() {
      channel.pipeline().addLast(server);
      receive("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n");
      receive(frame("000000 04 00 00000000"));
    }

    /// `POST /`, with a body that never ends.
    private void ask(int stream) {
      receive(frame("000003 01 04 %08x 838784".formatted(stream)));
    }

    private void answer(int stream) {
      var context = channel.pipeline().context(server);
      var headers = new DefaultHttp2Headers().status("401");
      server.encoder().writeHeaders(context, stream, headers, 0, true, context.newPromise());
      channel.flush();
    }

    @Test
    void aHeadThatNeverEndsClosesTheConnection() {
      receive(frame("001000 01 04 00000001"));
      assertTrue(staysOpen(LIMIT - 1, (byte) 0x82));
      assertFalse(staysOpen(2, (byte) 0x82));
    }

    @Test
    void requestsKeepItOpenAndPingsDoNot() {
      for (int stream = 1; stream < 10; stream += 2) {
        ask(stream);
        answer(stream);
        assertTrue(staysOpen(LIMIT - 1, PING));
      }
      assertFalse(staysOpen(LIMIT + 2, PING));
    }

    @Test
    void aClientHasTimeDuringAnAnswerAndAfterIt() {
      ask(1);
      assertTrue(staysOpen(3 * LIMIT - 1, PING));
      answer(1);
      assertTrue(staysOpen(LIMIT - 1, PING));
    }
  }
}
