package io.trefoil.api.access;

import io.quarkus.runtime.StartupEvent;
import io.quarkus.runtime.configuration.ConfigurationException;
import io.trefoil.api.problem.Problem;
import io.trefoil.api.problem.ProblemException;
import io.trefoil.api.problem.ProblemKind;
import io.trefoil.runtime.access.ClientRights;
import io.trefoil.runtime.access.Need;
import io.trefoil.runtime.access.Role;
import io.trefoil.runtime.access.TokenTable;
import io.trefoil.runtime.settings.InvalidSettingException;
import io.trefoil.runtime.settings.LiveSetting;
import io.trefoil.runtime.settings.TrefoilSettings;
import io.trefoil.runtime.settings.TrefoilSettings.Mode;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.nio.file.Path;
import java.util.Optional;
import org.eclipse.microprofile.config.ConfigProvider;

/// The tokens that this node accepts: the file `trefoil.security.tokens`. It is read again when it
/// changes.
@Singleton
public final class TokenFile {

  /// The loopback address of IPv6, as Java writes it.
  private static final String LOOPBACK_6 = "0:0:0:0:0:0:0:1";

  private final Optional<Path> file;
  private final boolean hasProvider;
  private final boolean isOpen;
  private final AccessLog log;
  private volatile LiveSetting<TokenTable> table = LiveSetting.of(TokenTable.EMPTY);

  @Inject
  TokenFile(TrefoilSettings settings, AccessLog log) {
    this.log = log;
    this.isOpen = settings.security().mode() == Mode.OPEN;
    this.hasProvider =
        ConfigProvider.getConfig().getValue("quarkus.oidc.tenant-enabled", Boolean.class);
    this.file = settings.security().tokens().map(Path::of);
  }

  void start(@Observes StartupEvent event, Vertx vertx) {
    try {
      file.ifPresent(
          path -> table = LiveSetting.ofFile("trefoil.security.tokens", path, TokenTable::parse));
    } catch (InvalidSettingException wrong) {
      throw new ConfigurationException(wrong.getMessage());
    }
    table.follow(vertx);
  }

  /// The rights of the client that sent a request. The request keeps them, so that [BearerTokens]
  /// can see later whether they have changed.
  ///
  /// @throws ProblemException if it needs a valid token and sent none
  public ClientRights rightsOf(RoutingContext http) {
    if (!isNeeded()) {
      return isFromThisMachine(http.request()) ? ClientRights.ALL : ClientRights.WITHOUT_TOKEN;
    }
    boolean hasToken = http.request().headers().contains(HttpHeaders.AUTHORIZATION);
    Optional<ClientRights> rights =
        Access.of(http).or(() -> hasToken ? Optional.empty() : withoutToken());
    rights.ifPresent(known -> Access.grant(http, known));
    return rights.orElseThrow(
        () ->
            log.refused(
                http.request(),
                Problem.of(
                    ProblemKind.UNAUTHENTICATED,
                    "The request needs the header 'Authorization: Bearer TOKEN' with a valid"
                        + " token.")));
  }

  /// Refuses what the client that sent a request may not do.
  ///
  /// @throws ProblemException if it does not have the right; a client without a token is asked for
  ///   one
  public void require(RoutingContext http, ClientRights rights, Need need) {
    if (rights.allow(need)) {
      return;
    }
    if (rights.name().isEmpty()) {
      String text = "Without a token, a client does not have the role %s here.".formatted(need);
      throw log.refused(http.request(), Problem.of(ProblemKind.UNAUTHENTICATED, text));
    }
    String text = "The token '%s' does not have the role %s.".formatted(rights.name(), need);
    Problem reason = Problem.of(ProblemKind.FORBIDDEN, text);
    throw need.role() == Role.OPERATOR
        ? log.refusedAsOperator(http.request(), reason)
        : log.refused(http.request(), reason);
  }

  /// Whether a client of this machine sent the request itself. A proxy adds one of the headers. A
  /// Unix domain socket has no host.
  private static boolean isFromThisMachine(HttpServerRequest request) {
    String host = request.connection().remoteAddress().hostAddress();
    return (host == null || host.startsWith("127.") || host.equals(LOOPBACK_6))
        && !request.headers().contains("Forwarded")
        && !request.headers().contains("X-Forwarded-For")
        && !request.headers().contains("Via");
  }

  /// Whether the node has tokens, or an identity provider.
  public boolean isNeeded() {
    return file.isPresent() || hasProvider;
  }

  /// Whether the node has an identity provider.
  public boolean hasProvider() {
    return hasProvider;
  }

  /// Whether the node serves only its own machine: it cannot authenticate other clients.
  public boolean isLocal() {
    return !isNeeded() && !isOpen;
  }

  /// What a client without a token may do; empty for nothing.
  Optional<ClientRights> withoutToken() {
    return table.get().withoutToken();
  }

  /// What the client with a token may do; empty if the token is unknown.
  public Optional<ClientRights> find(String token) {
    return table.get().find(token);
  }
}
