package io.trefoil.release;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.fail;

import io.trefoil.core.model.ClusterVersion;
import io.trefoil.core.node.Envelope;
import io.trefoil.simulation.world.VirtualWire;
import io.trefoil.wire.RandomMessages;
import io.trefoil.wire.packet.ClusterKeys;
import io.trefoil.wire.packet.DecodedPacket;
import io.trefoil.wire.packet.EncodedMessage;
import io.trefoil.wire.packet.PacketCodec;
import io.trefoil.wire.packet.PacketEncryptor;
import io.trefoil.wire.packet.PacketHeader;
import io.trefoil.wire.packet.PacketOpener;
import io.trefoil.wire.packet.PeerCipher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// This build understands the packets of earlier releases, and changes formats only by additions.
class EarlierPacketsTest {

  private static final long CLUSTER = 0x5eedL;
  private static final ClusterKeys KEYS = ClusterKeys.parse(List.of("ab".repeat(32), "none"));

  /// Each kind of message comes several times.
  private static final int PACKETS = 300;

  private static final int LARGEST = 3_000;

  private static final Pattern FIELD = Pattern.compile("(\\w+) = \\d+");

  @BeforeAll
  static void writeThoseOfThisBuild() throws IOException {
    Optional<Path> file = Fixtures.wanted("packets.txt");
    if (file.isEmpty()) {
      return;
    }
    var messages = new RandomMessages(1);
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < PACKETS; i++) {
      Envelope envelope = messages.nextEnvelope(CLUSTER);
      byte[] plain = PacketCodec.encode(envelope);
      PeerCipher cipher = PeerCipher.values()[i % PeerCipher.values().length];
      var encryptor = new PacketEncryptor(cipher, () -> KEYS, envelope.from(), envelope.run(), i);
      byte[] encrypted =
          PacketCodec.encode(
              encryptor, PacketHeader.of(envelope), List.of(EncodedMessage.of(envelope.message())));
      if (plain.length < LARGEST) {
        lines.add(
            Base64.getEncoder().encodeToString(plain)
                + " "
                + Base64.getEncoder().encodeToString(encrypted));
      }
    }
    Files.write(file.get(), lines);
    Files.writeString(file.get().resolveSibling("schema.txt"), schema());
  }

  /// The releases whose nodes may run beside those of this build.
  static List<Path> peers() throws IOException {
    return Fixtures.all().stream()
        .filter(each -> Files.exists(each.resolve("packets.txt")))
        .toList();
  }

  /// Each line has a packet, and the same encrypted.
  @ParameterizedTest
  @MethodSource("peers")
  void everyPacketIsReadWithoutLoss(Path release) throws IOException {
    for (String line : Files.readAllLines(release.resolve("packets.txt"))) {
      List<byte[]> forms = Stream.of(line.split(" ")).map(Base64.getDecoder()::decode).toList();
      for (byte[] bytes : forms) {
        DecodedPacket read =
            PacketCodec.decode(bytes.clone(), CLUSTER, new PacketOpener(() -> KEYS));
        Envelope envelope =
            assertInstanceOf(DecodedPacket.Packet.class, read).envelopes().getFirst();
        assertArrayEquals(forms.getFirst(), PacketCodec.encode(envelope));
      }
    }
  }

  /// An earlier node drops what it does not know. So somebody must decide for each new field which
  /// cluster version it needs, and the simulator must drop it too.
  @Test
  void noFormatChangesWithoutADecision() throws IOException {
    String advice = "A format has changed. Follow 'Changing a format' in CONTRIBUTING.md.";
    Map<String, String> earlier = fieldsOf(schemaOf(ClusterVersion.OLDEST));
    Map<String, String> today = fieldsOf(schema());

    Map<String, String> kept = new TreeMap<>(today);
    kept.keySet().retainAll(earlier.keySet());
    assertEquals(earlier, kept, advice);
    today.keySet().removeAll(earlier.keySet());
    assertEquals(new TreeSet<>(VirtualWire.NEWER_FIELDS.keySet()), today.keySet(), advice);
  }

  /// The schema of the release whose newest version this is.
  private static String schemaOf(int version) throws IOException {
    for (Path release : peers()) {
      String schema = Files.readString(release.resolve("schema.txt"));
      if (schema.startsWith("protocol " + version + "\n")) {
        return schema;
      }
    }
    return fail("no release has version " + version);
  }

  /// The declaration of each field and enum constant, by a name such as `ClusterMap.epoch`.
  private static Map<String, String> fieldsOf(String schema) {
    Map<String, String> fields = new TreeMap<>();
    Deque<String> types = new ArrayDeque<>();
    for (String line : schema.lines().toList()) {
      Matcher field = FIELD.matcher(line);
      if (line.endsWith("{")) {
        types.push(line.startsWith("oneof ") ? types.peek() : line.split(" ")[1]);
      } else if (line.equals("}")) {
        types.pop();
      } else if (field.find()) {
        fields.merge(types.peek() + "." + field.group(1), line, String::concat);
      }
    }
    return fields;
  }

  /// The newest cluster version, and all protobuf sources without their comments.
  private static String schema() throws IOException {
    var text = new StringBuilder("protocol " + ClusterVersion.NEWEST + "\n");
    try (Stream<Path> files = Files.list(Path.of("src/main/proto"))) {
      for (Path file : files.sorted().toList()) {
        Files.readAllLines(file).stream()
            .map(line -> line.replaceFirst("//.*", "").strip())
            .filter(line -> !line.isEmpty() && !line.matches("(import|option|syntax) .*"))
            .forEach(line -> text.append(line).append('\n'));
      }
    }
    return text.toString();
  }
}
