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
import java.util.Optional;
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
            + " its machine, and start the node there. Keep the rest: it is needed for each later change, and to recover a lost cluster. No node is contacted.",
    footer = {
      "  trefoil init --hosts a.example,b.example,c.example",
      "  trefoil init --hosts a=10.0.0.1,b=10.0.0.2,c=10.0.0.3 --name shop    # without DNS",
      "  trefoil init --hosts a.example,b.example,c.example --nodes-per-machine 4",
      "  trefoil init --hosts a=127.0.1.1,b=127.0.1.2,c=127.0.1.3             # a rehearsal",
      "  trefoil init --add d=10.0.0.4",
      "  trefoil init --remove a",
      "  trefoil init --set trefoil.resp.port=6379",
      "  trefoil init --move c=10.0.0.33",
      "  trefoil init --renew --shared-names store.example",
      "  trefoil init --renew"
    })
public final class InitCommand extends ResultCommand {

  @ArgGroup private Task task = new Task();

  /// At most one of these is given.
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
        names = "--remove",
        split = ",",
        paramLabel = "NAME",
        description =
            "Machines or nodes that are decommissioned and stopped, or lost. Other nodes replace them as seeds.")
    List<String> removed;

    @Option(
        names = "--move",
        paramLabel = "NAME=ADDRESS",
        description = "Give a machine, with all its nodes, a new address.")
    String moved;

    @Option(names = "--renew", description = "Give all nodes new certificates.")
    boolean isRenewal;

    boolean isEmpty() {
      return hosts == null && added == null && removed == null && moved == null && !isRenewal;
    }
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

  @Option(
      names = "--set",
      paramLabel = "KEY=VALUE",
      description =
          "Alone or with --hosts: a setting for all nodes, also later ones. An empty value removes it. Can be given several times.")
  private List<String> settings = new ArrayList<>();

  /// The variables that tell where the contexts are.
  Map<String, String> environment = System.getenv();

  @Override
  protected void run() {
    checkOptions();
    var folder = new ClusterFolder(directory, days);
    List<SharedSetting> shared = settings.stream().map(SharedSetting::parse).toList();
    try {
      if (task.hosts == null) {
        restoreContext(folder);
      }
      if (task.isEmpty()) {
        folder.set(shared);
        report(folder, folder.layout().nodes(), InitAdvice.SET);
      } else if (task.hosts != null) {
        create(
            folder,
            new ClusterLayout(List.of()).place(hostsOf(task.hosts), nodesPerMachine),
            shared);
      } else if (task.added != null) {
        add(folder);
      } else if (task.removed != null) {
        remove(folder);
      } else if (task.moved != null) {
        move(folder, ClusterHost.parse(task.moved));
      } else {
        report(folder, folder.renew(sharedNames), InitAdvice.RENEWED);
      }
      folder.staleCopies().forEach(copy -> console.message(InitAdvice.stale(copy, directory)));
    } catch (IOException error) {
      throw new CommandFailedException(ExitCode.USAGE, FileErrors.message(directory, error));
    }
  }

  private void checkOptions() {
    if (task.isEmpty() && settings.isEmpty()) {
      throw new CommandFailedException(
          ExitCode.USAGE,
          "give --hosts for a new cluster, or --add, --remove, --move, --set or --renew for an existing one");
    }
    if (!task.isEmpty() && task.hosts == null && !settings.isEmpty()) {
      throw new CommandFailedException(
          ExitCode.USAGE, "--set changes all nodes; use it alone, or with --hosts");
    }
    OptionCheck.between("--days", days, 1, CertificateAuthority.DAYS);
    OptionCheck.between("--nodes-per-machine", nodesPerMachine, 1, ClusterNode.MAX_PER_MACHINE);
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

  private void create(ClusterFolder folder, List<ClusterNode> nodes, List<SharedSetting> shared)
      throws IOException {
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
    folder.create(name, nodes, sharedNames, shared);
    addContext(folder);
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

  /// After a disaster, the operator may have only a copy of the folder.
  private void restoreContext(ClusterFolder folder) throws IOException {
    if (!folder.layout().nodes().isEmpty()
        && !ClientProfile.has(environment, folder.clusterName())) {
      addContext(folder);
    }
  }

  /// The context is not made the default: a command that was meant for `trefoil local` would then
  /// go to this cluster.
  private void addContext(ClusterFolder cluster) throws IOException {
    Path file = ClientProfile.location(environment);
    List<ClusterNode> nodes = cluster.layout().nodes();
    String folder = directory.toAbsolutePath().normalize().toString();
    // Two empty lines, because the file may end with a backslash, which continues its last line.
    String lines =
        """


        %1$s.endpoint = %2$s
        %1$s.ca = %3$s/%4$s
        %1$s.token-file = %3$s/%5$s
        """
            .formatted(
                cluster.clusterName(),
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

  private void add(ClusterFolder folder) throws IOException {
    ClusterLayout before = folder.layout();
    List<ClusterNode> nodes = before.place(hostsOf(task.added), nodesPerMachine);
    folder.add(nodes);
    List<ClusterNode> changed =
        folder.updateSeeds().stream().filter(before.nodes()::contains).toList();
    updateContext(folder, before);
    report(folder, nodes, InitAdvice.newSeeds(changed) + InitAdvice.start(folder, nodes));
  }

  private void remove(ClusterFolder folder) throws IOException {
    ClusterLayout before = folder.layout();
    Path removed =
        folder.remove(before.removing(task.removed.isEmpty() ? List.of("") : task.removed));
    boolean haveSeedsChanged = !folder.updateSeeds().isEmpty();
    updateContext(folder, before);
    report(folder, folder.layout().nodes(), InitAdvice.remove(removed, haveSeedsChanged));
  }

  private void move(ClusterFolder folder, ClusterHost target) throws IOException {
    ClusterLayout before = folder.layout();
    var change = new AddressChange(before.moving(target), target.address());
    boolean haveSeedsChanged = folder.move(change);
    updateContext(folder, before);
    report(folder, change.moved(), InitAdvice.move(change, haveSeedsChanged));
  }

  private void updateContext(ClusterFolder folder, ClusterLayout before) throws IOException {
    Optional<Path> other =
        ClientProfile.authority(environment, folder.clusterName()).filter(folder::isInAnother);
    if (other.isPresent()) {
      console.message("the context was not changed, because it uses " + other.get().getParent());
      return;
    }
    String endpoint = folder.clusterName() + ".endpoint";
    ClusterLayout after = folder.layout();
    Path contexts = ClientProfile.location(environment);
    try {
      ClusterFolder.edit(
          contexts, text -> text.edit(endpoint, old -> after.endpoints(old, before)));
    } catch (IOException error) {
      console.message("the context was not changed: " + FileErrors.message(contexts, error));
    }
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
