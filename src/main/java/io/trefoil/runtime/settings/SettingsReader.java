package io.trefoil.runtime.settings;

import io.quarkus.runtime.configuration.DurationConverter;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;
import io.trefoil.core.machine.Now;
import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.Growth;
import io.trefoil.core.map.protocol.MapPolicy;
import io.trefoil.core.membership.protocol.MembershipSettings;
import io.trefoil.core.memory.MemoryPool;
import io.trefoil.core.memory.MemoryUse;
import io.trefoil.core.model.Address;
import io.trefoil.core.model.ClusterVersion;
import io.trefoil.core.model.Value;
import io.trefoil.core.node.NodeSettings;
import io.trefoil.core.register.protocol.AdmissionSettings;
import io.trefoil.core.register.protocol.RegisterMemory;
import io.trefoil.core.ring.Partitions;
import io.trefoil.core.stabilization.protocol.CopyPolicy;
import io.trefoil.storage.SyncPolicy;
import io.trefoil.wire.packet.ClusterKeys;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/// Checks the settings and converts them into a [NodeConfiguration]. An invalid value is refused
/// with a message that names its key.
public final class SettingsReader {

  private static final List<String> WILDCARDS = List.of("0.0.0.0", "::");
  private static final Pattern NAME = Pattern.compile("[^\\s\\p{Cntrl}]{1,128}");
  private static final Pattern HOST = Pattern.compile("[A-Za-z0-9._-]+|[0-9A-Fa-f:.%]+");

  private final SmallRyeConfig config;
  private final TrefoilSettings settings;
  private final LocalHost machine;
  private Exposure exposure;

  /// A reader for one set of settings.
  ///
  /// @param machine gives the defaults
  public SettingsReader(SmallRyeConfig config, LocalHost machine) {
    this.config = config;
    this.settings = config.getConfigMapping(TrefoilSettings.class);
    this.machine = machine;
  }

  /// Reads all settings.
  ///
  /// @param http the port for clients
  /// @param pool the memory that the node shares with its ports
  /// @throws InvalidSettingException for the first invalid value
  public NodeConfiguration read(HttpPort http, MemoryPool pool) {
    checkValues();
    LiveSetting<ClusterKeys> keys = keys();
    exposure = new Exposure(settings, machine, keys.get(), http.hasProvider());
    exposure.check(http.host(), seeds());
    exposure.log();
    MemoryPlan memory = MemoryPlan.ofThisProcess(config);
    return new NodeConfiguration(
        node(http, pool),
        new FixedSettings(settings.cluster().partitions(), settings.ring().virtualNodes()),
        listen(),
        discovery(),
        keys,
        settings.peer().cipher(),
        settings.node().dataDir(),
        settings.storage().engine(),
        settings.storage().reserveBytes(),
        sync(),
        settings.recovery().acceptOldDisks(),
        settings.operationsLog(),
        memory);
  }

  /// Checks a node's file of settings as the node would, as far as that needs neither its machine
  /// nor other files. A file with `${...}` may depend on the node's environment, so only its syntax
  /// is checked.
  ///
  /// @param path for messages
  /// @throws InvalidSettingException for the first invalid line
  /// @throws io.smallrye.config.ConfigValidationException for values of the wrong type
  public static void checkFile(Path path, String text) {
    Map<String, String> values = new SettingsFile(path, text).values();
    if (values.values().stream().anyMatch(value -> value.contains("${"))) {
      return;
    }
    SmallRyeConfig config =
        new SmallRyeConfigBuilder()
            .withCustomizers(new HttpDefaults())
            .withConverter(Duration.class, 300, new DurationConverter())
            .withConverter(Boolean.class, 300, SettingsSource::toBoolean)
            .withSources(new PropertiesConfigSource(values, path.toString(), 260))
            .withMapping(TrefoilSettings.class)
            .build();
    new SettingsReader(config, new LocalHost()).checkValues();
  }

  private void checkValues() {
    if (settings.peer().keysFile().isPresent()
        && !settings.peer().keys().equals(List.of(ClusterKeys.UNENCRYPTED))) {
      throw new InvalidSettingException(
          "trefoil.peer.keys-file", "and trefoil.peer.keys are both set; use one of them");
    }
    for (String key : List.of("quarkus.http.port", "quarkus.http.ssl-port")) {
      new Setting(key, false, "0", "65535").check(config);
    }
    Setting.ALL.forEach(setting -> setting.check(config));
    checkTracing();
    new SecurityCheck(config, settings).check();
    var _ =
        MemoryPlan.size(
            config.getOptionalValue(MemoryPlan.KEY, String.class), OptionalLong.empty());
    var _ = List.of(partitions(), replication(), policy(), discovery());
  }

  private Optional<Address> discovery() {
    return settings.cluster().discovery().map(text -> parse("trefoil.cluster.discovery", text));
  }

  private NodeSettings node(HttpPort http, MemoryPool pool) {
    Address advertised = advertise();
    requireReachable(advertised);
    return new NodeSettings(
        named("trefoil.cluster.name", settings.cluster().name()),
        named("trefoil.node.name", settings.node().name().orElseGet(machine::name)),
        settings.node().zone().map(zone -> named("trefoil.node.zone", zone)).orElse(""),
        machineName(),
        settings.ring().weight(),
        advertised,
        clientAddress(http, advertised.host()),
        seeds(),
        Growth.of(seeds().size(), settings.cluster().discovery().isPresent()),
        partitions(),
        replication(),
        settings.ring().virtualNodes().orElse(ClusterMap.DEFAULT_VIRTUAL_NODES),
        Math.min(settings.cluster().maxVersion().orElse(Integer.MAX_VALUE), ClusterVersion.NEWEST),
        settings.cluster().awaitRestore(),
        admission(pool),
        remembered(settings.idempotencyTime()),
        RegisterMemory.of(pool),
        membership(),
        policy(),
        copyPolicy(),
        settings.slowStart(),
        Duration.ZERO);
  }

  /// There are never more slots than reads for which the pool can have room.
  private AdmissionSettings admission(MemoryPool pool) {
    int room = Math.toIntExact(pool.ceiling(MemoryUse.READS) / Value.MAX_BYTES);
    int maxOpen = settings.limits().openOperations();
    OptionalInt slots = settings.limits().operationsAtOnce();
    return slots.isPresent()
        ? AdmissionSettings.fixed(Math.min(slots.getAsInt(), room), maxOpen)
        : AdmissionSettings.adaptive(room, maxOpen);
  }

  /// Rejects an advertised address that resolves to loopback if seeds are on other machines. This
  /// is a common mistake, because Debian and others map the machine's own name to 127.0.1.1.
  private void requireReachable(Address advertised) {
    boolean hasOtherMachines =
        seeds().stream()
            .flatMap(seed -> machine.resolve(seed.host()).stream())
            .anyMatch(address -> !machine.isOwn(address) && !machine.isLoopback(address));
    if (hasOtherMachines && machine.isLoopback(advertised.host())) {
      throw new InvalidSettingException(
          "trefoil.peer.advertise",
          ("leads to %s, where the seeds on other machines cannot reach this node. Use IP addresses"
                  + " here and in the seeds, or correct this machine's name in /etc/hosts")
              .formatted(advertised.host()));
    }
  }

  private int replication() {
    int replicas = settings.cluster().replication();
    Optional<String> refusal = Replication.refusalOf(replicas);
    if (refusal.isPresent()) {
      throw new InvalidSettingException(Replication.KEY, refusal.get());
    }
    return replicas;
  }

  /// How long outcomes are remembered if operations may be repeated for some time. It is twice as
  /// long, because the last request may itself take as long. And it is a quarter more, because
  /// clocks of voters may be faster than those of clients and coordinators.
  private static Duration remembered(Duration repeated) {
    return Duration.ofNanos(Now.longestElsewhere(2 * repeated.toNanos()));
  }

  /// Where clients reach this node, as for `--endpoint`; empty text if it serves none.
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

  /// Kubernetes allows longer names for machines than for anything else that a node names.
  private String machineName() {
    String name = settings.node().machine().orElse("");
    if (!name.matches("\\p{Graph}{0,253}")) {
      throw new InvalidSettingException(
          "trefoil.node.machine",
          "is '" + name + "'; it must be 1 to 253 ASCII characters, no spaces");
    }
    return name;
  }

  private Address listen() {
    int port = settings.peer().port();
    String host = settings.peer().host().orElseGet(exposure::peerHost);
    return new Address(host("trefoil.peer.host", host), port);
  }

  private LiveSetting<ClusterKeys> keys() {
    List<String> given = settings.peer().keys();
    Optional<Path> file = settings.peer().keysFile();
    if (file.isPresent()) {
      return LiveSetting.ofFile("trefoil.peer.keys-file", file.get(), this::requireKey);
    }
    try {
      ClusterKeys keys = ClusterKeys.parse(given);
      Exposure.warnIfHalfEncrypted(keys);
      return LiveSetting.of(keys);
    } catch (IllegalArgumentException wrong) {
      throw new InvalidSettingException("trefoil.peer.keys", wrong.getMessage());
    }
  }

  /// Parses the keys file. Unless `trefoil.security` is open, a file without a key is rejected, so
  /// that editing it cannot turn off encryption on a port that others can reach.
  private ClusterKeys requireKey(List<String> lines) {
    ClusterKeys keys = ClusterKeys.parseFile(lines);
    if (keys.isNone() && settings.security().mode() == TrefoilSettings.Mode.CLOSED) {
      throw new IllegalArgumentException("it has no key, and trefoil.security is not open");
    }
    Exposure.warnIfHalfEncrypted(keys);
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
    int count = settings.cluster().partitions().orElse(Partitions.DEFAULT_COUNT);
    if (Integer.bitCount(count) != 1) {
      throw new InvalidSettingException(
          key,
          "is " + count + "; it must be a power of two, such as " + Integer.highestOneBit(count));
    }
    return new Partitions(count);
  }

  private MembershipSettings membership() {
    TrefoilSettings.Membership given = settings.membership();
    return MembershipSettings.DEFAULT
        .withPeriod(given.period())
        .withSuspicionMin(given.suspicionMin());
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
  }

  private MapPolicy policy() {
    Duration lease = settings.lease();
    Duration delay = settings.evictionDelay();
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
        settings.recovery().survivorAfter(),
        MapPolicy.DEFAULT.movesAtOnce());
  }

  private CopyPolicy copyPolicy() {
    TrefoilSettings.Copy copy = settings.copy();
    return new CopyPolicy(
        copy.bytesPerSecond().orElse(CopyPolicy.DEFAULT.bytesPerSecond()),
        copy.bytesPerSecond().isPresent(),
        copy.sharePercent(),
        copy.scrubEvery(),
        CopyPolicy.DEFAULT.sessions());
  }

  private SyncPolicy sync() {
    return switch (settings.storage().sync()) {
      case ALWAYS -> SyncPolicy.ALWAYS;
      case INTERVAL -> SyncPolicy.every(settings.storage().syncInterval());
    };
  }
}
