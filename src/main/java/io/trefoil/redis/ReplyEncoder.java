package io.trefoil.redis;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/// Writes replies in RESP2 or RESP3.
public final class ReplyEncoder {
  private static final byte[] LINE_END = {'\r', '\n'};

  private final ByteArrayOutputStream out;
  private final boolean isResp3;
  private final int maxBytes;

  private ReplyEncoder(Reply reply, int protocol, int maxBytes) {
    this.out =
        new ByteArrayOutputStream(
            32 + (reply instanceof Reply.Bulk(Bytes bytes) ? bytes.length() : 0));
    this.isResp3 = protocol == 3;
    this.maxBytes = maxBytes;
  }

  /// The bytes for the client.
  ///
  /// @param protocol 2 or 3
  public static byte[] encode(Reply reply, int protocol) {
    return reply instanceof Reply.Encoded(Bytes bytes)
        ? bytes.array()
        : encode(reply, protocol, Integer.MAX_VALUE).orElseThrow();
  }

  /// The same, or empty if it is longer than `maxBytes`. It stops there, because a reply may name
  /// one large value very often.
  public static Optional<byte[]> encode(Reply reply, int protocol, int maxBytes) {
    ReplyEncoder encoder = new ReplyEncoder(reply, protocol, maxBytes);
    encoder.write(reply);
    return encoder.fits() ? Optional.of(encoder.out.toByteArray()) : Optional.empty();
  }

  private boolean fits() {
    return out.size() <= maxBytes;
  }

  private void write(Reply reply) {
    switch (reply) {
      case Reply.Encoded(Bytes bytes) -> out.writeBytes(bytes.array());
      case Reply.Bulk(Bytes bytes) -> bulk('$', bytes);
      case Reply.Status(String text) -> line("+" + text);
      case Reply.Failure(String text) -> line("-" + text);
      case Reply.Int(long value) -> line(":" + value);
      case Reply.Null() -> line(isResp3 ? "_" : "$-1");
      case Reply.NullArray() -> line(isResp3 ? "_" : "*-1");
      case Reply.Real(double value) when isResp3 -> line("," + Numbers.format(value));
      case Reply.Real(double value) -> write(Reply.of(Numbers.format(value)));
      case Reply.Bool(boolean value) when isResp3 -> line(value ? "#t" : "#f");
      case Reply.Bool(boolean value) -> write(Reply.of(value));
      case Reply.Verbatim(String text) when isResp3 -> bulk('=', Bytes.of("txt:" + text));
      case Reply.Verbatim(String text) -> write(Reply.of(text));
      case Reply.Array(var items) -> all("*" + items.size(), items);
      case Reply.Push(var items) -> all((isResp3 ? ">" : "*") + items.size(), items);
      case Reply.Several(var items) -> items.forEach(this::write);
      case Reply.SetOf(var items) -> all((isResp3 ? "~" : "*") + items.size(), items);
      case Reply.MapOf(var items) ->
          all(isResp3 ? "%" + items.size() / 2 : "*" + items.size(), items);
      case Reply.Pairs(var items) when isResp3 -> pairs(items);
      case Reply.Pairs(var items) -> all("*" + items.size(), items);
    }
  }

  private void pairs(List<? extends Reply> items) {
    line("*" + items.size() / 2);
    for (int i = 0; i < items.size() && fits(); i += 2) {
      all("*2", items.subList(i, i + 2));
    }
  }

  private void all(String header, List<? extends Reply> items) {
    line(header);
    for (int i = 0; i < items.size() && fits(); i++) {
      write(items.get(i));
    }
  }

  private void bulk(char type, Bytes bytes) {
    out.write(type);
    line(Integer.toString(bytes.length()));
    out.writeBytes(bytes.array());
    out.writeBytes(LINE_END);
  }

  /// An error may quote the client, whose line break would begin another reply.
  private void line(String text) {
    out.writeBytes(text.replace('\r', ' ').replace('\n', ' ').getBytes(StandardCharsets.UTF_8));
    out.writeBytes(LINE_END);
  }
}
