package io.trefoil.cli.access;

import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.files.AtomicFile;
import io.trefoil.files.Folders;
import io.trefoil.files.OwnerOnly;
import io.trefoil.files.PropertiesText;
import io.trefoil.files.TextFile;
import io.trefoil.runtime.access.NodeCertificate;
import io.trefoil.runtime.access.TokenTable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The folder that `trefoil init` writes: the secrets of a cluster, and under `nodes` a folder for
/// each node. Only its owner can read it. A new folder appears whole or not at all.
final class ClusterFolder {

  static final String AUTHORITY = "ca.crt";
  static final String ADMIN = "admin.token";
  static final String CERTIFICATE = "node.pem";
  static final String SETTINGS = "config/application.properties";

  private static final String AUTHORITY_KEY = "ca.key";
  private static final String COMMON = "cluster.properties";
  private static final String TOKENS = "tokens";
  private static final String PEER_KEYS = "peer-keys";
  private static final String NODE_TOKEN = "node.token";
  private static final String CLIENT = "client.env";
  private static final String SHARED_NAMES = "shared-names";
  private static final String UNIT = "trefoil.service";

  /// What all nodes have. Their folders have links, so one change of the file reaches all of them.
  private static final List<String> SHARED = List.of(TOKENS, PEER_KEYS, NODE_TOKEN, AUTHORITY);

  private final Path path;
  private final int days;

  /// Fills a folder that nobody sees yet.
  private interface Filler {
    void fill(Path folder) throws IOException;
  }

  /// A change of a file of settings.
  interface Edit {
    PropertiesText apply(PropertiesText text) throws IOException;
  }

  /// The folder at a path, whether it exists or not.
  ///
  /// @param days for how long the certificates that it issues are valid
  ClusterFolder(Path path, int days) {
    this.path = path;
    this.days = days;
  }

  /// Writes it for a new cluster.
  void create(
      String cluster,
      List<ClusterNode> nodes,
      List<String> sharedNames,
      List<SharedSetting> settings)
      throws IOException {
    String seeds = new ClusterLayout(nodes).seeds("").value();
    createWhole(
        path,
        folder -> {
          var authority = CertificateAuthority.create(cluster, Instant.now());
          write(folder.resolve(".gitignore"), "# This folder holds secrets.\n*\n");
          write(folder.resolve(AUTHORITY), authority.certificate());
          write(folder.resolve(AUTHORITY_KEY), authority.key());
          write(folder.resolve(PEER_KEYS), TokenTable.newSecret() + "\n");
          write(folder.resolve(TOKENS), "");
          var tokens = new TokenFile(folder.resolve(TOKENS));
          write(folder.resolve(ADMIN), tokens.add("admin", List.of("operator")) + "\n");
          write(folder.resolve(NODE_TOKEN), tokens.add("nodes", List.of("operator")) + "\n");
          write(
              folder.resolve(COMMON),
              """
              # The same on every node. Paths begin at the node's folder.
              trefoil.cluster.name=%s
              trefoil.cluster.seeds=%s
              trefoil.peer.keys-file=%s
              trefoil.security.tokens=%s
              trefoil.tls.cert=%s
              """
                  .formatted(cluster, seeds, PEER_KEYS, TOKENS, CERTIFICATE));
          Files.createDirectory(folder.resolve("nodes"), OwnerOnly.FOLDER);
          var draft = new ClusterFolder(folder, days);
          draft.share(sharedNames);
          draft.set(settings);
          draft.add(nodes);
        });
  }

  /// Gives all nodes, also later ones, these settings.
  void set(List<SharedSetting> settings) throws IOException {
    Map<ClusterNode, PropertiesText> texts = texts();
    for (SharedSetting setting : settings) {
      for (var each : texts.entrySet()) {
        each.setValue(setting.shifted(each.getKey().place()).in(each.getValue()));
      }
    }
    NodeFiles.check(texts(), texts);
    for (SharedSetting setting : settings) {
      set(setting);
    }
  }

  private List<ClusterNode> set(SharedSetting setting) throws IOException {
    List<ClusterNode> changed = new ArrayList<>();
    for (ClusterNode node : layout().nodes()) {
      if (edit(nodeFolder(node).resolve(SETTINGS), setting.shifted(node.place())::in)) {
        changed.add(node);
      }
    }
    edit(path.resolve(COMMON), setting::in);
    return changed;
  }

  /// Makes the seeds fit the nodes.
  ///
  /// @return the nodes whose settings have changed
  List<ClusterNode> updateSeeds() throws IOException {
    return set(layout().seeds(settingsIn(path.resolve(COMMON)).get(ClusterLayout.SEEDS_KEY)));
  }

  /// Writes the folders of more nodes.
  void add(List<ClusterNode> nodes) throws IOException {
    List<SharedSetting> shared = sharedSettings();
    Map<ClusterNode, PropertiesText> texts = texts();
    for (ClusterNode node : nodes) {
      texts.put(node, textFor(node, shared));
    }
    NodeFiles.check(texts(), texts);
    for (ClusterNode node : nodes) {
      createWhole(nodeFolder(node), folder -> fill(folder, node, texts.get(node).toString()));
    }
  }

  /// The file of settings of each node.
  private Map<ClusterNode, PropertiesText> texts() throws IOException {
    Map<ClusterNode, PropertiesText> texts = new LinkedHashMap<>();
    for (ClusterNode node : layout().nodes()) {
      texts.put(node, settingsIn(nodeFolder(node).resolve(SETTINGS)));
    }
    return texts;
  }

  private PropertiesText textFor(ClusterNode node, List<SharedSetting> shared) throws IOException {
    PropertiesText common = settingsIn(path.resolve(COMMON));
    for (SharedSetting setting : shared) {
      common = setting.shifted(node.place()).in(common);
    }
    return new PropertiesText(common.toString().strip() + "\n\n# This node.\n" + node.settings());
  }

  /// The common settings, and those that an operator has added to every node's file.
  private List<SharedSetting> sharedSettings() throws IOException {
    PropertiesText common = settingsIn(path.resolve(COMMON));
    List<SharedSetting> shared = new ArrayList<>(listed(common, 0));
    List<List<SharedSetting>> own = new ArrayList<>();
    for (ClusterNode node : layout().nodes()) {
      own.add(listed(settingsIn(nodeFolder(node).resolve(SETTINGS)), node.place()));
    }
    own.stream()
        .limit(1)
        .flatMap(List::stream)
        .filter(
            each ->
                !common.values().containsKey(each.key())
                    && own.stream().allMatch(other -> other.contains(each)))
        .forEach(shared::add);
    return shared;
  }

  private static List<SharedSetting> listed(PropertiesText settings, int place) {
    return settings.values().keySet().stream()
        .sorted()
        .map(key -> new SharedSetting(key, settings.get(key)).shifted(-place))
        .filter(setting -> !setting.isOwn() && !setting.value().isEmpty())
        .toList();
  }

  /// Moves the folders of nodes out of `nodes`. In a rehearsal they have data, so none is deleted.
  ///
  /// @return the folder that has them now
  Path remove(List<ClusterNode> nodes) throws IOException {
    Path removed =
        Files.createDirectories(Folders.unusedIn(path.resolve("removed")), OwnerOnly.FOLDER);
    for (ClusterNode node : nodes) {
      Folders.move(nodeFolder(node), removed.resolve(node.name()));
    }
    return removed;
  }

  /// The nodes' copies of shared files that differ from the original. Some editors, and `cp -r`,
  /// turn links into copies, which later changes do not reach.
  List<Path> staleCopies() throws IOException {
    List<Path> stale = new ArrayList<>();
    for (ClusterNode node : layout().nodes()) {
      for (String name : SHARED) {
        Path copy = nodeFolder(node).resolve(name);
        if (Files.exists(copy)
            && Files.exists(path.resolve(name))
            && Files.mismatch(copy, path.resolve(name)) >= 0) {
          stale.add(copy);
        }
      }
    }
    return stale;
  }

  private void fill(Path folder, ClusterNode node, String settings) throws IOException {
    for (String name : SHARED) {
      Files.createLink(folder.resolve(name), path.resolve(name));
    }
    certify(folder, node);
    Files.createDirectory(folder.resolve(SETTINGS).getParent(), OwnerOnly.FOLDER);
    write(folder.resolve(SETTINGS), settings);
    write(
        folder.resolve(CLIENT),
        """
        # For 'trefoil prepare-stop' in the unit.
        TREFOIL_NODE_NAME=%s
        TREFOIL_ENDPOINT=%s
        TREFOIL_CA=%s
        TREFOIL_TOKEN_FILE=%s
        """
            .formatted(node.name(), node.localEndpoint(), AUTHORITY, NODE_TOKEN));
    try (InputStream unit = ClusterFolder.class.getResourceAsStream("/systemd/" + UNIT)) {
      write(
          folder.resolve(node.service() + ".service"),
          new String(unit.readAllBytes(), StandardCharsets.UTF_8)
              .replaceAll("(?<=/var/lib/|StateDirectory=)trefoil", node.service()));
    }
  }

  /// Gives every node a new certificate with a new key.
  ///
  /// @param sharedNames more names for these and all later certificates
  /// @return the nodes
  List<ClusterNode> renew(List<String> sharedNames) throws IOException {
    List<ClusterNode> nodes = layout().nodes();
    share(sharedNames);
    for (ClusterNode node : nodes) {
      certify(nodeFolder(node), node);
    }
    return nodes;
  }

  /// Writes a machine's new address into its certificates, and into the settings of all nodes.
  ///
  /// @return whether the seeds have changed
  boolean move(AddressChange change) throws IOException {
    for (ClusterNode node : change.moved()) {
      certify(nodeFolder(node), node);
      edit(nodeFolder(node).resolve(CLIENT), text -> change.inEndpoints(text, "TREFOIL_ENDPOINT"));
    }
    for (ClusterNode node : layout().nodes()) {
      edit(nodeFolder(node).resolve(SETTINGS), change::inSettings);
    }
    return edit(path.resolve(COMMON), change::inSettings);
  }

  /// Changes a file of settings, and tells whether that made a difference.
  static boolean edit(Path file, Edit change) throws IOException {
    PropertiesText before = settingsIn(file);
    String after = change.apply(before).toString();
    if (after.equals(before.toString())) {
      return false;
    }
    write(file.toRealPath(), after);
    return true;
  }

  private void share(List<String> names) throws IOException {
    Stream<String> all = Stream.concat(sharedNames().stream(), checked(names).stream()).distinct();
    write(path.resolve(SHARED_NAMES), all.map(name -> name + "\n").collect(Collectors.joining()));
  }

  private List<String> sharedNames() throws IOException {
    Path file = path.resolve(SHARED_NAMES);
    String text = Files.exists(file) ? TextFile.read(file) : "";
    return checked(text.lines().map(String::strip).filter(line -> !line.isEmpty()).toList());
  }

  private static List<String> checked(List<String> sharedNames) {
    for (String name : sharedNames) {
      if (!ClusterHost.isAddress(name)) {
        throw new CommandFailedException(
            ExitCode.USAGE,
            "the shared name '%s' must be a DNS name or an IP address, without a port or a wildcard"
                .formatted(name));
      }
    }
    return sharedNames;
  }

  /// Certificate and key are one file, so that a node never sees only one of them renewed.
  private void certify(Path folder, ClusterNode node) throws IOException {
    CertificateAuthority authority = authority();
    Instant now = Instant.now();
    Instant end = Collections.min(List.of(now.plus(Duration.ofDays(days)), authority.own().end()));
    var issued = authority.issue(node.host(), sharedNames(), now, end);
    write(folder.resolve(CERTIFICATE), issued.certificate() + issued.key());
  }

  /// When a node's certificate expires.
  Instant endOf(ClusterNode node) throws IOException {
    return NodeCertificate.read(TextFile.read(nodeFolder(node).resolve(CERTIFICATE))).end();
  }

  /// The folder to copy to a machine.
  Path nodeFolder(ClusterNode node) {
    return path.resolve("nodes").resolve(node.name());
  }

  /// The name of the cluster, and of its context.
  String clusterName() throws IOException {
    return settingsIn(path.resolve(COMMON)).get("trefoil.cluster.name");
  }

  /// Whether a file lies in another folder of this kind, such as the original of this copy.
  boolean isInAnother(Path file) {
    Path common = file.resolveSibling(COMMON);
    try {
      return !Files.isSameFile(common, path.resolve(COMMON));
    } catch (IOException _) {
      return false;
    }
  }

  /// The nodes that have a folder.
  ClusterLayout layout() throws IOException {
    if (Files.notExists(path.resolve(COMMON))) {
      throw new CommandFailedException(
          ExitCode.USAGE,
          path + " was not written by 'trefoil init'; name the cluster's folder with --dir");
    }
    List<ClusterNode> nodes = new ArrayList<>();
    try (Stream<Path> entries = Files.list(path.resolve("nodes"))) {
      for (Path folder : entries.filter(each -> !isHidden(each)).sorted().toList()) {
        nodes.add(nodeIn(folder));
      }
    }
    return new ClusterLayout(nodes);
  }

  private static ClusterNode nodeIn(Path folder) throws IOException {
    Path file = folder.resolve(SETTINGS);
    try {
      return ClusterNode.read(folder.getFileName().toString(), settingsIn(file).values());
    } catch (NumberFormatException _) {
      throw new CommandFailedException(ExitCode.USAGE, file + " has a port that is not a number");
    }
  }

  private static PropertiesText settingsIn(Path file) throws IOException {
    try {
      return new PropertiesText(TextFile.read(file));
    } catch (PropertiesText.MalformedException malformed) {
      throw new CommandFailedException(ExitCode.USAGE, file + ": " + malformed.getMessage());
    }
  }

  private static boolean isHidden(Path entry) {
    return entry.getFileName().toString().startsWith(".");
  }

  private CertificateAuthority authority() throws IOException {
    Path file = path.resolve(AUTHORITY);
    try {
      var own =
          NodeCertificate.read(TextFile.read(file) + TextFile.read(path.resolve(AUTHORITY_KEY)));
      if (!own.hasOwnKey()) {
        throw new IllegalArgumentException("the key does not belong to the certificate");
      }
      if (own.end().isBefore(Instant.now())) {
        throw new IllegalArgumentException("the certificate expired at " + own.end());
      }
      return new CertificateAuthority(own);
    } catch (IllegalArgumentException wrong) {
      throw new CommandFailedException(
          ExitCode.USAGE, file + " and " + AUTHORITY_KEY + ": " + wrong.getMessage());
    }
  }

  private static void createWhole(Path folder, Filler filler) throws IOException {
    if (Files.exists(folder, LinkOption.NOFOLLOW_LINKS)) {
      throw new CommandFailedException(
          ExitCode.USAGE,
          folder + " exists, and nothing is overwritten; use --add, --renew, or another --dir");
    }
    Path parent = Files.createDirectories(folder.toAbsolutePath().getParent());
    Path draft = Files.createTempDirectory(parent, ".trefoil-init-", OwnerOnly.FOLDER);
    try {
      filler.fill(draft);
      Files.move(draft, folder);
    } finally {
      if (Files.exists(draft)) {
        try (Stream<Path> files = Files.walk(draft)) {
          files.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
        }
      }
    }
  }

  private static void write(Path file, String text) throws IOException {
    AtomicFile.write(file, text.getBytes(StandardCharsets.UTF_8));
  }
}
