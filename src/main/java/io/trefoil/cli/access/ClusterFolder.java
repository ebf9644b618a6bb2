package io.trefoil.cli.access;

import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.files.AtomicFile;
import io.trefoil.files.OwnerOnly;
import io.trefoil.runtime.access.NodeCertificate;
import io.trefoil.runtime.access.TokenTable;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The folder that `trefoil init` writes: the secrets of a cluster, and under `nodes` a folder for
/// each machine. Only its owner can read it. A new folder appears whole or not at all.
final class ClusterFolder {

  static final String AUTHORITY = "ca.crt";
  static final String ADMIN = "admin.token";
  static final String CERTIFICATE = "node.pem";

  private static final String AUTHORITY_KEY = "ca.key";
  private static final String COMMON = "cluster.properties";
  private static final String TOKENS = "tokens";
  private static final String PEER_KEYS = "peer-keys";
  private static final String NODE_TOKEN = "node.token";
  private static final String SETTINGS = "config/application.properties";
  private static final String UNIT = "trefoil.service";

  /// What all nodes have. Their folders have links, so one change of the file reaches all of them.
  private static final List<String> SHARED = List.of(TOKENS, PEER_KEYS, NODE_TOKEN, AUTHORITY);

  private static final int SEEDS = 3;
  private static final int PEER_PORT = 7400;

  private final Path path;

  /// Fills a folder that nobody sees yet.
  private interface Filler {
    void fill(Path folder) throws IOException;
  }

  /// The folder at a path, whether it exists or not.
  ClusterFolder(Path path) {
    this.path = path;
  }

  /// Writes it for a new cluster.
  ///
  /// @param days for how long the nodes' certificates are valid
  void create(String cluster, List<ClusterHost> hosts, int days) throws IOException {
    String seeds =
        hosts.stream()
            .limit(SEEDS)
            .map(host -> host.at(PEER_PORT))
            .collect(Collectors.joining(","));
    createWhole(
        path,
        folder -> {
          var authority = CertificateAuthority.create(cluster, Instant.now());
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
          new ClusterFolder(folder).add(hosts, days);
        });
  }

  /// Writes the folders of more nodes.
  void add(List<ClusterHost> hosts, int days) throws IOException {
    List<ClusterHost> known = new ArrayList<>(hosts());
    for (ClusterHost host : hosts) {
      for (ClusterHost other : known) {
        if (host.collidesWith(other)) {
          throw new CommandFailedException(
              ExitCode.USAGE, "%s has the name or the address of %s".formatted(host, other));
        }
      }
      known.add(host);
    }
    CertificateAuthority authority = authority();
    for (ClusterHost host : hosts) {
      createWhole(nodeFolder(host), folder -> fill(folder, host, authority, days));
    }
  }

  private void fill(Path folder, ClusterHost host, CertificateAuthority authority, int days)
      throws IOException {
    for (String name : SHARED) {
      Files.createLink(folder.resolve(name), path.resolve(name));
    }
    certify(folder, host, authority, days);
    Files.createDirectory(folder.resolve(SETTINGS).getParent(), OwnerOnly.FOLDER);
    write(
        folder.resolve(SETTINGS),
        """
        %s

        # This node.
        trefoil.node.name=%s
        trefoil.peer.advertise=%s
        """
            .formatted(
                Files.readString(path.resolve(COMMON)).strip(), host.name(), host.address()));
    write(
        folder.resolve("client.env"),
        """
        # For 'trefoil prepare-stop' in the unit.
        TREFOIL_NODE_NAME=%s
        TREFOIL_ENDPOINT=https://localhost:8443
        TREFOIL_CA=%s
        TREFOIL_TOKEN_FILE=%s
        """
            .formatted(host.name(), AUTHORITY, NODE_TOKEN));
    try (InputStream unit = ClusterFolder.class.getResourceAsStream("/systemd/" + UNIT)) {
      AtomicFile.write(folder.resolve(UNIT), unit.readAllBytes());
    }
  }

  /// Gives every node a new certificate with a new key.
  ///
  /// @return the nodes
  List<ClusterHost> renew(int days) throws IOException {
    List<ClusterHost> hosts = hosts();
    CertificateAuthority authority = authority();
    for (ClusterHost host : hosts) {
      certify(nodeFolder(host), host, authority, days);
    }
    return hosts;
  }

  /// Certificate and key are one file, so that a node never sees only one of them renewed.
  private static void certify(
      Path folder, ClusterHost host, CertificateAuthority authority, int days) throws IOException {
    Instant now = Instant.now();
    Instant end = Collections.min(List.of(now.plus(Duration.ofDays(days)), authority.own().end()));
    var issued = authority.issue(host, now, end);
    write(folder.resolve(CERTIFICATE), issued.certificate() + issued.key());
  }

  /// When a node's certificate expires.
  Instant endOf(ClusterHost host) throws IOException {
    return NodeCertificate.read(Files.readString(nodeFolder(host).resolve(CERTIFICATE))).end();
  }

  /// The folder to copy to a machine.
  Path nodeFolder(ClusterHost host) {
    return path.resolve("nodes").resolve(host.name());
  }

  private List<ClusterHost> hosts() throws IOException {
    if (Files.notExists(path.resolve(COMMON))) {
      throw new CommandFailedException(
          ExitCode.USAGE, path + " is no folder of 'trefoil init --hosts'; name that with --dir");
    }
    List<ClusterHost> hosts = new ArrayList<>();
    try (Stream<Path> entries = Files.list(path.resolve("nodes"))) {
      for (Path folder : entries.filter(each -> !isHidden(each)).sorted().toList()) {
        var settings = new Properties();
        settings.load(new StringReader(Files.readString(folder.resolve(SETTINGS))));
        String address = settings.getProperty("trefoil.peer.advertise", "");
        hosts.add(ClusterHost.parse(folder.getFileName() + "=" + address));
      }
    }
    return hosts;
  }

  private static boolean isHidden(Path entry) {
    return entry.getFileName().toString().startsWith(".");
  }

  private CertificateAuthority authority() throws IOException {
    Path file = path.resolve(AUTHORITY);
    try {
      var own =
          NodeCertificate.read(
              Files.readString(file) + Files.readString(path.resolve(AUTHORITY_KEY)));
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
