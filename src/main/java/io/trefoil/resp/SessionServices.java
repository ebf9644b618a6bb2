package io.trefoil.resp;

import io.quarkus.oidc.AccessTokenCredential;
import io.quarkus.oidc.TenantIdentityProvider;
import io.smallrye.mutiny.Uni;
import io.trefoil.resp.channel.Broker;
import io.trefoil.resp.channel.Sentinel;
import io.trefoil.runtime.NodeFacade;
import io.trefoil.runtime.settings.TrefoilSettings;
import io.trefoil.service.AccessLog;
import io.trefoil.service.Authenticator;
import io.trefoil.service.BulkAnnouncements;
import io.trefoil.service.Caller;
import io.trefoil.service.ClientMemory;
import io.trefoil.service.ClientNetwork;
import io.trefoil.service.Computations;
import io.trefoil.service.KeyService;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Optional;

/// What all sessions share.
@Singleton
public record SessionServices(
    KeyService keys,
    ClientMemory memory,
    Computations computations,
    TrefoilSettings settings,
    Authenticator tokens,
    TenantIdentityProvider provider,
    AccessLog log,
    BulkAnnouncements announcements,
    NodeFacade node,
    Broker broker,
    Sentinel sentinel) {

  /// The caller with a token. A node without tokens ignores it.
  ///
  /// @param patience how long a token may wait for its signing key
  Uni<Caller> identify(String token, Caller.Origin origin, Duration patience) {
    Optional<Caller> known =
        tokens
            .withToken(token, origin)
            .or(() -> tokens.isNeeded() ? Optional.empty() : anonymous(origin));
    Uni<Optional<Caller>> found =
        known.isPresent() || !tokens.hasProvider()
            ? Uni.createFrom().item(known)
            : tokens.byProvider(
                Uni.createFrom()
                    .deferred(() -> provider.authenticate(new AccessTokenCredential(token))),
                token,
                origin,
                patience);
    return found.map(
        caller ->
            caller.orElseThrow(() -> log.unauthenticated(origin, Authenticator.UNKNOWN_TOKEN)));
  }

  Optional<Caller> anonymous(Caller.Origin origin) {
    return tokens.withoutToken(ClientNetwork.isThisMachine(origin.address()), origin);
  }
}
