package io.trefoil.resp.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.broadcast.protocol.BroadcastMessage;
import io.trefoil.core.model.Address;
import io.trefoil.core.operation.BroadcastResult;
import io.trefoil.redis.Bytes;
import io.trefoil.redis.program.ProgramCodec;
import io.trefoil.resp.RawResp;
import io.trefoil.resp.channel.Topic;
import io.trefoil.runtime.access.TokenTable;
import io.trefoil.runtime.view.Readiness;
import io.trefoil.service.Budget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Subscribers and publishers at one node. `SameRepliesIT` compares a cluster with Valkey.
class PubSubTest extends TestPort {

  @Test
  void aSubscriberGetsItsChannelsAndPatterns() throws IOException {
    RawResp subscriber = start();
    subscriber.expect(
        "SUBSCRIBE news; PSUBSCRIBE n*; GET a; PING",
        "[subscribe, news, :1]; [psubscribe, n*, :2]; -ERR Can't execute 'get'*; [pong, ]");
    connect().expect("PUBLISH other 0; SPUBLISH news 0; PUBLISH news 1", ":0; :0; :2");

    assertEquals(List.of("[message, news, 1]", "[pmessage, n*, news, 1]"), subscriber.read(2));
    subscriber.expect("RESET; PUBLISH news 2", "+RESET; :0");
  }

  @Test
  void pipelinedMessagesKeepTheirOrderAndTheirPlaceAmongOtherCommands() throws IOException {
    RawResp subscriber = start();
    subscriber.expect("SUBSCRIBE news", "[subscribe, news, :1]");
    List<Integer> numbers = IntStream.range(0, 600).boxed().toList();

    connect()
        .expect(
            numbers.stream()
                .map(i -> "PUBLISH news " + i + (i % 200 == 0 ? "; INCR n; PUBLISH" : ""))
                .collect(Collectors.joining("; ")),
            numbers.stream()
                .map(i -> i % 200 == 0 ? ":1; :" + (1 + i / 200) + "; -ERR wrong number*" : ":1")
                .collect(Collectors.joining("; ")));

    assertEquals(
        numbers.stream().map(i -> "[message, news, " + i + "]").toList(), subscriber.read(600));
  }

  @Test
  void onlyWhatHasCommittedIsPublishedAndOnlyOnce() throws IOException {
    RawResp subscriber = start();
    subscriber.expect("HELLO 3; SUBSCRIBE c; GET a", "*; >[subscribe, c, :1]; _");
    RawResp client = connect();
    // The script runs again for each key that it finds.
    String script = "EVAL redis.call('PUBLISH','c',ARGV[1])redis.call('INCR','b') 1 a ";
    client.expect(script + "1", "nil");
    client.expect("WATCH a; INCR a; MULTI; PUBLISH c lost; " + script + "lost; EXEC", "*; nil");
    client.expect("MULTI; PUBLISH c 2; " + script + "3; PUBLISH c 4; EXEC", "*; [:1, nil, :1]");

    for (int i = 1; i <= 4; i++) {
      assertEquals(">[message, c, " + i + "]", subscriber.read());
    }
  }

  @Test
  void aSubscriberThatDoesNotReadIsDisconnectedAlone() throws IOException {
    start().ask("SUBSCRIBE c");
    RawResp reading = connect();
    reading.ask("SUBSCRIBE c");
    RawResp publisher = connect();

    await(
        () -> {
          String receivers = publisher.ask("PUBLISH c " + LARGE);
          assertTrue(reading.read().endsWith(LARGE + "]"));
          return receivers.equals(":1");
        });
    await(() -> services.memory().answers().used() == 0);
  }

  /// With a copy for each pattern, this would need 200 MiB, and the budget has 40.
  @Test
  @Tag("slow")
  void aMessageIsHeldOnceHoweverManyReceiveIt() throws IOException {
    RawResp publisher = start();
    List<RawResp> subscribers = new ArrayList<>();
    for (int i = 0; i < 200; i++) {
      subscribers.add(connect());
      subscribers.getLast().ask("PSUBSCRIBE [n" + i + "]ews");
    }
    String message = "m".repeat(1 << 20);
    publisher.expect("PUBLISH news " + message, ":200");

    assertTrue(services.memory().answers().used() < 2 << 20);
    for (RawResp subscriber : subscribers) {
      assertTrue(subscriber.read().endsWith(", news, " + message + "]"));
    }
    await(() -> services.memory().answers().used() == 0);
  }

  @Test
  void aSubscriberIsDisconnectedIfThereIsNoMemoryForItsMessage() throws IOException {
    RawResp subscriber = start();
    subscriber.ask("SUBSCRIBE c");
    Budget answers = services.memory().answers();
    Budget.Hold others = answers.open("others");
    others.count(answers.capacity());

    assertEquals(
        1,
        services.broker().deliver(new Topic(Topic.Kind.CHANNEL, Bytes.of("c")), Bytes.of(LARGE)));
    others.close();
    assertEquals(RawResp.CLOSED, subscriber.read());
  }

  @Test
  void channelsFollowTheRightsOfTheToken(@TempDir Path folder) throws IOException {
    Path tokens =
        Files.write(
            folder.resolve("tokens"),
            List.of(
                "shop writer:shop/,reader:public/ " + TokenTable.hash("shop"),
                "other writer:other/ " + TokenTable.hash("other")));
    RawResp client = start("security.tokens=" + tokens);
    client.ask("HELLO 3 AUTH u shop");
    for (String command :
        List.of(
            "SUBSCRIBE shop/a other",
            "PSUBSCRIBE s*",
            "PUBLISH public/a 1",
            "PUBSUB CHANNELS",
            "PUBSUB NUMSUB other")) {
      client.expect(command, "-NOPERM *");
    }
    client.expect("MULTI; INCR shop/a; PUBLISH other 1; EXEC", "*; -NOPERM *; -EXECABORT *");
    client.expect("PSUBSCRIBE shop/*; AUTH other", ">[psubscribe, shop/*, :1]; +OK");
    connect().ask("AUTH shop; PUBLISH shop/a secret");

    assertEquals(RawResp.CLOSED, client.read());
  }

  @Test
  void subscriptionsHaveLimits() throws IOException {
    RawResp client = start();
    client.expect("SUBSCRIBE " + "c".repeat(1_025), "-ERR A channel or pattern has at most 1024*");
    String many = IntStream.range(0, 5_000).mapToObj(i -> " " + i).collect(Collectors.joining());
    client.expect(
        "PSUBSCRIBE" + many + "; PSUBSCRIBE a",
        "-NOTDONE *subscription-memory*; [psubscribe, a, :1]");
    connect()
        .expect(
            "PUBSUB NUMSUB" + " c".repeat(1_001) + "; COMMAND INFO" + " get".repeat(1_001),
            "-ERR PUBSUB NUMSUB takes at most 1000 channels.; -ERR COMMAND takes at most 1000 names.");
    for (String command : List.of("SUBSCRIBE", "PUNSUBSCRIBE")) {
      client.expect(command + " c".repeat(50_001), "-ERR A command names at most 50000 channels*");
    }
  }

  @Test
  void aNodeThatIsNotReadyConfirmsNoSubscription() throws IOException {
    node.show(new Readiness(false, "The node is isolated.", Map.of()));
    start().expect("SUBSCRIBE c; PUBLISH c 1", "-NOTDONE The node is isolated*; -NOTDONE *");
  }

  @Test
  void onlyANodeWithAQuorumAnnouncesAnotherMaster() throws IOException {
    RawResp client = start();
    client.ask("SUBSCRIBE +switch-master");
    connect()
        .expect(
            "PUBLISH +switch-master x; EVAL redis.call('PUBLISH','+switch-master','x') 0",
            "-NOPERM *; nil");

    assertEquals(1, masterAmong(true, 3, 1, 2));
    assertEquals(1, masterAmong(false, 3));
    assertEquals(2, masterAmong(false, 1));
    assertEquals(3, masterAmong(true, 3, 4));
    assertEquals("[message, +switch-master, mymaster host 1 host 3]", client.read());
  }

  @Test
  void aSentinelNamesOnlyANodeThatCanServe() throws IOException {
    RawResp client = start();
    services.sentinel().secondPassed(new Address("host", 7));
    String question = "SENTINEL get-master-addr-by-name mymaster";
    client.expect(
        question + "; SENTINEL MASTER other", "[host, 7]; -ERR No such master*'mymaster'.");
    node.show(new Readiness(false, "", Map.of("warm", false, "inService", true)));
    client.expect(question, "[host, 7]");
    node.show(new Readiness(false, "The node is draining.", Map.of()));
    client.expect(question + "; SENTINEL MASTERS", "nil; []");
  }

  @Test
  void aStoppingMasterIsNamedUntilItsConnectionsHaveEndedAndAQuestionWaitsForThat()
      throws IOException {
    RawResp client = start();
    var sentinel = services.sentinel();
    sentinel.secondPassed(new Address("host", 7));
    sentinel.stopping();

    client.send(RawResp.encode("SENTINEL get-master-addr-by-name mymaster"));
    await(sentinel::isMasterStopping);
    var answers = List.of(ProgramCodec.encode(sentinel.answer()));
    assertEquals(7, sentinel.choose(new BroadcastResult(answers, true)).orElseThrow().port());
    sentinel.stopped();

    assertEquals("nil", client.read());
  }

  @Test
  void aGapEndsOnlyTheConnectionsOfSubscribers() throws IOException {
    RawResp subscriber = start();
    subscriber.ask("SUBSCRIBE c");
    RawResp other = connect();
    other.ask("PING");
    node.broadcast(BroadcastMessage.GAP).await().indefinitely();
    assertEquals(RawResp.CLOSED, subscriber.read());
    other.expect("PING", "+PONG");
  }

  /// A node with a lower port has been ready for longer.
  private int masterAmong(boolean hasQuorum, int... ports) {
    var answers =
        IntStream.of(ports)
            .mapToObj(
                each ->
                    ProgramCodec.encode(List.of(Bytes.of("host"), Bytes.of(each), Bytes.of(each))))
            .toList();
    return services.sentinel().choose(new BroadcastResult(answers, hasQuorum)).orElseThrow().port();
  }
}
