package io.trefoil.redis.compare;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;

/// A reply as it was sent.
///
/// @param text a character for each byte; of an aggregate, its length
public record WireReply(char type, String text, List<WireReply> items) {
  static WireReply read(InputStream in) throws IOException {
    char type = (char) in.read();
    String text = line(in);
    List<WireReply> items = new ArrayList<>();
    if (type == '$' && text.equals("-1")) {
      return new WireReply('N', "", items);
    } else if (type == '$') {
      text = new String(in.readNBytes(Integer.parseInt(text)), ISO_8859_1);
      assertEquals("", line(in));
    } else if ("*~%>".indexOf(type) >= 0) {
      for (int i = Integer.parseInt(text) * (type == '%' ? 2 : 1); i > 0; i--) {
        items.add(read(in));
      }
    }
    return new WireReply(type, text, items);
  }

  private static String line(InputStream in) throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = in.read(); next != '\r'; next = in.read()) {
      if (next < 0) {
        throw new EOFException("the reply ends after '" + line + "'");
      }
      line.append((char) next);
    }
    assertEquals('\n', in.read());
    return line.toString();
  }

  @Override
  public String toString() {
    return type + text + (items.isEmpty() ? "" : items.toString());
  }
}
