package io.trefoil.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.console.OptionCheck;
import io.trefoil.cli.local.ClusterFile;
import io.trefoil.client.Operation;
import io.trefoil.client.Outcome;
import io.trefoil.client.Trefoil;
import io.trefoil.client.TrefoilBuilder;
import io.trefoil.client.TrefoilException;
import io.trefoil.client.http.Answer;
import io.trefoil.client.http.ClusterBinding;
import io.trefoil.client.http.Credentials;
import io.trefoil.client.http.Endpoint;
import io.trefoil.client.http.HttpCall;
import io.trefoil.client.http.Transport;
import io.trefoil.core.operation.Request;
import io.trefoil.runtime.settings.ProgramName;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// The options of every command that sends requests to nodes.
public final class EndpointOptions {

  private static final String DEFAULT = "http://localhost:8080";
  private static final String DEFAULT_WITH_TLS = "https://localhost:8443";

  /// The time between a node's deadline and the timeout, for connecting and for the answer. It is
  /// the difference of their defaults.
  private static final int MARGIN_SECONDS = 8;

  @Option(
      names = {"-e", "--endpoint"},
      split = ",",
      paramLabel = "URL",
      description =
          "The address of a node, or several with commas between them. The next node is asked if"
              + " one fails or is frozen. Default: TREFOIL_ENDPOINT, else"
              + " all nodes of a running 'trefoil local', else http://localhost:8080. Without"
              + " http:// it is https with --ca, --cert, or a token for another machine.")
  private List<String> given;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      defaultValue = "10",
      description =
          "How long a request may take, at all nodes. Default: ${DEFAULT-VALUE}. With more, the"
              + " node also tries for longer in put, get and delete.")
  private int timeoutSeconds;

  @Option(
      names = "--token-file",
      paramLabel = "FILE",
      description =
          "A file with the token for the nodes. Default: TREFOIL_TOKEN_FILE, else the token in TREFOIL_TOKEN.")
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

  @Spec private CommandSpec spec;

  /// All clients of a command share it, so the command never changes its cluster.
  private final ClusterBinding binding = ClusterBinding.permanent();

  private ClientProfile profile;
  private List<String> fileHeaders;
  private boolean hasGuessedEndpoint;

  /// The headers that are sent with each request: names and values, alternating.
  ///
  /// @throws CommandFailedException if a file is wrong
  public List<String> headers() {
    List<String> headers = new ArrayList<>(ofHeaderFile());
    tokenVariable().ifPresent(token -> headers.addAll(List.of("Authorization", "Bearer " + token)));
    headers.addAll(ofTokenFile());
    return headers;
  }

  /// The [#headers] and the one that names the cluster, for requests that bypass the Java client.
  ///
  /// @throws CommandFailedException if the nodes are in several clusters, or in another one by now
  public List<String> headersWithCluster() {
    try (Trefoil store = client()) {
      if (store.unwrap(Transport.class).send(HttpCall.PROBE) instanceof Answer.Failed(var problem)
          && problem.name().equals(ClusterBinding.WRONG_CLUSTER)) {
        throw Failures.of(problem);
      }
    }
    List<String> headers = new ArrayList<>(headers());
    if (!binding.id().isEmpty()) {
      headers.addAll(List.of(ClusterBinding.HEADER, binding.id()));
    }
    return headers;
  }

  /// The file is read once, because it may be a pipe.
  private List<String> ofHeaderFile() {
    if (fileHeaders == null) {
      fileHeaders =
          checked(() -> file(headerFile, "header-file").map(HeaderFile::read).orElse(List.of()));
    }
    return fileHeaders;
  }

  /// What is set for https; empty if nothing is.
  ///
  /// @throws CommandFailedException if a file is wrong
  public Optional<ClientTls> tls() {
    Optional<Path> trusted = file(authorities, "ca");
    Optional<Path> own = file(certificate, "cert");
    return trusted.isEmpty() && own.isEmpty()
        ? Optional.empty()
        : Optional.of(checked(() -> ClientTls.read(trusted, own)));
  }

  /// The nodes, in the order given.
  ///
  /// @throws CommandFailedException if there is none, or if a default is wrong
  public List<URI> endpoints() {
    List<String> texts =
        given == null
            ? List.of(profile().endpoint().orElseGet(this::onThisMachine).split(","))
            : given;
    if (texts.isEmpty()) {
      throw new CommandFailedException(ExitCode.USAGE, "the list of endpoints is empty");
    }
    boolean hasToken =
        tokenVariable().isPresent()
            || tokenFile().isPresent()
            || checked(() -> new Credentials(ofHeaderFile(), Optional.empty(), Optional.empty()))
                .areSecret();
    return checked(
        () -> texts.stream().map(text -> Endpoint.parse(text, hasTls(), hasToken)).toList());
  }

  private boolean hasTls() {
    return file(authorities, "ca").isPresent() || file(certificate, "cert").isPresent();
  }

  private String onThisMachine() {
    Optional<ClusterFile> local = ClusterFile.ofDefault();
    hasGuessedEndpoint = local.isEmpty();
    return local.map(ClusterFile::endpoints).orElse(hasTls() ? DEFAULT_WITH_TLS : DEFAULT);
  }

  /// Names the contexts, if the command has tried localhost for lack of an endpoint, and has got no
  /// answer.
  public Optional<String> adviceOn(CommandFailedException failure) {
    boolean isUnanswered =
        failure.exitCode() == ExitCode.NOT_DONE && failure.json().path("status").asInt() == 0;
    if (!hasGuessedEndpoint || !isUnanswered || profile().contexts().isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        "no endpoint was given, so localhost was tried. For another cluster, add --context "
            + String.join(" or --context ", profile().contexts()));
  }

  /// The same text, with these options added to the commands that it suggests. Without them, a
  /// pasted command would go to another cluster.
  public String addedTo(String text) {
    List<String> arguments = new ArrayList<>();
    for (OptionSpec option : spec.options()) {
      option
          .originalStringValues()
          .forEach(value -> arguments.addAll(List.of(option.shortestName(), value)));
    }
    return ProgramName.withArguments(text, arguments);
  }

  private Optional<String> tokenVariable() {
    return tokenFile == null ? profile().token() : Optional.empty();
  }

  private Optional<Path> tokenFile() {
    return file(tokenFile, "token-file").filter(_ -> tokenVariable().isEmpty());
  }

  private List<String> ofTokenFile() {
    return checked(() -> tokenFile().map(HeaderFile::ofToken).orElse(List.of()));
  }

  /// Reads the headers of a file again whenever they are asked for. A pipe can be read only once,
  /// and an empty file is being replaced.
  private static Supplier<List<String>> renewed(
      List<String> first, Optional<Path> file, Function<Path, List<String>> reader) {
    var latest = new AtomicReference<>(first);
    return () -> {
      file.filter(Files::isRegularFile)
          .map(reader)
          .filter(read -> !read.isEmpty())
          .ifPresent(latest::set);
      return latest.get();
    };
  }

  private Optional<Path> file(Path option, String name) {
    return option == null ? profile().file(name) : Optional.of(option);
  }

  private ClientProfile profile() {
    if (profile == null) {

      List<URI> nodes =
          given == null ? List.of() : checked(() -> given.stream().map(Endpoint::parse).toList());
      profile = new ClientProfile(System.getenv(), Optional.ofNullable(context), nodes);
    }
    return profile;
  }

  /// How long a request may take, at all nodes together.
  ///
  /// @throws CommandFailedException if the timeout is less than a second
  public Duration timeout() {
    OptionCheck.atLeast("--timeout", timeoutSeconds, 1);
    return Duration.ofSeconds(timeoutSeconds);
  }

  /// Begins a client for these nodes, which repeats requests until the timeout. It uses no others,
  /// because an operator may want the view of one particular node.
  ///
  /// @throws CommandFailedException if an option or a file is wrong
  public TrefoilBuilder builder() {
    TrefoilBuilder builder =
        Trefoil.builder().timeout(timeout()).endpoints(endpoints()).routing(false).binding(binding);
    var headers = renewed(ofHeaderFile(), file(headerFile, "header-file"), HeaderFile::read);
    var token = renewed(ofTokenFile(), tokenFile(), HeaderFile::ofToken);
    builder.headers(() -> Stream.concat(headers.get().stream(), token.get().stream()).toList());
    tokenVariable().ifPresent(builder::token);
    tls().map(ClientTls::context).ifPresent(builder::sslContext);
    return builder;
  }

  /// A client that asks each node once. The caller closes it.
  public Trefoil client() {
    return client(Duration.ZERO);
  }

  /// The same for requests that a node may take this much longer to answer.
  public Trefoil client(Duration nodeWaits) {
    return builder().retryTimeout(Duration.ZERO).timeout(timeout().plus(nodeWaits)).build();
  }

  /// A client for many requests, each of which is repeated for this long. It finds the other nodes,
  /// as the client of an application does. The caller closes it.
  public Trefoil bulk(Duration retryTimeout) {
    return bulkBuilder(retryTimeout).build();
  }

  /// Begins such a client.
  public TrefoilBuilder bulkBuilder(Duration retryTimeout) {
    return builder()
        .bulk()
        .routing(true)
        .retryTimeout(retryTimeout)
        .timeout(timeout().plus(retryTimeout));
  }

  /// Sends one request.
  ///
  /// @throws CommandFailedException if no node carried it out
  public Answer.Done send(HttpCall call) {
    return send(call, Duration.ZERO);
  }

  /// The same for a request that a node may take this much longer to answer.
  public Answer.Done send(HttpCall call, Duration nodeWaits) {
    try (Trefoil store = client(nodeWaits)) {
      return checked(
          () -> store.unwrap(Transport.class).send(call).orElseThrow(TrefoilException::of));
    }
  }

  /// The same for a request whose answer is JSON with these fields.
  public JsonNode json(HttpCall call, String... required) {
    return send(call.expecting(required)).json();
  }

  /// The same for an operation on one key. A timeout above the default raises the node's deadline,
  /// unless the header file sets one.
  public <T> Outcome.Done<T> run(Operation<T> operation) {
    TrefoilBuilder builder = builder().retryTimeout(Duration.ZERO);
    long seconds = Math.min(timeoutSeconds - MARGIN_SECONDS, HttpCall.MAX_DEADLINE_SECONDS);
    if (seconds * 1_000 > Request.DEFAULT_TIMEOUT_MILLIS
        && ofHeaderFile().stream().noneMatch(HttpCall.DEADLINE::equalsIgnoreCase)) {
      builder.header(HttpCall.DEADLINE, seconds + "s");
    }
    try (Trefoil store = builder.build()) {
      return switch (checked(() -> store.run(operation))) {
        case Outcome.Done<T> done -> done;
        case Outcome.Failed<T> failed -> throw Failures.of(failed.problem());
      };
    }
  }

  private static <T> T checked(Supplier<T> step) {
    try {
      return step.get();
    } catch (TrefoilException e) {
      throw Failures.of(e.problem());
    } catch (IllegalArgumentException e) {
      throw new CommandFailedException(ExitCode.USAGE, e.getMessage());
    }
  }
}
