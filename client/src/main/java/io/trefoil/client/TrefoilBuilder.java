package io.trefoil.client;

import io.trefoil.client.http.Credentials;
import io.trefoil.client.http.Endpoint;
import io.trefoil.client.http.RetryPolicy;
import io.trefoil.client.http.Transport;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/** The settings of a client. Only the endpoints are needed. */
public final class TrefoilBuilder {
  private final List<String> endpoints = new ArrayList<>();
  private final List<String> headers = new ArrayList<>();
  private Optional<String> token = Optional.empty();
  private Optional<Path> tokenFile = Optional.empty();
  private Optional<SSLContext> tls = Optional.empty();
  private Duration timeout = Duration.ofSeconds(30);
  private Duration retryTimeout = RetryPolicy.FOREVER;
  private boolean isBulk;
  private InstantSource wallClock = InstantSource.system();

  TrefoilBuilder() {}

  /**
   * Adds nodes of one cluster: {@code host:port} or URLs, also several with commas between them.
   * The first is asked first. {@code host:port} means https if there is an {@link #sslContext}, or
   * if a token would go to another machine. To send it in plain text, write {@code http://}.
   *
   * @throws IllegalArgumentException if one is malformed
   */
  public TrefoilBuilder endpoints(String... addresses) {
    return endpoints(List.of(addresses));
  }

  /** The same for a collection of texts or URIs. */
  public TrefoilBuilder endpoints(Collection<?> addresses) {
    for (Object address : addresses) {
      Endpoint.parseAll(address.toString());
      endpoints.addAll(List.of(address.toString().split(",")));
    }
    return this;
  }

  /** The token for the nodes. */
  public TrefoilBuilder token(String text) {
    token = Optional.of(text.strip());
    tokenFile = Optional.empty();
    return this;
  }

  /**
   * A file with the token, in place of {@link #token}. A new token in it is used within a second,
   * and at once if a node refuses the old one.
   *
   * @throws IllegalArgumentException if it cannot be read now, or has no token
   */
  public TrefoilBuilder tokenFile(Path file) {
    token = Optional.of(Credentials.readToken(file));
    tokenFile = Optional.of(file);
    return this;
  }

  /** What to trust for https, and the client's certificate. The default is that of the JVM. */
  public TrefoilBuilder sslContext(SSLContext context) {
    tls = Optional.of(context);
    return this;
  }

  /** Adds a header to every request, such as credentials for a proxy. */
  public TrefoilBuilder header(String name, String value) {
    headers.addAll(List.of(name, value));
    return this;
  }

  /** The time for one call: connections, repetitions, and the whole answer. The default is 30 s. */
  public TrefoilBuilder timeout(Duration time) {
    timeout = WriteOptions.positive("timeout", time);
    return this;
  }

  /**
   * For how long nodes that have failed a request are asked again. With zero each is asked once.
   * The default is until the timeout.
   */
  public TrefoilBuilder retryTimeout(Duration time) {
    retryTimeout = time.isZero() ? time : WriteOptions.positive("retryTimeout", time);
    return this;
  }

  /**
   * For imports and the like: requests go to all nodes in turn. After one has reached no node in
   * all its time, the next ones fail fast until a node is back.
   */
  public TrefoilBuilder bulk() {
    isBulk = true;
    return this;
  }

  /** For tests that suspend the machine. */
  TrefoilBuilder wallClock(InstantSource clock) {
    wallClock = clock;
    return this;
  }

  /**
   * The client. It connects when it is first used.
   *
   * @throws IllegalArgumentException without an endpoint, if a header or the token is wrong, or if
   *     an endpoint on another machine says http although there are a token and an {@link
   *     #sslContext}
   */
  public Trefoil build() {
    if (endpoints.isEmpty()) {
      throw new IllegalArgumentException("the list of endpoints is empty");
    }
    Credentials credentials = new Credentials(headers, token, tokenFile);
    return new Trefoil(
        new Transport(
            endpoints.stream()
                .map(text -> Endpoint.parse(text, tls.isPresent(), credentials.areSecret()))
                .toList(),
            credentials,
            tls,
            new RetryPolicy(timeout, retryTimeout, isBulk),
            wallClock));
  }
}
