package io.trefoil.wire.packet;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.clock.ClockReading;
import io.trefoil.core.membership.protocol.MembershipMessage;
import io.trefoil.core.model.Address;
import io.trefoil.core.model.ClusterVersion;
import io.trefoil.core.model.HybridTimestamp;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.node.Envelope;
import io.trefoil.core.node.Message;
import io.trefoil.wire.RandomMessages;
import io.trefoil.wire.codec.WireLimits;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.IvParameterSpec;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@ParameterizedClass
@EnumSource(PeerCipher.class)
@Tag("slow")
class EncryptionHeaderTest {

  private static final long CLUSTER = 0x5eedL;
  private static final NodeId SENDER = new NodeId(0x0102030405060708L);
  private static final long RUN = 9;
  private static final ClusterKeys K = ClusterKeys.parse(List.of("11".repeat(32)));
  private static final ClusterKeys L = ClusterKeys.parse(List.of("22".repeat(32)));
  private static final ClusterKeys BOTH = keys("none", "11".repeat(32));
  private static final PacketHeader HEADER =
      new PacketHeader(
          ClusterVersion.OLDEST,
          CLUSTER,
          SENDER,
          RUN,
          0,
          NodeId.NONE,
          3,
          new HybridTimestamp(1L << 40),
          ClockReading.NONE);
  private static final List<EncodedMessage> NACK =
      List.of(EncodedMessage.of(new Message.OfMembership(new MembershipMessage.Nack(1))));

  private final PeerCipher peerCipher;
  private final PacketEncryptor packetEncryptor;
  private final PacketOpener packetOpener = new PacketOpener(() -> K);

  EncryptionHeaderTest(PeerCipher peerCipher) {
    this.peerCipher = peerCipher;
    packetEncryptor = new PacketEncryptor(peerCipher, () -> K, SENDER, RUN, 41);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void everyMessageComesOutAsItWentIn(long seed) {
    var messages = new RandomMessages(seed);
    for (int i = 0; i < 500; i++) {
      Envelope envelope = HEADER.envelope(messages.next());
      var encodeds = List.of(EncodedMessage.of(envelope.message()));

      byte[] bytes = PacketCodec.encode(packetEncryptor, HEADER, encodeds);
      DecodedPacket.Packet packet =
          assertInstanceOf(
              DecodedPacket.Packet.class, PacketCodec.decode(bytes, CLUSTER, packetOpener));

      assertEquals(List.of(envelope), packet.envelopes());
      byte[] plain = PacketCodec.encode(PacketEncryptor.NONE, HEADER, encodeds);
      assertEquals(plain.length + WireLimits.ENCRYPTION_BYTES, bytes.length);
    }
  }

  @Test
  void whatStandsInClearIsLaidOutAsDrawn() {
    byte[] bytes = PacketCodec.encode(packetEncryptor, HEADER, NACK);

    String head = HexFormat.of().formatHex(bytes, 0, EncryptionHeader.HEAD_BYTES);
    String id = K.toString().substring("key ".length());
    assertEquals(
        "54460e0"
            + peerCipher.kind
            + id
            + "0102030405060708"
            + "0000000000000009"
            + "0000000000000029",
        head);
    byte[] plain = PacketCodec.encode(PacketEncryptor.NONE, HEADER, NACK);
    String body = HexFormat.of().formatHex(plain, 4, plain.length);
    assertFalse(HexFormat.of().formatHex(bytes).contains(body));
  }

  @Test
  void aStreamsPacketsAndItsHelloAreEncryptedToo() {
    var address = new Address("fe80::1", 7_400);

    byte[] hello = withoutLength(PacketCodec.encodeHello(packetEncryptor, HEADER, address));
    byte[] next = withoutLength(PacketCodec.encodeForStream(packetEncryptor, HEADER, NACK));

    assertEquals(
        new DecodedPacket.Packet(HEADER, Optional.of(address), List.of(), 0),
        PacketCodec.decode(hello, CLUSTER, packetOpener));
    assertInstanceOf(DecodedPacket.Packet.class, PacketCodec.decode(next, CLUSTER, packetOpener));
    assertEquals(peerCipher.kind, hello[3]);
    assertEquals(EncryptionHeader.read(hello).counter() + 1, EncryptionHeader.read(next).counter());
  }

  private static byte[] withoutLength(byte[] bytes) {
    assertEquals(bytes.length - PacketCodec.LENGTH_BYTES, ByteBuffer.wrap(bytes).getInt());
    return Arrays.copyOfRange(bytes, PacketCodec.LENGTH_BYTES, bytes.length);
  }

  @ParameterizedTest
  @ValueSource(longs = {31, 32})
  void noBitOfAnEncryptedPacketCanBeFlipped(long seed) {
    var messages = new RandomMessages(seed);
    var random = new Random(seed);
    for (int i = 0; i < 50; i++) {
      byte[] good =
          PacketCodec.encode(packetEncryptor, HEADER, List.of(EncodedMessage.of(messages.next())));
      for (int j = 0; j < 100; j++) {
        assertRejectedWithout(good, random.nextInt(8 * good.length));
      }
    }
    byte[] small = PacketCodec.encode(packetEncryptor, HEADER, NACK);
    for (int bit = 0; bit < 8 * small.length; bit++) {
      assertRejectedWithout(small, bit);
    }
    assertEquals(0, packetOpener.senderKeyCount());
  }

  /// `-Dtrefoil.packets=10000000` tries more of them.
  @Test
  void noChangedOrRandomPacketIsOpened() {
    var messages = new RandomMessages(33);
    var random = new Random(33);
    byte[] good = {};
    for (int i = 0; i < Integer.getInteger("trefoil.packets", 5_000); i++) {
      if (i % 100 == 0) {
        good =
            PacketCodec.encode(
                packetEncryptor, HEADER, List.of(EncodedMessage.of(messages.next())));
      }
      int length = random.nextBoolean() ? good.length : 1 + random.nextInt(good.length + 50);
      byte[] bad = Arrays.copyOf(good, Math.min(length, WireLimits.DATAGRAM_BYTES));
      int from = random.nextInt(bad.length);
      int to = random.nextBoolean() ? bad.length : Math.min(bad.length, from + 4);
      for (int at = from; at < to; at++) {
        bad[at] ^= (byte) (1 + random.nextInt(255));
      }
      rejected(bad, packetOpener);
    }
    assertEquals(0, packetOpener.senderKeyCount());
  }

  private void assertRejectedWithout(byte[] good, int bit) {
    byte[] bad = good.clone();
    bad[bit / 8] ^= (byte) (1 << bit % 8);
    String reason = rejected(bad, packetOpener);
    String expected =
        switch (bit / 8) {
          case 0, 1 -> "magic";
          case 2 -> reasonForVersion(Byte.toUnsignedInt(bad[2]));
          case 3 -> bad[3] == 0 ? "unencrypted" : "encrypted";
          case 4, 5, 6, 7 -> "unknown-key";
          default -> "forged";
        };
    assertEquals(expected, reason);
  }

  /// The tag covers the version, so one that this build supports is no way in either.
  private static String reasonForVersion(int changed) {
    if (changed < ClusterVersion.OLDEST_RECEIVED) {
      return "older-version";
    }
    return changed > ClusterVersion.NEWEST ? "newer-version" : "forged";
  }

  @Test
  void whatIsCutShortIsRejected() {
    byte[] good = PacketCodec.encode(packetEncryptor, HEADER, NACK);
    for (int length = 5; length < good.length; length++) {
      String expected =
          length < EncryptionHeader.HEAD_BYTES + EncryptionHeader.TAG_BYTES ? "short" : "forged";
      assertEquals(expected, rejected(Arrays.copyOf(good, length), packetOpener));
    }
  }

  @Test
  void theReasonOfARejectionTellsHowTheKeysDiffer() {
    byte[] encrypted = PacketCodec.encode(packetEncryptor, HEADER, NACK);
    byte[] open = PacketCodec.encode(PacketEncryptor.NONE, HEADER, NACK);

    assertEquals("unknown-key", rejected(encrypted, new PacketOpener(() -> L)));
    assertEquals("encrypted", rejected(encrypted, new PacketOpener(() -> ClusterKeys.NONE)));
    assertEquals("unencrypted", rejected(open, packetOpener));
    assertInstanceOf(
        DecodedPacket.Packet.class,
        PacketCodec.decode(open, CLUSTER, new PacketOpener(() -> BOTH)));
    assertInstanceOf(
        DecodedPacket.Packet.class,
        PacketCodec.decode(encrypted, CLUSTER, new PacketOpener(() -> BOTH)));
    for (String reason : List.of("unknown-key", "encrypted", "unencrypted", "forged")) {
      assertTrue(PacketOpener.isKeyMismatch(reason));
    }
    assertFalse(PacketOpener.isKeyMismatch("malformed"));
  }

  @Test
  void anotherClustersPacketIsRefusedThoughItsKeyIsTheSame() {
    var foreign =
        new PacketHeader(
            ClusterVersion.OLDEST,
            CLUSTER + 1,
            SENDER,
            RUN,
            0,
            NodeId.NONE,
            3,
            new HybridTimestamp(1),
            ClockReading.NONE);

    assertEquals(
        "foreign-cluster",
        rejected(PacketCodec.encode(packetEncryptor, foreign, NACK), packetOpener));
  }

  @Test
  void nobodyEncryptsForAnother() {
    var another =
        new PacketHeader(
            ClusterVersion.OLDEST,
            CLUSTER,
            new NodeId(5),
            RUN,
            0,
            NodeId.NONE,
            3,
            HEADER.at(),
            ClockReading.NONE);
    var later =
        new PacketHeader(
            ClusterVersion.OLDEST,
            CLUSTER,
            SENDER,
            RUN + 1,
            0,
            NodeId.NONE,
            3,
            HEADER.at(),
            ClockReading.NONE);

    assertEquals(
        "malformed", rejected(PacketCodec.encode(packetEncryptor, another, NACK), packetOpener));
    assertEquals(
        "malformed", rejected(PacketCodec.encode(packetEncryptor, later, NACK), packetOpener));
  }

  @Test
  void theSamePacketTwiceIsNeverTheSameBytes() {
    byte[] first = PacketCodec.encode(packetEncryptor, HEADER, NACK);
    byte[] second = PacketCodec.encode(packetEncryptor, HEADER, NACK);

    assertEquals(
        EncryptionHeader.read(first).counter() + 1, EncryptionHeader.read(second).counter());
    byte[] body = Arrays.copyOfRange(first, EncryptionHeader.HEAD_BYTES, first.length);
    assertFalse(
        Arrays.equals(
            body, Arrays.copyOfRange(second, EncryptionHeader.HEAD_BYTES, second.length)));
    byte[] nonce =
        switch (peerCipher.nonce(0x29)) {
          case GCMParameterSpec gcm -> gcm.getIV();
          case IvParameterSpec plain -> plain.getIV();
          default -> throw new AssertionError(peerCipher);
        };
    assertArrayEquals(HexFormat.of().parseHex("000000000000000000000029"), nonce);
  }

  @Test
  void theCounterMayBeginAnywhere() {
    PacketEncryptor last = new PacketEncryptor(peerCipher, () -> K, SENDER, RUN, -1);

    for (long counter = -1; counter < 2; counter++) {
      byte[] bytes = PacketCodec.encode(last, HEADER, NACK);
      assertEquals(counter, EncryptionHeader.read(bytes).counter());
      assertInstanceOf(
          DecodedPacket.Packet.class, PacketCodec.decode(bytes, CLUSTER, packetOpener));
    }
  }

  @Test
  void keysOfOnlySoManySendersAreKeptAndThoseOfForgersNever() {
    for (int i = 1; i <= PacketOpener.MAX_SENDER_KEYS + 10; i++) {
      var id = new NodeId(i);
      var header =
          new PacketHeader(
              ClusterVersion.OLDEST,
              CLUSTER,
              id,
              1,
              0,
              NodeId.NONE,
              0,
              HEADER.at(),
              ClockReading.NONE);
      byte[] bytes =
          PacketCodec.encode(new PacketEncryptor(peerCipher, () -> K, id, 1, 0), header, NACK);
      assertInstanceOf(
          DecodedPacket.Packet.class, PacketCodec.decode(bytes, CLUSTER, packetOpener));
      bytes[20]++;
      assertEquals("forged", rejected(bytes, packetOpener));
      assertEquals(Math.min(i, PacketOpener.MAX_SENDER_KEYS), packetOpener.senderKeyCount());
    }
  }

  private static String rejected(byte[] bytes, PacketOpener packetOpener) {
    return assertInstanceOf(
            DecodedPacket.Rejected.class, PacketCodec.decode(bytes, CLUSTER, packetOpener))
        .reason();
  }

  private static ClusterKeys keys(String... entries) {
    return ClusterKeys.parse(List.of(entries));
  }
}
