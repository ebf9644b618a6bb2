package io.trefoil.cli.backup;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trefoil.cli.backup.file.BackupFolder;
import io.trefoil.cli.backup.file.DamagedBackupException;
import io.trefoil.cli.backup.file.Manifest;
import io.trefoil.cli.backup.file.NewerFormatException;
import io.trefoil.cli.client.EndpointOptions;
import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.console.Progress;
import io.trefoil.cli.console.ResultCommand;
import io.trefoil.client.Trefoil;
import io.trefoil.files.FileErrors;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `trefoil backup`: saves the keys of a running cluster in a folder.
@Command(
    name = "backup",
    header = "Save the keys of a running cluster in a folder.",
    description =
        "The backup is a snapshot of one instant, so it never holds half a transaction. If a node"
            + " fails meanwhile, it may start over. Each backup needs a folder of its own: a"
            + " finished backup is never changed.",
    footer = {
      "  trefoil backup /backups/monday",
      "  trefoil backup /backups/monday -e localhost:8080,localhost:8081 --clients 16",
      "  trefoil backup /backups/orders --prefix orders/",
      "  trefoil restore /backups/monday --check     # is it complete?"
    })
public final class BackupCommand extends ResultCommand {

  /// After this many lost snapshots the command gives up.
  private static final int MAX_SNAPSHOTS = 5;

  @Mixin private EndpointOptions nodes;
  @Mixin private CopyOptions options;

  @Parameters(
      paramLabel = "DIR",
      description = "The folder for the backup. It is created if it does not exist.")
  private Path directory;

  @Option(
      names = "--resume",
      description =
          "Continue the backup in the folder if the cluster still has its snapshot, which lasts"
              + " five minutes; else start over. If it is finished, do nothing, and succeed.")
  private boolean resume;

  @Override
  protected void run() throws InterruptedException {
    int clients = options.clients();
    String prefix = options.prefix();
    try (BackupFolder folder = BackupFolder.open(directory);
        Trefoil client = nodes.bulk(options.retryTimeout())) {
      ClusterRecords cluster = options.cluster(client);
      Optional<Manifest> before = folder.finished(cluster.state().origin(), prefix);
      if (before.isPresent() && !resume) {
        throw new CommandFailedException(
            ExitCode.REFUSED,
            alreadyThere(before.get()) + " For a new backup, name another folder.");
      }
      print(
          before.isPresent() ? before.get() : createBackup(folder, cluster, clients),
          before.isPresent());
    } catch (DamagedBackupException | NewerFormatException e) {
      throw new CommandFailedException(ExitCode.REFUSED, e.getMessage());
    } catch (IOException e) {
      throw new CommandFailedException(ExitCode.REFUSED, FileErrors.message(directory, e));
    }
  }

  private Manifest createBackup(BackupFolder folder, ClusterRecords cluster, int clients)
      throws IOException, InterruptedException {
    Optional<BackupFolder.Start> unfinished =
        folder.unfinished(cluster.state().origin(), options.prefix());
    cluster.announce("backup", options.prefix());
    if (!resume) {
      unfinished.ifPresent(before -> cluster.free(before.snapshot()));
    }
    for (int attempt = 0; attempt < MAX_SNAPSHOTS; attempt++) {
      boolean continues = attempt == 0 && resume && unfinished.isPresent();
      BackupFolder.Start start = continues ? unfinished.get() : begin(folder, cluster);
      Optional<Manifest> manifest = save(folder, cluster, start, clients);
      cluster.free(start.snapshot());
      if (manifest.isPresent()) {
        return manifest.get();
      }
      console
          .err()
          .println(
              "The cluster no longer has the snapshot of "
                  + start.at()
                  + ", so the backup must start over.");
      console.err().flush();
    }
    throw new CommandFailedException(
        ExitCode.NOT_DONE,
        MAX_SNAPSHOTS
            + " snapshots were lost. Run the backup again when no nodes fail or restart.");
  }

  private BackupFolder.Start begin(BackupFolder folder, ClusterRecords cluster) throws IOException {
    ClusterRecords.ClusterState state = cluster.state();
    ClusterRecords.Snapshot snapshot = cluster.takeSnapshot();
    var start =
        new BackupFolder.Start(
            state.origin(), options.prefix(), state.epoch(), snapshot.time(), snapshot.id());
    folder.begin(start);
    return start;
  }

  /// Empty if the snapshot is lost. After any other failure the snapshot stays, for `--resume`.
  private Optional<Manifest> save(
      BackupFolder folder, ClusterRecords cluster, BackupFolder.Start start, int clients)
      throws IOException, InterruptedException {
    try (Progress progress = Progress.of(console, "Saving", start.origin().partitions())) {
      return Optional.of(
          new BackupRun(folder, cluster, start, clients, new CopyProgress(progress)).run());
    } catch (ClusterRecords.SnapshotGoneException _) {
      return Optional.empty();
    }
  }

  private void print(Manifest manifest, boolean before) {

    ObjectNode json = manifest.json();
    json.remove("files");
    json.put("folder", directory.toString()).put("before", before);
    printResult(json, before ? alreadyThere(manifest) : "saved " + manifest.description());
  }

  private String alreadyThere(Manifest manifest) {
    return "%s already holds a finished backup: %s. Nothing was done."
        .formatted(directory, manifest.description());
  }
}
