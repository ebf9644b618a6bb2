package io.trefoil.runtime.settings;

import static io.trefoil.runtime.settings.InvalidSettingException.between;

import io.quarkus.runtime.ImageMode;
import io.trefoil.core.machine.Now;
import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.MapPolicy;
import io.trefoil.core.membership.protocol.MembershipSettings;
import io.trefoil.core.model.Address;
import io.trefoil.core.node.NodeSettings;
import io.trefoil.core.register.protocol.RegisterMemory;
import io.trefoil.core.ring.Partitions;
import io.trefoil.core.stabilization.protocol.CopyPolicy;
import io.trefoil.storage.SyncPolicy;
import io.trefoil.transport.PeerNetwork;
import io.trefoil.wire.packet.ClusterKeys;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// Checks the settings and converts them into a [NodeConfiguration]. An invalid value is refused
/// with a message that names its key.
public final class SettingsReader {

  private static final int MAX_PORT = 65_535;
  private static final int DEFAULT_PARTITIONS = 4_096;

  /// The registers in memory, and what is remembered of them, take a quarter of the heap.
  private static final int SHARE_OF_HEAP = 4;

  /// How many registers the executable keeps in memory. Its garbage collector is slow, and the node
  /// stands still while it moves them (decision 0043).
  private static final int CACHED_NATIVELY = 4_096;

  private static final int PROCESSORS_FOR_TWO_LOOPS = 8;
  private static final int MAX_TOKENS = 65_536;
  private static final int MAX_WEIGHT = 100;
  private static final int MAX_VALUE_BYTES = 1 << 20;
  private static final int MAX_OPEN = 1 << 20;
  private static final int MAX_LISTED = 100_000;
  private static final int MAX_BATCH = 10_000;
  private static final int MAX_WATCHERS = 1_000_000;
  private static final int MIN_BATCH_BYTES = 1 << 10;
  private static final int MAX_BATCH_BYTES = 64 << 20;
  private static final Duration MAX_TTL = Duration.ofDays(36_500);
  private static final Duration MIN_PERIOD = Duration.ofMillis(400);
  private static final Duration MIN_SUSPICION = Duration.ofMillis(100);
  private static final Duration MIN_LEASE = Duration.ofSeconds(1);
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final Duration HOUR = Duration.ofHours(1);
  private static final Duration MIN_SYNC = Duration.ofMillis(1);
  private static final Duration MAX_DELAY = Duration.ofDays(1);
  private static final Duration MIN_SCRUB = Duration.ofSeconds(10);
  private static final Duration MAX_SCRUB = Duration.ofDays(90);
  private static final long MIN_COPY_RATE = 1 << 10;
  private static final Duration MAX_TIME = Duration.ofSeconds(60);
  private static final List<String> WILDCARDS = List.of("0.0.0.0", "::");
  private static final Pattern NAME = Pattern.compile("[^\\s\\p{Cntrl}]{1,128}");
  private static final Pattern HOST = Pattern.compile("[A-Za-z0-9._-]+|[0-9A-Fa-f:.%]+");

  private final TrefoilSettings settings;
  private final LocalHost machine;
  private Exposure exposure;

  /// A reader for one set of settings.
  ///
  /// @param machine gives the defaults
  public SettingsReader(TrefoilSettings settings, LocalHost machine) {
    this.settings = settings;
    this.machine = machine;
  }

  /// Reads all settings.
  ///
  /// @param http the port for clients
  /// @throws InvalidSettingException for the first invalid value
  public NodeConfiguration read(HttpPort http) {
    LiveSetting<ClusterKeys> keys = keys();
    exposure = new Exposure(settings, machine, keys.get(), http.hasProvider());
    between("quarkus.http.port", http.port(), 0, MAX_PORT);
    time("trefoil.shutdown-delay", settings.shutdownDelay(), Duration.ZERO);
    between("trefoil.health-port", settings.healthPort().orElse(1), 1, MAX_PORT);
    between("trefoil.limits.value-bytes", settings.limits().valueBytes(), 1, MAX_VALUE_BYTES);
    between("trefoil.limits.list-keys", settings.limits().listKeys(), 1, MAX_LISTED);
    between(
        "trefoil.limits.operations-at-once",
        settings.limits().operationsAtOnce().orElse(1),
        1,
        MAX_OPEN);
    between(
        "trefoil.limits.operations-per-second",
        settings.limits().operationsPerSecond().orElse(1),
        1,
        MAX_OPEN);
    between("trefoil.limits.watchers", settings.limits().watchers(), 1, MAX_WATCHERS);
    between("trefoil.limits.batch-requests", settings.limits().batchRequests(), 1, MAX_BATCH);
    between(
        "trefoil.limits.batch-bytes",
        settings.limits().batchBytes(),
        MIN_BATCH_BYTES,
        MAX_BATCH_BYTES);
    time("trefoil.limits.slow-watcher", settings.limits().slowWatcher(), SECOND, HOUR);
    time("trefoil.limits.ttl", settings.limits().ttl(), SECOND, MAX_TTL);
    checkTracing();
    exposure.check(http.host(), seeds());
    exposure.log();
    return new NodeConfiguration(
        node(http),
        new FixedSettings(settings.cluster().partitions(), settings.ring().tokens()),
        listen(),
        keys,
        settings.peer().cipher(),
        settings.node().dataDir(),
        settings.storage().engine(),
        reserve(),
        sync(),
        settings.recovery().acceptOldDisks(),
        settings.operationsLog(),
        loops());
  }

  /// A second loop adds work. It pays only if processors are free, and several nodes may share
  /// them.
  private int loops() {
    int usual = machine.processors() >= PROCESSORS_FOR_TWO_LOOPS ? PeerNetwork.MOST_LOOPS : 1;
    return between("trefoil.loops", settings.loops().orElse(usual), 1, PeerNetwork.MOST_LOOPS);
  }

  private NodeSettings node(HttpPort http) {
    Address advertised = advertise();
    return new NodeSettings(
        named("trefoil.cluster.name", settings.cluster().name()),
        named("trefoil.node.name", settings.node().name().orElseGet(machine::name)),
        settings.node().zone().map(zone -> named("trefoil.node.zone", zone)).orElse(""),
        between("trefoil.ring.weight", settings.ring().weight(), 1, MAX_WEIGHT),
        advertised,
        clientAddress(http, advertised.host()),
        seeds(),
        partitions(),
        ClusterMap.DEFAULT_REPLICATION,
        between(
            FixedSettings.TOKENS,
            settings.ring().tokens().orElse(ClusterMap.DEFAULT_TOKENS),
            1,
            MAX_TOKENS),
        between("trefoil.limits.open-operations", settings.limits().openOperations(), 1, MAX_OPEN),
        remembered(time("trefoil.idempotency-time", settings.idempotencyTime(), SECOND, HOUR)),
        memory(),
        membership(),
        policy(),
        copies());
  }

  /// How long outcomes are remembered if operations may be repeated for some time. It is twice as
  /// long, because the last request may itself take as long. And it is a quarter more, because
  /// clocks of voters may be faster than those of clients and coordinators.
  private static Duration remembered(Duration repeated) {
    return Duration.ofNanos(Now.longestElsewhere(2 * repeated.toNanos()));
  }

  /// Where clients reach this node, as for `--endpoints`; empty text if it serves none.
  private String clientAddress(HttpPort http, String advertised) {
    String host = machine.isLoopback(http.host()) ? http.host() : advertised;
    String scheme = http.hasTls() ? "https://" : "";
    return http.port() == 0 ? "" : scheme + new Address(host, http.port());
  }

  private static String named(String key, String name) {
    if (!NAME.matcher(name).matches()) {
      throw new InvalidSettingException(
          key, "is '" + name + "'; it must be 1 to 128 characters, no spaces");
    }
    return name;
  }

  private Address listen() {
    int port = between("trefoil.peer.port", settings.peer().port(), 0, MAX_PORT);
    String host = settings.peer().host().orElseGet(exposure::peerHost);
    return new Address(host("trefoil.peer.host", host), port);
  }

  private LiveSetting<ClusterKeys> keys() {
    List<String> given = settings.peer().keys();
    Optional<Path> file = settings.peer().keysFile();
    if (file.isPresent() && !given.equals(List.of(ClusterKeys.UNSEALED))) {
      throw new InvalidSettingException(
          "trefoil.peer.keys-file", "and trefoil.peer.keys are both set; use one of them");
    }
    if (file.isPresent()) {
      return LiveSetting.ofFile("trefoil.peer.keys-file", file.get(), this::requireKey);
    }
    try {
      return LiveSetting.of(ClusterKeys.parse(given));
    } catch (IllegalArgumentException wrong) {
      throw new InvalidSettingException("trefoil.peer.keys", wrong.getMessage());
    }
  }

  /// Refuses to give up encryption while the node runs, because others reach its port.
  private ClusterKeys requireKey(List<String> lines) {
    ClusterKeys keys = ClusterKeys.parseFile(lines);
    if (keys.isNone() && settings.security().mode() == TrefoilSettings.Mode.CLOSED) {
      throw new IllegalArgumentException("it has no key, and trefoil.security is not open");
    }
    return keys;
  }

  private Address advertise() {
    Address listen = listen();
    String key = "trefoil.peer.advertise";
    return settings
        .peer()
        .advertise()
        .map(text -> isHost(text) ? new Address(text, listen.port()) : parse(key, text))
        .map(address -> new Address(literal(key, address.host()), address.port()))
        .orElseGet(() -> new Address(reachable(listen), listen.port()));
  }

  /// If a seed is one of this machine's own addresses and has this node's port, peers know the node
  /// by that address.
  private String reachable(Address listen) {
    if (!WILDCARDS.contains(listen.host())) {
      return literal("trefoil.peer.host", listen.host());
    }
    return seeds().stream()
        .filter(seed -> seed.port() == listen.port())
        .flatMap(seed -> machine.resolve(seed.host()).stream())
        .filter(machine::isOwn)
        .findFirst()
        .orElseGet(machine::address);
  }

  private String literal(String key, String host) {
    return machine
        .resolve(host(key, host))
        .orElseThrow(
            () ->
                new InvalidSettingException(
                    key, "names the host '" + host + "', which is unknown"));
  }

  /// Whether a text is a host without a port. An IPv6 literal has two colons at least.
  private static boolean isHost(String text) {
    return text.indexOf(':') == text.lastIndexOf(':')
        ? text.indexOf(':') < 0
        : text.charAt(0) != '[';
  }

  private List<Address> seeds() {
    String key = "trefoil.cluster.seeds";
    return settings.cluster().seeds().orElse(List.of()).stream()
        .map(seed -> parse(key, seed.strip()))
        .distinct()
        .toList();
  }

  private static Address parse(String key, String text) {
    try {
      Address address = Address.parse(text);
      return new Address(host(key, address.host()), address.port());
    } catch (InvalidSettingException wrong) {
      throw wrong;
    } catch (IllegalArgumentException wrong) {
      throw new InvalidSettingException(key, "is wrong: " + wrong.getMessage());
    }
  }

  private static String host(String key, String host) {
    if (!HOST.matcher(host).matches()) {
      throw new InvalidSettingException(
          key, "has '" + host + "', which is neither a host's name nor an address");
    }
    return host;
  }

  private Partitions partitions() {
    String key = FixedSettings.PARTITIONS;
    int given = settings.cluster().partitions().orElse(DEFAULT_PARTITIONS);
    int count = between(key, given, 1, Partitions.MAX_COUNT);
    if (Integer.bitCount(count) != 1) {
      throw new InvalidSettingException(
          key,
          "is " + count + "; it must be a power of two, such as " + Integer.highestOneBit(count));
    }
    return new Partitions(count);
  }

  private static RegisterMemory memory() {
    var memory = RegisterMemory.of(Runtime.getRuntime().maxMemory() / SHARE_OF_HEAP);
    boolean isNative = ImageMode.current() == ImageMode.NATIVE_RUN;
    return isNative ? memory.withCachedRegisters(CACHED_NATIVELY) : memory;
  }

  private MembershipSettings membership() {
    TrefoilSettings.Membership given = settings.membership();
    return MembershipSettings.DEFAULT
        .withPeriod(time("trefoil.membership.period", given.period(), MIN_PERIOD))
        .withSuspicionMin(
            time("trefoil.membership.suspicion-min", given.suspicionMin(), MIN_SUSPICION));
  }

  private void checkTracing() {
    settings
        .tracing()
        .endpoint()
        .filter(text -> !TracingSwitch.isEndpoint(text))
        .ifPresent(
            text -> {
              throw new InvalidSettingException(
                  TracingSwitch.ENDPOINT,
                  "is '" + text + "'; it must be a URI such as http://collector:4317");
            });
    double share = settings.tracing().share();
    if (!(share >= 0 && share <= 1)) {
      throw new InvalidSettingException(
          "trefoil.tracing.share", "is " + share + "; it must be between 0 and 1");
    }
  }

  private long reserve() {
    long bytes = settings.storage().reserveBytes();
    if (bytes < 0) {
      throw new InvalidSettingException(
          "trefoil.storage.reserve-bytes", "is " + bytes + "; it must be 0 or more");
    }
    return bytes;
  }

  private MapPolicy policy() {
    Duration lease = time("trefoil.lease", settings.lease(), MIN_LEASE);
    Duration delay = time("trefoil.eviction-delay", settings.evictionDelay(), MIN_LEASE, MAX_DELAY);
    if (delay.compareTo(lease) <= 0) {
      throw new InvalidSettingException(
          "trefoil.eviction-delay",
          "is %d ms; it must be longer than trefoil.lease, which is %d ms"
              .formatted(delay.toMillis(), lease.toMillis()));
    }
    return new MapPolicy(
        delay,
        MapPolicy.DEFAULT.seatDelay(),
        lease,
        settings.recovery().onMajorityLoss(),
        time(
            "trefoil.recovery.survivor-after",
            settings.recovery().survivorAfter(),
            Duration.ZERO,
            MAX_DELAY),
        MapPolicy.DEFAULT.movesAtOnce());
  }

  private CopyPolicy copies() {
    long rate = settings.copy().bytesPerSecond();
    if (rate < MIN_COPY_RATE) {
      throw new InvalidSettingException(
          "trefoil.copy.bytes-per-second",
          "is " + rate + "; it must be " + MIN_COPY_RATE + " or more");
    }
    Duration patience =
        time("trefoil.copy.client-patience", settings.copy().clientPatience(), Duration.ZERO);
    Duration every =
        time("trefoil.copy.scrub-every", settings.copy().scrubEvery(), MIN_SCRUB, MAX_SCRUB);
    return new CopyPolicy(rate, patience, every);
  }

  private SyncPolicy sync() {
    Duration interval =
        time("trefoil.storage.sync-interval", settings.storage().syncInterval(), MIN_SYNC);
    return switch (settings.storage().sync()) {
      case ALWAYS -> SyncPolicy.ALWAYS;
      case INTERVAL -> SyncPolicy.every(interval);
    };
  }

  private static Duration time(String key, Duration value, Duration low) {
    return time(key, value, low, MAX_TIME);
  }

  private static Duration time(String key, Duration value, Duration low, Duration high) {
    if (value.compareTo(low) < 0 || value.compareTo(high) > 0) {
      throw new InvalidSettingException(
          key,
          "is %d ms; it must be between %d ms and %d ms"
              .formatted(value.toMillis(), low.toMillis(), high.toMillis()));
    }
    return value;
  }
}
