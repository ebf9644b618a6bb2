package io.trefoil.cli.backup;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trefoil.cli.backup.RestoreRun.Restored;
import io.trefoil.cli.backup.RestoreRun.Verified;
import io.trefoil.cli.backup.file.Backup;
import io.trefoil.cli.backup.file.DamagedBackupException;
import io.trefoil.cli.backup.file.Manifest;
import io.trefoil.cli.backup.file.NewerFormatException;
import io.trefoil.cli.client.EndpointOptions;
import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.console.OneLine;
import io.trefoil.cli.console.Progress;
import io.trefoil.cli.console.ResultCommand;
import io.trefoil.client.Trefoil;
import io.trefoil.files.FileErrors;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `trefoil restore`: writes the records of a backup into a running cluster.
@Command(
    name = "restore",
    header = "Write a backup into a running cluster.",
    description =
        "The whole backup is checked before anything is written. Keys that are not in the backup"
            + " are not changed, nor are locks. To continue an interrupted restore, run the"
            + " command again."
            + " After a finished restore, the same command restores the backup once more.",
    footer = {
      "  trefoil restore /backups/monday --check          # only check that it is complete",
      "  trefoil restore /backups/monday --verify         # existing values are kept",
      "  trefoil restore /backups/monday --prefix orders/ # only these keys",
      "  trefoil restore /backups/monday --existing overwrite -e localhost:8081"
    })
public final class RestoreCommand extends ResultCommand {

  @Mixin private EndpointOptions nodes;
  @Mixin private CopyOptions options;

  @Parameters(paramLabel = "DIR", description = "The folder with the backup.")
  private Path directory;

  @Option(
      names = "--existing",
      paramLabel = "HOW",
      defaultValue = "keep",
      description =
          "What to do with a key that already has a value: ${COMPLETION-CANDIDATES}. With 'refuse',"
              + " nothing is written if a key has a different value. Default: ${DEFAULT-VALUE}.")
  private ConflictPolicy conflictPolicy;

  @Option(
      names = "--verify",
      description = "Afterwards read every key of the backup and compare the values.")
  private boolean verify;

  @Option(names = "--check", description = "Only check the backup; do not contact any node.")
  private boolean checkOnly;

  @Option(
      names = "--other-cluster",
      description = "Allow a restore into a cluster with a different name.")
  private boolean otherCluster;

  /// How many records of the backup have the prefix.
  private long selected;

  @Override
  protected void run() throws InterruptedException {
    int clients = options.clients();
    if (checkOnly && verify) {
      throw new CommandFailedException(ExitCode.USAGE, "--verify has no effect with --check");
    }
    try {
      Backup backup = check();
      setExitCode((checkOnly ? report(backup) : restore(backup, clients)).code());
    } catch (IOException e) {
      throw new CommandFailedException(ExitCode.REFUSED, FileErrors.message(directory, e));
    }
  }

  private Backup check() throws IOException {
    try {
      Backup backup = Backup.open(directory);
      try (Progress progress = Progress.of(console, "Checking", backup.manifest().records())) {
        selected = backup.check(options.prefix(), progress::step);
      }
      checkPrefix(backup.manifest());
      return backup;
    } catch (NewerFormatException e) {
      throw new CommandFailedException(ExitCode.USAGE, e.getMessage() + ". Nothing was done.");
    } catch (DamagedBackupException e) {
      throw new CommandFailedException(ExitCode.REFUSED, e.getMessage() + ". Nothing was written.");
    }
  }

  private void checkPrefix(Manifest manifest) {
    String prefix = options.prefix();
    if (!prefix.startsWith(manifest.prefix())) {
      console.message("the backup has only the keys under '" + OneLine.of(manifest.prefix()) + "'");
    }
    if (selected == 0 && !prefix.isEmpty()) {
      throw new CommandFailedException(
          ExitCode.REFUSED,
          "no key of the backup begins with '" + OneLine.of(prefix) + "'. Nothing was written.");
    }
  }

  private ExitCode report(Backup backup) {
    Manifest manifest = backup.manifest();
    if (isJson()) {
      ObjectNode json = manifest.json();
      json.remove("files");
      console.json(json.put("selected", selected));
    } else {
      console.print(directory + " is complete: " + manifest.description());
      if (!options.prefix().isEmpty()) {
        console.print("%,d of them have the prefix".formatted(selected));
      }
    }
    return ExitCode.OK;
  }

  private ExitCode restore(Backup backup, int clients) throws IOException, InterruptedException {
    try (Trefoil client = nodes.bulk(options.retryTimeout())) {
      return restore(backup, options.cluster(client), clients);
    }
  }

  private ExitCode restore(Backup backup, ClusterRecords cluster, int clients)
      throws IOException, InterruptedException {
    ObjectNode json = document();
    int files = backup.manifest().files().size();
    Restored restored;
    if (!otherCluster) {
      RestoreRun.requireSameName(backup, cluster);
    }
    if (conflictPolicy == ConflictPolicy.REFUSE) {
      try (Progress progress = Progress.of(console, "Comparing", files)) {
        new RestoreRun(backup, cluster, options.prefix(), clients, new CopyProgress(progress))
            .requireNoConflict();
      }
    }
    RestoreState state =
        RestoreState.open(backup, cluster.state().origin(), options.prefix(), conflictPolicy);
    state.remark().ifPresent(console::message);
    if (!state.isSaved()) {
      console.message(
          directory
              + " cannot be written: if this restore is interrupted, the next one starts over");
    }
    try (Progress progress = Progress.of(console, "Restoring", files)) {
      RestoreRun run =
          new RestoreRun(backup, cluster, options.prefix(), clients, new CopyProgress(progress));
      restored = run.restore(conflictPolicy, state);
      print(restored, selected, json);
    }
    ExitCode end = verify ? verify(backup, cluster, clients, json) : ExitCode.OK;
    if (isJson()) {
      console.json(json);
    }
    return end;
  }

  private ExitCode verify(Backup backup, ClusterRecords cluster, int clients, ObjectNode json)
      throws IOException, InterruptedException {
    int files = backup.manifest().files().size();
    try (Progress progress = Progress.of(console, "Verifying", files)) {
      var found =
          new RestoreRun(backup, cluster, options.prefix(), clients, new CopyProgress(progress))
              .verify();
      print(found, json);
      boolean isEqual = found.missing() == 0 && found.different() == 0;
      return isEqual ? ExitCode.OK : ExitCode.REFUSED;
    }
  }

  private void print(Restored restored, long records, ObjectNode json) {
    long expired = records - restored.written() - restored.kept();
    json.put("written", restored.written()).put("kept", restored.kept()).put("expired", expired);
    if (!isJson()) {
      console.print(
          "%,d records written, %,d keys kept their existing value"
                  .formatted(restored.written(), restored.kept())
              + (expired == 0 ? "" : ", %,d had expired or were locks".formatted(expired)));
    }
  }

  private void print(Verified found, ObjectNode json) {
    json.put("equal", found.equal())
        .put("different", found.different())
        .put("missing", found.missing());
    if (!isJson()) {
      console.print(
          "%,d equal, %,d different, %,d missing"
              .formatted(found.equal(), found.different(), found.missing()));
    }
  }
}
