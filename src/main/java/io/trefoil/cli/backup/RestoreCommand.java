package io.trefoil.cli.backup;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trefoil.cli.backup.file.Backup;
import io.trefoil.cli.backup.file.DamagedBackupException;
import io.trefoil.cli.backup.file.Manifest;
import io.trefoil.cli.backup.file.NewerFormatException;
import io.trefoil.cli.backup.file.SourceCluster;
import io.trefoil.cli.client.EndpointOptions;
import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.console.OneLine;
import io.trefoil.cli.console.Progress;
import io.trefoil.cli.console.ResultCommand;
import io.trefoil.cli.load.LoadReport;
import io.trefoil.cli.load.RecordOutcome;
import io.trefoil.cli.load.RecordPipeline;
import io.trefoil.cli.load.RecordSteps;
import io.trefoil.client.Trefoil;
import io.trefoil.client.http.Throttle;
import io.trefoil.client.http.Transport;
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
      ClusterRecords cluster = options.cluster(client);
      SourceCluster target = cluster.state().origin();
      requireSameName(backup.manifest().origin(), target);
      String prefix = options.prefix();
      // A token that is limited to the backup's prefix may restore all of that backup.
      String saved = backup.manifest().prefix();
      cluster.announce("restore", saved.startsWith(prefix) ? saved : prefix);
      Throttle throttle = new Throttle(clients, Transport.MAX_OPERATIONS);
      var settings =
          new RecordPipeline.Settings(
              throttle, entry -> entry.key().text().startsWith(prefix), false);
      RecordSteps steps = new RecordSteps(client.unwrap(Transport.class), throttle, false);
      return restore(new RestoreRun(console, backup, settings, steps), target);
    }
  }

  private void requireSameName(SourceCluster origin, SourceCluster target) {
    if (!otherCluster && !origin.cluster().equals(target.cluster())) {
      throw new CommandFailedException(
          ExitCode.REFUSED,
          ("the backup is of cluster '%s', but this is cluster '%s'; to restore it anyway,"
                  + " add --other-cluster")
              .formatted(origin.cluster(), target.cluster()));
    }
  }

  private ExitCode restore(RestoreRun run, SourceCluster target)
      throws IOException, InterruptedException {
    if (conflictPolicy == ConflictPolicy.REFUSE) {
      run.requireNoConflict();
    }
    RestoreState state = RestoreState.open(run.backup(), target, options.prefix(), conflictPolicy);
    state.remark().ifPresent(console::message);
    if (!state.isSaved()) {
      console.message(
          directory
              + " cannot be written: if this restore is interrupted, the next one starts over");
    }
    run.restore(conflictPolicy, state);
    ObjectNode json = document();
    print(state, json);
    ExitCode exitCode = verify ? verify(run, json) : ExitCode.OK;
    if (isJson()) {
      console.json(json);
    }
    return exitCode;
  }

  private void print(RestoreState state, ObjectNode json) {
    long expired = selected - state.written() - state.kept();
    json.put("written", state.written()).put("kept", state.kept()).put("expired", expired);
    if (!isJson()) {
      console.print(
          "%,d records written, %,d keys kept their existing value"
                  .formatted(state.written(), state.kept())
              + (expired == 0 ? "" : ", %,d had expired or were locks".formatted(expired)));
    }
  }

  private ExitCode verify(RestoreRun run, ObjectNode json)
      throws IOException, InterruptedException {
    LoadReport report = run.verify();
    long equal = report.count(RecordOutcome.DONE);
    long different = report.count(RecordOutcome.DIFFERENT);
    long missing = report.count(RecordOutcome.MISSING);
    json.put("equal", equal).put("different", different).put("missing", missing);
    if (!isJson()) {
      console.print("%,d equal, %,d different, %,d missing".formatted(equal, different, missing));
    }
    if (different > 0 && conflictPolicy == ConflictPolicy.KEEP) {
      console.message(
          "a key also counts as different if it has kept a newer value; --existing overwrite replaces such values");
    }
    return report.exitCode();
  }
}
