package io.trefoil.transport;

import static io.trefoil.transport.TestPeer.CLUSTER;
import static io.trefoil.transport.TestPeer.eventually;
import static io.trefoil.transport.TestPeer.join;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.Ports;
import io.trefoil.core.membership.protocol.MembershipMessage;
import io.trefoil.core.model.Address;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.DedupState;
import io.trefoil.core.model.HybridTimestamp;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Peer;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Value;
import io.trefoil.core.model.Version;
import io.trefoil.core.node.Message;
import io.trefoil.core.register.protocol.KeyLocation;
import io.trefoil.core.register.protocol.Proposal;
import io.trefoil.core.register.protocol.RegisterMessage.Accept;
import io.trefoil.core.register.protocol.RoundId;
import io.trefoil.transport.message.TransportCounters.Direction;
import io.trefoil.transport.message.TransportCounters.SocketKind;
import io.trefoil.transport.stream.FrameReader;
import io.trefoil.wire.RandomMessages;
import io.trefoil.wire.codec.WireLimits;
import io.trefoil.wire.packet.ClusterKeys;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.datagram.DatagramSocket;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class EncryptedTransportTest {

  private static final String K = "11".repeat(32);
  private static final String L = "22".repeat(32);
  private static final int COUNTER_AT = 24;
  private static final int PACKETS = Integer.getInteger("trefoil.packets", 5_000);

  /// No two of these share a packet.
  private static final int BATCH_BYTES = 64 << 10;

  private final Vertx vertx = Vertx.vertx();
  private final List<TestPeer> peers = new ArrayList<>();

  @AfterEach
  void close() {
    peers.forEach(TestPeer::close);
    join(vertx.close());
  }

  @Test
  void theLongestValueAndABurstTravelEncrypted() {
    TestPeer a = open(1, K);
    TestPeer b = open(2, K);
    List<Message> messages = new ArrayList<>(List.of(accept(WireLimits.VALUE_BYTES)));
    for (int i = 0; i < 500; i++) {
      messages.add(accept(i));
    }

    a.send(b.peer(), messages);
    eventually(() -> b.received.size() == messages.size());

    assertTrue(b.messages().containsAll(messages));
    assertEquals(List.of(), b.rejected);
  }

  /// One address opens as many streams as it likes, and says nothing on them.
  @Test
  void peersGetInWhileSilentConnectionsFillANode() throws IOException {
    TestPeer a = open(1, K);
    TestPeer b = open(2, K);
    List<Socket> silent = new ArrayList<>();
    try {
      var other =
          new Socket(
              "127.0.0.1", a.transport.address().port(), InetAddress.getByName("127.0.0.2"), 0);
      silent.add(other);
      for (int i = 0; i < 150; i++) {
        silent.add(new Socket("127.0.0.1", a.transport.address().port()));
      }
      eventually(() -> a.rejectedCount("no-hello") == silent.size() - 64);
      other.setSoTimeout(100);
      assertThrows(SocketTimeoutException.class, () -> other.getInputStream().read());

      b.send(a.peer(), List.of(accept(WireLimits.VALUE_BYTES)));
      eventually(() -> a.received.size() == 1);
    } finally {
      for (Socket socket : silent) {
        socket.close();
      }
    }
  }

  /// Membership's messages are never paced: whatever fits goes by datagram.
  @Test
  void theLongestEncryptedDatagramKeepsToTheLimit() {
    TestPeer a = open(1, K);
    List<Integer> lengths = Collections.synchronizedList(new ArrayList<>());
    DatagramSocket wire = listen(bytes -> lengths.add(bytes.length));

    a.send(at(wire), Collections.nCopies(1_000, nack(1L << 60)));
    eventually(() -> lengths.size() >= 10);

    int longest = List.copyOf(lengths).stream().mapToInt(each -> each).max().orElseThrow();
    assertTrue(longest <= WireLimits.DATAGRAM_BYTES && longest > 1_100, () -> longest + " bytes");
    assertEquals(0, a.traffic(Direction.OUT, SocketKind.STREAM).packets());
  }

  @Test
  void noNumberIsUsedTwiceOnEitherWay() {
    TestPeer a = open(1, K);
    TestPeer b = open(2, K);
    List<Long> counters = Collections.synchronizedList(new ArrayList<>());
    DatagramSocket wire = listen(bytes -> counters.add(counter(bytes)));
    List<byte[]> streamed = Collections.synchronizedList(new ArrayList<>());
    var server =
        join(
            vertx
                .createNetServer()
                .connectHandler(socket -> socket.handler(part -> streamed.add(part.getBytes())))
                .listen(wire.localAddress().port(), "127.0.0.1"));

    for (int i = 0; i < 20; i++) {
      a.send(at(wire), List.of(nack(i), accept(BATCH_BYTES)));
      a.send(b.peer(), List.of(nack(i), accept(BATCH_BYTES)));
    }
    eventually(() -> b.received.size() == 40);
    eventually(() -> counters.size() == elsewhere(a, b, SocketKind.DATAGRAM));
    eventually(() -> packets(streamed).size() == elsewhere(a, b, SocketKind.STREAM));
    packets(streamed).forEach(packet -> counters.add(counter(packet)));

    assertTrue(counters.size() > 20, counters::toString);
    assertEquals(counters.size(), new HashSet<>(counters).size());
    join(server.close());
  }

  /// How many packets the first peer has sent to peers other than the second.
  private static long elsewhere(TestPeer from, TestPeer other, SocketKind socketKind) {
    return from.traffic(Direction.OUT, socketKind).packets()
        - other.traffic(Direction.IN, socketKind).packets();
  }

  @Test
  void packetsUnderAnotherKeyAreRejectedAndTheirStreamsAreClosed() {
    TestPeer a = open(1, K);
    TestPeer b = open(2, L);

    a.send(b.peer(), List.of(nack(1)));
    a.send(b.peer(), List.of(accept(5_000)));

    eventually(() -> b.rejectedCount("unknown-key") == 2);
    eventually(() -> a.transport.stats().streams() == 0);
    assertEquals(List.of(), b.received);
  }

  /// Each has one changed bit, and some lack their end. `-Dtrefoil.packets=1000000` sends more of
  /// them.
  @Test
  void changedPacketsReachNoNode() {
    TestPeer a = open(1, K);
    TestPeer b = open(2, K);
    Runnable sendReal = sendChanged(a, b, () -> b.rejected.size() >= PACKETS || hasMessage(b));
    assertEquals(List.of(), b.received);
    awaitServing(b, sendReal);
  }

  /// Without a key, many of them are messages like any other.
  @Test
  void changedPacketsWithoutAKeyDoNotEndTheTransport() {
    TestPeer a = open(1, "none");
    TestPeer b = open(2, "none");
    Runnable sendReal = sendChanged(a, b, () -> b.rejected.size() + b.received.size() >= PACKETS);
    b.received.clear();
    awaitServing(b, sendReal);
  }

  private static boolean hasMessage(TestPeer peer) {
    return !peer.received.isEmpty();
  }

  /// Records a packet, and sends changed copies of it.
  ///
  /// @return what sends the packet itself
  private Runnable sendChanged(TestPeer from, TestPeer to, BooleanSupplier isEnough) {
    List<byte[]> recorded = new CopyOnWriteArrayList<>();
    DatagramSocket wire = listen(recorded::add);
    from.send(new Peer(to.id, at(wire).address()), List.of(nack(1), accept(100)));
    eventually(() -> !recorded.isEmpty());
    byte[] real = recorded.getFirst();
    Address target = to.transport.address();
    var random = new Random(1);
    while (!isEnough.getAsBoolean()) {
      byte[] changed =
          Arrays.copyOf(
              real, random.nextInt(8) == 0 ? 1 + random.nextInt(real.length) : real.length);
      changed[random.nextInt(changed.length)] ^= (byte) (1 << random.nextInt(8));
      join(wire.send(Buffer.buffer(changed), target.port(), target.host()));
    }
    return () -> join(wire.send(Buffer.buffer(real), target.port(), target.host()));
  }

  private static void awaitServing(TestPeer peer, Runnable sendReal) {
    eventually(
        () -> {
          sendReal.run();
          return peer.messages().contains(nack(1));
        });
  }

  /// All kinds of messages, under a member's id: claims, maps, promises, accepts, admin commands.
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void noMessageOfAForgerReachesANode(boolean hasOtherKey) {
    TestPeer node = open(2, K);
    TestPeer forger = open(1, hasOtherKey ? L : "none");
    var messages = new RandomMessages(1);
    for (int i = 0; i < 100; i++) {
      Message forged = messages.next();
      int before = node.rejected.size();
      eventually(
          () -> {
            forger.send(node.peer(), List.of(forged));
            return node.rejected.size() > before || !node.received.isEmpty();
          });
    }
    assertEquals(List.of(), node.received);
  }

  @Test
  void withoutKeysNobodyHearsAnEncryptedCluster() {
    TestPeer a = open(1, K);
    TestPeer b = open(2, "none");

    a.send(b.peer(), List.of(nack(1)));
    b.send(a.peer(), List.of(nack(2)));

    eventually(() -> b.rejectedCount("encrypted") == 1 && a.rejectedCount("unencrypted") == 1);
  }

  @Test
  void whileKeysAreRolledOutAllHearEachOther() {
    TestPeer a = open(1, "none", K);
    TestPeer b = open(2, K, "none");

    a.send(b.peer(), List.of(nack(1), accept(5_000)));
    b.send(a.peer(), List.of(nack(2), accept(6_000)));

    eventually(() -> a.received.size() == 2 && b.received.size() == 2);
  }

  private TestPeer open(long id, String... entries) {
    var peer = TestPeer.open(vertx, id, 0, CLUSTER, ClusterKeys.parse(List.of(entries)));
    peers.add(peer);
    return peer;
  }

  /// The port is free for TCP, too.
  private DatagramSocket listen(Consumer<byte[]> packets) {
    int port = Ports.free(1, 1);
    DatagramSocket socket = join(vertx.createDatagramSocket().listen(port, "127.0.0.1"));
    socket.handler(packet -> packets.accept(packet.data().getBytes()));
    return socket;
  }

  private static Peer at(DatagramSocket socket) {
    return new Peer(new NodeId(9), new Address("127.0.0.1", socket.localAddress().port()));
  }

  private static List<byte[]> packets(List<byte[]> parts) {
    List<byte[]> packets = new ArrayList<>();
    var reader = new FrameReader(packets::add, WireLimits.ENCRYPTED_PACKET_BYTES);
    List.copyOf(parts).forEach(part -> reader.read(Buffer.buffer(part)));
    return packets;
  }

  private static long counter(byte[] packet) {
    return ByteBuffer.wrap(packet).getLong(COUNTER_AT);
  }

  private static Message nack(long number) {
    return new Message.OfMembership(new MembershipMessage.Nack(number));
  }

  private static Message accept(int valueBytes) {
    var ballot = new Ballot(1, new HybridTimestamp(5), new NodeId(1), 1);
    return new Message.OfRegister(
        new Accept(
            new RoundId(1, 1),
            new KeyLocation(new Key("key"), 3, 1),
            new Proposal(
                ballot,
                Record.of(new Version(ballot), Value.of(new byte[valueBytes])),
                DedupState.EMPTY,
                false)));
  }
}
