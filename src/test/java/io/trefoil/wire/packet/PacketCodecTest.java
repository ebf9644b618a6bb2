package io.trefoil.wire.packet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import io.trefoil.core.broadcast.protocol.BroadcastMessage;
import io.trefoil.core.clock.ClockReading;
import io.trefoil.core.listing.protocol.ListingMessage;
import io.trefoil.core.map.protocol.MapMessage;
import io.trefoil.core.membership.protocol.MembershipMessage;
import io.trefoil.core.model.Address;
import io.trefoil.core.model.ClusterVersion;
import io.trefoil.core.model.HybridTimestamp;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.report.ReportMessage;
import io.trefoil.core.node.Envelope;
import io.trefoil.core.node.Message;
import io.trefoil.core.register.protocol.RegisterMessage;
import io.trefoil.core.snapshot.protocol.SnapshotMessage;
import io.trefoil.core.stabilization.protocol.StabilizationMessage;
import io.trefoil.core.watch.protocol.WatchMessage;
import io.trefoil.wire.RandomMessages;
import io.trefoil.wire.codec.WireLimits;
import io.trefoil.wire.proto.PacketProto;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class PacketCodecTest {

  private static final long CLUSTER = 0x5eedL;
  private static final PacketEncryptor UNENCRYPTED = PacketEncryptor.NONE;
  private static final Set<Class<?>> EVERY_KIND =
      Stream.of(
              RegisterMessage.class,
              MembershipMessage.class,
              MapMessage.class,
              StabilizationMessage.class,
              ListingMessage.class,
              SnapshotMessage.class,
              WatchMessage.class,
              BroadcastMessage.class,
              ReportMessage.class)
          .flatMap(PacketCodecTest::leaves)
          .collect(Collectors.toSet());
  private static final int KINDS = EVERY_KIND.size();

  private static final ClockReading CLOCKS = new ClockReading(1L << 41, 1L << 50, 2, 1L << 49);

  private static final PacketHeader HEADER =
      new PacketHeader(
          ClusterVersion.OLDEST,
          CLUSTER,
          new NodeId(7),
          1,
          0,
          NodeId.NONE,
          3,
          new HybridTimestamp(1L << 40),
          CLOCKS);

  private final PacketOpener packetOpener = new PacketOpener(() -> ClusterKeys.NONE);

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
  void everyMessageComesOutAsItWentIn(long seed) {
    var messages = new RandomMessages(seed);
    for (int i = 0; i < 20 * KINDS; i++) {
      Envelope envelope = messages.nextEnvelope(CLUSTER);

      DecodedPacket.Packet packet = decoded(PacketCodec.encode(envelope));

      assertEquals(List.of(envelope), packet.envelopes());
      assertEquals(0, packet.skipped());
      assertEquals(Optional.empty(), packet.hello());
    }
  }

  @Test
  void everyKindOfMessageIsAmongThem() {
    var messages = new RandomMessages(1);
    Set<Class<?>> seen = new HashSet<>();
    for (int i = 0; i < 2 * KINDS; i++) {
      seen.add(
          switch (messages.next()) {
            case Message.OfRegister(var register) -> register.getClass();
            case Message.OfMembership(var membership) -> membership.getClass();
            case Message.OfMap(var map) -> map.getClass();
            case Message.OfStabilization(var stabilization) -> stabilization.getClass();
            case Message.OfListing(var listing) -> listing.getClass();
            case Message.OfBroadcast(var broadcast) -> broadcast.getClass();
            case Message.OfSnapshot(var snapshot) -> snapshot.getClass();
            case Message.OfWatch(var watch) -> watch.getClass();
            case Message.OfReport(var report) -> report.getClass();
          });
    }

    assertEquals(EVERY_KIND, seen);
  }

  private static Stream<Class<?>> leaves(Class<?> type) {
    return type.isSealed()
        ? Arrays.stream(type.getPermittedSubclasses()).flatMap(PacketCodecTest::leaves)
        : Stream.of(type);
  }

  @Test
  void manyMessagesShareOnePacketAndItsSizeIsKnownBefore() {
    var messages = new RandomMessages(9);
    List<Message> sent = new ArrayList<>();
    List<EncodedMessage> encodeds = new ArrayList<>();
    int size = 0;
    for (int i = 0; i < KINDS; i++) {
      Message message = messages.next();
      sent.add(message);
      EncodedMessage encoded = EncodedMessage.of(message);
      encodeds.add(encoded);
      size += encoded.bytes();
    }

    byte[] bytes = PacketCodec.encode(UNENCRYPTED, HEADER, encodeds);

    assertTrue(bytes.length > size && bytes.length <= size + PacketCodec.OVERHEAD_BYTES);
    assertEquals(sent.stream().map(HEADER::envelope).toList(), decoded(bytes).envelopes());
  }

  @Test
  void theLargestHeaderStaysWithinItsOverhead() {
    var header =
        new PacketHeader(
            ClusterVersion.OLDEST,
            -1,
            new NodeId(-1),
            Long.MAX_VALUE,
            -1,
            new NodeId(-1),
            Long.MAX_VALUE,
            new HybridTimestamp(-1),
            new ClockReading(
                Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE));

    assertTrue(
        PacketCodec.encode(UNENCRYPTED, header, List.of()).length <= PacketCodec.OVERHEAD_BYTES);
  }

  @Test
  void aHelloTellsWhereItsSenderIsReached() {
    var address = new Address("fe80::1", 7_400);

    byte[] bytes = PacketCodec.encodeHello(UNENCRYPTED, HEADER, address);

    byte[] packet = Arrays.copyOfRange(bytes, PacketCodec.LENGTH_BYTES, bytes.length);
    assertEquals(
        new DecodedPacket.Packet(HEADER, Optional.of(address), List.of(), 0), decoded(packet));
    assertEquals(packet.length, bytes[3]);
  }

  @Test
  void aPacketOnAStreamStandsAfterItsLength() {
    EncodedMessage encoded = EncodedMessage.of(new RandomMessages(1).next());

    byte[] bytes = PacketCodec.encodeForStream(UNENCRYPTED, HEADER, List.of(encoded));

    byte[] packet = PacketCodec.encode(UNENCRYPTED, HEADER, List.of(encoded));
    assertEquals(packet.length, ByteBuffer.wrap(bytes).getInt());
    assertTrue(
        Arrays.equals(bytes, PacketCodec.LENGTH_BYTES, bytes.length, packet, 0, packet.length));
  }

  @Test
  void anotherClustersPacketIsRefused() {
    byte[] bytes = PacketCodec.encode(UNENCRYPTED, HEADER, List.of());

    assertEquals(
        new DecodedPacket.Rejected("foreign-cluster"),
        PacketCodec.decode(bytes, CLUSTER + 1, packetOpener));
  }

  @Test
  void anotherFrameIsRefused() {
    byte[] good = PacketCodec.encode(UNENCRYPTED, HEADER, List.of());

    assertEquals("short", rejected(Arrays.copyOf(good, 3)));
    assertEquals("magic", rejected(with(good, 0, 'H')));
    assertEquals("newer-version", rejected(with(good, 2, ClusterVersion.NEWEST + 1)));
    assertEquals("older-version", rejected(with(good, 2, ClusterVersion.OLDEST_RECEIVED - 1)));
    assertEquals("older-version", rejected(Arrays.copyOf(good, 4)), "an older node's refusal");
    assertEquals("encrypted", rejected(with(good, 3, 1)));
    assertEquals("too-large", rejected(Arrays.copyOf(good, WireLimits.MAP_PACKET_BYTES + 1)));
  }

  @Test
  void aHeaderWithoutASenderOrARunIsRefused() {
    var anonymous =
        new PacketHeader(
            ClusterVersion.OLDEST, CLUSTER, NodeId.NONE, 1, 0, NodeId.NONE, 0, HEADER.at(), CLOCKS);
    var unborn =
        new PacketHeader(
            ClusterVersion.OLDEST,
            CLUSTER,
            new NodeId(7),
            0,
            0,
            NodeId.NONE,
            0,
            HEADER.at(),
            CLOCKS);

    assertEquals("node", rejected(PacketCodec.encode(UNENCRYPTED, anonymous, List.of())));
    assertEquals("run", rejected(PacketCodec.encode(UNENCRYPTED, unborn, List.of())));
  }

  @Test
  void onlyAMapMayMakeAPacketLarge() {
    var padded = PacketProto.Message.newBuilder();
    padded.setUnknownFields(
        UnknownFieldSet.newBuilder()
            .addField(99, field(ByteString.copyFrom(new byte[WireLimits.PACKET_BYTES])))
            .build());
    var map = generated(new Message.OfMap(MapMessage.Pull.tell(1)));

    assertEquals("too-large", rejected(frame(padded.build())));
    DecodedPacket.Packet packet = decoded(frame(padded.setMap(map.getMap()).build()));
    assertEquals(1, packet.envelopes().size());
  }

  @Test
  void aMessageOfANewerVersionIsSkippedAlone() {
    var unknown = PacketProto.Message.newBuilder();
    unknown.setUnknownFields(
        UnknownFieldSet.newBuilder().addField(99, field(ByteString.copyFromUtf8("new"))).build());
    var nack = new Message.OfMembership(new MembershipMessage.Nack(1));
    var newKind = generated(new RandomMessages(1).next()).toBuilder();
    newKind.getRegisterBuilder().getReadBuilder().setKindValue(99);

    DecodedPacket.Packet packet = decoded(frame(unknown.build(), generated(nack), newKind.build()));

    assertEquals(List.of(HEADER.envelope(nack)), packet.envelopes());
    assertEquals(2, packet.skipped());
  }

  @Test
  void aMistakeInOneMessageRejectsThePacket() {
    var nack = generated(new Message.OfMembership(new MembershipMessage.Nack(1)));
    var read = generated(new RandomMessages(1).next()).toBuilder();
    read.getRegisterBuilder().getReadBuilder().getLocationBuilder().setKey("");

    assertEquals("key", rejected(frame(nack, read.build())));
  }

  @Test
  void randomBytesNeverDoMoreThanBeRejected() {
    var random = new Random(42);
    byte[] good = PacketCodec.encode(UNENCRYPTED, HEADER, List.of());
    for (int i = 0; i < Integer.getInteger("trefoil.packets", 20_000); i++) {
      var bytes = new byte[random.nextInt(200)];
      random.nextBytes(bytes);
      System.arraycopy(good, 0, bytes, 0, Math.min(random.nextInt(good.length), bytes.length));

      PacketCodec.decode(bytes, CLUSTER, packetOpener);
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {11, 12, 13, 14})
  void flippedBitsNeverDoMoreThanBeRejected(long seed) {
    var messages = new RandomMessages(seed);
    var random = new Random(seed);
    for (int i = 0; i < Math.max(10 * KINDS, Integer.getInteger("trefoil.packets", 0) / 80); i++) {
      byte[] good =
          PacketCodec.encode(UNENCRYPTED, HEADER, List.of(EncodedMessage.of(messages.next())));
      for (int j = 0; j < 20; j++) {
        byte[] bad = good.clone();
        for (int k = 0; k <= random.nextInt(3); k++) {
          bad[random.nextInt(bad.length)] ^= (byte) (1 << random.nextInt(8));
        }

        PacketCodec.decode(bad, CLUSTER, packetOpener);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {21, 22})
  void whatIsCutShortNeverPassesForTheWhole(long seed) {
    var messages = new RandomMessages(seed);
    for (int i = 0; i < 2 * KINDS; i++) {
      Envelope envelope = messages.nextEnvelope(CLUSTER);
      byte[] good = PacketCodec.encode(envelope);
      for (int length = 0; length < good.length; length += 1 + good.length / 300) {
        if (PacketCodec.decode(Arrays.copyOf(good, length), CLUSTER, packetOpener)
            instanceof DecodedPacket.Packet packet) {
          assertEquals(List.of(), packet.envelopes());
        }
      }
    }
  }

  private DecodedPacket.Packet decoded(byte[] bytes) {
    return assertInstanceOf(
        DecodedPacket.Packet.class, PacketCodec.decode(bytes, CLUSTER, packetOpener));
  }

  private String rejected(byte[] bytes) {
    return assertInstanceOf(
            DecodedPacket.Rejected.class, PacketCodec.decode(bytes, CLUSTER, packetOpener))
        .reason();
  }

  private static byte[] with(byte[] bytes, int at, int value) {
    byte[] changed = bytes.clone();
    changed[at] = (byte) value;
    return changed;
  }

  private static byte[] frame(PacketProto.Message... messages) {
    byte[] frame = PacketCodec.encode(UNENCRYPTED, HEADER, List.of());
    byte[] body =
        PacketProto.Packet.newBuilder().addAllMessages(List.of(messages)).build().toByteArray();
    byte[] whole = Arrays.copyOf(frame, frame.length + body.length);
    System.arraycopy(body, 0, whole, frame.length, body.length);
    return whole;
  }

  private static PacketProto.Message generated(Message message) {
    byte[] bytes = PacketCodec.encode(HEADER.envelope(message));
    try {
      return PacketProto.Packet.parser()
          .parseFrom(bytes, PacketCodec.FRAME_BYTES, bytes.length - PacketCodec.FRAME_BYTES)
          .getMessages(0);
    } catch (InvalidProtocolBufferException e) {
      throw new AssertionError(e);
    }
  }

  private static UnknownFieldSet.Field field(ByteString bytes) {
    return UnknownFieldSet.Field.newBuilder().addLengthDelimited(bytes).build();
  }
}
