package io.trefoil.wire;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.trefoil.core.node.Envelope;
import io.trefoil.core.node.Message.OfBroadcast;
import io.trefoil.core.node.Message.OfListing;
import io.trefoil.core.node.Message.OfMap;
import io.trefoil.core.node.Message.OfMembership;
import io.trefoil.core.node.Message.OfRegister;
import io.trefoil.core.node.Message.OfReport;
import io.trefoil.core.node.Message.OfSnapshot;
import io.trefoil.core.node.Message.OfStabilization;
import io.trefoil.core.node.Message.OfWatch;
import io.trefoil.wire.codec.UnreadableStateException;
import io.trefoil.wire.packet.ClusterKeys;
import io.trefoil.wire.packet.DecodedPacket;
import io.trefoil.wire.packet.PacketCodec;
import io.trefoil.wire.packet.PacketOpener;
import io.trefoil.wire.proto.PacketProto;
import io.trefoil.wire.proto.StorageProto;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Compares the direct codec with the code that protobuf generates from the same `.proto` files.
/// `-Dtrefoil.samples=N` sets how many random messages are tried.
class GeneratedCodeTest {

  private static final int SAMPLES = Integer.getInteger("trefoil.samples", 1_100);
  private static final int DAMAGES_PER_SAMPLE = 60;
  private static final long CLUSTER = 0x5eedL;
  private static final PacketOpener OPENER = new PacketOpener(() -> ClusterKeys.NONE);

  /// Numbers at the edges of what the decoders allow, by the names that `checks.txt` has for them.
  private static final Map<String, Long> NUMBERS =
      Map.of("0", 0L, "-1", -1L, "2^20", 1L << 20, "2^31", 1L << 31, "2^48", 1L << 48);

  /// A format with both of its decoders.
  enum Format {
    PACKET(4, PacketProto.Packet.parser()),
    REGISTER(1, StorageProto.StoredRegister.parser());

    /// How many bytes stand before the protobuf message.
    private final int frame;

    private final Parser<? extends Message> parser;

    Format(int frame, Parser<? extends Message> parser) {
      this.frame = frame;
      this.parser = parser;
    }

    List<byte[]> samples() {
      var messages = new RandomMessages(1);
      var values = new RandomValues(1);
      return Stream.generate(
              () ->
                  switch (this) {
                    case PACKET -> PacketCodec.encode(aboutKeys(messages));
                    case REGISTER -> StorageCodec.encode(values.register());
                  })
          .filter(bytes -> bytes.length < 4_000)
          .limit(SAMPLES)
          .toList();
    }

    /// What the direct codec makes of the bytes: the model, or the reason for rejecting them.
    Object direct(byte[] bytes) {
      if (this == REGISTER) {
        try {
          return StorageCodec.decodeRegister(bytes);
        } catch (UnreadableStateException e) {
          return e.getMessage().replace("a register on disk is damaged: ", "");
        }
      }
      return switch (PacketCodec.decode(bytes, CLUSTER, OPENER)) {
        case DecodedPacket.Rejected(String reason) -> reason;
        case DecodedPacket.Packet packet -> packet.skipped() > 0 ? "skipped" : packet;
      };
    }

    /// What the generated code makes of the bytes, without unknown fields.
    Optional<Message> generated(byte[] bytes) {
      try {
        return Optional.of(
            DiscardUnknownFieldsParser.wrap(parser).parseFrom(bytes, frame, bytes.length - frame));
      } catch (InvalidProtocolBufferException _) {
        return Optional.empty();
      }
    }

    /// What the generated code writes, after the frame of a sample.
    byte[] written(byte[] sample, Message message) {
      return ByteString.copyFrom(sample, 0, frame).concat(message.toByteString()).toByteArray();
    }
  }

  private static Envelope aboutKeys(RandomMessages messages) {
    Envelope envelope = messages.nextEnvelope(CLUSTER);
    return switch (envelope.message()) {
      case OfRegister _, OfStabilization _, OfListing _, OfSnapshot _, OfWatch _ -> envelope;
      case OfMembership _, OfMap _, OfReport _, OfBroadcast _ -> aboutKeys(messages);
    };
  }

  @ParameterizedTest
  @EnumSource
  void bothWriteTheSameBytes(Format format) {
    for (byte[] sample : format.samples()) {
      assertArrayEquals(sample, format.written(sample, format.generated(sample).orElseThrow()));
    }
  }

  /// What the direct codec accepts, the generated code accepts too, with the same meaning. The
  /// direct codec may reject more, but nothing that the generated code would have written.
  @ParameterizedTest
  @EnumSource
  @Tag("slow")
  void damagedBytesMeanTheSameToBothOrAreRejected(Format format) {
    var random = new Random(1);
    int accepted = 0;
    int malformed = 0;
    for (byte[] sample : format.samples()) {
      for (int i = 0; i < DAMAGES_PER_SAMPLE; i++) {
        byte[] bytes = damaged(sample, format.frame, random);
        Object direct = format.direct(bytes);
        Optional<byte[]> rewritten =
            format.generated(bytes).map(read -> format.written(sample, read));
        Supplier<String> input = () -> HexFormat.of().formatHex(bytes);
        if (!(direct instanceof String)) {
          accepted++;
          assertEquals(Optional.of(direct), rewritten.map(format::direct), input);
        } else if (direct.equals("malformed")) {
          malformed++;
          assertFalse(Arrays.equals(bytes, rewritten.orElse(null)), input);
        }
      }
    }
    assertTrue(accepted > SAMPLES && malformed > SAMPLES, accepted + " and " + malformed);
  }

  private static byte[] damaged(byte[] sample, int frame, Random random) {
    byte[] bytes = sample.clone();
    for (int left = random.nextInt(3); left >= 0; left--) {
      int at = random.nextInt(frame, sample.length);
      int other = random.nextInt(frame, sample.length);
      switch (random.nextInt(4)) {
        case 0 -> bytes[at] = (byte) random.nextInt();
        case 1 ->
            System.arraycopy(
                sample,
                other,
                bytes,
                at,
                Math.min(random.nextInt(12), sample.length - Math.max(at, other)));
        default -> bytes[at] ^= (byte) (1 << random.nextInt(Byte.SIZE));
      }
    }
    return random.nextInt(10) == 0
        ? Arrays.copyOf(bytes, random.nextInt(frame, bytes.length))
        : bytes;
  }

  /// Each line of `checks.txt` has a field, a wrong value, and the reason for which it is rejected.
  @Test
  @Tag("slow")
  void everyCheckRejectsItsWrongValues() throws IOException {
    Map<String, Set<Object>> verdicts = verdicts();
    try (InputStream checks = getClass().getResourceAsStream("checks.txt")) {
      for (String line : new String(checks.readAllBytes(), StandardCharsets.UTF_8).split("\n")) {
        String[] parts = line.split(": ");
        assertEquals(Set.of(parts[1]), verdicts.get(parts[0]), line);
      }
    }
  }

  /// Gives each field of each sample each wrong value, and collects what the direct codec says.
  static Map<String, Set<Object>> verdicts() {
    Map<String, Set<Object>> verdicts = new TreeMap<>();
    for (Format format : Format.values()) {
      for (byte[] sample : format.samples()) {
        variants(
            format.name().toLowerCase(Locale.ROOT),
            format.generated(sample).orElseThrow(),
            (name, variant) -> {
              Object direct = format.direct(format.written(sample, variant));
              verdicts
                  .computeIfAbsent(name, _ -> new HashSet<>())
                  .add(direct instanceof String ? direct : "accepted");
            });
      }
    }
    return verdicts;
  }

  /// @param place the field that holds the message
  private static void variants(String place, Message message, BiConsumer<String, Message> out) {
    for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
      String name = place + "." + field.getName();
      String inner = message.getDescriptorForType().getName() + "." + field.getName();
      boolean isSet = message.getAllFields().containsKey(field);
      BiConsumer<String, Object> with =
          (change, value) -> {
            Message.Builder builder = message.toBuilder();
            if (field.isRepeated()) {
              out.accept(change, builder.setRepeatedField(field, 0, value).build());
            } else {
              out.accept(change, builder.setField(field, value).build());
            }
          };
      if (isSet) {
        out.accept(name + " left out", message.toBuilder().clearField(field).build());
      } else if (field.isRepeated() || field.hasPresence()) {
        continue;
      }
      Object present =
          field.isRepeated() ? message.getRepeatedField(field, 0) : message.getField(field);
      if (present instanceof Message nested) {
        variants(inner, nested, with::accept);
      } else {
        wrongValues(field).forEach((label, value) -> with.accept(name + " = " + label, value));
      }
      if (isSet && field.isRepeated()) {
        var many = Collections.nCopies(1_025, present);
        out.accept(name + " 1025 times", message.toBuilder().setField(field, many).build());
      }
    }
  }

  private static Map<String, Object> wrongValues(FieldDescriptor field) {
    Map<String, Object> values = new HashMap<>();
    switch (field.getJavaType()) {
      case LONG -> values.putAll(NUMBERS);
      case INT ->
          List.of("0", "-1", "2^20")
              .forEach(label -> values.put(label, NUMBERS.get(label).intValue()));
      case ENUM ->
          List.of(0, 99)
              .forEach(
                  number ->
                      values.put(
                          number.toString(),
                          field.getEnumType().findValueByNumberCreatingIfUnknown(number)));
      case STRING -> values.putAll(Map.of("empty", "", "513 bytes", "k".repeat(513)));
      case BYTE_STRING -> values.put("2 MiB", ByteString.copyFrom(new byte[2 << 20]));
      default -> {
        // Every value of a boolean is valid.
      }
    }
    return values;
  }
}
