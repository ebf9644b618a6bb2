package io.trefoil.redis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ReplyEncoderTest {
  @Test
  void eachProtocolGetsItsOwnTypes() {
    List<Reply> two = List.of(Reply.of(1), Reply.NULL);
    assertEncoded(new Reply.MapOf(two), "*2|:1|$-1|", "%1|:1|_|");
    assertEncoded(new Reply.SetOf(two), "*2|:1|$-1|", "~2|:1|_|");
    assertEncoded(new Reply.Pairs(two), "*2|:1|$-1|", "*1|*2|:1|_|");
    assertEncoded(new Reply.Real(1.5), "$3|1.5|", ",1.5|");
    assertEncoded(new Reply.Bool(true), ":1|", "#t|");
    assertEncoded(new Reply.Verbatim("é"), "$2|é|", "=6|txt:é|");
    assertEncoded(Reply.NULL_ARRAY, "*-1|", "_|");
  }

  @Test
  void anErrorCannotForgeAnotherReply() {
    assertEncoded(new Reply.Failure("ERR\r\n+OK"), "-ERR  +OK|", "-ERR  +OK|");
  }

  @Test
  void aTerabyteIsNotEncoded() {
    Reply huge = new Reply.Array(Collections.nCopies(1 << 20, Reply.of("x".repeat(1 << 20))));
    assertEquals(Optional.empty(), ReplyEncoder.encode(huge, 2, 1_000));
  }

  private static void assertEncoded(Reply reply, String resp2, String resp3) {
    assertEquals(Bytes.of(resp2.replace("|", "\r\n")), Bytes.of(ReplyEncoder.encode(reply, 2)));
    assertEquals(Bytes.of(resp3.replace("|", "\r\n")), Bytes.of(ReplyEncoder.encode(reply, 3)));
  }
}
