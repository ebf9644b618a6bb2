package io.trefoil.resp.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.trefoil.WaitLimit;
import io.trefoil.resp.RawResp;
import io.trefoil.resp.Session;
import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class BadInputTest extends TestPort {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "*1\r\n$99999999999\r\n",
        "POST / HTTP/1.1\r\n\r\n",
        "GET /v1/kv/a HTTP/1.1\r\n",
        "host: x\r\n"
      })
  void commandsBeforeGarbageAreAnsweredAndThoseBehindItAreNotRun(String garbage)
      throws IOException {
    RawResp client = start();
    client.send("INCR a\r\n" + garbage + "INCR a\r\n".repeat(50_000));
    assertEquals(":1", client.read());
    assertTrue(client.read().startsWith("-ERR Protocol error: "));
    assertEquals(RawResp.CLOSED, client.read());
    connect().expect("GET a", "1");
  }

  @Test
  void whatIsTooLargeFailsAlone() throws IOException {
    RawResp client = start("limits.value-bytes=4");
    client.expect(
        "SET a 1234; PING; SET a 12345; SET a " + LARGE + "; GET a",
        "+OK; +PONG; -ERR *; -ERR *value-bytes*; 1234");
    client.expect("GET " + "k".repeat(513) + "; PING", "-ERR The key has 513 bytes*; +PONG");
    client.expect("DEL" + " a".repeat(200_000) + "; GET a", "-ERR *batch-bytes*; 1234");
  }

  @Test
  void anEndlessScriptFailsAlone() throws IOException {
    start().expect("INCR a; EVAL while(1)do\tend 1 a; INCR a", ":1; -ERR *; :2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"SCARD big", "SRANDMEMBER small -1000", "SCRIPT LOAD return", "KEYS *"})
  void longWorkWaitsAwayFromTheEventLoop(String command) throws IOException {
    RawResp client = start("resp.timeout=50s");
    client.expect(
        "SADD big " + "x".repeat(MIB / 2) + "; SADD small " + "x".repeat(4_000), ":1; :1");
    // The decoded set goes to the copy, so the original must be decoded again.
    client.expect("COPY big copy; SADD copy y", ":1; :1");
    var gate = new CompletableFuture<Void>();
    services
        .computations()
        .run("other", 0, WaitLimit.MAX_WAIT, gate::join)
        .subscribe()
        .with(_ -> {});

    client.send(RawResp.encode(command));
    await(() -> services.memory().answers().used() > 0);
    connect().expect("SCARD small; INCR n", ":1; :1");
    gate.complete(null);

    assertFalse(client.read().startsWith("-"));
  }

  @Test
  void resultsOfLongWorkDoNotPileUpAtABusyEventLoop() throws IOException {
    start();
    List<String> order = new CopyOnWriteArrayList<>();
    vertx.runOnContext(
        _ -> {
          for (int i = 0; i < 2; i++) {
            services
                .computations()
                .run("a", 1, WaitLimit.MAX_WAIT, () -> order.add("made"))
                .subscribe()
                .with(_ -> order.add("taken"));
          }
          await(() -> !order.isEmpty());
        });

    await(() -> order.size() == 4);
    assertEquals(List.of("made", "taken", "made", "taken"), order);
  }

  @Test
  void longWorkRunsInOrderAndIsSkippedIfItWaitedTooLong() throws IOException {
    start();
    var gate = new CompletableFuture<String>();
    List<String> order = new CopyOnWriteArrayList<>();
    for (String client : List.of("first", "many", "many", "few")) {
      services
          .computations()
          .run(client, 1, WaitLimit.MAX_WAIT, () -> order.add(gate.join() + client))
          .subscribe()
          .with(_ -> {});
    }
    var late =
        services
            .computations()
            .run("many", 1, Duration.ZERO, () -> order.add("late"))
            .subscribeAsCompletionStage();
    gate.complete("");

    await(late::isCompletedExceptionally);
    assertEquals(List.of("first", "many", "many", "few"), order);
  }

  @Test
  void aClientThatNeverReadsIsToldWhereItsCommandsEnded() throws IOException {
    RawResp client = start();
    String commands = RawResp.encode("INCR n; ECHO " + LARGE);
    for (int i = 0; i < 120; i++) {
      client.send(commands);
    }
    assertTrue(services.memory().answers().used() < 3 * MIB);
    String count = "";
    String reply = client.read();
    for (; reply.startsWith(":") || reply.equals(LARGE); reply = client.read()) {
      count = reply.equals(LARGE) ? count : reply.substring(1);
    }
    assertTrue(reply.startsWith(CUT_OFF) && reply.endsWith("has memory for."), reply);
    connect().expect("GET n", count);
  }

  @Test
  void aReplyOfManyLargeValuesIsRefusedBeforeItFillsTheHeap() throws IOException {
    RawResp client = start();
    var keys = new StringBuilder();
    for (int i = 0; i < 40; i++) {
      client.expect("SET k" + i + " " + LARGE, "+OK");
      keys.append(" k" + i);
    }
    client.expect("MGET" + keys + "; PING", "-ERR too large a reply*; +PONG");
  }

  @Test
  void theKeysOfACommandAreCheckedBeforeAnyIsUsed() throws IOException {
    RawResp client = start();
    client.expect("DEL" + " b".repeat(2_000) + " " + "k".repeat(513), "-ERR The key has 513*");

    assertEquals("", operations());
  }

  @Test
  void aHalfCommandHasThirtySecondsAndAnIdleClientAllTheTime() throws IOException {
    start();
    EmbeddedChannel channel = embedded();
    assertEquals("+PONG\r\n", sendAndWait(channel, "PING\r\n", 100_000));
    assertEquals("", sendAndWait(channel, "*2\r\n$4\r\nEC", 20));
    assertEquals(
        "-ERR The rest of the command did not arrive within 30 s.\r\n",
        sendAndWait(channel, "H", 11));
    assertEquals("", sendAndWait(channel, "O\r\n$0\r\n\r\n", 31));
    assertFalse(channel.isOpen());
  }

  @Test
  void aClientThatReadsNothingForThirtySecondsIsDropped() throws IOException {
    start();
    EmbeddedChannel channel = embedded();
    for (int pause = 0; pause < 3; pause++) {
      setReading(channel, false);
      sendAndWait(channel, "PING\r\n", 20);
      setReading(channel, true);
      assertEquals("+PONG\r\n", sendAndWait(channel, "", 0));
    }
    setReading(channel, false);
    sendAndWait(channel, "PING\r\n".repeat(5_000), 20);
    assertTrue(services.memory().requests().used() > 0);

    sendAndWait(channel, "PING\r\n", 11);

    assertFalse(channel.isOpen());
    assertEquals(0, services.memory().requests().used());
  }

  private static void setReading(EmbeddedChannel channel, boolean isReading) {
    channel.unsafe().outboundBuffer().setUserDefinedWritability(1, isReading);
    channel.runPendingTasks();
  }

  @Test
  void aTransactionIsAbortedAfterFiveMinutes() throws IOException {
    start();
    EmbeddedChannel channel = embedded();
    assertEquals("+OK\r\n+QUEUED\r\n", sendAndWait(channel, "MULTI\r\nSET a 1\r\n", 299));
    assertTrue(services.memory().requests().used() > 0);

    assertEquals("+QUEUED\r\n", sendAndWait(channel, "SET a 2\r\n", 2));

    assertEquals(0, services.memory().requests().used());
    assertEquals(
        "-EXECABORT Transaction discarded because it was open for more than 5 minutes.\r\n",
        sendAndWait(channel, "EXEC\r\n", 0));
    assertEquals("", operations());
  }

  @Test
  void aFloodOfEmptyLinesDoesNotStarveOthers() throws IOException {
    start();
    EmbeddedChannel channel = embedded();
    channel.pipeline().fireChannelRead(Unpooled.copiedBuffer("\n".repeat(9_000) + "PING\n", UTF_8));
    assertTrue(channel.outboundMessages().isEmpty());
    assertEquals("+PONG\r\n", sendAndWait(channel, "", 1));
  }

  @Test
  void anUnauthenticatedClientCannotKeepItsConnection() throws IOException {
    start("security.tokens=src/test/resources/guest.tokens");
    assertEquals("+OK\r\n", sendAndWait(embedded(), "AUTH guest\r\n", 100));
    EmbeddedChannel channel = embedded();
    assertEquals("+RESET\r\n", sendAndWait(channel, "RESET\r\n", 20));
    assertTrue(sendAndWait(channel, "RESET\r\n", 11).contains("-NOAUTH A valid token did not"));
  }

  private EmbeddedChannel embedded() {
    var channel = new EmbeddedChannel();
    channel.freezeTime();
    var session =
        new Session(
            services, 1, SocketAddress.inetSocketAddress(1, "127.0.0.1"), channel.eventLoop());
    channel
        .pipeline()
        .addLast(
            new RespConnection(
                channel,
                vertx.createEventLoopContext(),
                session,
                new PortCommands(),
                new Grouping(() -> false, () -> false)));
    return channel;
  }

  private static String sendAndWait(EmbeddedChannel channel, String bytes, int seconds) {
    channel.writeInbound(Unpooled.copiedBuffer(bytes, UTF_8));
    channel.advanceTimeBy(seconds, TimeUnit.SECONDS);
    channel.runPendingTasks();
    var replies = new StringBuilder();
    for (ByteBuf part = channel.readOutbound(); part != null; part = channel.readOutbound()) {
      replies.append(part.toString(UTF_8));
      part.release();
    }
    return replies.toString();
  }
}
