package io.trefoil.client.http;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.io.DefaultBHttpClientConnection;

/**
 * A blocking HTTP/1.1 connection to a node. One thread uses it at a time, and any thread may close
 * it.
 */
final class Connection {
  private static final int CONNECT_MILLIS = 2_000;

  /** A handshake is slow on a busy machine. Giving up early would only start another one. */
  private static final int HANDSHAKE_MILLIS = 6_000;

  private static final Http1Config LIMITS =
      Http1Config.custom().setMaxLineLength(64 << 10).setMaxHeaderCount(200).build();

  /** A connection could not be made, so the request was certainly not sent. */
  static final class NotConnectedException extends IOException {
    private static final long serialVersionUID = 1;

    NotConnectedException(IOException cause) {
      super(cause);
    }
  }

  final DefaultBHttpClientConnection http = new DefaultBHttpClientConnection(LIMITS);
  final Node node;

  /** The {@link Node#address} when the connection was made. */
  final URI address;

  /** When it last went into the pool, as a {@link System#nanoTime}. */
  volatile long idleSince;

  private final Socket socket;
  private final boolean isTunnel;

  /** An unconnected one. It will tunnel through the JVM's proxy for the node, if there is one. */
  Connection(Node node) {
    this.node = node;
    this.address = node.address;
    ProxySelector proxies = ProxySelector.getDefault();
    Proxy proxy =
        proxies == null
            ? Proxy.NO_PROXY
            : proxies.select(node.configured).stream().findFirst().orElse(Proxy.NO_PROXY);
    this.isTunnel = proxy.type() != Proxy.Type.DIRECT;
    this.socket = new Socket(proxy);
  }

  /** Connects. A certificate must have the configured name, whichever of its addresses this is. */
  void connect(Optional<SSLContext> tls) throws NotConnectedException {
    int port = Endpoint.portOf(address);
    try {
      socket.connect(
          isTunnel
              ? InetSocketAddress.createUnresolved(Endpoint.hostOf(node.endpoint), port)
              : new InetSocketAddress(Endpoint.hostOf(address), port),
          CONNECT_MILLIS);
      socket.setTcpNoDelay(true);
      http.bind(Endpoint.hasTls(address) ? handshake(tls, port) : socket);
    } catch (IOException e) {
      throw new NotConnectedException(
          isTunnel && !socket.isConnected()
              ? new IOException("the proxy of this JVM has opened no tunnel: " + e.getMessage())
              : e);
    }
  }

  private Socket handshake(Optional<SSLContext> tls, int port) throws IOException {
    String name = Endpoint.hostOf(node.configured).replaceFirst("\\.$", "");
    var sockets =
        tls.map(SSLContext::getSocketFactory)
            .orElseGet(() -> (SSLSocketFactory) SSLSocketFactory.getDefault());
    var secure = (SSLSocket) sockets.createSocket(socket, name, port, true);
    SSLParameters parameters = secure.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    boolean isIpAddress = name.matches("[\\d.]+|.*:.*");
    parameters.setServerNames(isIpAddress ? List.of() : List.of(new SNIHostName(name)));
    secure.setSSLParameters(parameters);
    setTimeout(HANDSHAKE_MILLIS);
    secure.startHandshake();
    return secure;
  }

  /** Sets how long a read may block; 0 for no limit. */
  void setTimeout(int millis) throws SocketException {
    socket.setSoTimeout(millis);
  }

  /**
   * Whether the node has closed this idle connection, or has sent something unasked. This takes a
   * millisecond.
   */
  boolean isStale() {
    try {
      setTimeout(1);
      http.receiveResponseHeader();
      return true;
    } catch (IOException | HttpException e) {
      return !(e instanceof SocketTimeoutException);
    }
  }

  /** Never blocks, and wakes a thread that is blocked here. */
  void close() {
    try {
      socket.close();
    } catch (IOException e) {
      // The descriptor is freed all the same.
    }
  }
}
