package io.trefoil.transport;

import static io.trefoil.transport.TestPeer.CLUSTER;
import static io.trefoil.transport.TestPeer.eventually;
import static io.trefoil.transport.TestPeer.join;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.trefoil.Ports;
import io.trefoil.core.clock.ClockReading;
import io.trefoil.core.map.protocol.MapMessage;
import io.trefoil.core.map.protocol.ReplicationHealth;
import io.trefoil.core.membership.protocol.MembershipMessage;
import io.trefoil.core.memory.TestPools;
import io.trefoil.core.model.Address;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.ClusterVersion;
import io.trefoil.core.model.DedupState;
import io.trefoil.core.model.HybridTimestamp;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Peer;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Value;
import io.trefoil.core.model.Version;
import io.trefoil.core.node.Envelope;
import io.trefoil.core.node.Message;
import io.trefoil.core.register.protocol.KeyLocation;
import io.trefoil.core.register.protocol.Proposal;
import io.trefoil.core.register.protocol.RegisterMessage.Accept;
import io.trefoil.core.register.protocol.RoundId;
import io.trefoil.transport.message.TransportCounters;
import io.trefoil.transport.message.TransportCounters.Direction;
import io.trefoil.transport.message.TransportCounters.Protocol;
import io.trefoil.transport.message.TransportCounters.SocketKind;
import io.trefoil.transport.message.TransportSettings;
import io.trefoil.wire.codec.WireLimits;
import io.trefoil.wire.packet.ClusterKeys;
import io.trefoil.wire.packet.EncodedMessage;
import io.trefoil.wire.packet.PacketCodec;
import io.trefoil.wire.packet.PacketEncryptor;
import io.trefoil.wire.packet.PacketHeader;
import io.trefoil.wire.packet.PeerCipher;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.datagram.DatagramSocket;
import io.vertx.core.net.NetSocket;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class TransportTest {

  private static final Ballot BALLOT = new Ballot(1, new HybridTimestamp(5), new NodeId(1), 1);

  private final Vertx vertx = Vertx.vertx();
  private TestPeer a;
  private TestPeer b;

  @BeforeEach
  void open() {
    a = TestPeer.open(vertx, 1);
    b = TestPeer.open(vertx, 2);
  }

  @AfterEach
  void close() {
    a.close();
    b.close();
    join(vertx.close());
  }

  @Test
  void aMessageArrivesWithItsEnvelopeAndAnAnswerFindsItsWayBack() {
    a.send(b.peer(), List.of(nack(1)));
    eventually(() -> b.received.size() == 1);

    assertEquals(new TestPeer.Heard(a.peer(), a.envelope(b.id, nack(1))), b.received.getFirst());

    b.send(b.received.getFirst().from(), List.of(nack(2)));
    eventually(() -> a.messages().equals(List.of(nack(2))));
  }

  /// By datagrams and, as the second message is large, by streams.
  @Test
  void peersReachEachOtherOverIpv6() {
    assumeTrue(hasIpv6(), "this machine has no IPv6");
    TestPeer first = TestPeer.openIpv6(vertx, 3);
    TestPeer second = TestPeer.openIpv6(vertx, 4);

    first.send(second.peer(), List.of(nack(1)));
    eventually(() -> second.received.size() == 1);
    assertEquals(first.id, second.received.getFirst().from().id());
    second.send(second.received.getFirst().from(), List.of(accept(100_000)));
    eventually(() -> first.received.size() == 1);

    assertTrue(first.traffic(Direction.IN, SocketKind.STREAM).packets() > 0);
    first.close();
    second.close();
  }

  private static boolean hasIpv6() {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getByName("::1"))) {
      return socket.isBound();
    } catch (IOException _) {
      return false;
    }
  }

  @Test
  void whatOneIterationSendsToOnePeerSharesADatagram() {
    List<Message> messages = nacks(50);

    a.send(b.peer(), messages);
    eventually(() -> b.received.size() == 50);

    assertEquals(messages, b.messages());
    assertEquals(1, a.traffic(Direction.OUT, SocketKind.DATAGRAM).packets());
    assertEquals(1, b.traffic(Direction.IN, SocketKind.DATAGRAM).packets());
    assertEquals(
        a.traffic(Direction.OUT, SocketKind.DATAGRAM).bytes(),
        b.traffic(Direction.IN, SocketKind.DATAGRAM).bytes());
    assertEquals(50, b.transport.stats().messages(Direction.IN, Protocol.MEMBERSHIP));
  }

  @Test
  void noDatagramIsLongerThanItsLimit() {
    List<Message> messages = new ArrayList<>();
    for (int i = 0; i < 10; i++) {
      messages.add(accept(100 * i));
    }

    a.send(b.peer(), messages);
    eventually(() -> b.received.size() == 10);

    TransportCounters.Traffic sent = a.traffic(Direction.OUT, SocketKind.DATAGRAM);
    assertTrue(sent.packets() < 10 && sent.bytes() <= sent.packets() * WireLimits.DATAGRAM_BYTES);
    assertEquals(0, a.traffic(Direction.OUT, SocketKind.STREAM).packets());
  }

  @Test
  void messagesToTwoIdsAtOneAddressDoNotMix() {
    a.context.runOnContext(
        _ -> {
          a.transport.send(b.peer(), a.envelope(b.id, nack(1)));
          a.transport.send(Peer.at(b.transport.address()), a.envelope(NodeId.NONE, nack(2)));
          a.transport.send(b.peer(), a.envelope(b.id, nack(3)));
        });

    eventually(() -> b.received.size() == 3);
    assertEquals(
        List.of(b.id, NodeId.NONE, b.id),
        List.copyOf(b.received).stream().map(each -> each.envelope().to()).toList());
  }

  @Test
  void theLongestValueTravelsBothWaysOverOneStreamEach() {
    a.send(b.peer(), List.of(accept(WireLimits.VALUE_BYTES)));
    eventually(() -> b.received.size() == 1);
    Peer sender = b.received.getFirst().from();
    assertEquals(a.peer(), sender);
    b.send(sender, List.of(accept(WireLimits.VALUE_BYTES)));
    eventually(() -> a.received.size() == 1);

    assertEquals(List.of(accept(WireLimits.VALUE_BYTES)), a.messages());
    assertEquals(a.messages(), b.messages());
    assertEquals(2, a.traffic(Direction.OUT, SocketKind.STREAM).packets());
    assertEquals(0, a.traffic(Direction.OUT, SocketKind.DATAGRAM).packets());

    a.send(b.peer(), List.of(accept(2_000)));
    eventually(() -> b.received.size() == 2);
    assertEquals(2, a.transport.stats().streams());
  }

  @Test
  void aBurstTooLargeForDatagramsArrivesWhole() {
    List<Message> messages = new ArrayList<>();
    for (int i = 0; i < 5_000; i++) {
      messages.add(accept(i % 300));
    }

    a.send(b.peer(), messages);
    eventually(() -> b.received.size() == 5_000);

    assertTrue(a.traffic(Direction.OUT, SocketKind.DATAGRAM).packets() <= TokenBucket.BURST);
    assertTrue(a.traffic(Direction.OUT, SocketKind.STREAM).packets() > 1);
  }

  @Test
  void whatKeepsALeaseDoesNotWaitBehindValues() {
    List<Integer> partitions = IntStream.range(0, 4_096).map(i -> 3 * i).boxed().toList();
    Message large =
        new Message.OfMap(
            new MapMessage.ReportAnswer(1, true, ReplicationHealth.NONE, partitions, a.id, 1));
    List<Message> messages =
        new ArrayList<>(Collections.nCopies(20, accept(WireLimits.VALUE_BYTES)));
    messages.add(large);

    a.send(b.peer(), messages);
    eventually(() -> !b.received.isEmpty());

    assertTrue(a.dropped("queue-full") > 0);
    assertEquals(large, b.messages().getFirst());
    assertEquals(0, a.traffic(Direction.OUT, SocketKind.DATAGRAM).packets());
  }

  /// Vert.x alone reads one. An iteration is long if it also reads large values.
  @Test
  void oneIterationReadsAllDatagramsThatWait() {
    int count = 40;
    var atEndOfIteration = new CompletableFuture<Integer>();
    b.onMessage = () -> b.context.runOnContext(_ -> atEndOfIteration.complete(b.received.size()));
    b.context.runOnContext(
        _ -> {
          var to = new InetSocketAddress("127.0.0.1", b.transport.address().port());
          try (DatagramChannel socket = DatagramChannel.open()) {
            for (Message message : nacks(count)) {
              socket.send(ByteBuffer.wrap(PacketCodec.encode(a.envelope(b.id, message))), to);
            }
          } catch (IOException e) {
            atEndOfIteration.completeExceptionally(e);
          }
        });
    eventually(atEndOfIteration::isDone);

    assertTrue(atEndOfIteration.join() > count / 2, "read: " + atEndOfIteration.join());
  }

  @Test
  void whatANodeSendsToItselfTouchesNoNetwork() {
    a.send(a.peer(), List.of(nack(1)));
    a.send(new Peer(a.id, new Address("192.0.2.1", 9)), List.of(nack(2)));

    eventually(() -> a.messages().equals(List.of(nack(1), nack(2))));
    assertEquals(a.peer(), a.received.getFirst().from());
    assertEquals(0, a.traffic(Direction.OUT, SocketKind.DATAGRAM).packets());
  }

  @Test
  void whatIsMeantForAnotherNodeIsDroppedUnlessItIsMemberships() {
    var unknown = new Peer(new NodeId(99), b.transport.address());

    a.send(unknown, List.of(accept(1), new Message.OfMap(MapMessage.Pull.tell(1)), nack(1)));

    eventually(() -> b.received.size() == 1);
    assertEquals(List.of(nack(1)), b.messages());
    assertEquals(List.of("wrong-target", "wrong-target"), b.rejected);
  }

  @Test
  void anotherClustersPacketsAreDroppedAndCounted() {
    TestPeer foreign = TestPeer.open(vertx, 3, 0, CLUSTER + 1);

    foreign.send(b.peer(), List.of(nack(1)));
    foreign.send(b.peer(), List.of(accept(5_000)));

    eventually(() -> b.rejectedCount("foreign-cluster") == 2);
    assertEquals(List.of(), b.received);
    eventually(() -> foreign.transport.stats().streams() == 0);
    foreign.close();
  }

  @Test
  void bytesThatAreNoPacketAreDroppedAndCounted() {
    DatagramSocket socket = vertx.createDatagramSocket();
    Address to = b.transport.address();
    var random = new Random(1);
    for (int i = 0; i < 20; i++) {
      var bytes = new byte[10 + i];
      random.nextBytes(bytes);
      join(socket.send(Buffer.buffer(bytes), to.port(), to.host()));
    }
    eventually(() -> b.rejectedCount("magic") == 20);
    join(socket.close());

    a.send(b.peer(), List.of(nack(1)));
    eventually(() -> b.messages().equals(List.of(nack(1))));
  }

  /// Commit 3b47d119 marks the first packet of a stream with 12, whatever its cluster's version is.
  @Test
  void aStreamOfTheReleaseBeforeIsRead() throws IOException {
    Envelope sent = a.envelope(b.id, nack(1));
    var first =
        new PacketHeader(
            12,
            TestPeer.CLUSTER,
            a.id,
            1,
            0,
            NodeId.NONE,
            0,
            HybridTimestamp.ZERO,
            ClockReading.NONE);

    try (var socket = new Socket(b.transport.address().host(), b.transport.address().port())) {
      socket
          .getOutputStream()
          .write(PacketCodec.encodeHello(PacketEncryptor.NONE, first, a.transport.address()));
      socket
          .getOutputStream()
          .write(
              PacketCodec.encodeForStream(
                  PacketEncryptor.NONE,
                  PacketHeader.of(sent),
                  List.of(EncodedMessage.of(sent.message()))));
      eventually(() -> !b.received.isEmpty());
    }

    assertEquals(List.of(sent.message()), b.messages());
  }

  /// Commit 3b47d119 reads versions up to 14, and the releases before it do not.
  @Test
  void onlyTheReleaseBeforeCanReadAStream() throws IOException {
    try (var server = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      a.send(
          new Peer(b.id, new Address("127.0.0.1", server.getLocalPort())), List.of(accept(20_000)));

      try (Socket stream = server.accept()) {
        byte[] start = stream.getInputStream().readNBytes(PacketCodec.LENGTH_BYTES + 3);
        assertEquals(14, start[start.length - 1]);
      }
    }
  }

  @Test
  void aNodeOfAnotherVersionLearnsThatItIsRefused() {
    DatagramSocket socket = join(vertx.createDatagramSocket().listen(0, "127.0.0.1"));
    List<Buffer> answers = new CopyOnWriteArrayList<>();
    socket.handler(answer -> answers.add(answer.data()));
    Address to = b.transport.address();
    byte[] packet = PacketCodec.encode(a.envelope(b.id, nack(1)));
    packet[2] = ClusterVersion.NEWEST + 1;

    join(socket.send(Buffer.buffer(packet).slice(0, 4), to.port(), to.host()));
    join(socket.send(Buffer.buffer(packet), to.port(), to.host()));
    eventually(() -> b.rejectedCount("newer-version") == 2 && !answers.isEmpty());
    join(socket.close());

    assertEquals(List.of(Buffer.buffer(new byte[] {'T', 'F', ClusterVersion.NEWEST, 0})), answers);
    assertEquals(List.of(), b.received);
  }

  @Test
  void aStreamThatDoesNotBeginWithAHelloIsClosed() {
    streamIsClosedFor("framing", "GET / HTTP/1.1\r\n\r\n".getBytes());
    streamIsClosedFor("magic", new byte[] {0, 0, 0, 4, 1, 2, 3, 4});
    streamIsClosedFor("no-hello", streamed(a.envelope(b.id, nack(1))));
    assertEquals(List.of(), b.received);
  }

  @Test
  void aSenderWithoutAHelloCannotAnnounceALargePacket() {
    streamIsClosedFor("framing", new byte[] {0, 0, 4, 1});
  }

  @Test
  void silentConnectionsKeepNoPeerOut() throws IOException {
    List<Socket> silent = new ArrayList<>();
    try {
      for (int i = 0; i < 80; i++) {
        silent.add(new Socket("127.0.0.1", a.transport.address().port()));
      }
      eventually(
          () -> a.rejectedCount("no-hello") == 80 - 64 && a.transport.stats().streams() == 64);
    } finally {
      for (Socket socket : silent) {
        socket.close();
      }
    }
  }

  @Test
  void packetsThatArriveInPartUseLimitedMemoryTogether() throws IOException {
    TestPeer small = TestPeer.open(vertx, 7, 0, CLUSTER, ClusterKeys.NONE, 1 << 20);
    int half = 32 << 10;
    List<Socket> slow = new ArrayList<>();
    try {
      for (int i = 0; i < 40; i++) {
        Socket socket = new Socket("127.0.0.1", small.transport.address().port());
        slow.add(socket);
        socket.getOutputStream().write(hello(100 + i));
        socket.getOutputStream().write(ByteBuffer.allocate(4 + half).putInt(2 * half).array());
      }
      eventually(() -> small.rejectedCount("too-slow") == 40 - 16);
      a.send(small.peer(), List.of(accept(WireLimits.VALUE_BYTES / 2)));
      eventually(() -> small.received.size() == 1);
    } finally {
      for (Socket socket : slow) {
        socket.close();
      }
    }
  }

  /// Somebody who has recorded the hello of a node could open many streams with it.
  @Test
  void oneNodeHasFewStreams() throws IOException {
    List<Socket> copies = new ArrayList<>();
    try {
      for (int copy = 0; copy < 10; copy++) {
        Socket socket = new Socket("127.0.0.1", a.transport.address().port());
        copies.add(socket);
        socket.getOutputStream().write(hello(100));
      }
      eventually(
          () ->
              a.rejectedCount("too-many-streams") == 10 - 4 && a.transport.stats().streams() == 4);
    } finally {
      for (Socket copy : copies) {
        copy.close();
      }
    }
  }

  /// What a node with this id sends first on a stream.
  private byte[] hello(int id) {
    long cluster = a.envelope(b.id, nack(1)).cluster();
    return PacketCodec.encodeHello(
        PacketEncryptor.NONE,
        PacketHeader.of(cluster, new NodeId(id), 1),
        new Address("127.0.0.1", 7_000 + id));
  }

  @Test
  void aStreamCarriesOnlyItsOwnSendersPackets() {
    var header = PacketHeader.of(a.envelope(b.id, nack(1)));
    byte[] hello = PacketCodec.encodeHello(PacketEncryptor.NONE, header, a.transport.address());
    byte[] another = streamed(b.envelope(b.id, nack(2)));

    streamIsClosedFor("other-sender", Buffer.buffer(hello).appendBytes(another).getBytes());
    assertEquals(List.of(), b.received);
  }

  private void streamIsClosedFor(String reason, byte[] bytes) {
    Address to = b.transport.address();
    var socket = join(vertx.createNetClient().connect(to.port(), to.host()));
    var closed = Promise.<Void>promise();
    socket.closeHandler(closed::complete);
    join(socket.write(Buffer.buffer(bytes)));

    join(closed.future());
    assertEquals(1, b.rejectedCount(reason));
  }

  @Test
  void aPeerThatRestartsOnItsPortIsFoundAgain() {
    // A port that the system chose could go to another process during the restart.
    b.close();
    b = TestPeer.open(vertx, 2, Ports.free(1, 1), CLUSTER);
    a.send(b.peer(), List.of(nack(1), accept(5_000)));
    eventually(() -> b.received.size() == 2);
    Peer old = b.peer();
    b.close();
    eventually(() -> a.transport.stats().streams() == 0);

    b = TestPeer.open(vertx, 2, old.address().port(), CLUSTER);
    a.send(old, List.of(nack(2), accept(6_000)));

    eventually(() -> b.received.size() == 2);
    assertEquals(1, a.transport.stats().streams());
  }

  @Test
  void aPeerThatIsNotThereCostsNoMemory() {
    var gone = new Peer(new NodeId(9), new Address("127.0.0.1", Ports.free(1, 1)));
    for (int i = 0; i < 40; i++) {
      a.send(gone, List.of(nack(i), accept(WireLimits.VALUE_BYTES)));
    }

    eventually(() -> a.dropped("unreachable") + a.dropped("queue-full") == 40);
    assertEquals(0, a.transport.stats().streams());
  }

  @Test
  void answersGoToABoundedNumberOfAddresses() {
    for (int i = 0; i <= Transport.CHANNELS; i++) {
      String host = "127.1." + i / 250 + "." + i % 250;
      a.send(new Peer(new NodeId(9), new Address(host, 9)), List.of(nack(i)));
    }

    eventually(() -> a.dropped("too-many-peers") == 1);
  }

  @Test
  void peersThatDoNotReadShareAMemoryLimit() {
    TestPeer small = TestPeer.open(vertx, 7, 0, CLUSTER, ClusterKeys.NONE, 16 << 20);
    var server =
        join(vertx.createNetServer().connectHandler(NetSocket::pause).listen(0, "127.0.0.1"));
    for (int i = 1; i <= 8; i++) {
      var deaf = new Peer(new NodeId(9), new Address("127.0.0." + i, server.actualPort()));
      small.send(deaf, Collections.nCopies(12, accept(WireLimits.VALUE_BYTES)));
    }

    eventually(() -> small.dropped("queue-full") > 0);
    join(server.close());
  }

  @Test
  void aPeerThatDoesNotReadCostsABoundedQueueAndIsGivenUp() {
    var server =
        join(vertx.createNetServer().connectHandler(NetSocket::pause).listen(0, "127.0.0.1"));
    var deaf = new Peer(new NodeId(9), new Address("127.0.0.1", server.actualPort()));
    int sent = 60;
    for (int i = 0; i < sent; i++) {
      a.send(deaf, List.of(accept(WireLimits.VALUE_BYTES)));
    }

    // At most 40 MiB are on their way or waiting.
    eventually(() -> sent - a.dropped("queue-full") <= 40);

    eventually(() -> a.dropped("stalled") > 0 && a.transport.stats().streams() == 0);
    join(server.close());
  }

  @Test
  void closingDoesNotWaitForAPeerThatDoesNotRead() {
    var server =
        join(vertx.createNetServer().connectHandler(NetSocket::pause).listen(0, "127.0.0.1"));
    var deaf = new Peer(new NodeId(9), new Address("127.0.0.1", server.actualPort()));
    a.send(deaf, List.of(accept(WireLimits.VALUE_BYTES), accept(WireLimits.VALUE_BYTES)));
    for (int i = 0; i < 10; i++) {
      a.send(deaf, List.of(accept(WireLimits.VALUE_BYTES)));
    }
    eventually(() -> a.traffic(Direction.OUT, SocketKind.STREAM).packets() > 1);

    a.close();

    assertEquals(0, a.transport.stats().streams());
    join(server.close());
  }

  @Test
  void aPeerIsReachedByItsNameOnceThatIsLookedUp() {
    var named = new Peer(b.id, new Address("localhost", b.transport.address().port()));

    eventually(
        () -> {
          a.send(named, List.of(nack(1)));
          return !b.received.isEmpty();
        });
  }

  @Test
  void aPortThatIsTakenIsNamed() {
    int port = b.transport.address().port();

    var failure =
        assertThrows(CompletionException.class, () -> TestPeer.open(vertx, 4, port, CLUSTER));

    var taken = assertInstanceOf(BindException.class, failure.getCause());
    assertTrue(taken.getMessage().startsWith("trefoil.peer.port: port " + port + " is in use"));
  }

  @Test
  void aPortTakenForStreamsAloneIsNamedToo() {
    var server =
        join(Vertx.vertx().createNetServer().connectHandler(_ -> {}).listen(0, "127.0.0.1"));
    int port = server.actualPort();

    var failure =
        assertThrows(CompletionException.class, () -> TestPeer.open(vertx, 4, port, CLUSTER));

    var taken = assertInstanceOf(BindException.class, failure.getCause());
    assertTrue(taken.getMessage().startsWith("trefoil.peer.port: port " + port + " is in use"));
    join(server.close());
  }

  @Test
  void anAddressThatIsNotHereIsNamed() {
    var settings =
        new TransportSettings(
            new Address("192.0.2.1", 0),
            new Address("192.0.2.1", 0),
            CLUSTER,
            new NodeId(5),
            1,
            () -> ClusterKeys.NONE,
            PeerCipher.AES_256_GCM,
            TestPools.large(),
            4_096);

    var failure =
        assertThrows(
            CompletionException.class,
            () -> join(Transport.open(vertx.getOrCreateContext(), settings)));

    var message = assertInstanceOf(BindException.class, failure.getCause()).getMessage();
    assertTrue(message.startsWith("trefoil.peer.host"), message);
  }

  private static byte[] streamed(Envelope envelope) {
    return PacketCodec.encodeForStream(
        PacketEncryptor.NONE,
        PacketHeader.of(envelope),
        List.of(EncodedMessage.of(envelope.message())));
  }

  static Message nack(long number) {
    return new Message.OfMembership(new MembershipMessage.Nack(number));
  }

  private static List<Message> nacks(int count) {
    List<Message> nacks = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      nacks.add(nack(i));
    }
    return nacks;
  }

  static Message accept(int valueBytes) {
    var bytes = new byte[valueBytes];
    new Random(valueBytes).nextBytes(bytes);
    return new Message.OfRegister(
        new Accept(
            new RoundId(1, 1),
            new KeyLocation(new Key("key"), 3, 1),
            new Proposal(
                BALLOT, Record.of(new Version(BALLOT), Value.of(bytes)), DedupState.EMPTY, false)));
  }
}
