package io.trefoil.cli.backup;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trefoil.cli.backup.file.Backup;
import io.trefoil.cli.backup.file.BackupChoice;
import io.trefoil.cli.backup.file.BackupTarget;
import io.trefoil.cli.backup.file.Backups;
import io.trefoil.cli.backup.file.FileSummary;
import io.trefoil.cli.backup.file.Manifest;
import io.trefoil.cli.backup.file.NewerFormatException;
import io.trefoil.cli.backup.file.SourceCluster;
import io.trefoil.cli.client.EndpointOptions;
import io.trefoil.cli.client.Workers;
import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.console.OneLine;
import io.trefoil.cli.console.Progress;
import io.trefoil.cli.console.ResultCommand;
import io.trefoil.cli.load.ConflictPolicy;
import io.trefoil.cli.load.LoadReport;
import io.trefoil.cli.load.RecordLine;
import io.trefoil.cli.load.RecordOutcome;
import io.trefoil.cli.load.RecordPipeline;
import io.trefoil.cli.load.RecordResult;
import io.trefoil.client.Trefoil;
import io.trefoil.client.TrefoilBuilder;
import io.trefoil.client.TrefoilException;
import io.trefoil.core.model.RestoreState.Phase;
import io.trefoil.files.FileErrors;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `trefoil restore`: writes the records of a backup into a running cluster.
@Command(
    name = "restore",
    header = "Write a backup into a running cluster.",
    description =
        "The whole backup is checked before anything is written. Keys that are not in the backup"
            + " stay, unless the restore is exact. Locks are skipped and named, unless --key names them. After an interruption,"
            + " run the command again: it starts over. For S3, see 'trefoil backup --help'.",
    footer = {
      "  trefoil restore s3://vault/shop --list",
      "  trefoil restore s3://vault/shop --open              # into a new, closed cluster",
      "  trefoil restore /backups/shop --verify              # existing values are kept",
      "  trefoil restore /backups/shop --key orders/17 --existing overwrite",
      "  trefoil restore /backups/shop --prefix orders/ --exact --dry-run"
    })
public final class RestoreCommand extends ResultCommand {

  /// Each option in the first column has no sensible meaning beside the others of its row.
  private static final List<List<String>> CONFLICTS =
      List.of(
          List.of(
              "--list",
              "--check",
              "--open",
              "--verify",
              "--exact",
              "--dry-run",
              "--key",
              "--prefix",
              "--cluster-id"),
          List.of("--check", "--open", "--verify", "--exact", "--dry-run"),
          List.of("--open", "--key", "--prefix", "--existing"),
          List.of("--exact", "--existing"),
          List.of("--dry-run", "--verify"),
          List.of("--key", "--prefix"));

  /// How many files are checked at a time.
  private static final int MAX_READERS = 4;

  @Mixin private EndpointOptions nodes;
  @Mixin private CopyOptions options;

  @Parameters(
      paramLabel = "TARGET",
      description =
          "One backup, or the folder or s3://BUCKET/PATH of several. A running cluster takes the"
              + " newest one with its own id. A closed cluster takes the newest one if all have the same id.")
  private String address;

  @Option(
      names = "--key",
      paramLabel = "KEY",
      description = "Only this key, even if it looks like a lock. The option can be repeated.")
  private List<String> keys = new ArrayList<>();

  @Option(
      names = "--existing",
      paramLabel = "HOW",
      defaultValue = "keep",
      description =
          "What to do with a key that already has a value: ${COMPLETION-CANDIDATES}. With 'refuse',"
              + " nothing is written if a key has a different value. Default: ${DEFAULT-VALUE}.")
  private ConflictPolicy conflictPolicy;

  @Option(
      names = "--exact",
      description =
          "Overwrite values, and delete the keys that are not in the backup, within --prefix or"
              + " --key. Stop the writers first. A restore into a closed cluster is always exact.")
  private boolean exact;

  @Option(names = "--yes", description = "Allow --exact in an open cluster.")
  private boolean isConfirmed;

  @Option(
      names = "--dry-run",
      description = "Name the keys that would be created, changed or deleted, and write nothing.")
  private boolean isDryRun;

  @Option(
      names = "--verify",
      description =
          "Afterwards read every key of the backup, and name those that differ or are missing.")
  private boolean verify;

  @Option(
      names = "--open",
      description =
          "Restore a cluster that waits for its restore, verify it, and open it for clients. If it"
              + " has been opened already, do nothing, and succeed.")
  private boolean open;

  @Option(
      names = "--list",
      description = "Only list the backups in TARGET; do not contact any node.")
  private boolean listOnly;

  @Option(names = "--check", description = "Only check the backup; do not contact any node.")
  private boolean checkOnly;

  @Option(
      names = "--other-cluster",
      description = "Let a running cluster take a backup with another cluster's id.")
  private boolean otherCluster;

  @Option(
      names = "--cluster-id",
      paramLabel = "ID",
      description = "Take the newest backup of the cluster with this id, which --list shows.")
  private String clusterId;

  @Spec private CommandSpec ownSpec;

  private RestoreReport report;
  private volatile boolean hasSkippedLock;

  /// How many records of the backup are selected.
  private long selected;

  /// The checksum of those records.
  private final RecordsChecksum checksum = new RecordsChecksum();

  @Override
  protected void run() throws InterruptedException {
    checkOptions();
    report = new RestoreReport(console, isJson());
    Optional<ClusterRecords.ClusterState> cluster =
        listOnly || checkOnly ? Optional.empty() : Optional.of(state());
    if (open && !waitsForRestore(cluster.orElseThrow())) {
      report.finish();
      return;
    }
    try (BackupTarget target = options.target(address)) {
      if (listOnly) {
        ArrayNode list = BackupList.json(new Backups(target).list());
        printResult(list, BackupList.text(list));
        return;
      }
      Backup backup = choose(target, cluster.flatMap(this::requiredId));
      KeySelection selection = select(backup.manifest());
      check(backup, selection);
      if (!checkOnly) {
        restore(backup, selection);
      }
      report.finish();
    } catch (NewerFormatException e) {
      throw new CommandFailedException(ExitCode.USAGE, e.getMessage() + ". Nothing was done.");
    } catch (IOException e) {
      throw new CommandFailedException(ExitCode.REFUSED, FileErrors.message(e));
    } catch (TrefoilException e) {
      throw ClusterRecords.failure(e.problem(), "");
    }
  }

  private void checkOptions() {
    var given = ownSpec.commandLine().getParseResult();
    for (List<String> row : CONFLICTS) {
      for (String other : row.subList(1, row.size())) {
        if (given.hasMatchedOption(row.getFirst()) && given.hasMatchedOption(other)) {
          throw new CommandFailedException(
              ExitCode.USAGE, other + " cannot be used with " + row.getFirst());
        }
      }
    }
    var _ = options.clients();
  }

  private ClusterRecords.ClusterState state() {
    try (Trefoil client = nodes.bulk(options.retryTimeout())) {
      return new ClusterRecords(client).state();
    }
  }

  /// False if `--open` has nothing left to do.
  private boolean waitsForRestore(ClusterRecords.ClusterState state) {
    if (state.phase() == Phase.NEVER_CLOSED) {
      throw new CommandFailedException(
          ExitCode.REFUSED,
          "this cluster does not wait for a restore: it was founded without trefoil.cluster.await-restore"
              + " (with Helm: restore.from). Found a new one with that setting, or leave --open out (with Helm: remove restore.from). Nothing was done.");
    }
    if (state.phase() == Phase.OPENED) {
      report.add(
          "the cluster has been opened already; nothing was done",
          json -> json.put("opened", false));
    }
    return state.phase() == Phase.CLOSED;
  }

  /// The id that a backup must have for this cluster; empty if any will do.
  private Optional<String> requiredId(ClusterRecords.ClusterState state) {
    return Optional.of(state.origin().clusterId())
        .filter(_ -> state.phase() != Phase.CLOSED && !otherCluster);
  }

  private Backup choose(BackupTarget target, Optional<String> required) throws IOException {
    var line = new RestoreLine(ownSpec.commandLine().getParseResult());
    return new BackupChoice(
            target, (folder, id) -> line.forBackup(folder, !required.orElse(id).equals(id)))
        .choose(Optional.ofNullable(clusterId).or(() -> required), open, console::message);
  }

  private KeySelection select(Manifest manifest) {
    if (open && !manifest.prefix().isEmpty()) {
      throw new CommandFailedException(
          ExitCode.REFUSED,
          "--open needs a backup of all keys, but this one has only those under '%s'. Nothing was done."
              .formatted(OneLine.of(manifest.prefix())));
    }
    KeySelection selection = KeySelection.of(options.prefix(), keys, manifest.prefix());
    if (keys.isEmpty() && !selection.prefix().equals(options.prefix())) {
      console.message("the backup has only the keys under '" + OneLine.of(manifest.prefix()) + "'");
    }
    return selection;
  }

  /// Reads the whole backup, and counts the selected records. A key or a prefix that is not in it
  /// is probably a typing error, unless the user wants it deleted.
  private void check(Backup backup, KeySelection selection) throws InterruptedException {
    Manifest manifest = backup.manifest();
    Set<String> absent = new ConcurrentSkipListSet<>(keys);
    var count = new LongAdder();
    try (Progress progress = Progress.of(console, "Checking", manifest.records()).logged()) {
      Backup.Action<RuntimeException> action =
          record -> {
            progress.step(1);
            if (selection.contains(record.key().text())) {
              count.increment();
              checksum.add(record);
            }
            absent.remove(record.key().text());
          };
      var readers = new Workers(Math.min(options.clients(), MAX_READERS));
      for (FileSummary file : manifest.files()) {
        readers.submit(() -> backup.forEach(file, action));
      }
      readers.finish();
      selected = count.sum();
    } catch (IOException e) {
      throw new CommandFailedException(
          ExitCode.REFUSED, FileErrors.message(e) + ". Nothing was written.");
    }
    if (!exact && (!absent.isEmpty() || selected == 0 && !options.prefix().isEmpty())) {
      String lack =
          absent.isEmpty()
              ? "no key of the backup begins with '" + OneLine.of(options.prefix())
              : "the backup has no key '" + OneLine.of(String.join("', '", absent));
      throw new CommandFailedException(ExitCode.REFUSED, lack + "'. Nothing was written.");
    }
    String found = backup.address() + " is complete: " + manifest.description();
    if (checkOnly) {
      ObjectNode fields =
          manifest
              .json()
              .put("selected", selected)
              .put("folder", backup.address())
              .without("files");
      report.add(
          found
              + (selected == manifest.records()
                  ? ""
                  : "\n%,d of them are selected".formatted(selected)),
          json -> json.setAll(fields));
    } else {
      console.message(found);
    }
  }

  private void restore(Backup backup, KeySelection selection)
      throws IOException, InterruptedException {
    ClusterRecords.ClusterState state = state();
    if (open && !waitsForRestore(state)) {
      return;
    }
    boolean isClosed = state.phase() == Phase.CLOSED;
    requireAllowed(backup.manifest().origin().clusterId(), state);
    List<String> descent = open ? backup.descentOfSuccessor() : List.of();
    exact |= isClosed;
    conflictPolicy = exact ? ConflictPolicy.OVERWRITE : conflictPolicy;
    TrefoilBuilder builder = nodes.bulkBuilder(options.retryTimeout());
    try (Trefoil client =
        (isClosed ? builder.header("Trefoil-Restore", "true") : builder).build()) {
      var cluster = new ClusterRecords(client);
      var run = new RestoreRun(console, backup, selection, client, options.clients(), state);
      if (isDryRun) {
        preview(run);
        return;
      }
      selection.prefixes().forEach(prefix -> cluster.announce("restore", prefix));
      Optional<PageRestore> pages =
          PageRestore.into(cluster, state, console, options.retryTimeout());
      write(run, pages);
      if ((verify || open) && !verify(run, isClosed, pages)) {
        setExitCode(ExitCode.REFUSED.code());
      } else if (open) {
        open(cluster, backup.manifest().origin(), state.origin(), descent);
        return;
      }
      if (isClosed) {
        console.message(
            nodes.addedTo("the cluster is still closed; 'trefoil open' opens it as it is"));
      }
    }
  }

  private void requireAllowed(String id, ClusterRecords.ClusterState state) {
    if (!requiredId(state).orElse(id).equals(id)) {
      throw new CommandFailedException(
          ExitCode.REFUSED,
          "the backup is of cluster %s, but this is cluster %s; to restore it anyway, add --other-cluster"
              .formatted(id, state.origin().clusterId()));
    }
    if (exact && state.phase() != Phase.CLOSED && !isDryRun && !isConfirmed) {
      throw new CommandFailedException(
          ExitCode.USAGE,
          "--exact overwrites and deletes keys of a running cluster. See which with --dry-run, stop"
              + " their writers, and add --yes. Nothing was done.");
    }
  }

  private void preview(RestoreRun run) throws IOException, InterruptedException {
    String different =
        conflictPolicy == ConflictPolicy.OVERWRITE ? "change" : conflictPolicy.toString();
    LoadReport found =
        run.compare(
            "Comparing",
            _ -> true,
            conflictPolicy,
            naming("create", different).andThen(this::nameIfSkipped));
    long surplus = 0;
    if (exact) {
      SurplusKeys listed = run.surplus(selected);
      for (var next = listed.next(); next.isPresent(); next = listed.next(), surplus++) {
        report.key("delete", ((RecordLine.Entry) next.get()).key().text());
      }
    }
    long missing = found.count(RecordOutcome.MISSING);
    long differing = found.count(RecordOutcome.DIFFERENT);
    long deleted = surplus;
    report.add(
        "would create %,d keys, %s %,d that differ, and delete %,d; nothing was written"
            .formatted(missing, different, differing, deleted),
        json ->
            json.put("dryRun", true)
                .put("create", missing)
                .put(different, differing)
                .put("delete", deleted));
  }

  private void write(RestoreRun run, Optional<PageRestore> pages)
      throws IOException, InterruptedException {
    long deleted = exact ? run.delete(run.surplus(selected)) : 0;
    LoadReport done =
        pages.isPresent()
            ? run.write(pages.get(), this::nameIfSkipped)
            : run.write(conflictPolicy, this::nameIfSkipped);
    long written = done.count(RecordOutcome.DONE) + pages.map(PageRestore::stored).orElse(0L);
    long kept = done.count(RecordOutcome.KEPT);
    long expired = done.count(RecordOutcome.SKIPPED);
    report.add(
        "%,d records written, ".formatted(written)
            + (exact
                ? "%,d keys deleted".formatted(deleted)
                : "%,d keys kept their existing value".formatted(kept))
            + (expired == 0 ? "" : ", %,d had expired or were locks".formatted(expired)),
        json ->
            json.put("written", written)
                .put("kept", kept)
                .put("expired", expired)
                .put("deleted", deleted));
    if (kept > 0 && !keys.isEmpty()) {
      console.message("--existing overwrite replaces existing values");
    }
    if (hasSkippedLock) {
      console.message(
          "values under locks/ that expire were taken for locks; --key KEY restores one that is data");
    }
  }

  private void nameIfSkipped(RecordResult result) {
    if (result.outcome() == RecordOutcome.SKIPPED) {
      boolean isLock = result.reason().equals(RecordPipeline.IS_LOCK);
      report.skipped(isLock ? "lock" : "expired", result.key());
      if (isLock) {
        hasSkippedLock = true;
      }
    }
  }

  /// Whether all records are equal. Only a closed cluster can be expected to have the checksum of
  /// the backup, because it has no other keys and no other writers.
  private boolean verify(RestoreRun run, boolean isClosed, Optional<PageRestore> pages)
      throws IOException, InterruptedException {
    if (!verify && pages.isPresent() && pages.get().isConfirmed()) {
      return reportComparison(pages.get().stored(), new LoadReport());
    }
    long skipped = isClosed && checksum.count() > 0 ? run.compareChecksums(checksum) : 0;
    String task = skipped == 0 ? "Verifying" : "Verifying values that expire";
    LoadReport found =
        skipped == selected
            ? new LoadReport()
            : run.compare(
                task,
                entry -> skipped == 0 || entry.expires().isPresent(),
                conflictPolicy,
                naming("missing", "different"));
    return reportComparison(skipped, found);
  }

  /// Reports what a comparison has found, and returns whether all records are equal.
  ///
  /// @param byChecksum how many records were found equal without being read
  private boolean reportComparison(long byChecksum, LoadReport found) {
    long equal = byChecksum + found.count(RecordOutcome.DONE);
    long different = found.count(RecordOutcome.DIFFERENT);
    long missing = found.count(RecordOutcome.MISSING);
    long expired = found.count(RecordOutcome.SKIPPED);
    report.add(
        "%,d equal, %,d different, %,d missing".formatted(equal, different, missing)
            + (expired == 0 ? "" : ", %,d have expired by now or are locks".formatted(expired)),
        json -> json.put("equal", equal).put("different", different).put("missing", missing));
    if (different > 0 && conflictPolicy == ConflictPolicy.KEEP) {
      console.message(
          "a key also counts as different if it has kept a newer value; --existing overwrite replaces such values");
    }
    return different + missing == 0;
  }

  /// Names the keys that a comparison finds, each after one of these words.
  private Consumer<RecordResult> naming(String missing, String different) {
    return result -> {
      if (result.outcome() == RecordOutcome.MISSING
          || result.outcome() == RecordOutcome.DIFFERENT) {
        report.key(result.outcome() == RecordOutcome.MISSING ? missing : different, result.key());
      }
    };
  }

  /// A cluster with another name replaces nothing, so that a drill attracts no clients.
  private void open(
      ClusterRecords cluster, SourceCluster origin, SourceCluster target, List<String> descent) {
    String id = origin.clusterId();
    boolean replaces = origin.cluster().equals(target.cluster());
    cluster.open(Optional.of(id).filter(_ -> replaces), replaces ? descent : List.of());
    report.add(
        replaces
            ? "the cluster is open, in place of cluster %s; running Java clients will follow"
                .formatted(id)
            : nodes.addedTo(
                ("the cluster is open. Running Java clients will not follow, because its name '%s' is not"
                        + " '%s'; if they should, run 'trefoil open --replaces %s'")
                    .formatted(target.cluster(), origin.cluster(), id)),
        json -> json.put("opened", true).put("replaces", replaces ? id : null));
  }
}
