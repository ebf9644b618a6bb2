package io.trefoil.service;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Metrics;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.runtime.configuration.ConfigurationException;
import io.quarkus.security.identity.SecurityIdentity;
import io.smallrye.mutiny.Uni;
import io.trefoil.core.model.HiddenKeys;
import io.trefoil.runtime.NodeStatus;
import io.trefoil.runtime.access.ClientRights;
import io.trefoil.runtime.access.Grant;
import io.trefoil.runtime.access.Role;
import io.trefoil.runtime.access.TokenTable;
import io.trefoil.runtime.settings.InvalidSettingException;
import io.trefoil.runtime.settings.LiveSetting;
import io.trefoil.runtime.settings.TrefoilSettings;
import io.trefoil.service.problem.TokenProblems;
import io.vertx.core.Vertx;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.eclipse.microprofile.config.ConfigProvider;

/// Identifies the [Caller] of a request, either by a token in the file `trefoil.security.tokens` or
/// by the answer of an identity provider. The file is read again when it changes.
@Singleton
public final class Authenticator {

  /// Why a node without an identity provider refuses a token.
  public static final String UNKNOWN_TOKEN =
      "The token is not valid: it is not in this node's file trefoil.security.tokens.";

  /// The name of a client whose token has none. Empty text stands for a client without a token.
  private static final String UNNAMED = "unnamed";

  /// How long a token stays valid if the provider has accepted it, but it has no expiry in the
  /// future.
  private static final long TRUSTED_MILLIS = 30_000;

  private static final ClientRights WARM_UP =
      new ClientRights("the node's warm-up", List.of(new Grant(Role.WRITER, HiddenKeys.WARM_UP)));

  private final String warmUpToken = UUID.randomUUID().toString();
  private final Optional<Path> file;
  private final boolean hasProvider;
  private final AccessLog log;
  private final IdentityProvider provider;
  private volatile LiveSetting<TokenTable> table = LiveSetting.of(TokenTable.EMPTY);

  @Inject
  Authenticator(TrefoilSettings settings, AccessLog log, IdentityProvider provider) {
    this.provider = provider;
    this.log = log;
    this.hasProvider =
        ConfigProvider.getConfig().getValue("quarkus.oidc.tenant-enabled", Boolean.class);
    this.file = settings.security().tokens().map(Path::of);
  }

  void start(@Observes StartupEvent event, Vertx vertx, NodeStatus status) {
    Function<List<String>, TokenTable> parser =
        lines -> {
          TokenTable read = TokenTable.parse(lines);
          status.setTokens(read.fingerprint());
          return read;
        };
    try {
      file.ifPresent(path -> table = LiveSetting.ofFile("trefoil.security.tokens", path, parser));
    } catch (InvalidSettingException wrong) {
      throw new ConfigurationException(wrong.getMessage());
    }
    table.follow(vertx);
    Gauge.builder("trefoil.tokens.fingerprint", () -> table.get().fingerprint())
        .description("A number that is equal on nodes that know the same tokens")
        .register(Metrics.globalRegistry);
    if (hasProvider) {
      provider.follow(vertx);
    }
  }

  /// A random token that never leaves this process. It gives access only to [HiddenKeys#WARM_UP].
  public String warmUpToken() {
    return warmUpToken;
  }

  /// The caller with a token of the file or with the [#warmUpToken]; empty if the token is unknown.
  public Optional<Caller> withToken(String token, Caller.Origin origin) {
    return find(Caller.Realm.TOKEN_FILE, tokens -> tokens.find(token), origin)
        .or(() -> warmUp(token, origin));
  }

  private Optional<Caller> warmUp(String token, Caller.Origin origin) {
    return MessageDigest.isEqual(
            token.getBytes(StandardCharsets.UTF_8), warmUpToken.getBytes(StandardCharsets.UTF_8))
        ? Optional.of(new Caller(Caller.Realm.WARM_UP, WARM_UP, origin, () -> true, log))
        : Optional.empty();
  }

  /// The caller for a request without a token; empty if such requests have no rights here.
  ///
  /// @param isFromThisMachine whether the client runs on the node's machine and is not a proxy
  public Optional<Caller> withoutToken(boolean isFromThisMachine, Caller.Origin origin) {
    ClientRights rights = isFromThisMachine ? ClientRights.ALL : ClientRights.WITHOUT_TOKEN;
    return isNeeded()
        ? find(Caller.Realm.ANONYMOUS, TokenTable::withoutToken, origin)
        : Optional.of(new Caller(Caller.Realm.ANONYMOUS, rights, origin, () -> true, log));
  }

  /// The caller that an identity provider identifies; empty if it found no token. Fails with a
  /// `ProblemException` that says why the token is refused.
  ///
  /// @param patience how long a token of an unknown key is tried again. The next fetch of the keys
  ///   may begin within a second.
  public Uni<Optional<Caller>> byProvider(
      Uni<SecurityIdentity> answer, String token, Caller.Origin origin, Duration patience) {
    return IdentityProvider.awaitingKeys(answer, patience)
        .onFailure()
        .transform(failure -> log.unidentified(origin, TokenProblems.of(failure, token)))
        .map(
            who ->
                who == null || who.isAnonymous()
                    ? Optional.empty()
                    : Optional.of(identified(who, origin)));
  }

  private Caller identified(SecurityIdentity identity, Caller.Origin origin) {
    Optional<String> objection = provider.objectionTo(identity);
    if (objection.isPresent()) {
      throw log.unauthenticated(origin, "The token is not valid: " + objection.get() + ".");
    }
    BooleanSupplier keyRemains = provider.keyRemains(identity);
    String name = Objects.requireNonNullElse(identity.getPrincipal().getName(), "");
    var rights = ClientRights.ofRoles(name.isEmpty() ? UNNAMED : name, provider.rolesOf(identity));
    Long expiry = identity.getAttribute("quarkus.identity.expire-time");
    long now = System.currentTimeMillis();
    long end = expiry != null && expiry * 1_000 > now ? expiry * 1_000 : now + TRUSTED_MILLIS;
    return new Caller(
        Caller.Realm.PROVIDER,
        rights,
        origin,
        () -> System.currentTimeMillis() < end && keyRemains.getAsBoolean(),
        log,
        Optional.ofNullable(expiry).map(Instant::ofEpochSecond));
  }

  /// Looks up a caller in the token file. The caller stays [current][Caller#isCurrent] while the
  /// file gives it the same rights. That check runs often, so it repeats the lookup only after the
  /// file has changed.
  private Optional<Caller> find(
      Caller.Realm realm,
      Function<TokenTable, Optional<ClientRights>> lookUp,
      Caller.Origin origin) {
    var seen = new AtomicReference<>(table.get());
    Optional<ClientRights> rights = lookUp.apply(seen.get());
    BooleanSupplier isCurrent =
        () -> {
          TokenTable now = table.get();
          if (now != seen.get()) {
            if (!lookUp.apply(now).equals(rights)) {
              return false;
            }
            seen.set(now);
          }
          return true;
        };
    return rights.map(known -> new Caller(realm, known, origin, isCurrent, log));
  }

  /// Whether clients must authenticate: the node has a token file or an identity provider.
  public boolean isNeeded() {
    return file.isPresent() || hasProvider;
  }

  /// Whether the node has an identity provider.
  public boolean hasProvider() {
    return hasProvider;
  }
}
