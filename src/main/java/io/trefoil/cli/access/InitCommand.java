package io.trefoil.cli.access;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trefoil.cli.client.ClientProfile;
import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.console.JsonTable;
import io.trefoil.cli.console.OptionCheck;
import io.trefoil.cli.console.ResultCommand;
import io.trefoil.files.FileErrors;
import io.trefoil.files.OwnerOnly;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `trefoil init`: writes all that the machines of a secure cluster need.
@Command(
    name = "init",
    header = "Write the keys, certificates and settings for a cluster of several machines.",
    description =
        "Writes a folder for each node, and a context for this command line. Copy each folder to"
            + " its machine, and start the node there. Keep the rest: it is needed to add a node"
            + " and to renew certificates. Only --renew replaces files.",
    footer = {
      "  trefoil init --hosts a.example,b.example,c.example",
      "  trefoil init --hosts a=10.0.0.1,b=10.0.0.2,c=10.0.0.3 --name shop    # without DNS",
      "  trefoil init --add d=10.0.0.4",
      "  trefoil init --renew"
    })
public final class InitCommand extends ResultCommand {

  private static final int TLS_PORT = 8443;

  @ArgGroup(multiplicity = "1")
  private Task task;

  /// Exactly one of these is given.
  static final class Task {

    @Option(
        names = "--hosts",
        split = ",",
        paramLabel = "HOST",
        description =
            "The machines of a new cluster: DNS names, IP addresses, or NAME=ADDRESS. The first"
                + " three found it.")
    List<String> hosts;

    @Option(names = "--add", split = ",", paramLabel = "HOST", description = "More machines.")
    List<String> added;

    @Option(names = "--renew", description = "Give all nodes new certificates.")
    boolean isRenewal;
  }

  @Option(
      names = "--dir",
      paramLabel = "DIR",
      defaultValue = "trefoil-cluster",
      description = "The folder. Default: ${DEFAULT-VALUE}.")
  private Path directory;

  @Option(
      names = "--name",
      paramLabel = "NAME",
      defaultValue = "trefoil",
      description = "The name of a new cluster, and of its context. Default: ${DEFAULT-VALUE}.")
  private String name;

  @Option(
      names = "--days",
      paramLabel = "DAYS",
      defaultValue = "365",
      description = "For how long the certificates are valid. Default: ${DEFAULT-VALUE}.")
  private int days;

  /// The variables that tell where the contexts are.
  Map<String, String> environment = System.getenv();

  @Override
  protected void run() {
    OptionCheck.between("--days", days, 1, CertificateAuthority.DAYS);
    var folder = new ClusterFolder(directory);
    try {
      if (task.hosts != null) {
        create(folder, hostsOf(task.hosts));
      } else if (task.added != null) {
        List<ClusterHost> hosts = hostsOf(task.added);
        folder.add(hosts, days);
        report(folder, hosts, startOf(folder, hosts.getFirst()));
      } else {
        report(
            folder,
            folder.renew(days),
            "Copy each node's %s over the old one. The node uses it two seconds later."
                .formatted(ClusterFolder.CERTIFICATE));
      }
    } catch (IOException error) {
      throw new CommandFailedException(ExitCode.USAGE, FileErrors.message(directory, error));
    }
  }

  private static List<ClusterHost> hostsOf(List<String> texts) {
    return (texts.isEmpty() ? List.of("") : texts).stream().map(ClusterHost::parse).toList();
  }

  private void create(ClusterFolder folder, List<ClusterHost> hosts) throws IOException {
    if (!name.matches("[A-Za-z0-9][A-Za-z0-9_-]{0,39}")) {
      throw new CommandFailedException(
          ExitCode.USAGE, "--name is '" + name + "'; it has up to 40 letters, digits, - and _");
    }
    Path contexts = ClientProfile.location(environment);
    if (Files.notExists(directory) && ClientProfile.has(environment, name)) {
      throw new CommandFailedException(
          ExitCode.USAGE,
          "%s has a context '%s'; choose another --name, or delete its lines"
              .formatted(contexts, name));
    }
    folder.create(name, hosts, days);
    addContext(contexts, hosts);
    if (hosts.size() < 3) {
      console.message("with fewer than three nodes, the cluster survives no failure");
    }
    report(
        folder,
        hosts,
        startOf(folder, hosts.getFirst())
            + """


            Then, on this machine:
              trefoil await-stable --context %1$s
              trefoil put greeting hello --context %1$s"""
                .formatted(name));
  }

  /// The context is not made the default: a command that was meant for `trefoil local` would then
  /// go to this cluster.
  private void addContext(Path file, List<ClusterHost> hosts) {
    String folder = directory.toAbsolutePath().normalize().toString();
    String lines =
        """

        %1$s.endpoint = %2$s
        %1$s.ca = %3$s/%4$s
        %1$s.token-file = %3$s/%5$s
        """
            .formatted(
                name,
                hosts.stream()
                    .map(host -> "https://" + host.at(TLS_PORT))
                    .collect(Collectors.joining(",")),
                folder.replace("\\", "\\\\"),
                ClusterFolder.AUTHORITY,
                ClusterFolder.ADMIN);
    try {
      Files.createDirectories(file.getParent(), OwnerOnly.FOLDER);
      if (Files.notExists(file)) {
        Files.createFile(file, OwnerOnly.FILE);
      }
      Files.writeString(file, lines, StandardOpenOption.APPEND);
    } catch (IOException error) {
      console.message(
          "the context was not written: %s. Add these lines to %s:%s"
              .formatted(FileErrors.message(error), file, lines));
    }
  }

  private static String startOf(ClusterFolder folder, ClusterHost host) {
    return """
        Copy each folder to its machine, and run 'trefoil serve' in it. Or, with systemd and Trefoil
        in /opt/trefoil:
          scp -r %1$s root@%2$s:/var/lib/trefoil
          ssh root@%3$s 'useradd --system trefoil
            cp /var/lib/trefoil/trefoil.service /etc/systemd/system &&
            systemctl enable --now trefoil'
        Nodes need port 7400 (UDP and TCP) of each other, and clients port 8443."""
        .formatted(folder.nodeFolder(host), host.at(1).replaceFirst(":1$", ""), host.address());
  }

  private void report(ClusterFolder folder, List<ClusterHost> hosts, String advice)
      throws IOException {
    ObjectNode result = document();
    ArrayNode nodes = result.putArray("nodes");
    for (ClusterHost host : hosts) {
      nodes
          .addObject()
          .put("name", host.name())
          .put("address", host.address())
          .put("folder", folder.nodeFolder(host).toString())
          .put("expires", folder.endOf(host).toString());
    }
    List<String> table =
        JsonTable.of(nodes, List.of("name", "address", "folder", "expires")).lines();
    printResult(result, String.join("\n", table) + "\n\n" + advice);
  }
}
