package io.trefoil.runtime.settings;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import io.smallrye.config.WithParentName;
import io.trefoil.core.map.protocol.MapPolicy.MajorityLoss;
import io.trefoil.wire.packet.SealCipher;
import io.vertx.core.http.ClientAuth;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/// All settings of a node, under `trefoil.`. Each key can be given in `application.properties`, as
/// `-Dtrefoil.node.name=a` or as `TREFOIL_NODE_NAME=a`. [SettingsReader] checks the values.
///
/// Durations are written with a unit, such as `500ms`, `10s` or `1h`.
@ConfigMapping(prefix = "trefoil")
public interface TrefoilSettings {

  /// This node.
  Node node();

  /// The cluster that the node belongs to.
  Cluster cluster();

  /// The connection to other nodes.
  Peer peer();

  /// The node's place on the ring.
  Ring ring();

  /// The store.
  Storage storage();

  /// Copying data from other nodes.
  Copy copy();

  /// Failure detection.
  Membership membership();

  /// Limits for clients.
  LimitSettings limits();

  /// Who may use the HTTP API.
  Security security();

  /// Recovery after the loss of a majority.
  Recovery recovery();

  /// `trefoil.eviction-delay`: how long a member must be dead before its partitions move to other
  /// members; a duration up to 24 h, default 30 s, longer than `trefoil.lease`. Must be the same on
  /// every node.
  ///
  /// After a crash there are three copies again after detection (about 2 s) + eviction-delay +
  /// bytes / copy rate. A shorter delay restores them sooner, but also copies data for nodes that
  /// would have come back.
  @WithDefault("30s")
  Duration evictionDelay();

  /// `trefoil.lease`: how long a node keeps voting without contact to a majority of the council; a
  /// duration from 1 s to 60 s, default 10 s. Must be the same on every node.
  ///
  /// A node reports to the council every lease / 4. A survivor continues alone 1.1 * lease after
  /// the last contact to the others, at the earliest. With a shorter lease an isolated node stops
  /// voting sooner, but three lost reports in a row also stop a healthy one.
  @WithDefault("10s")
  Duration lease();

  /// `trefoil.shutdown-delay`: how long a node keeps serving clients after SIGTERM while it reports
  /// that it is not ready; a duration from 0 to 60 s, default 1 s.
  ///
  /// Behind a load balancer, use the time that the balancer needs to notice: probe period *
  /// failures that it waits for. Each restart takes longer by this delay.
  @WithDefault("1s")
  Duration shutdownDelay();

  /// `trefoil.loops`: how many event loops run the protocols and serve the peers; 1 or 2, default 2
  /// with eight processors or more. With 2, one loop runs the protocols, and the other one reads,
  /// decodes, encodes and sends packets. HTTP has loops of its own.
  OptionalInt loops();

  /// `trefoil.health-port`: a port for only health and metrics, with plain HTTP; default none.
  OptionalInt healthPort();

  /// `trefoil.idempotency-time`: how long an operation with an `Idempotency-Key` may be repeated;
  /// from 1 s to 1 h, default 60 s. No request may take longer. Must be the same on every node.
  ///
  /// A key takes at most 1,600 such operations in this time. Each outcome takes about 50 bytes, and
  /// every later change of the key carries them along for two and a half times as long.
  @WithDefault("60s")
  Duration idempotencyTime();

  /// `trefoil.operations-log`: whether each operation is logged, at its coordinator and at each
  /// replica; true or false, default false. The log category is `io.trefoil.operations`. A write
  /// takes about 400 bytes of log on each of its nodes.
  @WithDefault("false")
  boolean operationsLog();

  /// Logging.
  Log log();

  /// Logging.
  interface Log {

    /// `trefoil.log.json`: whether log lines are JSON documents instead of text; true or false,
    /// default false. JSON lines are longer and take a few microseconds more each.
    @WithDefault("false")
    boolean json();
  }

  /// Tracing of operations.
  Tracing tracing();

  /// Tracing of operations.
  interface Tracing {

    /// `trefoil.tracing.endpoint`: where spans of client operations are sent (OTLP over gRPC); an
    /// http or https URI such as `http://collector:4317`, default none, which turns tracing off.
    /// `quarkus.otel.exporter.otlp.*` and `quarkus.otel.bsp.*` set the details of sending.
    Optional<String> endpoint();

    /// `trefoil.tracing.share`: the part of operations that is traced; a number from 0 to 1,
    /// default 1. An operation with a `traceparent` follows the decision of its sender.
    @WithDefault("1")
    double share();
  }

  /// This node.
  interface Node {

    /// `trefoil.node.name`: the node's name for operators, which must not change; 1 to 128
    /// characters without spaces, default the host's name.
    Optional<String> name();

    /// `trefoil.node.zone`: the node's failure domain; 1 to 128 characters without spaces, default
    /// none. The copies of a key are placed in different zones while there are enough zones.
    Optional<String> zone();

    /// `trefoil.node.data-dir`: the folder with the node's identity and, with RocksDB, its data; a
    /// path, default `data`. It is created if missing, and only one process can use it at a time.
    @WithDefault("data")
    Path dataDir();
  }

  /// The cluster.
  interface Cluster {

    /// `trefoil.cluster.name`: the name that all nodes of a cluster share; 1 to 128 characters
    /// without spaces, default `trefoil`. A node ignores packets from other clusters and refuses
    /// their data directories.
    @WithDefault("trefoil")
    String name();

    /// `trefoil.cluster.seeds`: the peer addresses that a node contacts first; a list of
    /// `host:port` separated by commas, default only this node, which makes a cluster of one. Must
    /// be the same on every node.
    ///
    /// The first cluster map is made once all seeds answer. Host names are resolved again every few
    /// seconds.
    Optional<List<String>> seeds();

    /// `trefoil.cluster.partitions`: the number of partitions of the ring; a power of two up to
    /// 2^20, default 4096. It is fixed when the cluster is founded: afterwards another value is
    /// refused.
    ///
    /// Aim at 80 or more per node: the default is enough for about 50 nodes. More enlarge the map.
    OptionalInt partitions();
  }

  /// The connection to other nodes.
  interface Peer {

    /// `trefoil.peer.host`: the local address on which the node listens for peers; an address or
    /// host name. Default `0.0.0.0`, which is all interfaces, or `127.0.0.1` if the node has no key
    /// for peers and `trefoil.security` is not `open`.
    Optional<String> host();

    /// `trefoil.peer.port`: the port on which the node listens for peers, for both UDP and TCP; 0
    /// to 65535, default 7400. 0 takes any free port.
    @WithDefault("7400")
    int port();

    /// `trefoil.peer.advertise`: the address that the node tells its peers; `host` or `host:port`,
    /// default `trefoil.peer.host` with `trefoil.peer.port`. A seed must be listed under the
    /// address that it advertises. If `trefoil.peer.host` stands for all interfaces, the default is
    /// the seed that is this machine with this port, or else the machine's first address that is
    /// not loopback.
    Optional<String> advertise();

    /// `trefoil.peer.keys`: the keys that encrypt packets between nodes; a list separated by
    /// commas, default `none`, which turns encryption off. A key is 64 hexadecimal digits or 32
    /// bytes in base64. The node sends with the first entry and accepts all of them. Set the keys
    /// as TREFOIL_PEER_KEYS, not as an argument: other users of the machine can read arguments.
    @WithDefault("none")
    List<String> keys();

    /// `trefoil.peer.keys-file`: a file with the keys, instead of `trefoil.peer.keys`; a path. The
    /// entries are separated by commas or new lines. The file is read again when it changes, so
    /// that keys are changed without a restart.
    Optional<Path> keysFile();

    /// `trefoil.peer.cipher`: what a node encrypts its packets with; `aes-256-gcm` or
    /// `chacha20-poly1305`, default `aes-256-gcm`. It decrypts both.
    @WithDefault("aes-256-gcm")
    SealCipher cipher();
  }

  /// Who may use the HTTP API.
  interface Security {

    /// `trefoil.security`: whether other machines may reach a node that cannot authenticate them;
    /// `closed` or `open`, default `closed`.
    ///
    /// With `closed`, a node without tokens serves clients of this machine only, and a node without
    /// a key talks to peers on this machine only. With `open`, anyone who reaches the node can read
    /// and change keys; orders without a token are still taken from this machine only.
    @WithParentName
    @WithDefault("closed")
    Mode mode();

    /// `trefoil.security.tokens`: a file with the tokens of clients and what each may do; a path.
    /// Without it, clients need none (see `trefoil.security`). The file is read again when it
    /// changes. `trefoil token` writes its lines.
    Optional<String> tokens();

    /// `trefoil.security.client-certificates`: whether clients need a certificate for TLS; `none`,
    /// `request`, which also serves clients without one, or `required`; default `none`.
    @WithDefault("none")
    ClientAuth clientCertificates();
  }

  /// The node's place on the ring.
  interface Ring {

    /// `trefoil.ring.tokens`: the number of tokens of a node with weight 1; 1 to 65536, default
    /// 1024. It is fixed when the cluster is founded: afterwards another value is refused. With
    /// 1024, no node of 50 holds more than 1.1 times the mean; with 1, the classic ring, 2.3 times.
    OptionalInt tokens();

    /// `trefoil.ring.weight`: the node's share of the data relative to other nodes; 1 to 100,
    /// default 1.
    @WithDefault("1")
    int weight();
  }

  /// The store.
  interface Storage {

    /// `trefoil.storage.engine`: where data is kept; `rocksdb` for the disk or `memory`, default
    /// `rocksdb`. With `memory` the data and the node's identity are lost when the process ends.
    @WithDefault("rocksdb")
    Engine engine();

    /// `trefoil.storage.sync`: when writes are synced to disk; `always` for before each
    /// acknowledgement or `interval` for every `trefoil.storage.sync-interval`, default `always`.
    /// With `interval`, a machine that loses power loses the writes since its last sync. If that
    /// happens to a majority of a partition's voters, acknowledged writes are lost. The end of the
    /// process alone loses nothing.
    @WithDefault("always")
    Sync sync();

    /// `trefoil.storage.sync-interval`: the time between two syncs when `trefoil.storage.sync` is
    /// `interval`; a duration from 1 ms to 60 s, default 100 ms. A longer interval means fewer
    /// syncs, and more writes that a loss of power can take.
    @WithDefault("100ms")
    Duration syncInterval();

    /// `trefoil.storage.reserve-bytes`: how much of the disk must stay free; bytes, default
    /// 268435456 (256 MiB), 0 for no reserve.
    ///
    /// With less free space a node takes no new values; reads and deletes still work. After a
    /// minute it keeps a quarter of it in the file `spare`, and gives that up when others fill the
    /// disk. When that is used up, the node ends with exit code 1, between two commits, and does
    /// not start. So a quarter must be larger than what is written in a tenth of a second. Room for
    /// a compaction, an eighth of the data, makes recovery easier.
    @WithDefault("268435456")
    long reserveBytes();
  }

  /// Copying data from other nodes, and comparing it with theirs.
  interface Copy {

    /// `trefoil.copy.bytes-per-second`: the most that a node copies from others when replica sets
    /// change; bytes per second, default 67108864 (64 MiB/s), at least 1024. A higher rate finishes
    /// sooner, but clients wait longer meanwhile.
    @WithDefault("67108864")
    long bytesPerSecond();

    /// `trefoil.copy.client-patience`: how long a client may wait before copying slows down; a
    /// duration from 0 to 60 s, default 25 ms. While clients often wait that long, copying follows
    /// the rate of the clients' requests, with at least about 1,000 small registers a second. With
    /// less, copies take longer.
    @WithDefault("25ms")
    Duration clientPatience();

    /// `trefoil.copy.scrub-every`: how often each partition is read completely and compared with
    /// its other copies; a duration from 10 s to 90 days, default 1 h. A shorter period finds
    /// damage on disk sooner, but reads more: the node's data / this period on average.
    @WithDefault("1h")
    Duration scrubEvery();
  }

  /// Failure detection.
  interface Membership {

    /// `trefoil.membership.period`: the time between two probes, each of one member; a duration
    /// from 400 ms to 60 s, default 500 ms. Longer means less traffic and slower detection.
    @WithDefault("500ms")
    Duration period();

    /// `trefoil.membership.suspicion-min`: the shortest time after which a suspect member is
    /// declared dead; a duration from 100 ms to 60 s, default 750 ms. The longest time is six times
    /// as long. A longer time means fewer false alarms and slower detection.
    @WithDefault("750ms")
    Duration suspicionMin();
  }

  /// Recovery after the loss of a majority.
  interface Recovery {

    /// `trefoil.recovery.on-majority-loss`: what happens to a partition when most of its voters are
    /// evicted; `survivor` or `wait`, default `survivor`. Must be the same on every node.
    ///
    /// `survivor` continues with the remaining voters after `survivor-after` and marks the
    /// partition as forced: writes that only the evicted voters had are missing until these return
    /// with their disks. If the key was written since, `trefoil recovery list` shows them. `wait`
    /// leaves the partition unavailable until enough voters return, and needs no lease.
    @WithDefault("survivor")
    MajorityLoss onMajorityLoss();

    /// `trefoil.recovery.survivor-after`: how long most voters of a partition must be dead before
    /// the remaining ones continue without them; 0 or more, default 10 min. Not less than the
    /// eviction delay in effect. A new node with the name of a dead one ends the wait at once.
    ///
    /// Higher: longer splits and outages lose nothing. Lower: if the disks are lost, the partition
    /// is unavailable for a shorter time.
    @WithDefault("10m")
    Duration survivorAfter();

    /// `trefoil.recovery.accept-old-disks`: whether nodes may vote whose disk is an earlier copy;
    /// default false. Set it on every node, for one start, to go on from copies of all disks. At
    /// any other time it brings deleted keys back and loses writes.
    @WithDefault("false")
    boolean acceptOldDisks();
  }

  /// Whether other machines may reach what is not protected.
  enum Mode {
    CLOSED,
    OPEN
  }

  /// Where registers are kept.
  enum Engine {
    ROCKSDB,
    MEMORY
  }

  /// When writes are synced to disk.
  enum Sync {
    ALWAYS,
    INTERVAL
  }
}
