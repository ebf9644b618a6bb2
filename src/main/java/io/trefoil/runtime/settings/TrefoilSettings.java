package io.trefoil.runtime.settings;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import io.smallrye.config.WithParentName;
import io.trefoil.core.map.protocol.MapPolicy.MajorityLoss;
import io.trefoil.core.model.ClusterVersion;
import io.trefoil.core.ring.Partitions;
import io.trefoil.wire.packet.PeerCipher;
import io.vertx.core.http.ClientAuth;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/// All settings of a node, under `trefoil.`. Each key can be given in `application.properties`, as
/// `-Dtrefoil.node.name=a` or as `TREFOIL_NODE_NAME=a`. [SettingsReader] checks the values.
///
/// A setting is declared only here. Its comment is written for operators: the manual's table and
/// the chart's schema are made from the comment, the type, the default and the [Bounds].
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

  /// The port for the Redis protocol.
  RespSettings resp();

  /// Who may use the HTTP API.
  Security security();

  /// TLS for clients.
  Tls tls();

  /// Recovery after the loss of a majority.
  Recovery recovery();

  /// How long a member must be dead before its data moves to other nodes. It must be longer than
  /// `lease`. After a crash all replicas are there again after detection (about 2 s) + this delay +
  /// bytes / copy rate. A shorter delay also copies data for nodes that would have come back.
  @Bounds(min = "1s", max = "24h")
  @WithDefault("30s")
  Duration evictionDelay();

  /// How long a node keeps serving its replicas without contact to a majority of the council. A
  /// node reports four times in a lease. A partition continues without its majority after 1.25
  /// leases at the earliest. With a shorter lease an isolated node stops serving sooner, but three
  /// lost reports in a row also stop a healthy one.
  @Bounds(min = "1s", max = "60s")
  @WithDefault("10s")
  Duration lease();

  /// How long the node still serves after SIGTERM while it reports that it is not ready. Use the
  /// time that your load balancer needs to notice. Each restart takes longer by this delay.
  @Bounds(min = "0s", max = "60s")
  @WithDefault("1s")
  Duration shutdownDelay();

  /// The longest time for which a node that has restarted or joined reports that it is not ready,
  /// while it warms up and catches up. If most nodes are starting, the wait ends after a third of
  /// this time, or later for a process that was slow to start. With `0s` a node is ready at once,
  /// and its first clients may wait or be refused.
  @Bounds(min = "0s", max = "1h")
  @WithDefault("90s")
  Duration slowStart();

  /// All memory of the node, such as `512M` or `4G`; at least `384M`. If not set: the container's
  /// limit, else `512M`. The heap, the store's cache and all budgets follow from it. More makes a
  /// large store faster.
  Optional<String> memory();

  /// A port that serves only health and metrics, always with plain HTTP. The port for clients then
  /// has no metrics. The Helm chart uses 9000.
  @Bounds(min = "1", max = "65535")
  OptionalInt healthPort();

  /// How long a write with an `Idempotency-Key` may be repeated. No `Trefoil-Timeout` may be
  /// longer. The replicas of the key keep each outcome in their storage for two and a half times as
  /// long.
  @Bounds(min = "1s", max = "1h")
  @WithDefault("60s")
  Duration idempotencyTime();

  /// Logs each operation under the category `io.trefoil.operations`, at its coordinator and at each
  /// replica that is asked: about 400 bytes of log per write and node. If the log is not read,
  /// lines are dropped and counted.
  @WithDefault("false")
  boolean operationsLog();

  /// Logging.
  Log log();

  /// Logging.
  interface Log {

    /// Writes each log line as a JSON document.
    @WithDefault("false")
    boolean json();
  }

  /// Tracing of operations.
  Tracing tracing();

  /// Tracing of operations.
  interface Tracing {

    /// Address to which spans of client operations are sent (OTLP over gRPC), such as
    /// `http://collector:4317`. Without it nothing is traced. `quarkus.otel.exporter.otlp.*` and
    /// `quarkus.otel.bsp.*` set the details of sending.
    Optional<String> endpoint();

    /// Share of the operations that are traced. A request with a `traceparent` follows the decision
    /// of its sender.
    @Bounds(min = "0", max = "1")
    @WithDefault("1")
    double share();
  }

  /// This node.
  interface Node {

    /// Stable name of the node, such as the name of its pod or host. 1 to 128 characters without
    /// spaces. If not set: the host's name.
    Optional<String> name();

    /// Failure domain of the node, 1 to 128 characters without spaces. The replicas of a key are
    /// placed in different zones while there are enough zones.
    Optional<String> zone();

    /// The computer that the node runs on, if several nodes share one. 1 to 253 characters without
    /// spaces. The replicas of a key are placed on different machines while there are enough.
    Optional<String> machine();

    /// Folder of the node's identity and, with RocksDB, of its data. It is created if missing, and
    /// only one process can use it at a time.
    @WithDefault("data")
    Path dataDir();
  }

  /// The cluster.
  interface Cluster {

    /// Name of the cluster, 1 to 128 characters without spaces. A node ignores nodes of another
    /// cluster and refuses their data directories.
    @WithDefault("trefoil")
    String name();

    /// Stable peer addresses of the nodes that create the cluster, as `host:port,host:port`. Host
    /// names are resolved again every few seconds. A cluster gets no second node while it has only
    /// one seed. If not set: this node alone.
    Optional<List<String>> seeds();

    /// Number of partitions of the ring, a power of two. If not set: 4096, which is enough for
    /// about 50 nodes. Aim at 80 or more per node. More enlarge the map.
    @Bounds(min = "1", max = "" + Partitions.MAX_COUNT)
    OptionalInt partitions();

    /// Replicas of each key in a new cluster: with 3 any one node may fail, with 5 any two. Five
    /// take two thirds more disk space and disk writes. `trefoil replication` changes a running
    /// cluster.
    @WithDefault("3")
    int replication();

    /// Keeps the cluster's version from rising above this number, so that nodes can still go back
    /// to the earlier release. One member with this setting is enough. It never lowers the version.
    /// If not set: the version rises when the last member is upgraded.
    @Bounds(min = "" + ClusterVersion.OLDEST)
    OptionalInt maxVersion();

    /// Makes a new cluster refuse all clients until `trefoil restore --open` has filled it. Set it
    /// on the seeds. It is ignored once the cluster exists.
    @WithDefault("false")
    boolean awaitRestore();

    /// A load balancer in front of the health ports of all nodes, as `host:port`. A node that looks
    /// for its seeds asks there for their addresses, which name servers may not have yet. A seed's
    /// host name must begin with its node's name and a dot. If not set: only name servers are
    /// asked.
    Optional<String> discovery();
  }

  /// The connection to other nodes.
  interface Peer {

    /// Address on which the node listens for other nodes, over UDP and TCP. If not set: 0.0.0.0
    /// with a key for peers or with `security=open`, else 127.0.0.1.
    Optional<String> host();

    /// UDP and TCP port for other nodes. 0 takes any free port.
    @Bounds(min = "0", max = "65535")
    @WithDefault("7400")
    int port();

    /// Address that the node gives to other nodes, as `host` or `host:port`. A seed must be listed
    /// under this address. If not set: `peer.host`. If that is all interfaces: the seed that is
    /// this machine with this port, or else the machine's first address that is not loopback.
    Optional<String> advertise();

    /// The keys that encrypt packets between nodes, separated by commas; `none` turns encryption
    /// off. A key is 64 hexadecimal digits or 32 bytes in base64. The node sends with the first
    /// entry and accepts all. Do not give keys as an argument: other users of the machine can read
    /// arguments.
    @WithDefault("none")
    List<String> keys();

    /// File with the keys, instead of `peer.keys`. It is read again when it changes.
    Optional<Path> keysFile();

    /// What the node encrypts with. ChaCha20 needs a quarter of the CPU time where Java has only
    /// its quick compiler. Every node decrypts both.
    @WithDefault("aes-256-gcm")
    PeerCipher cipher();
  }

  /// Who may use the HTTP API.
  interface Security {

    /// With `closed`, a node without tokens serves clients of this machine only, and a node without
    /// a key talks to peers on this machine only. With `open`, anyone who reaches such a node can
    /// read and change keys; admin commands without a token are still taken from this machine only.
    @WithParentName
    @WithDefault("closed")
    Mode mode();

    /// File with the tokens of clients and their roles; `trefoil token` writes its lines. It is
    /// read again when it changes. Without it, clients need no token.
    Optional<String> tokens();

    /// Whether clients need a certificate for TLS. With `request`, those without one are served,
    /// too.
    @WithDefault("none")
    ClientAuth clientCertificates();

    /// With an identity provider, only its roles that begin with this text count, without it: with
    /// `trefoil-`, the role `trefoil-operator` gives admin commands, and `operator` does not. A
    /// node with a provider needs this setting. It may be empty, so that all roles count.
    Optional<String> rolePrefix();

    /// Further names under which a node without tokens may be asked, such as that of a proxy, with
    /// commas between them. With this setting an `open` node, too, refuses all other names that a
    /// web site could have.
    Optional<List<String>> hostNames();
  }

  /// TLS for clients.
  interface Tls {

    /// PEM file with the node's certificate, followed by those of its issuers. With it, clients are
    /// served only with TLS, by default at port 8443. It is read again when it changes.
    Optional<Path> cert();

    /// PEM file with the certificate's private key (RSA or EC), without a password. If not set: the
    /// key is in the certificate's file.
    Optional<Path> key();

    /// PEM file with the issuers of clients' certificates. It is read again when it changes.
    Optional<Path> clientCa();
  }

  /// The node's place on the ring.
  interface Ring {

    /// Number of virtual nodes (places on the ring) of a node with weight 1. If not set: 1024. Then
    /// no node of 50 holds more than 1.1 times the mean; with 1, the classic ring, 2.3 times.
    @Bounds(min = "1", max = "65536")
    OptionalInt virtualNodes();

    /// Share of the data that the node gets relative to others.
    @Bounds(min = "1", max = "100")
    @WithDefault("1")
    int weight();
  }

  /// The store.
  interface Storage {

    /// Where data is kept. With `memory`, data and identity are lost when the process ends.
    @WithDefault("rocksdb")
    Engine engine();

    /// When writes are synced to disk. `always`: before they are acknowledged. `interval`: every
    /// `storage.sync-interval`. Then acknowledged writes are lost if most nodes that store them
    /// lose power. The end of a process alone loses nothing.
    @WithDefault("always")
    Sync sync();

    /// Time between syncs with `storage.sync=interval`. Longer means fewer syncs, and more writes
    /// that a loss of power can take.
    @Bounds(min = "1ms", max = "60s")
    @WithDefault("100ms")
    Duration syncInterval();

    /// Bytes of the disk that should stay free. With less, the node takes no new values; reads and
    /// deletes still work. A quarter of it is in the file `spare`: the node gives that up when
    /// other programs fill the disk. With less than a sixteenth of it, the node stops. A quarter
    /// must be more than is written in a tenth of a second. Room for a compaction, an eighth of the
    /// data, makes recovery easier.
    @Bounds(min = "0")
    @WithDefault("268435456")
    long reserveBytes();
  }

  /// Copying data from other nodes, and comparing it with theirs.
  interface Copy {

    /// Highest rate at which the node copies data from others. A higher rate finishes sooner, but
    /// clients wait longer meanwhile. If not set: 64 MiB/s while either node has clients, and
    /// otherwise no limit.
    @Bounds(min = "1024")
    OptionalLong bytesPerSecond();

    /// Share of the time for background work while the node serves clients: copying, comparing,
    /// repairing and removing. A higher share heals sooner, but clients get less meanwhile. The
    /// first 10 s of catching up after a restart are not limited.
    @Bounds(min = "5", max = "100")
    @WithDefault("15")
    int sharePercent();

    /// Time in which every partition is compared with its other replicas once, to find silent
    /// damage. A shorter time finds it sooner, but reads more: the node's data / this time.
    @Bounds(min = "10s", max = "90d")
    @WithDefault("1h")
    Duration scrubEvery();
  }

  /// Failure detection.
  interface Membership {

    /// Time between two probes. Each probe checks one other member. Longer means less traffic and
    /// slower detection.
    @Bounds(min = "400ms", max = "60s")
    @WithDefault("500ms")
    Duration period();

    /// Shortest time between suspecting a member and declaring it dead. The longest is six times as
    /// long. Longer means fewer false alarms and slower detection.
    @Bounds(min = "100ms", max = "60s")
    @WithDefault("750ms")
    Duration suspicionMin();
  }

  /// Recovery after the loss of a majority.
  interface Recovery {

    /// What happens when most nodes that store a partition are away. `wait`: it is unavailable
    /// until enough of them return, or an operator gives them up. `survivor`: after
    /// `recovery.survivor-after` it continues with the rest. Writes that only the others had are
    /// then missing until these return with their disks.
    @WithDefault("wait")
    MajorityLoss onMajorityLoss();

    /// With `survivor`, how long most nodes that store a partition must be dead before the rest
    /// continues without them. If they return before, nothing is lost. The wait lasts for
    /// `eviction-delay` at least, and giving the nodes up ends it.
    @Bounds(min = "0s", max = "24h")
    @WithDefault("10m")
    Duration survivorAfter();

    /// Lets nodes serve data although their disk is an earlier copy. Only for one start of all
    /// nodes, after all their disks were restored from copies. At any other time it brings deleted
    /// keys back and loses writes.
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
