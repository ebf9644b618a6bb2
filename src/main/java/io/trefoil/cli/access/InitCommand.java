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
import io.trefoil.files.TextFile;
import io.trefoil.runtime.settings.ProgramName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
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
            + " and to renew certificates. Only --renew and --move replace files, and --add if the cluster has fewer than three seeds.",
    footer = {
      "  trefoil init --hosts a.example,b.example,c.example",
      "  trefoil init --hosts a=10.0.0.1,b=10.0.0.2,c=10.0.0.3 --name shop    # without DNS",
      "  trefoil init --hosts a.example,b.example,c.example --nodes-per-machine 4",
      "  trefoil init --hosts a=127.0.1.1,b=127.0.1.2,c=127.0.1.3             # a rehearsal",
      "  trefoil init --add d=10.0.0.4",
      "  trefoil init --move c=10.0.0.33",
      "  trefoil init --renew --shared-names store.example",
      "  trefoil init --renew"
    })
public final class InitCommand extends ResultCommand {

  private static final int MAX_NODES_PER_MACHINE = 32;

  @ArgGroup private Task task;

  /// Exactly one of these is given.
  static final class Task {

    @Option(
        names = "--hosts",
        split = ",",
        paramLabel = "HOST",
        description =
            "The machines of a new cluster: DNS names, IP addresses, or NAME=ADDRESS. The first"
                + " three found it. Loopback addresses make a rehearsal on this machine.")
    List<String> hosts;

    @Option(names = "--add", split = ",", paramLabel = "HOST", description = "More machines.")
    List<String> added;

    @Option(
        names = "--move",
        paramLabel = "NAME=ADDRESS",
        description = "Give a machine, with all its nodes, a new address.")
    String moved;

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

  @Option(
      names = "--nodes-per-machine",
      paramLabel = "N",
      defaultValue = "1",
      description =
          "Nodes on each machine of --hosts or --add. One node uses about three cores. A key's"
              + " replicas go to different machines. Default: ${DEFAULT-VALUE}.")
  private int nodesPerMachine;

  @Option(
      names = "--shared-names",
      split = ",",
      paramLabel = "NAME",
      description =
          "With --hosts or --renew: more DNS names or IP addresses for all certificates, such as"
              + " a load balancer's. Later certificates keep them.")
  private List<String> sharedNames = new ArrayList<>();

  /// The variables that tell where the contexts are.
  Map<String, String> environment = System.getenv();

  @Override
  protected void run() {
    checkOptions();
    var folder = new ClusterFolder(directory, days);
    try {
      if (task.hosts != null) {
        create(folder, new ClusterLayout(List.of()).place(hostsOf(task.hosts), nodesPerMachine));
      } else if (task.added != null) {
        List<ClusterNode> nodes = folder.layout().place(hostsOf(task.added), nodesPerMachine);
        List<ClusterNode> changed = folder.addSeeds(nodes);
        folder.add(nodes);
        report(folder, nodes, InitAdvice.newSeeds(changed) + InitAdvice.start(folder, nodes));
      } else if (task.moved != null) {
        move(folder, ClusterHost.parse(task.moved));
      } else {
        report(folder, folder.renew(sharedNames), InitAdvice.RENEWED);
      }
    } catch (IOException error) {
      throw new CommandFailedException(ExitCode.USAGE, FileErrors.message(directory, error));
    }
  }

  private void checkOptions() {
    if (task == null) {
      throw new CommandFailedException(
          ExitCode.USAGE,
          "give --hosts for a new cluster, or --add, --move or --renew for an existing one");
    }
    OptionCheck.between("--days", days, 1, CertificateAuthority.DAYS);
    OptionCheck.between("--nodes-per-machine", nodesPerMachine, 1, MAX_NODES_PER_MACHINE);
    if (nodesPerMachine > 1 && task.hosts == null && task.added == null) {
      throw new CommandFailedException(
          ExitCode.USAGE, "--nodes-per-machine needs --hosts or --add");
    }
    if (!sharedNames.isEmpty() && task.hosts == null && !task.isRenewal) {
      throw new CommandFailedException(
          ExitCode.USAGE,
          "--shared-names changes all certificates; use it with --hosts or --renew");
    }
    if (task.moved != null && !task.moved.contains("=")) {
      throw new CommandFailedException(ExitCode.USAGE, "--move takes NAME=ADDRESS");
    }
  }

  private static List<ClusterHost> hostsOf(List<String> texts) {
    return (texts.isEmpty() ? List.of("") : texts).stream().map(ClusterHost::parse).toList();
  }

  private void create(ClusterFolder folder, List<ClusterNode> nodes) throws IOException {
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
    folder.create(name, nodes, sharedNames);
    addContext(contexts, nodes);
    if (nodes.size() < ClusterLayout.REPLICAS) {
      console.message("with fewer than three nodes, the cluster survives no failure");
    }
    report(
        folder,
        nodes,
        InitAdvice.start(folder, nodes)
            + ProgramName.in(
                    """


            Then, on this machine:
              trefoil await-stable --context %1$s
              trefoil put greeting hello --context %1$s""")
                .formatted(name));
  }

  /// The context is not made the default: a command that was meant for `trefoil local` would then
  /// go to this cluster.
  private void addContext(Path file, List<ClusterNode> nodes) {
    String folder = directory.toAbsolutePath().normalize().toString();
    String lines =
        """

        %1$s.endpoint = %2$s
        %1$s.ca = %3$s/%4$s
        %1$s.token-file = %3$s/%5$s
        """
            .formatted(
                name,
                nodes.stream().map(ClusterNode::endpoint).collect(Collectors.joining(",")),
                folder.replace("\\", "\\\\"),
                ClusterFolder.AUTHORITY,
                ClusterFolder.ADMIN);
    try {
      Files.createDirectories(file.getParent(), OwnerOnly.FOLDER);
      if (Files.notExists(file)) {
        Files.createFile(file, OwnerOnly.FILE);
      }
      TextFile.append(file, lines);
    } catch (IOException error) {
      console.message(
          "the context was not written: %s. Add these lines to %s:%s"
              .formatted(FileErrors.message(error), file, lines));
    }
  }

  private void move(ClusterFolder folder, ClusterHost target) throws IOException {
    var change = new AddressChange(folder.layout().moving(target), target.address());
    boolean haveSeedsChanged = folder.move(change);
    String key = folder.clusterName() + ".endpoint";
    Path contexts = ClientProfile.location(environment);
    try {
      ClusterFolder.edit(contexts, text -> change.inEndpoints(text, key));
    } catch (IOException error) {
      console.message("the context was not changed: " + FileErrors.message(contexts, error));
    }
    report(folder, change.moved(), InitAdvice.move(change, haveSeedsChanged));
  }

  private void report(ClusterFolder folder, List<ClusterNode> nodes, String advice)
      throws IOException {
    ObjectNode result = document();
    ArrayNode rows = result.putArray("nodes");
    for (ClusterNode node : nodes) {
      rows.addObject()
          .put("name", node.name())
          .put("address", node.host().address())
          .put("port", node.clientPort())
          .put("folder", folder.nodeFolder(node).toString())
          .put("expires", folder.endOf(node).toString());
    }
    List<String> table =
        JsonTable.of(rows, List.of("name", "address", "port", "folder", "expires")).lines();
    printResult(result, String.join("\n", table) + "\n\n" + advice);
  }
}
