package io.trefoil.client.http;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.impl.DefaultConnectionReuseStrategy;
import org.apache.hc.core5.http.message.MessageSupport;
import org.apache.hc.core5.http.protocol.HttpCoreContext;
import org.jspecify.annotations.Nullable;

/**
 * One HTTP request and its response. One thread may begin it and another finish it. Any thread may
 * {@link #close} it.
 */
final class Exchange {
  /**
   * A connection that was idle for longer is checked before a write is sent, which would otherwise
   * have an unknown outcome.
   */
  private static final long FRESH_NANOS = Duration.ofMillis(20).toNanos();

  /** The first buffer for a body of unknown length. */
  private static final int PART_BYTES = 16 << 10;

  /** An announced length is trusted up to this size. A longer body grows as it arrives. */
  private static final int TRUSTED_BYTES = 2 << 20;

  /** Receives the lines of a stream. */
  interface Lines {
    void put(String line) throws InterruptedException;
  }

  /** The cluster that the request names. */
  final ClusterBinding.Cluster cluster;

  private final Nodes nodes;
  private final Node node;
  private final HttpCall call;

  /** Has the first {@link #received} bytes of the body. */
  private byte[] body = {};

  private int received;
  private List<String> credentials = List.of();
  private @Nullable ClassicHttpResponse head;
  private @Nullable IOException failure;
  private boolean isReused;
  private boolean isComplete;

  @GuardedBy("this")
  private @Nullable Connection connection;

  @GuardedBy("this")
  private boolean isClosed;

  Exchange(Nodes nodes, Node node, HttpCall call, ClusterBinding.Cluster cluster) {
    this.cluster = cluster;
    this.nodes = nodes;
    this.node = node;
    this.call = call;
  }

  /**
   * Sends a small request if there is an idle connection, and waits briefly. Returns whether {@link
   * #finish} will not block.
   */
  boolean tryQuickly(int millis) {
    try {
      return sendOnIdleConnection()
          && receive(millis, null)
          && requireNonNull(head).getCode() != 401;
    } catch (IOException e) {
      failure = e;
    } catch (InterruptedException | RuntimeException | Error e) {
      failure = new IOException(e);
    }
    return false;
  }

  /**
   * Does what is left, and closes the exchange. The request is sent once more if it is a read whose
   * idle connection was broken, or if it was refused and the credentials have changed since.
   *
   * @param millis how long to wait for the response; 0 for no limit
   * @param lines if not null, it gets the body of a successful response
   * @throws SocketTimeoutException if the time is over
   */
  HttpReply finish(int millis, @Nullable Lines lines) throws IOException, InterruptedException {
    try {
      try {
        HttpReply reply = proceed(millis, lines, true);
        if (reply.status() != 401 || !nodes.credentials.haveChangedSince(credentials)) {
          return reply;
        }
      } catch (IOException e) {
        if (!isReused || head != null || !call.isRead() || e instanceof SocketTimeoutException) {
          throw e;
        }
      }
      use(null);
      head = null;
      failure = null;
      isComplete = false;
      received = 0;
      return proceed(millis, lines, false);
    } finally {
      close();
    }
  }

  /** The status and the headers of the response, while its lines are received. */
  HttpReply head() {
    return new HttpReply(requireNonNull(head), new byte[0]);
  }

  private HttpReply proceed(int millis, @Nullable Lines lines, boolean mayReuse)
      throws IOException, InterruptedException {
    if (failure != null) {
      throw failure;
    }
    if (!isComplete && !hasConnection() && !(mayReuse && sendOnIdleConnection())) {
      var fresh = new Connection(node);
      use(fresh);
      fresh.connect(nodes.tls);
      send(fresh);
    }
    if (!isComplete && !receive(millis, lines)) {
      throw new SocketTimeoutException();
    }
    return new HttpReply(
        requireNonNull(head), received == body.length ? body : Arrays.copyOf(body, received));
  }

  private boolean sendOnIdleConnection() throws IOException {
    for (Connection idle = nodes.pool.take(node); idle != null; idle = nodes.pool.take(node)) {
      use(idle);
      if (call.isRead()
          || !node.isSuspect() && System.nanoTime() - idle.idleSince < FRESH_NANOS
          || !idle.isStale()) {
        isReused = true;
        send(idle);
        return true;
      }
    }
    use(null);
    return false;
  }

  private void send(Connection to) throws IOException {
    credentials = nodes.credentials.current();
    if (!node.mayGet(credentials)) {
      throw new Connection.NotConnectedException(
          new IOException("without TLS, credentials go only to configured addresses"));
    }
    var request = call.to(node, credentials, cluster.id());
    try {
      to.http.sendRequestHeader(request);
      to.http.sendRequestEntity(request);
      to.http.flush();
    } catch (SocketException closed) {
      // A server may refuse a large body before its end. Reading shows that answer, or the failure.
    } catch (HttpException e) {
      throw new IOException(e);
    }
  }

  /** Reads on, and returns false if the time is over first. The parser keeps its place then. */
  private boolean receive(int millis, @Nullable Lines lines)
      throws IOException, InterruptedException {
    long deadline =
        System.nanoTime() + (millis == 0 ? RetryPolicy.FOREVER.toNanos() : millis * 1_000_000L);
    Connection from = connection();
    from.setTimeout(millis);
    try {
      ClassicHttpResponse response = head == null ? receiveHead(from) : head;
      head = response;
      InputStream in =
          response.getEntity() == null
              ? InputStream.nullInputStream()
              : response.getEntity().getContent();
      if (lines != null && head().isSuccess()) {
        var text = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8));
        for (String line = text.readLine(); line != null; line = text.readLine()) {
          lines.put(line);
        }
      }
      long length = response.getEntity() == null ? 0 : response.getEntity().getContentLength();
      while (readPart(in, length)) {
        if (System.nanoTime() - deadline > 0) {
          return false;
        }
      }
      isComplete = true;
      // After a 421, a new connection through a load balancer may reach the right cluster.
      if (response.getCode() != 421
          && DefaultConnectionReuseStrategy.INSTANCE.keepAlive(
              null, response, HttpCoreContext.create())) {
        giveBack();
      }
      return true;
    } catch (SocketTimeoutException e) {
      return false;
    } catch (HttpException | IllegalArgumentException malformed) {
      throw new IOException(malformed);
    }
  }

  /**
   * Reads a part of the body, and returns false at its end.
   *
   * @param length negative if it is unknown
   */
  private boolean readPart(InputStream in, long length) throws IOException {
    if (received == length) {
      return false;
    }
    if (received == body.length) {
      long first = length < 0 ? PART_BYTES : Math.min(length, TRUSTED_BYTES);
      body = Arrays.copyOf(body, Math.toIntExact(Math.max(first, 2L * received)));
    }
    int count = in.read(body, received, body.length - received);
    received += Math.max(0, count);
    return count >= 0;
  }

  private ClassicHttpResponse receiveHead(Connection from) throws IOException, HttpException {
    ClassicHttpResponse response;
    do {
      response = from.http.receiveResponseHeader();
    } while (response.getCode() < 200);
    if (MessageSupport.canResponseHaveBody(call.method(), response)) {
      from.http.receiveResponseEntity(response);
    }
    return response;
  }

  private synchronized boolean hasConnection() {
    return connection != null;
  }

  private synchronized Connection connection() {
    return requireNonNull(connection);
  }

  /** Closes the present connection, and takes another one. */
  private synchronized void use(@Nullable Connection next) throws IOException {
    if (connection != null) {
      connection.close();
    }
    connection = next;
    if (isClosed) {
      close();
      throw new SocketException("the request was cancelled");
    }
  }

  private synchronized void giveBack() {
    if (!isClosed) {
      nodes.pool.giveBack(connection());
      connection = null;
    }
  }

  synchronized void close() {
    isClosed = true;
    if (connection != null) {
      connection.close();
    }
  }
}
