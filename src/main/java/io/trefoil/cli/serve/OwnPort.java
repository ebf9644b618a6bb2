package io.trefoil.cli.serve;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.trefoil.client.http.Tls;
import io.trefoil.redis.Bytes;
import io.trefoil.redis.Reply;
import io.trefoil.redis.ReplyEncoder;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.util.stream.Stream;
import javax.net.SocketFactory;

/// A blocking connection of the [WarmUp] to a port of its own process. It discards the answers.
///
/// A client library would have to be loaded and compiled too, just when the processor is scarcest.
final class OwnPort implements Closeable {
  private static final String LENGTH = "content-length:";
  private static final int TIMEOUT_MILLIS = 30_000;

  private final Socket socket;
  private final BufferedReader in;

  /// Connects. The certificate is not checked, because this process itself has bound the address.
  OwnPort(String host, int port, boolean hasTls) throws IOException {
    InetAddress bound = InetAddress.getByName(host);
    SocketFactory sockets =
        hasTls
            ? Tls.context(null, InsecureTrustManagerFactory.INSTANCE.getTrustManagers())
                .getSocketFactory()
            : SocketFactory.getDefault();
    socket =
        sockets.createSocket(
            bound.isAnyLocalAddress() ? InetAddress.getLoopbackAddress() : bound, port);
    socket.setTcpNoDelay(true);
    socket.setSoTimeout(TIMEOUT_MILLIS);
    in = new BufferedReader(new InputStreamReader(socket.getInputStream(), ISO_8859_1));
  }

  /// Sends an HTTP request, and waits for its answer.
  ///
  /// @param request the method and the path
  /// @param headers lines that each end with CRLF
  /// @throws IOException also if the node rejects the request itself, so that it exercises nothing
  void http(String request, String headers, String body) throws IOException {
    String head = request + " HTTP/1.1\r\nHost: localhost\r\n" + headers;
    String text = head + LENGTH + body.length() + "\r\n\r\n" + body;
    socket.getOutputStream().write(text.getBytes(ISO_8859_1));
    String status = line();
    if (status.startsWith("HTTP/1.1 40") && !status.startsWith("HTTP/1.1 404")) {
      throw new IOException(request + " got " + status);
    }
    long length = 0;
    for (String line = line(); !line.isEmpty(); line = line()) {
      if (line.regionMatches(true, 0, LENGTH, 0, LENGTH.length())) {
        length = Long.parseLong(line.substring(LENGTH.length()).strip());
      }
    }
    if (in.skip(length) < length) {
      throw new EOFException("the node has closed the connection");
    }
  }

  /// Sends a Redis command, and waits for its reply, whose strings must have no line breaks.
  void resp(String... words) throws IOException {
    Reply command = Reply.bulks(Stream.of(words).map(Bytes::of).toList());
    socket.getOutputStream().write(ReplyEncoder.encode(command, 2));
    for (int lines = 1; lines > 0; lines--) {
      String line = line();
      if (line.startsWith("-ERR") || line.startsWith("-NOAUTH") || line.startsWith("-NOPERM")) {
        throw new IOException(words[0] + " got " + line);
      } else if (line.startsWith("*")) {
        lines += Math.max(0, Integer.parseInt(line.substring(1)));
      } else if (line.startsWith("$") && !line.equals("$-1")) {
        lines++;
      }
    }
  }

  private String line() throws IOException {
    String line = in.readLine();
    if (line == null) {
      throw new EOFException("the node has closed the connection");
    }
    return line;
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
