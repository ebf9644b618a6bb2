package io.trefoil.redis.compare;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trefoil.WaitLimit;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;

/// A connection that sends pipelines and keeps the types of replies, which client libraries hide.
public final class WireConnection implements Responder, AutoCloseable {
  private final Socket socket;
  private final InputStream in;

  /// Connects to a port on loopback.
  public WireConnection(int port, int protocol, String password) throws IOException {
    this(new Socket("127.0.0.1", port));
    var hello = run(List.of(List.of("HELLO", "" + protocol, "AUTH", "default", password)));
    assertEquals(protocol == 3 ? '%' : '*', hello.getFirst().type(), hello::toString);
  }

  /// Uses a socket in RESP2, without a token.
  public WireConnection(Socket socket) throws IOException {
    this.socket = socket;
    socket.setSoTimeout((int) WaitLimit.MAX_WAIT.toMillis());
    in = new BufferedInputStream(socket.getInputStream());
  }

  @Override
  public List<WireReply> run(List<List<String>> commands) throws IOException {
    StringBuilder request = new StringBuilder();
    for (List<String> words : commands) {
      request.append("*" + words.size() + "\r\n");
      words.forEach(word -> request.append("$" + word.length() + "\r\n" + word + "\r\n"));
    }
    socket.getOutputStream().write(request.toString().getBytes(ISO_8859_1));
    List<WireReply> replies = new ArrayList<>();
    while (replies.size() < commands.size()) {
      replies.add(WireReply.read(in));
    }
    return replies;
  }

  /// A further reply to a command, or a message.
  public WireReply read() throws IOException {
    return WireReply.read(in);
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
