package io.trefoil.wire.codec;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ProtoWriterTest {

  /// Around the sizes at which a length takes another byte, and at which a value counts as large.
  private static final int[] SIZES = {0, 120, 1_020, 16_376};

  /// Writes random fields, and returns what protobuf's own encoder makes of them.
  private static ByteString write(ProtoWriter out, Random random, int depth) {
    ByteString.Output expected = ByteString.newOutput();
    CodedOutputStream reference = CodedOutputStream.newInstance(expected);
    try {
      for (int field = 1; random.nextInt(4) > 0; field++) {
        if (depth > 0 && random.nextBoolean()) {
          int message = out.begin(field);
          reference.writeBytes(field, write(out, random, depth - 1));
          out.end(message);
        } else {
          var value = new byte[SIZES[random.nextInt(SIZES.length)] + random.nextInt(10)];
          random.nextBytes(value);
          out.bytes(field, value);
          reference.writeByteArray(field, value);
        }
      }
      reference.flush();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return expected.toByteString();
  }

  @Test
  void nestedMessagesOfAnySizeAreThoseOfProtobuf() {
    var random = new Random(1);
    for (int run = 0; run < 500; run++) {
      List<ByteString> expected = new ArrayList<>();
      EncodedFields fields = ProtoWriter.encode(out -> expected.add(write(out, random, 4)));

      assertArrayEquals(expected.getFirst().toByteArray(), fields.toArray());
    }
  }

  @Test
  void anEncoderThatFailsLeavesNothingInTheNextMessage() {
    assertThrows(
        ArithmeticException.class,
        () ->
            ProtoWriter.encode(
                out -> {
                  out.bytes(1, new byte[5_000]);
                  throw new ArithmeticException();
                }));

    assertArrayEquals(new byte[] {8, 7}, ProtoWriter.encode(out -> out.varint(1, 7)).toArray());
  }
}
