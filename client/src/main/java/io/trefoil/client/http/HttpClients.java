package io.trefoil.client.http;

import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;

/**
 * Java's HTTP clients, which hold the connections. One serves all nodes, except for the {@link
 * Node#isAlternate alternate addresses} of an https endpoint. These need their own, which checks
 * certificates against the endpoint's name.
 */
final class HttpClients {
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);

  /**
   * The connect timeout with TLS. It includes the handshake, which is slow on a busy machine.
   * Giving up early would only start another handshake.
   */
  private static final Duration TLS_CONNECT_TIMEOUT = Duration.ofSeconds(6);

  private static final long CLOSING_MILLIS = 500;

  /** Java's default would add a thread for every answer that arrives while the others are busy. */
  private final Executor executor = Threads.fixedPool();

  private final HttpClient usual;
  private final Map<String, HttpClient> byHost = new ConcurrentHashMap<>();

  HttpClients(List<URI> endpoints, Optional<SSLContext> tls) {
    HttpClient.Builder builder = builder();
    if (endpoints.stream().anyMatch(HttpClients::hasTls)) {
      tls.ifPresent(builder::sslContext);
    } else {
      // Java's default context loads all trusted certificates, which takes longer than a request.
      builder
          .connectTimeout(CONNECT_TIMEOUT)
          .sslContext(Tls.context(new KeyManager[0], new TrustManager[0]))
          .sslParameters(new SSLParameters());
    }
    usual = builder.build();
  }

  HttpClient of(Node node) {
    return node.isAlternate() && hasTls(node.configured)
        ? byHost.computeIfAbsent(node.configured.getHost(), this::forHost)
        : usual;
  }

  private HttpClient forHost(String host) {
    String name = host.replaceFirst("\\.$", "");
    SSLParameters parameters = usual.sslParameters();
    parameters.setServerNames(List.of(new SNIHostName(name)));
    return builder()
        .sslContext(Tls.forHost(usual.sslContext(), name))
        .sslParameters(parameters)
        .build();
  }

  private HttpClient.Builder builder() {
    return HttpClient.newBuilder()
        .version(HttpClient.Version.HTTP_1_1)
        .executor(executor)
        .connectTimeout(TLS_CONNECT_TIMEOUT);
  }

  static boolean hasTls(URI endpoint) {
    return endpoint.getScheme().equals("https");
  }

  /**
   * Waits briefly for the connections to close. Before Java 21 an HttpClient cannot be closed; it
   * ends when it is garbage collected.
   */
  void close() {
    close(usual);
    byHost.values().forEach(HttpClients::close);
  }

  private static void close(Object client) {
    if (client instanceof AutoCloseable closeable) {
      Thread closing =
          Threads.newThread(
              new FutureTask<>(
                  () -> {
                    closeable.close();
                    return null;
                  }));
      closing.start();
      try {
        closing.join(CLOSING_MILLIS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
