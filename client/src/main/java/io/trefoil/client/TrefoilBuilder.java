package io.trefoil.client;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.trefoil.client.http.ClusterBinding;
import io.trefoil.client.http.Credentials;
import io.trefoil.client.http.Endpoint;
import io.trefoil.client.http.RetryPolicy;
import io.trefoil.client.http.Tls;
import io.trefoil.client.http.Transport;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/** Builds a {@link Trefoil} client. Only the endpoints are required. Not thread-safe. */
public final class TrefoilBuilder {
  private final List<String> endpoints = new ArrayList<>();
  private final List<String> headers = new ArrayList<>();
  private Supplier<List<String>> changingHeaders = List::of;
  private Optional<String> token = Optional.empty();
  private Optional<Path> tokenFile = Optional.empty();
  private Optional<SSLContext> tls = Optional.empty();
  private Duration timeout = Duration.ofSeconds(30);
  private Duration retryTimeout = RetryPolicy.FOREVER;
  private Optional<ObjectMapper> mapper = Optional.empty();
  private Optional<ClusterBinding> binding = Optional.empty();
  private boolean isBulk;
  private boolean awaitsCluster;
  private boolean isRouting = true;
  private int maxAsyncCalls = 2_048;
  private RequestObserver observer = RequestObserver.NONE;
  private InstantSource wallClock = InstantSource.system();

  TrefoilBuilder() {}

  /**
   * Adds nodes of the cluster. Each is {@code host:port} or a URL, and one string may hold several,
   * separated by commas. The first node is asked first. Every address of a host name counts as a
   * node. The client discovers no other nodes.
   *
   * <p>{@code host:port} means https if there is a {@link #caFile} or an {@link #sslContext}, or if
   * a token would go to another machine. Otherwise it means http. To send a token unencrypted,
   * write {@code http://}.
   *
   * @throws IllegalArgumentException if an address is malformed
   */
  public TrefoilBuilder endpoints(String... addresses) {
    return endpoints(List.of(addresses));
  }

  /** Like {@link #endpoints(String...)}, for a collection of strings or URIs. */
  public TrefoilBuilder endpoints(Collection<?> addresses) {
    for (Object address : addresses) {
      Endpoint.parseAll(address.toString());
      endpoints.addAll(List.of(address.toString().split(",")));
    }
    return this;
  }

  /**
   * Takes the endpoints from the environment variable {@code TREFOIL_ENDPOINT}, a {@link
   * #tokenFile} from {@code TREFOIL_TOKEN_FILE} or else a {@link #token} from {@code
   * TREFOIL_TOKEN}, and a {@link #caFile} from {@code TREFOIL_CA}. Only the first is required.
   *
   * @throws IllegalArgumentException if it is not set, or a variable is wrong
   */
  public TrefoilBuilder environment() {
    return environment(System.getenv());
  }

  TrefoilBuilder environment(Map<String, String> variables) {
    if (!take(variables, "TREFOIL_ENDPOINT", this::endpoints)) {
      throw new IllegalArgumentException("the environment variable TREFOIL_ENDPOINT is not set");
    }
    take(variables, "TREFOIL_TOKEN", this::token);
    take(variables, "TREFOIL_TOKEN_FILE", file -> tokenFile(Path.of(file)));
    take(variables, "TREFOIL_CA", file -> caFile(Path.of(file)));
    return this;
  }

  /** Passes a variable to a setter, and returns whether it is set. An empty one is not. */
  private static boolean take(Map<String, String> variables, String name, Consumer<String> setter) {
    String value = variables.getOrDefault(name, "").strip();
    try {
      if (!value.isEmpty()) {
        setter.accept(value);
      }
      return !value.isEmpty();
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(name + ": " + e.getMessage(), e);
    }
  }

  /**
   * Sets the bearer token for all requests (docs/operations/security.md), in place of a {@link
   * #tokenFile}. White space around it is ignored.
   */
  public TrefoilBuilder token(String text) {
    token = Optional.of(text.strip());
    tokenFile = Optional.empty();
    return this;
  }

  /**
   * Reads the token from a file, in place of {@link #token}. If the file changes, the client uses
   * the new token within a second, or at once when a node rejects the old one.
   *
   * @throws IllegalArgumentException if the file cannot be read now, or contains no token
   */
  public TrefoilBuilder tokenFile(Path file) {
    token = Optional.of(Credentials.readToken(file));
    tokenFile = Optional.of(file);
    return this;
  }

  /**
   * Sets the trusted certificates for https, and the client's own certificate if it needs one. The
   * default is the JVM's context.
   */
  public TrefoilBuilder sslContext(SSLContext context) {
    tls = Optional.of(context);
    return this;
  }

  /**
   * Trusts the certificates in a PEM file for https, in addition to those that Java trusts. An
   * example is the {@code ca.crt} of {@code trefoil init}. This replaces the {@link #sslContext}.
   *
   * @throws IllegalArgumentException if the file cannot be read, or has no certificate
   */
  public TrefoilBuilder caFile(Path file) {
    return sslContext(Tls.context(null, Tls.trust(Optional.of(file)).getTrustManagers()));
  }

  /**
   * Sets the mapper for typed values. The client uses a copy, which keeps offsets, zones and type
   * names. The default has the Jackson modules of the class path, writes {@code java.time} as ISO
   * text, and ignores unknown fields.
   */
  public TrefoilBuilder objectMapper(ObjectMapper own) {
    mapper = Optional.of(own);
    return this;
  }

  /**
   * Adds a header to every request, such as credentials for a proxy. The value must be printable
   * ASCII, which {@link #build} checks.
   */
  public TrefoilBuilder header(String name, String value) {
    headers.addAll(List.of(name, value));
    return this;
  }

  /**
   * Adds headers that may change, as names and values that alternate. The source is asked again
   * once a second while requests are sent, and when a node rejects the credentials. If it throws an
   * {@link IllegalArgumentException} then, the last headers stay.
   */
  public TrefoilBuilder headers(Supplier<List<String>> source) {
    changingHeaders = source;
    return this;
  }

  /**
   * Sets the timeout of one call, which includes connecting, all retries, and reading the whole
   * answer. The default is 30 s.
   *
   * @throws IllegalArgumentException if the time is not positive
   */
  public TrefoilBuilder timeout(Duration time) {
    timeout = WriteOptions.positive("timeout", time);
    return this;
  }

  /**
   * Sets for how long, from the start of a call, the client retries at nodes that have already
   * failed it. With zero, it asks each node once. By default it retries until the {@link #timeout}.
   *
   * @throws IllegalArgumentException if the time is negative
   */
  public TrefoilBuilder retryTimeout(Duration time) {
    retryTimeout = time.isZero() ? time : WriteOptions.positive("retryTimeout", time);
    return this;
  }

  /**
   * Sets whether a watch or a live map that is opened during an outage waits for the cluster
   * without a limit, so that an application may start at any time. By default it throws a {@link
   * NotDoneException} after the {@link #timeout}. A wrong token fails at once in either case.
   * Locks, elections and leases always wait.
   */
  public TrefoilBuilder awaitCluster(boolean isEnabled) {
    awaitsCluster = isEnabled;
    return this;
  }

  /**
   * Tunes the client for large jobs such as imports. Requests are spread over all nodes, even if
   * the client does not know the routes. After a request has reached no node at all, later requests
   * try each node only once, until a node answers again.
   */
  public TrefoilBuilder bulk() {
    isBulk = true;
    return this;
  }

  /**
   * Sets whether the client learns the ring and further nodes, and sends each key to its best node.
   * By default it does. Otherwise it uses only the given endpoints, and stays with one while that
   * answers.
   */
  public TrefoilBuilder routing(boolean isEnabled) {
    isRouting = isEnabled;
    return this;
  }

  /**
   * Sets how many calls of {@link Trefoil#async} run at once; 2,048 by default. Further calls wait.
   *
   * @throws IllegalArgumentException if it is below 1
   */
  public TrefoilBuilder maxAsyncCalls(int calls) {
    if (calls < 1) {
      throw new IllegalArgumentException("the number of asynchronous calls must be more than 0");
    }
    maxAsyncCalls = calls;
    return this;
  }

  /** Reports the outcome and the duration of every request to an observer, for metrics. */
  public TrefoilBuilder observer(RequestObserver requests) {
    observer = Objects.requireNonNull(requests, "observer");
    return this;
  }

  /**
   * Sets how the client is bound to its cluster. By default it moves to a cluster that replaces its
   * own. Clients that share a {@link ClusterBinding#permanent} all stay with one cluster.
   *
   * @hidden
   */
  // It is for the command line. Javadoc allows @hidden here, but Error Prone does not.
  @SuppressWarnings({"exports", "InvalidBlockTag"})
  public TrefoilBuilder binding(ClusterBinding shared) {
    binding = Optional.of(shared);
    return this;
  }

  /** For tests that suspend the machine. */
  TrefoilBuilder wallClock(InstantSource clock) {
    wallClock = clock;
    return this;
  }

  /**
   * Creates the client. It connects when it is first used.
   *
   * @throws IllegalArgumentException if there is no endpoint, if a header or the token is
   *     malformed, or if an {@code http://} endpoint on another machine would get the token
   *     although an {@link #sslContext} is set
   */
  public Trefoil build() {
    if (endpoints.isEmpty()) {
      throw new IllegalArgumentException("the list of endpoints is empty");
    }
    List<String> fixed = List.copyOf(headers);
    Supplier<List<String>> changing = changingHeaders;
    Credentials credentials =
        new Credentials(
            () -> Stream.concat(fixed.stream(), changing.get().stream()).toList(),
            token,
            tokenFile);
    return new Trefoil(
        new Transport(
            endpoints.stream()
                .map(text -> Endpoint.parse(text, tls.isPresent(), credentials.areSecret()))
                .toList(),
            credentials,
            tls,
            new RetryPolicy(timeout, retryTimeout, isBulk),
            wallClock,
            observer,
            isRouting,
            binding.orElseGet(ClusterBinding::movable)),
        new ValueCodec(mapper),
        maxAsyncCalls,
        awaitsCluster);
  }
}
