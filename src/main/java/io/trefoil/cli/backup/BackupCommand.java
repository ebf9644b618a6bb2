package io.trefoil.cli.backup;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trefoil.cli.backup.file.Backup;
import io.trefoil.cli.backup.file.BackupHistory;
import io.trefoil.cli.backup.file.BackupTarget;
import io.trefoil.cli.backup.file.BackupWriter;
import io.trefoil.cli.backup.file.Backups;
import io.trefoil.cli.backup.file.RetentionPolicy;
import io.trefoil.cli.client.EndpointOptions;
import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.console.OneLine;
import io.trefoil.cli.console.OptionCheck;
import io.trefoil.cli.console.Progress;
import io.trefoil.cli.console.ResultCommand;
import io.trefoil.client.Trefoil;
import io.trefoil.core.model.RestoreState;
import io.trefoil.files.FileErrors;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `trefoil backup`: saves the keys of a running cluster in a folder or in S3.
@Command(
    name = "backup",
    header = "Save the keys of a running cluster in a folder or in S3.",
    description =
        "The backup is a snapshot of one instant, so it never holds half a transaction. If a node"
            + " fails meanwhile, it may start over. Each run makes a new folder in TARGET. For S3,"
            + " set AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY and AWS_REGION, and for a server other"
            + " than Amazon's also AWS_ENDPOINT_URL_S3.",
    footer = {
      "  trefoil backup s3://vault/shop --keep 24 --keep-days 7",
      "  trefoil backup /backups/shop -e localhost:8080,localhost:8081 --clients 16",
      "  trefoil backup /backups/orders --prefix orders/",
      "  trefoil restore s3://vault/shop --list"
    })
public final class BackupCommand extends ResultCommand {

  /// After this many lost snapshots the command gives up.
  private static final int MAX_SNAPSHOTS = 5;

  @Mixin private EndpointOptions nodes;
  @Mixin private CopyOptions options;

  @Parameters(
      paramLabel = "TARGET",
      description = "s3://BUCKET/PATH, or a folder, which is created if it does not exist.")
  private String address;

  @Option(
      names = "--keep",
      paramLabel = "N",
      description =
          "After a success, keep the newest N backups of this cluster and prefix, and delete the"
              + " older ones. Default: keep all.")
  private Integer keep;

  @Option(
      names = "--keep-days",
      paramLabel = "N",
      description =
          "The same, but keep the last backup of each of the newest N days (UTC) that have one. With --keep, a backup stays if either option keeps it.")
  private Integer keepDays;

  @Override
  protected void run() throws InterruptedException {
    int clients = options.clients();
    Optional<RetentionPolicy> retention = retention();
    try (BackupTarget target = options.target(address);
        Trefoil client = nodes.bulk(options.retryTimeout())) {
      var backups = new Backups(target);
      backups.requireUsable();
      var cluster = new ClusterRecords(client);
      Backup backup = save(target, cluster, clients);
      if (options.prefix().isEmpty()) {
        cluster
            .recordBackup()
            .ifPresent(
                why ->
                    console.message(
                        "the backup is complete, but the cluster has not recorded it: " + why));
      } else if (backup.manifest().records() == 0) {
        console.message(
            "warning: no key begins with '%s', so the backup is empty; a prefix is text, not a pattern"
                .formatted(OneLine.of(options.prefix())));
      }
      if (retention.isPresent()) {
        prune(backups, backup, retention.get());
      }
      ObjectNode json = backup.manifest().json().put("folder", backup.address());
      json.remove("files");
      printResult(json, "saved " + backup.manifest().description() + "\nin " + backup.address());
    } catch (IOException e) {
      throw new CommandFailedException(
          ExitCode.REFUSED, FileErrors.message(e) + ". No backup was made.");
    }
  }

  private Optional<RetentionPolicy> retention() {
    var retention =
        new RetentionPolicy(
            Objects.requireNonNullElse(keep, 1), Objects.requireNonNullElse(keepDays, 0));
    OptionCheck.atLeast("--keep", retention.newest(), 1);
    OptionCheck.atLeast("--keep-days", retention.days(), keep == null && keepDays != null ? 1 : 0);
    return Optional.of(retention).filter(_ -> keep != null || keepDays != null);
  }

  private Backup save(BackupTarget target, ClusterRecords cluster, int clients)
      throws IOException, InterruptedException {
    String prefix = options.prefix();
    ClusterRecords.ClusterState state = cluster.state();
    if (state.phase() == RestoreState.Phase.CLOSED) {
      throw new CommandFailedException(
          ExitCode.REFUSED, "the cluster waits for its restore, so it cannot be backed up");
    }
    cluster.announce("backup", prefix);
    BackupHistory history = new Backups(target).historyOfNext(state.descent());
    for (int attempt = 0; attempt < MAX_SNAPSHOTS; attempt++) {
      ClusterRecords.Snapshot snapshot = cluster.takeSnapshot(prefix);
      int partitions = state.origin().partitions();
      try (Progress progress = Progress.of(console, "Saving", partitions).logged();
          var writer = new BackupWriter(target, state.origin(), snapshot.time(), history)) {
        new SnapshotScan(cluster, snapshot, clients, progress).run(partitions, writer::add);
        return writer.finish(prefix, state.epoch(), cluster.state().epoch());
      } catch (ClusterRecords.SnapshotGoneException _) {
        console.message(
            "the cluster no longer has the snapshot of "
                + snapshot.time()
                + ", so the backup must start over");
      } finally {
        cluster.free(snapshot.id());
      }
    }
    throw new CommandFailedException(
        ExitCode.NOT_DONE,
        MAX_SNAPSHOTS
            + " snapshots were lost. Run the backup again when no nodes fail or restart.");
  }

  private void prune(Backups backups, Backup latest, RetentionPolicy retention) {
    try {
      backups.prune(
          latest.manifest(), retention, folder -> console.message("Deleted the backup " + folder));
    } catch (IOException e) {
      throw new CommandFailedException(
          ExitCode.REFUSED,
          "the backup %s is complete, but older ones could not be deleted: %s"
              .formatted(latest.address(), FileErrors.message(e)));
    }
  }
}
