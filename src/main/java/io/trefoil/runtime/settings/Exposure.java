package io.trefoil.runtime.settings;

import io.trefoil.core.model.Address;
import io.trefoil.runtime.settings.TrefoilSettings.Mode;
import io.trefoil.wire.packet.ClusterKeys;
import java.util.List;
import org.jboss.logging.Logger;

/// Lets only this machine reach an unprotected port. The port for clients is unprotected if there
/// are no tokens, and the port for peers if there is no key. `trefoil.security=open` allows others
/// to reach them.
final class Exposure {

  private static final Logger LOG = Logger.getLogger(Exposure.class);

  /// All interfaces.
  static final String ALL = "0.0.0.0";

  /// This machine only.
  static final String LOCAL = "127.0.0.1";

  private static final String ADVICE = "; or set trefoil.security=open to let anyone in";

  private final TrefoilSettings settings;
  private final LocalHost machine;
  private final boolean isEncrypted;
  private final boolean hasTokens;

  /// @param keys the keys for peers
  /// @param hasProvider whether an identity provider authenticates clients
  Exposure(TrefoilSettings settings, LocalHost machine, ClusterKeys keys, boolean hasProvider) {
    this.settings = settings;
    this.machine = machine;
    this.isEncrypted = !keys.isNone();
    this.hasTokens = hasProvider || settings.security().tokens().isPresent();
  }

  /// The host for the sockets of peers if none is set.
  String peerHost() {
    return isEncrypted || isOpen() ? ALL : LOCAL;
  }

  /// Refuses settings by which others could reach an unprotected port.
  ///
  /// @param httpHost the host for clients
  /// @param seeds the seeds, as they are set
  /// @throws InvalidSettingException if they could
  void check(String httpHost, List<Address> seeds) {
    if (hasTokens && settings.tls().cert().isEmpty() && !machine.isLoopback(httpHost)) {
      LOG.warn("Tokens reach this node in plain text, because trefoil.tls.cert is not set");
    }
    if (isOpen()) {
      return;
    }
    if (!hasTokens && !machine.isLoopback(httpHost)) {
      throw new InvalidSettingException(
          "quarkus.http.host",
          "is "
              + httpHost
              + ", where other machines reach this node, but it has no tokens. Make some with"
              + " 'trefoil token' and set trefoil.security.tokens"
              + ADVICE);
    }
    if (isEncrypted) {
      return;
    }
    settings
        .peer()
        .host()
        .filter(host -> !machine.isLoopback(host))
        .ifPresent(host -> refuse("trefoil.peer.host", "is " + host));
    seeds.stream()
        .filter(seed -> !machine.isLoopback(seed.host()))
        .findFirst()
        .ifPresent(seed -> refuse("trefoil.cluster.seeds", "has " + seed));
  }

  private static void refuse(String key, String value) {
    throw new InvalidSettingException(
        key,
        value
            + ", another machine's address or one that other machines reach, but the cluster has"
            + " no key that keeps forged packets out. Make one with 'openssl rand -hex 32' and set"
            + " TREFOIL_PEER_KEYS on all nodes"
            + ADVICE);
  }

  /// Warns of keys with which a node also takes packets that are not encrypted.
  static void warnIfHalfEncrypted(ClusterKeys keys) {
    if (!keys.isNone() && keys.acceptUnencrypted()) {
      LOG.warn(
          "Anyone who reaches this node can act as another one while 'none' is among its keys");
    }
  }

  /// Logs who can reach this node, unless it is protected.
  void log() {
    if (isOpen() && !(hasTokens && isEncrypted)) {
      LOG.warnf(
          "trefoil.security=open: anyone who reaches this node can %s",
          hasTokens
              ? "act as another node, because there is no key for peers"
              : isEncrypted
                  ? "read and change all keys, because there are no tokens"
                  : "read and change all keys, and act as another node");
    } else if (!hasTokens) {
      LOG.info("Only this machine reaches the port for clients, because there are no tokens");
    }
    if (!isOpen() && !isEncrypted) {
      LOG.info("Only this machine reaches the port for peers, because there is no key");
    }
  }

  private boolean isOpen() {
    return settings.security().mode() == Mode.OPEN;
  }
}
