package io.trefoil.service;

import io.smallrye.mutiny.Uni;
import io.trefoil.core.model.Key;
import io.trefoil.core.operation.Request;
import io.trefoil.runtime.access.ClientRights;
import io.trefoil.runtime.access.Grant;
import io.trefoil.runtime.access.Need;
import io.trefoil.runtime.access.Role;
import io.vertx.core.net.SocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// The identity and the rights of a client. [Authenticator] creates one for each request or
/// connection.
public final class Caller {

  private final ClientRights rights;
  private final Origin origin;
  private final BooleanSupplier isCurrent;
  private final AccessLog log;
  private final String client;
  private final Realm realm;
  private final Optional<Instant> expires;

  /// How many of its operations wait in the node's queue.
  final AtomicInteger waitingOperations;

  /// How often the [TrafficRecorder] has counted something for it.
  final AtomicInteger counted;

  /// See [#inParts].
  final boolean isInParts;

  /// See [#restoring].
  final boolean isRestoring;

  final PendingWork pending;

  /// Who gave a caller its name. The same name in two realms is two callers.
  enum Realm {
    ANONYMOUS,
    TOKEN_FILE,
    PROVIDER,

    /// The node itself, while it warms up.
    WARM_UP
  }

  /// Where a request comes from.
  ///
  /// @param action describes the request for the log
  /// @param readNanos when its current request was read from the socket, or earlier, by
  ///   `System.nanoTime`
  public record Origin(SocketAddress address, Supplier<String> action, LongSupplier readNanos) {

    /// An origin whose requests come from no socket.
    public Origin(SocketAddress address, Supplier<String> action) {
      this(address, action, System::nanoTime);
    }
  }

  Caller(
      Realm realm, ClientRights rights, Origin origin, BooleanSupplier isCurrent, AccessLog log) {
    this(realm, rights, origin, isCurrent, log, Optional.empty());
  }

  Caller(
      Realm realm,
      ClientRights rights,
      Origin origin,
      BooleanSupplier isCurrent,
      AccessLog log,
      Optional<Instant> expires) {
    this.waitingOperations = new AtomicInteger();
    this.counted = new AtomicInteger();
    this.pending = new PendingWork();
    this.isInParts = false;
    this.isRestoring = false;
    this.expires = expires;
    this.realm = realm;
    this.rights = rights;
    this.origin = origin;
    this.isCurrent = isCurrent;
    this.log = log;
    String named = realm == Realm.PROVIDER ? name() + " of the identity provider" : name();
    boolean isOfOpenNode =
        name().isEmpty() || realm == Realm.ANONYMOUS && rights.equals(ClientRights.ALL);
    this.client = isOfOpenNode ? ClientNetwork.of(origin.address()) : named;
  }

  private Caller(Caller whole, Origin origin, boolean isInParts, boolean isRestoring) {
    this.rights = whole.rights;
    this.origin = origin;
    this.isCurrent = whole.isCurrent;
    this.log = whole.log;
    this.client = whole.client;
    this.realm = whole.realm;
    this.expires = whole.expires;
    this.waitingOperations = whole.waitingOperations;
    this.counted = whole.counted;
    this.pending = whole.pending;
    this.isInParts = isInParts;
    this.isRestoring = isRestoring;
  }

  /// The same caller, for the parts of a long request. The rate limit delays them, but never
  /// refuses them, because that would leave the request half done.
  public Caller inParts() {
    return new Caller(this, origin, true, isRestoring);
  }

  /// The same caller, for one of several operations that share a request.
  ///
  /// @param action describes the operation for the log
  public Caller doing(Supplier<String> action) {
    var own = new Origin(origin.address(), action, origin.readNanos());
    return new Caller(this, own, isInParts, isRestoring);
  }

  /// The same caller, which says that it restores a closed cluster. Only a closed cluster serves
  /// it.
  ///
  /// @throws ProblemException if it is not an operator
  public Caller restoring() {
    require(Need.of(Role.OPERATOR));
    return new Caller(this, origin, isInParts, true);
  }

  /// The name of its token. Without a token it is empty, or `anyone` on the node's own machine.
  public String name() {
    return rights.name();
  }

  /// The caller's name for the log, after its realm. Quotes in the name are replaced, so that a
  /// name cannot imitate the rest of the line.
  String described() {
    String quoted = "'" + name().replace('\'', '?') + "'";
    return switch (realm) {
      case ANONYMOUS -> "anyone";
      case WARM_UP -> name();
      case TOKEN_FILE -> "token " + quoted;
      case PROVIDER -> "provider's user " + quoted;
    };
  }

  /// Whether its rights come from a token.
  public boolean hasToken() {
    return realm != Realm.ANONYMOUS;
  }

  /// Whether the caller is the warm-up of this node.
  boolean isWarmUp() {
    return realm == Realm.WARM_UP;
  }

  /// Where a key that this caller names in a Redis command is stored, as in [StoredKeys#of]. The
  /// names of the warm-up are not escaped, or they would no longer be hidden.
  public Key stored(int database, byte[] name) {
    return isWarmUp()
        ? new Key(new String(name, StandardCharsets.UTF_8))
        : StoredKeys.of(database, name);
  }

  /// What it may do.
  public List<Grant> grants() {
    return rights.grants();
  }

  /// When its token expires; empty if the token has no expiry.
  public Optional<Instant> expires() {
    return expires;
  }

  /// The name under which limits count this caller. Callers with the same token name and realm are
  /// one client. At a node without tokens, so are callers that come from the same [ClientNetwork].
  public String client() {
    return client;
  }

  /// The name of its token, or else its address. That is how operators know it.
  public String publicName() {
    return hasToken() ? client : host();
  }

  /// Its address without the port.
  String host() {
    return Objects.toString(origin.address().hostAddress(), "this machine");
  }

  /// Its name in the rankings of traffic, which tell the machines that share a token apart.
  String nameAndHost() {
    return hasToken() ? client + " at " + host() : host();
  }

  /// Mixes the caller's name into the request's Idempotency-Key. Otherwise two clients that choose
  /// the same Idempotency-Key would get each other's outcomes. Callers without a token all share
  /// one namespace, because their retry may come from another address. It also marks the requests
  /// of a restore.
  Request scoped(Request original) {
    Request request = original.asRestore(isRestoring);
    if (request.idempotency() == 0 || realm == Realm.ANONYMOUS) {
      return request;
    }
    // A client's own key has no line break, so it cannot imitate this text.
    long hash = IdempotencyKey.hash(realm + "\n" + name() + "\n" + request.idempotency());
    return request.identifiedBy(hash, request.sequence());
  }

  /// Identifies the caller's connection, by its address and port.
  Object connection() {
    return origin.address();
  }

  Origin origin() {
    return origin;
  }

  /// Completes when the node has answered all operations of this caller, also the cancelled ones.
  public Uni<Void> idle() {
    return Uni.createFrom().emitter(done -> pending.whenIdle(() -> done.complete(null)));
  }

  /// False if its token was revoked or has expired, or its rights have changed.
  public boolean isCurrent() {
    return isCurrent.getAsBoolean();
  }

  /// Refuses a caller that is not [current][#isCurrent], with a [ProblemException].
  public void requireCurrent() {
    if (!isCurrent()) {
      throw log.unauthenticated(
          origin, "The client no longer has the rights with which this request began.");
    }
  }

  /// Whether its rights allow something.
  public boolean may(Need need) {
    return rights.allow(need) || grants().stream().anyMatch(grant -> allowsEscaped(grant, need));
  }

  /// A grant for a prefix also covers the Redis names of database 0 that begin with that prefix,
  /// even if [StoredKeys] stores them escaped under `trefoil/resp/0/`.
  private boolean allowsEscaped(Grant grant, Need need) {
    String escaped = StoredKeys.escaped(0, grant.prefix().getBytes(StandardCharsets.UTF_8));
    return need.keys().filter(keys -> keys.startsWith(escaped)).isPresent()
        && rights.allow(Need.of(need.role(), grant.prefix()));
  }

  /// Checks that the caller is still [current][#isCurrent] and has a right. A refusal is logged.
  ///
  /// @throws ProblemException `forbidden` if the caller lacks the right; `unauthenticated` if it
  ///   has no token, or is no longer current
  public void require(Need need) {
    requireCurrent();
    if (!may(need)) {
      throw name().isEmpty()
          ? log.unauthenticated(
              origin, "Without a token, a client does not have the role %s here.".formatted(need))
          : log.forbidden(this, need, rights.mistakes());
    }
  }
}
