package io.trefoil.resp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.WaitLimit;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// A client of the Redis protocol that sends what it is told, and shows replies as text: `+OK`,
/// `:1`, `-ERR why`, a string as itself, `nil`, `[a, b]`.
public final class RawResp implements AutoCloseable {

  /// Stands for the end of the connection.
  public static final String CLOSED = "(closed)";

  private final Socket socket;
  private final InputStream in;

  /// Connects to a port of this machine.
  public RawResp(int port) throws IOException {
    this(new Socket("127.0.0.1", port));
  }

  /// Uses a connection.
  public RawResp(Socket socket) throws IOException {
    this.socket = socket;
    socket.setSoTimeout((int) WaitLimit.MAX_WAIT.toMillis());
    this.in = new BufferedInputStream(socket.getInputStream());
  }

  /// Commands as arrays. Semicolons separate them, and spaces their words.
  public static String encode(String commands) {
    var text = new StringBuilder();
    for (String command : commands.split(";")) {
      String[] words = command.strip().split(" ");
      text.append("*" + words.length + "\r\n");
      for (String word : words) {
        text.append("$" + word.length() + "\r\n" + word + "\r\n");
      }
    }
    return text.toString();
  }

  /// Sends bytes, one for each character.
  public void send(String bytes) throws IOException {
    socket.getOutputStream().write(bytes.getBytes(ISO_8859_1));
  }

  /// Sends commands in one piece, and gives their replies, separated by semicolons.
  public String ask(String commands) throws IOException {
    send(encode(commands));
    return String.join("; ", read(commands.split(";").length));
  }

  /// Asserts the replies to commands. A star stands for any text.
  public void expect(String commands, String replies) throws IOException {
    String got = ask(commands);
    assertTrue(
        got.matches("(?s)" + Pattern.quote(replies).replace("*", "\\E.*\\Q")),
        () -> "expected " + replies + ", but got " + got);
  }

  /// The next replies.
  public List<String> read(int count) throws IOException {
    List<String> replies = new ArrayList<>();
    while (replies.size() < count) {
      replies.add(read());
    }
    return replies;
  }

  /// The next reply.
  public String read() throws IOException {
    var line = new StringBuilder();
    for (int next = in.read(); next != '\n'; next = in.read()) {
      if (next < 0) {
        return CLOSED;
      }
      line.append((char) next);
    }
    String head = line.toString().strip();
    if ("$=*~%>".indexOf(head.charAt(0)) < 0) {
      return head;
    }
    int count = Integer.parseInt(head.substring(1));
    if (count < 0) {
      return "nil";
    }
    return switch (head.charAt(0)) {
      case '$', '=' -> new String(in.readNBytes(count + 2), 0, count, ISO_8859_1);
      case '>' -> ">" + read(count);
      case '%' -> "%" + read(2 * count);
      default -> read(count).toString();
    };
  }

  /// Tells the node that no more bytes will come.
  public void endOutput() throws IOException {
    socket.shutdownOutput();
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }

  /// Closes the connection as the system does when replies arrive for a client that has left.
  public void reset() throws IOException {
    socket.setSoLinger(true, 0);
    socket.close();
  }
}
