package io.trefoil.runtime.settings;

import io.smallrye.config.WithDefault;
import java.time.Duration;
import java.util.OptionalInt;

/// The part of [TrefoilSettings] about the Redis protocol: `trefoil.resp`.
public interface RespSettings {

  /// Port for clients that speak the Redis protocol, usually 6379. It has the host, the tokens and
  /// the TLS of HTTP. 0 takes any free port. If not set, there is no such port.
  @Bounds(min = "0", max = "65535")
  OptionalInt port();

  /// The order in which the commands of one connection take effect: `program` as they were sent, or
  /// `per-key`, which is faster because commands on different keys overlap.
  @WithDefault("program")
  Order order();

  /// The time for one operation on a key, or for one page of a listing. A command is answered
  /// within 1.1 times as long from its turn. Clients must wait longer than that, or they send it
  /// again.
  @Bounds(min = "10ms", max = "60s")
  @WithDefault("2s")
  Duration timeout();

  /// Whether FLUSHALL, and FLUSHDB in database 0, are allowed. They also delete the keys of HTTP
  /// clients, including locks.
  @WithDefault("false")
  boolean flushAll();

  /// Whether MGET, EXISTS and TOUCH may read key by key if they are too large for a transaction.
  /// They are not atomic then, which is enough for a cache.
  @WithDefault("false")
  boolean keyByKeyReads();

  /// The values of [#order].
  enum Order {
    PROGRAM,
    PER_KEY
  }
}
