package io.trefoil.service;

import io.quarkus.oidc.TokenIntrospection;
import io.quarkus.oidc.runtime.TenantConfigBean;
import io.quarkus.security.identity.SecurityIdentity;
import io.smallrye.mutiny.Uni;
import io.trefoil.runtime.settings.LiveSetting;
import io.trefoil.runtime.settings.TrefoilSettings;
import io.trefoil.service.problem.TokenProblems;
import io.vertx.core.Vertx;
import jakarta.inject.Inject;
import jakarta.inject.Provider;
import jakarta.inject.Singleton;
import jakarta.json.JsonArray;
import jakarta.json.JsonString;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eclipse.microprofile.jwt.JsonWebToken;
import org.jboss.logging.Logger;
import org.jose4j.jwt.consumer.InvalidJwtException;

/// Adds the checks of an identity provider's tokens that Quarkus leaves out.
/// - Quarkus fetches the provider's signing keys only when a token names an unknown key, so it
///   would accept a withdrawn key for ever. This class fetches the keys periodically.
/// - Quarkus does not check the audience of a token that the provider confirms by introspection.
///   This class checks the audience of every token.
@Singleton
public final class IdentityProvider {

  private static final Logger LOG = Logger.getLogger(IdentityProvider.class);

  private static final String ADDRESS = "quarkus.oidc.auth-server-url";

  /// How often the keys are fetched.
  private static final Duration ROUND = Duration.ofSeconds(15);

  private static final long KEY_RETRY_MILLIS = 250;

  private final Provider<TenantConfigBean> tenants;
  private final List<String> audiences;
  private final String rolePrefix;
  private final AtomicLong rounds = new AtomicLong();
  private volatile boolean hasFailed;

  @Inject
  IdentityProvider(Provider<TenantConfigBean> tenants, TrefoilSettings settings, Config config) {
    this.tenants = tenants;
    this.rolePrefix = settings.security().rolePrefix().orElse("");
    this.audiences =
        config.getOptionalValues("quarkus.oidc.token.audience", String.class).orElse(List.of());
  }

  /// Starts to fetch the provider's keys periodically. Does nothing if the settings contain a fixed
  /// key instead of the provider's address.
  void follow(Vertx vertx) {
    if (ConfigProvider.getConfig().getOptionalValue(ADDRESS, String.class).isPresent()) {
      LiveSetting.showFailure(ADDRESS, () -> hasFailed);
      vertx.setPeriodic(ROUND.toMillis(), _ -> fetchKeys());
    }
  }

  /// Quarkus has no method that only fetches the keys. So this asks it to fetch them and verify an
  /// empty token, and ignores that the token is invalid.
  private void fetchKeys() {
    tenants
        .get()
        .getDefaultTenant()
        .initialize()
        .chain(tenant -> tenant.provider().refreshJwksAndVerifyJwtToken("", false, false, null))
        .ifNoItem()
        .after(ROUND)
        .fail()
        .onFailure(InvalidJwtException.class)
        .recoverWithNull()
        .subscribe()
        .with(_ -> fetched(), this::notFetched);
  }

  /// The same answer, but a token of an unknown key waits for the next fetch of the keys. Quarkus
  /// lets only the token wait that causes the fetch, and refuses those that come meanwhile.
  static Uni<SecurityIdentity> awaitingKeys(Uni<SecurityIdentity> answer, Duration patience) {
    long end = System.nanoTime() + patience.toNanos();
    Uni<Long> pause =
        Uni.createFrom()
            .emitter(
                due -> Vertx.currentContext().owner().setTimer(KEY_RETRY_MILLIS, due::complete));
    return answer
        .onFailure(TokenProblems::isOfUnknownKey)
        .call(() -> pause)
        .onFailure(TokenProblems::isOfUnknownKey)
        .retry()
        .until(failure -> TokenProblems.isOfUnknownKey(failure) && System.nanoTime() - end < 0);
  }

  private void fetched() {
    hasFailed = false;
    rounds.incrementAndGet();
  }

  private void notFetched(Throwable failure) {
    if (!hasFailed) {
      LOG.errorf(
          "The identity provider's keys cannot be fetched: %s."
              + " The node goes on with the last ones.",
          AccessLog.printable(String.valueOf(failure.getMessage())));
    }
    hasFailed = true;
  }

  /// Why a token that Quarkus has accepted is not valid here; empty if it is.
  Optional<String> objectionTo(SecurityIdentity identity) {
    if (Collections.disjoint(audiencesOf(identity), audiences)) {
      return Optional.of("its audience (aud) is not quarkus.oidc.token.audience");
    }
    return signed(identity)
        .map(token -> token.<Object>getClaim("typ"))
        .filter(type -> String.valueOf(type).matches("(?i)refresh|offline|id"))
        .map(_ -> "its type (typ) is not that of an access token");
  }

  private static Collection<String> audiencesOf(SecurityIdentity identity) {
    if (identity.getAttribute("introspection") instanceof TokenIntrospection answer) {
      return switch (answer.get("aud")) {
        case JsonString one -> List.of(one.getString());
        case JsonArray all ->
            all.getValuesAs(each -> each instanceof JsonString text ? text.getString() : "");
        case null, default -> List.of();
      };
    }
    return signed(identity).map(JsonWebToken::getAudience).orElse(Set.of());
  }

  /// Its token, if this node has checked the signature.
  private static Optional<JsonWebToken> signed(SecurityIdentity identity) {
    return identity.getPrincipal() instanceof JsonWebToken token
            && identity.getAttribute("introspection") == null
        ? Optional.of(token)
        : Optional.empty();
  }

  /// Its roles that are meant for the store, without their prefix.
  List<String> rolesOf(SecurityIdentity identity) {
    return identity.getRoles().stream()
        .filter(role -> role.startsWith(rolePrefix))
        .map(role -> role.substring(rolePrefix.length()))
        .toList();
  }

  /// Returns a check of whether the provider still publishes the key that signed this identity's
  /// token, so that an open connection loses its rights when the key is withdrawn. A valid token is
  /// verified again only once after each fetch of the keys.
  BooleanSupplier keyRemains(SecurityIdentity identity) {
    Optional<String> token = signed(identity).map(JsonWebToken::getRawToken);
    var checked = new AtomicLong(rounds.get());
    return () -> {
      long round = rounds.get();
      if (round != checked.get() && token.map(this::verifies).orElse(true)) {
        checked.set(round);
      }
      return round == checked.get();
    };
  }

  private boolean verifies(String token) {
    try {
      tenants.get().getDefaultTenant().provider().verifyJwtToken(token, false, false, null);
      return true;
    } catch (InvalidJwtException _) {
      return false;
    }
  }
}
