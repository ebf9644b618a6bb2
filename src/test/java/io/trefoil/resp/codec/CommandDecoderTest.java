package io.trefoil.resp.codec;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.memory.Allowance;
import io.trefoil.redis.Bytes;
import io.trefoil.service.Budget;
import io.trefoil.service.problem.ProblemKind;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommandDecoderTest {

  private final Budget uploads = Budget.ofBytes("uploads", new Allowance(200_000));

  private CommandDecoder decoder(boolean isUnauthenticated) {
    return new CommandDecoder(
        new CommandDecoder.Allowance(1 << 20, 2 << 20, isUnauthenticated),
        () -> uploads.open("client"));
  }

  /// A tilde stands for a line end.
  private static ByteBuffer bytes(String text) {
    return ByteBuffer.wrap(text.replace("~", "\r\n").getBytes(ISO_8859_1));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
    *3~$3~SET~$0~~$4~a~b~       | [SET, , a~b]
    *-1~                        | []
    ~                           | []
    SET  "a b" 'it\\'s'~        | [SET, a b, it's]
    ECHO "\\x41\\r\\n\\"" ""~   | [ECHO, A~", ]
    """)
  void aCommandMayArriveByteByByte(String sent, String words) throws FramingException {
    ByteBuffer all = bytes(sent);
    CommandDecoder decoder = decoder(false);
    for (int i = 1; i < all.capacity(); i++) {
      assertEquals(Optional.empty(), decoder.read(all.limit(i)));
    }
    List<Bytes> read = decoder.read(all.limit(all.capacity())).orElseThrow().words();
    assertEquals(words.replace("~", "\r\n"), read.stream().map(Bytes::text).toList().toString());
    assertEquals(read, decoder(false).read(bytes(sent + "next")).orElseThrow().words());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
    false | *3000000000~    | invalid multibulk length
    false | *~              | invalid multibulk length
    false | *1~$-1~         | invalid bulk length
    false | *1~$2000000000~ | invalid bulk length
    false | *1~*1~          | expected '$', got '*'
    false | *1~$1~ab~       | a bulk string is longer than its length says
    false | GET "a"b~       | unbalanced quotes in request
    false | GET "a~         | unbalanced quotes in request
    false | GET             | too big inline request
    false | *               | too big mbulk count string
    false | *1~$            | too big bulk count string
    true  | *11~            | unauthenticated multibulk length
    true  | *1~$16385~      | unauthenticated bulk length
    """)
  void malformedBytesAreNamed(boolean isUnauthenticated, String sent, String error) {
    ByteBuffer endless = bytes(sent + "1".repeat(70_000));
    assertEquals(
        "Protocol error: " + error,
        assertThrows(FramingException.class, () -> decoder(isUnauthenticated).read(endless))
            .getMessage());
  }

  @Test
  void announcedLengthsTakeNoMemory() throws FramingException {
    decoder(false).read(bytes("*2000000000~$1000000~" + "x".repeat(10_000)));
    assertEquals(10_000, uploads.used(), 100.0);
  }

  @Test
  void aCommandThatFindsNoMemoryIsSkipped() throws FramingException {
    CommandDecoder decoder = decoder(false);
    decoder.read(bytes("*2~$4~ECHO~$100000~" + "x".repeat(50_000)));
    ReceivedCommand command;
    try (var _ = uploads.take("other", 100_000)) {
      command = decoder.read(bytes("x".repeat(50_000) + "~")).orElseThrow();
    }
    assertEquals(ProblemKind.OVERLOADED, command.refusal().orElseThrow().problem().kind());
    assertEquals(0, uploads.used());
  }

  @Test
  void randomBytesCauseOnlyProtocolErrors() {
    String[] pieces = {
      "*", "$", "*2~", "$1~", "~", "\n", "1", "-", "\"", "'", "\\", "x", " ", "\377"
    };
    var random = new Random(1);
    int errors = 0;
    for (int i = 0; i < 20_000; i++) {
      try {
        decoder(false)
            .read(
                bytes(
                    random
                        .ints(12, 0, pieces.length)
                        .mapToObj(at -> pieces[at])
                        .collect(Collectors.joining())));
      } catch (FramingException _) {
        errors++;
      }
    }
    assertTrue(errors > 0 && errors < 20_000);
  }
}
