package io.trefoil.cli.load.redis;

import io.trefoil.client.http.Tls;
import io.trefoil.redis.Bytes;
import io.trefoil.redis.CommandException;
import io.trefoil.redis.Numbers;
import io.trefoil.redis.Reply;
import io.trefoil.redis.ReplyEncoder;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/// A blocking connection in RESP2. Several commands can be sent before their replies are read.
final class RedisConnection implements AutoCloseable {

  private static final int TIMEOUT_MILLIS = 30_000;
  private static final int MAX_LINE = 1_000;

  /// The rest of a longer reply is skipped.
  private static final int MAX_REPLY_BYTES = 8 << 20;

  private final Socket socket;
  private final DataInputStream in;
  private final OutputStream out;

  /// Connects and authenticates.
  RedisConnection(RedisAddress address, Optional<Path> authorities) throws IOException {
    socket =
        address.hasTls()
            ? Tls.context(null, Tls.trust(authorities).getTrustManagers())
                .getSocketFactory()
                .createSocket()
            : new Socket();
    try {
      if (socket instanceof SSLSocket tls) {
        SSLParameters parameters = tls.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        tls.setSSLParameters(parameters);
      }
      socket.connect(new InetSocketAddress(address.host(), address.port()), TIMEOUT_MILLIS);
      socket.setSoTimeout(TIMEOUT_MILLIS);
      socket.setTcpNoDelay(true);
      in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
      out = new BufferedOutputStream(socket.getOutputStream());
      if (!address.credentials().isEmpty()) {
        ask(
            Stream.concat(Stream.of("AUTH"), address.credentials().stream())
                .toArray(String[]::new));
      }
    } catch (IOException | CommandException failure) {
      socket.close();
      throw failure;
    }
  }

  List<Bytes> ask(String... words) throws IOException {
    send(Stream.of(words).map(Bytes::of).toList());
    return read();
  }

  void send(List<Bytes> words) throws IOException {
    out.write(ReplyEncoder.encode(Reply.bulks(words), 2));
  }

  /// All strings and numbers of the next reply, however its arrays are nested.
  ///
  /// @throws CommandException if it is an error or too long. The connection can still be used
  List<Bytes> read() throws IOException {
    out.flush();
    List<Bytes> items = new ArrayList<>();
    long bytes = 0;
    for (long expected = 1; expected > 0; expected--) {
      String line = line();
      String text = line.substring(1);
      switch (line.charAt(0)) {
        case '-' -> throw new CommandException(text);
        case '+', ':' -> items.add(Bytes.of(text));
        case '*' -> expected += Math.max(0, Numbers.toLong(Bytes.of(text)));
        case '$' -> {
          long length = Numbers.toLong(Bytes.of(text));
          bytes += length + 1;
          readString(length, bytes <= MAX_REPLY_BYTES).ifPresent(items::add);
        }
        default -> throw notRedis();
      }
    }
    if (bytes > MAX_REPLY_BYTES) {
      throw new CommandException(RedisKey.TOO_LARGE);
    }
    return items;
  }

  private Optional<Bytes> readString(long length, boolean isWanted) throws IOException {
    if (length < 0) {
      return Optional.empty();
    }
    byte[] content = new byte[isWanted ? (int) length : 0];
    in.readFully(content);
    in.skipNBytes(length - content.length + 2);
    return Optional.of(Bytes.of(content)).filter(_ -> isWanted);
  }

  private String line() throws IOException {
    var line = new StringBuilder();
    for (int next = in.readUnsignedByte();
        next != '\r' && line.length() < MAX_LINE;
        next = in.readUnsignedByte()) {
      line.append((char) next);
    }
    if (line.isEmpty() || in.read() != '\n') {
      throw notRedis();
    }
    return line.toString();
  }

  private static IOException notRedis() {
    return new IOException("it does not speak the Redis protocol");
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
