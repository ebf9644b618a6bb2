package io.trefoil.client;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.trefoil.client.http.Answer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.awaitility.Awaitility;

/** A server that answers as its test says, and can be frozen. */
public final class StandIn implements AutoCloseable {

  /** Longer than any stall of a busy machine. */
  public static final Duration LONG = Duration.ofSeconds(60);

  /** All but the probes, in order. */
  public final List<Seen> seen = new CopyOnWriteArrayList<>();

  public final AtomicInteger probes = new AtomicInteger();

  /** While it is set, requests are taken and never answered. */
  public volatile boolean isFrozen;

  public volatile Reply probeReply = Reply.done("");

  /**
   * The answer to requests for the routes, which are not {@link #seen}. Without it, clients do not
   * ask.
   */
  public volatile String routes = "";

  private final HttpServer server;
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<Reply> replies;

  /** A request. */
  public record Seen(String target, Headers headers, byte[] bytes) {
    public String body() {
      return new String(bytes, StandardCharsets.UTF_8);
    }
  }

  /** Answers one request, or leaves it open. */
  public interface Reply {
    void to(HttpExchange exchange) throws IOException, InterruptedException;

    Reply NEVER = exchange -> {};
    Reply BROKEN = HttpExchange::close;

    static Reply of(int status, String body) {
      return of(status, body.getBytes(StandardCharsets.UTF_8));
    }

    static Reply of(int status, byte[] bytes) {
      return exchange -> {
        exchange.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
      };
    }

    static Reply done(String body) {
      return of(200, body);
    }

    static Reply problem(int status, String name, String outcome) {
      return of(status, document(status, name, outcome));
    }

    /** A body that begins like this and never ends. */
    static Reply begun(String text) {
      return exchange -> {
        exchange.sendResponseHeaders(200, 0);
        exchange.getResponseBody().write(text.getBytes(StandardCharsets.UTF_8));
        exchange.getResponseBody().flush();
      };
    }

    default Reply with(String header, String value) {
      return exchange -> {
        exchange.getResponseHeaders().set(header, value);
        to(exchange);
      };
    }
  }

  /** Gives these replies in order, and the last one from then on. */
  public StandIn(Reply... replies) throws IOException {
    this.replies = List.of(replies);
    server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 256);
    server.createContext("/", this::handle);
    server.setExecutor(threads);
    server.start();
  }

  public static String document(int status, String name, String outcome) {
    return "{'type':'urn:trefoil:problem:%s','status':%d,'outcome':'%s','detail':'%1$s!'}"
        .formatted(name, status, outcome)
        .replace('\'', '"');
  }

  public static void await(BooleanSupplier condition) {
    Awaitility.await()
        .atMost(LONG)
        .pollInterval(Duration.ofMillis(10))
        .until(condition::getAsBoolean);
  }

  /** A client of stand-ins and addresses. */
  public static TrefoilBuilder client(Object... nodes) {
    return Trefoil.builder().endpoints(List.of(nodes)).timeout(LONG);
  }

  /** What each request had in a header. */
  public List<String> headers(String name) {
    return seen.stream().map(each -> each.headers().getFirst(name)).toList();
  }

  private void handle(HttpExchange exchange) throws IOException {
    exchange.getResponseHeaders().set(Answer.COORDINATOR, routes.isEmpty() ? "a" : toString());
    if (!routes.isEmpty()) {
      exchange.getResponseHeaders().set("Trefoil-Epoch", "1");
    }
    Reply reply = next(exchange, exchange.getRequestBody().readAllBytes());
    try {
      reply.to(exchange);
    } catch (InterruptedException e) {
      exchange.close();
    }
  }

  private synchronized Reply next(HttpExchange exchange, byte[] body) {
    if (exchange.getRequestMethod().equals("OPTIONS")) {
      probes.incrementAndGet();
      return isFrozen ? Reply.NEVER : probeReply;
    }
    if (exchange.getRequestURI().getPath().equals("/v1/cluster/routes")) {
      return isFrozen ? Reply.NEVER : routes.isEmpty() ? probeReply : Reply.done(routes);
    }
    seen.add(new Seen(exchange.getRequestURI().toString(), exchange.getRequestHeaders(), body));
    return isFrozen ? Reply.NEVER : replies.get(Math.min(seen.size(), replies.size()) - 1);
  }

  @Override
  public String toString() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }
}
