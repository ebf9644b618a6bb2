package io.trefoil.cli.client;

import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.console.OptionCheck;
import io.trefoil.cli.local.ClusterFile;
import io.trefoil.core.operation.Request;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/// The options of every command that sends requests to nodes.
public final class EndpointOptions {

  private static final String DEFAULT = "http://localhost:8080";

  /// The time between a node's deadline and the timeout, for connecting and for the answer. It is
  /// the difference of their defaults.
  private static final int MARGIN_SECONDS = 8;

  @Option(
      names = {"-e", "--endpoint", "--endpoints"},
      split = ",",
      paramLabel = "URL",
      converter = EndpointConverter.class,
      description =
          "The address of a node, or several with commas between them. The next node is tried only"
              + " if nothing was done at the last one. Default: TREFOIL_ENDPOINT, else"
              + " all nodes of a running 'trefoil local', else http://localhost:8080.")
  private List<URI> given;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      defaultValue = "10",
      description =
          "How long to wait for an answer from one node. Default: ${DEFAULT-VALUE}. With more, the"
              + " node also tries for longer in put, get and delete.")
  private int timeoutSeconds;

  @Option(
      names = "--token-file",
      paramLabel = "FILE",
      description = "A file with the token for the nodes. Default: TREFOIL_TOKEN_FILE.")
  private Path tokenFile;

  @Option(
      names = "--header-file",
      paramLabel = "FILE",
      description =
          "A file with headers for every request, such as credentials for a proxy: one 'Name:"
              + " value' in each line. Default: TREFOIL_HEADER_FILE.")
  private Path headerFile;

  @Option(
      names = "--ca",
      paramLabel = "FILE",
      description =
          "A PEM file with certificates to trust for https, in addition to Java's. Default:"
              + " TREFOIL_CA.")
  private Path authorities;

  @Option(
      names = "--cert",
      paramLabel = "FILE",
      description =
          "A PEM file with the client's certificate and its private key, if nodes ask for one."
              + " Default: TREFOIL_CERT.")
  private Path certificate;

  @Option(
      names = "--context",
      paramLabel = "NAME",
      description =
          "Which context of ~/.config/trefoil/config has the defaults of these options. Default:"
              + " TREFOIL_CONTEXT, else the one that the file chooses.")
  private String context;

  private ClientProfile profile;

  /// The headers that are sent with each request: names and values, alternating.
  ///
  /// @throws CommandFailedException if a file is wrong
  public List<String> headers() {
    List<String> headers = new ArrayList<>();
    try {
      file(headerFile, "header-file").ifPresent(file -> headers.addAll(HeaderFile.read(file)));
      file(tokenFile, "token-file").ifPresent(file -> headers.addAll(HeaderFile.ofToken(file)));
      return headers;
    } catch (IllegalArgumentException e) {
      throw new CommandFailedException(ExitCode.USAGE, e.getMessage());
    }
  }

  /// What is set for https; empty if nothing is.
  ///
  /// @throws CommandFailedException if a file is wrong
  public Optional<ClientTls> tls() {
    Optional<Path> trusted = file(authorities, "ca");
    Optional<Path> own = file(certificate, "cert");
    try {
      return trusted.isEmpty() && own.isEmpty()
          ? Optional.empty()
          : Optional.of(ClientTls.read(trusted, own));
    } catch (IllegalArgumentException e) {
      throw new CommandFailedException(ExitCode.USAGE, e.getMessage());
    }
  }

  /// The nodes, in the order given.
  ///
  /// @throws CommandFailedException if there is none, or if a default is wrong
  public List<URI> endpoints() {
    List<URI> endpoints = given == null ? defaultEndpoints() : given;
    if (endpoints.isEmpty()) {
      throw new CommandFailedException(ExitCode.USAGE, "the list of endpoints is empty");
    }
    return endpoints;
  }

  private List<URI> defaultEndpoints() {
    try {
      return Endpoint.parseAll(profile().endpoint().orElseGet(EndpointOptions::onThisMachine));
    } catch (IllegalArgumentException e) {
      throw new CommandFailedException(ExitCode.USAGE, e.getMessage());
    }
  }

  private static String onThisMachine() {
    return ClusterFile.read(ClusterFile.defaultLink(System.getenv()))
        .map(ClusterFile::endpoints)
        .orElse(DEFAULT);
  }

  private Optional<Path> file(Path option, String name) {
    return option == null ? profile().file(name) : Optional.of(option);
  }

  private ClientProfile profile() {
    if (profile == null) {

      List<URI> nodes = Objects.requireNonNullElse(given, List.of());
      profile = new ClientProfile(System.getenv(), Optional.ofNullable(context), nodes);
    }
    return profile;
  }

  /// How long to wait for an answer from one node.
  ///
  /// @throws CommandFailedException if the timeout is less than a second
  public Duration timeout() {
    OptionCheck.atLeast("--timeout", timeoutSeconds, 1);
    return Duration.ofSeconds(timeoutSeconds);
  }

  /// A client for these nodes. The caller closes it.
  ///
  /// @throws CommandFailedException if the timeout is less than a second
  public StoreClient client() {
    return client(Duration.ZERO);
  }

  /// A client for requests that make a node wait before it answers.
  ///
  /// @param nodeWaits how long the node waits, in addition to the timeout
  /// @throws CommandFailedException if the timeout is less than a second
  public StoreClient client(Duration nodeWaits) {
    return client(timeout().plus(nodeWaits), headers());
  }

  private StoreClient client(Duration timeout, List<String> headers) {
    tls().ifPresent(ClientTls::install);
    return new StoreClient(endpoints(), timeout, headers);
  }

  /// A reader for the events of these nodes. The caller closes it.
  ///
  /// @throws CommandFailedException if the timeout is less than a second, or if a file is wrong
  public EventStreamReader events() {
    tls().ifPresent(ClientTls::install);
    return new EventStreamReader(headers(), timeout());
  }

  /// Sends one request to the nodes, one after the other, until one of them answers it.
  ///
  /// @throws CommandFailedException if no node carried out the request
  public Answer.Done send(HttpCall call) {
    return send(call, this::client);
  }

  /// The same for an operation on one key. A timeout above the default raises the node's deadline.
  ///
  /// @throws CommandFailedException if no node carried out the request
  public Answer.Done sendOperation(HttpCall call) {
    return send(call, () -> client(timeout(), withDeadline(headers())));
  }

  /// A deadline in the header file takes precedence.
  private List<String> withDeadline(List<String> headers) {
    long seconds = Math.min(timeoutSeconds - MARGIN_SECONDS, HttpCall.LONGEST_DEADLINE_SECONDS);
    if (seconds * 1_000 <= Request.DEFAULT_TIMEOUT_MILLIS
        || headers.stream().anyMatch(HttpCall.DEADLINE::equalsIgnoreCase)) {
      return headers;
    }
    return Stream.concat(headers.stream(), Stream.of(HttpCall.DEADLINE, seconds + "s")).toList();
  }

  private static Answer.Done send(HttpCall call, Supplier<StoreClient> clients) {
    try (StoreClient client = clients.get()) {
      return client.send(call).orThrow();
    } catch (IllegalArgumentException e) {
      throw new CommandFailedException(ExitCode.USAGE, e.getMessage());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new CommandFailedException(ExitCode.UNKNOWN, "interrupted before an answer arrived");
    }
  }

  /// Reads one endpoint.
  public static final class EndpointConverter implements ITypeConverter<URI> {

    @Override
    public URI convert(String text) {
      try {
        return Endpoint.parse(text);
      } catch (IllegalArgumentException e) {
        throw new TypeConversionException(e.getMessage());
      }
    }
  }
}
