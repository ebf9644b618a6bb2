package io.trefoil.cli.load;

import static java.util.Comparator.naturalOrder;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trefoil.cli.client.EndpointOptions;
import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.Doubts;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.console.OneLine;
import io.trefoil.cli.console.OptionCheck;
import io.trefoil.cli.console.Progress;
import io.trefoil.cli.console.ResultCommand;
import io.trefoil.cli.load.redis.RedisAddress;
import io.trefoil.cli.load.redis.RedisExport;
import io.trefoil.client.Trefoil;
import io.trefoil.client.TrefoilException;
import io.trefoil.client.http.Answer;
import io.trefoil.client.http.HttpCall;
import io.trefoil.client.http.Throttle;
import io.trefoil.client.http.Transport;
import io.trefoil.core.model.Key;
import io.trefoil.files.FileErrors;
import io.trefoil.files.OwnerOnly;
import io.trefoil.files.TextFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `trefoil load`: writes the records of a file into the cluster, and can compare them afterwards.
@Command(
    name = "load",
    header = "Write the records of a file, or copy a running Redis.",
    description =
        "Each line of the file is a key, a tab, and the value. What 'trefoil list --values'"
            + " prints can be read too. --format reads CSV, JSON documents, and exports of Consul and etcd."
            + " The file may be compressed with gzip."
            + " Each request has many records; it goes to their node, which need not be among the given ones. A"
            + " record that was not written is tried again at the next node. Malformed lines are"
            + " skipped, and reported with their numbers. The rate adapts to the cluster. To"
            + " continue an interrupted load of a file, run the command again.",
    footer = {
      "  trefoil load packages.tsv",
      "  trefoil load packages.tsv.gz -e localhost:8080,localhost:8081 --clients 16 --verify",
      "  trefoil load packages.tsv -e localhost:8082 --verify-only",
      "  trefoil load cities.csv --format csv --key id --prefix cities/",
      "  generate | trefoil load - --verify",
      "  trefoil load redis://old-host:6379 --verify",
      "  trefoil load redis://old-host:6379 --prefix cache/ --existing refuse --dry-run",
      "  consul kv export | trefoil load - --format consul"
    })
public final class LoadCommand extends ResultCommand {

  private static final Path STANDARD_INPUT = Path.of("-");

  @Mixin private EndpointOptions nodes;

  @Parameters(
      paramLabel = "FILE",
      description =
          "A file of records; see --format. Use - for standard input, and"
              + " redis://[[USER]:PASSWORD@]HOST[:PORT][/DATABASE] for a Redis or Valkey.")
  private Path file;

  @Mixin private FormatOptions form;

  @Option(
      names = "--prefix",
      paramLabel = "TEXT",
      description = "What stands before each key, such as cities/.")
  private String prefix;

  @Option(
      names = "--existing",
      paramLabel = "POLICY",
      defaultValue = "overwrite",
      description =
          "What to do with a key that already has a value: ${COMPLETION-CANDIDATES}. With 'refuse',"
              + " nothing is written if a key has a different value. Default: ${DEFAULT-VALUE}.")
  private ConflictPolicy conflictPolicy;

  @Option(
      names = "--dry-run",
      description =
          "Write nothing; count the records that would be written, replaced, kept or refused.")
  private boolean isDryRun;

  @Option(
      names = "--clients",
      paramLabel = "N",
      defaultValue = "8",
      description = "The most simultaneous requests. Default: ${DEFAULT-VALUE}.")
  private int clients;

  @Option(
      names = "--batch",
      paramLabel = "N",
      defaultValue = "" + Transport.MAX_OPERATIONS,
      description = "The most records in one request, 1 to 1000. Default: ${DEFAULT-VALUE}.")
  private int batch;

  @Option(
      names = "--ttl",
      paramLabel = "TIME",
      description =
          "How long values without an expiry of their own live, such as 12h or 7d."
              + " Default: for ever.")
  private String ttl;

  @Option(
      names = "--retry-timeout",
      paramLabel = "SECONDS",
      defaultValue = "30",
      description =
          "How long to retry a record that was not written. A record that is refused for overload"
              + " is retried for as long as others are written. Default: ${DEFAULT-VALUE}.")
  private int retryTimeoutSeconds;

  @Option(
      names = "--repeat-unknown",
      description =
          "Send no Idempotency-Keys, to spare the nodes. A record may then be written twice:"
              + " this is safe only if no other client writes the same keys.")
  private boolean repeatUnknown;

  @Option(
      names = "--lossy",
      description =
          "Also load records that lose something here, such as a lease of etcd or flags of"
              + " Consul, and a source that is in doubt, such as a replica of Redis. Default: refuse them.")
  private boolean lossy;

  @Option(
      names = "--verify",
      description =
          "Afterwards read every record, compare the bytes, and count the keys under the prefix that only Trefoil has.")
  private boolean verify;

  @Option(names = "--verify-only", description = "Write nothing; only read and compare.")
  private boolean verifyOnly;

  @Option(
      names = "--acknowledged",
      paramLabel = "FILE",
      description = "Write the acknowledged keys to this file, one per line.")
  private Path acknowledged;

  @Option(
      names = "--only",
      paramLabel = "FILE",
      description = "Use only records whose keys are in this file, one per line.")
  private Path only;

  @Option(
      names = "--source-ca",
      paramLabel = "FILE",
      description = "Also trust the certificates in this PEM file for a rediss:// source.")
  private Path sourceAuthorities;

  /// Whether the cluster is lost: a record has failed, and no other has succeeded for too long.
  private volatile boolean isStalled;

  /// The warnings that were printed, since each pass finds them again.
  private final Set<String> warnings = new HashSet<>();

  /// What cannot be carried over from a Redis.
  private List<String> leftOut = List.of();

  @Override
  protected void run() throws InterruptedException {
    check();
    try (Trefoil client = nodes.bulk(Duration.ofSeconds(retryTimeoutSeconds))) {
      setExitCode(
          (isRedis() ? runOnRedis(client) : isPipe() ? runOnCopy(client) : run(file, client))
              .code());
    } catch (IOException e) {
      throw new CommandFailedException(ExitCode.USAGE, FileErrors.message(e));
    }
  }

  private boolean isPipe() {
    return file.equals(STANDARD_INPUT) || !Files.isRegularFile(file);
  }

  private boolean isRedis() {
    return RedisAddress.isOne(file.toString());
  }

  /// Reads the server into a file first, so that the verification has the same records.
  private ExitCode runOnRedis(Trefoil client) throws IOException, InterruptedException {
    Path copy = temporaryFile();
    try (Writer lines = Files.newBufferedWriter(copy, StandardOpenOption.WRITE)) {
      leftOut =
          RedisExport.run(
              redisAddress(),
              Optional.ofNullable(sourceAuthorities),
              Objects.toString(prefix, ""),
              lines,
              console,
              doubts());
      lines.flush();
      ExitCode code = run(copy, client);
      return code == ExitCode.OK && !leftOut.isEmpty() ? ExitCode.REFUSED : code;
    } finally {
      Files.deleteIfExists(copy);
    }
  }

  private RedisAddress redisAddress() throws IOException {
    return RedisAddress.parse(file.toString(), Optional.ofNullable(System.getenv("REDISCLI_AUTH")));
  }

  private Doubts doubts() {
    return new Doubts(
        lossy || verifyOnly,
        warning -> {
          if (warnings.add(warning)) {
            console.message("warning: " + warning);
          }
        });
  }

  private void check() {
    if (sourceAuthorities != null && !file.toString().matches("(rediss|valkeys):.*")) {
      throw new CommandFailedException(
          ExitCode.USAGE, "--source-ca is only for a rediss:// source");
    }
    form.check(isRedis());
    if (prefix != null) {
      OptionCheck.prefix(prefix, "for none, leave --prefix out");
    }
    if (isSame(acknowledged, file) || isSame(acknowledged, only)) {
      throw new CommandFailedException(
          ExitCode.USAGE, "--acknowledged would replace " + acknowledged + ", which is read");
    }
    if (Files.isDirectory(file)) {
      throw new CommandFailedException(
          ExitCode.USAGE, file + " is a directory; for a backup, use 'trefoil restore'");
    }
    if (Files.isRegularFile(file) && file.toFile().length() == 0) {
      throw empty(file.toString());
    }
    if (verifyOnly && (ttl != null || acknowledged != null)) {
      throw new CommandFailedException(
          ExitCode.USAGE,
          (ttl == null ? "--acknowledged" : "--ttl") + " has no effect with --verify-only");
    }
    OptionCheck.atLeast("--clients", clients, 1);
    OptionCheck.between("--batch", batch, 1, 1_000);
    OptionCheck.atLeast("--retry-timeout", retryTimeoutSeconds, 0);
  }

  private static boolean isSame(Path written, Path read) {
    try {
      return written != null
          && read != null
          && Files.exists(written)
          && Files.exists(read)
          && Files.isSameFile(written, read);
    } catch (IOException e) {
      throw new CommandFailedException(ExitCode.USAGE, FileErrors.message(e));
    }
  }

  /// Copies standard input or a pipe to a file first, because it may be read twice. The copy is
  /// filled in place: a file that replaced it would not have its owner-only permissions.
  private ExitCode runOnCopy(Trefoil client) throws IOException, InterruptedException {
    Path copy = temporaryFile();

    try (InputStream in = file.equals(STANDARD_INPUT) ? console.in() : Files.newInputStream(file)) {
      if (fill(copy, in) == 0) {
        throw empty(file.equals(STANDARD_INPUT) ? "standard input" : file.toString());
      }
      return run(copy, client);
    } finally {
      Files.deleteIfExists(copy);
    }
  }

  private static Path temporaryFile() throws IOException {
    try {
      Path copy = Files.createTempFile("records", ".tsv", OwnerOnly.FILE);
      copy.toFile().deleteOnExit();
      return copy;
    } catch (IOException e) {
      throw notCopied(e);
    }
  }

  private static long fill(Path copy, InputStream in) throws IOException {
    try (OutputStream out = Files.newOutputStream(copy, StandardOpenOption.WRITE)) {
      return in.transferTo(out);
    } catch (IOException e) {
      throw notCopied(e);
    }
  }

  private static IOException notCopied(IOException e) {
    return new IOException(
        "the input cannot be copied to the temporary folder %s: %s"
            .formatted(System.getProperty("java.io.tmpdir"), FileErrors.reason(e)),
        e);
  }

  private static Set<String> keysIn(Path list) throws IOException {
    try {
      return TextFile.read(list).lines().map(OneLine::parse).collect(Collectors.toSet());
    } catch (IOException e) {
      throw new IOException(FileErrors.message(list, e), e);
    }
  }

  private static CommandFailedException empty(String what) {
    return new CommandFailedException(ExitCode.USAGE, what + " is empty");
  }

  private ExitCode run(Path records, Trefoil client) throws IOException, InterruptedException {
    Set<String> listed = only == null ? Set.of() : keysIn(only);
    if (only != null && listed.isEmpty()) {
      throw empty(only.toString());
    }
    Set<String> unused = new TreeSet<>(listed);
    Throttle throttle = new Throttle(clients, batch);
    Predicate<RecordLine.Entry> selected = entry -> isSelected(entry.key(), listed, unused);
    Transport transport = client.unwrap(Transport.class);
    var settings = new RecordPipeline.Settings(throttle, transport::proposerOf, selected, lossy);
    RecordSteps steps = new RecordSteps(transport, throttle, repeatUnknown);
    Map<String, LoadReport> reports = new LinkedHashMap<>();
    Optional<LoadReport> plan = verifyOnly ? Optional.empty() : plan(steps, records, settings);
    plan.ifPresent(report -> reports.put("planned", report));
    if (!verifyOnly && plan.isEmpty()) {
      Optional<String> time = Optional.ofNullable(ttl);
      RecordStep step =
          conflictPolicy == ConflictPolicy.OVERWRITE ? steps.replacing(time) : steps.creating(time);
      reports.put("written", write(step, records, settings, openState(client)));
    }
    Optional<ExtraKeys> extra = Optional.empty();
    if ((verify || verifyOnly) && plan.isEmpty() && !isStalled) {
      LoadReport equal = read("Verifying", steps.comparingWithExpiry(), records, settings);
      reports.put("equal", equal);
      extra = only == null && equal.isWhole() ? extraKeys(records, client) : extra;
    }
    print(reports, extra);
    if (plan.isPresent()) {
      console.message(
          "nothing was written, because of " + (isDryRun ? "--dry-run" : "--existing refuse"));
    }
    ExitCode worst =
        reports.values().stream().map(LoadReport::exitCode).max(naturalOrder()).orElseThrow();
    if (!unused.isEmpty() && reports.values().stream().allMatch(LoadReport::isWhole)) {
      console.message(
          "%d lines of %s are the key of no record, such as '%s'"
              .formatted(unused.size(), only, OneLine.of(unused.iterator().next())));
      return worst == ExitCode.OK ? ExitCode.REFUSED : worst;
    }
    return worst;
  }

  /// A token may be allowed to read all keys of the source, but not to list the whole prefix.
  private Optional<ExtraKeys> extraKeys(Path records, Trefoil client) throws IOException {
    String under = Objects.toString(prefix, "");
    try (RecordSource source = open(records, _ -> {})) {
      return Optional.of(
          ExtraKeys.in(
              isRedis() ? redisAddress().listingsIn(client, under) : List.of(client.list(under)),
              source));
    } catch (TrefoilException e) {
      console.message(
          "the keys that only Trefoil has were not looked for: " + e.problem().detail());
      return Optional.empty();
    }
  }

  /// The keys of a Redis have their prefix already, behind that of their database.
  private RecordSource open(Path records, LongConsumer consumed) throws IOException {
    RecordSource source = form.open(records, consumed, doubts());
    return prefix == null || isRedis() ? source : new PrefixedSource(prefix, source);
  }

  /// What a load would do, if it must not take place: in a dry run, or if `--existing refuse` finds
  /// a key that differs or cannot be compared.
  private Optional<LoadReport> plan(
      RecordSteps steps, Path records, RecordPipeline.Settings settings)
      throws IOException, InterruptedException {
    if (!isDryRun && conflictPolicy != ConflictPolicy.REFUSE) {
      return Optional.empty();
    }
    RecordStep step =
        isDryRun
            ? steps.rehearsing(Optional.ofNullable(ttl), conflictPolicy)
            : steps.planning(conflictPolicy);
    LoadReport plan = read("Comparing", step, records, settings);
    boolean mayDiffer =
        Stream.of(RecordOutcome.DIFFERENT, RecordOutcome.NONE, RecordOutcome.UNKNOWN)
            .anyMatch(outcome -> plan.count(outcome) > 0);
    return isDryRun || mayDiffer ? Optional.of(plan) : Optional.empty();
  }

  private LoadReport read(
      String task, RecordStep step, Path records, RecordPipeline.Settings settings)
      throws IOException, InterruptedException {
    return run(
        new Pass(task, step, Optional.empty(), LoadState.unsaved(console), isDryRun || verifyOnly),
        records,
        settings);
  }

  /// A pipe has no place for a state, and need not give the same records again. The state of a file
  /// belongs to one cluster: another cluster at the same addresses has none of the records.
  private LoadState openState(Trefoil client) throws IOException {
    if (isPipe()) {
      return LoadState.unsaved(console);
    }
    String options =
        "%s prefix=%s existing=%s ttl=%s lossy=%s acknowledged=%s only=%s"
            .formatted(
                form.description(),
                prefix,
                conflictPolicy,
                ttl,
                lossy,
                acknowledged,
                only == null ? null : LoadState.checksum(only));
    if (client.unwrap(Transport.class).send(HttpCall.get("/v1/cluster")) instanceof Answer.Done view
        && view.json().path("id").asText("").matches("[\\w-]+")) {
      return LoadState.open(console, file, view.json().path("id").asText(), options);
    }
    console.message("no node has told the cluster's id, so the progress of this load is not saved");
    return LoadState.unsaved(console);
  }

  /// Writes the records that the state does not have yet. The state is kept if another run could
  /// write more.
  private LoadReport write(
      RecordStep step, Path records, RecordPipeline.Settings settings, LoadState state)
      throws IOException, InterruptedException {
    LoadReport report;
    try (state) {
      report =
          run(
              new Pass("Writing", step, Optional.ofNullable(acknowledged), state, true),
              records,
              settings);
      if (report.count(RecordOutcome.NONE) + report.count(RecordOutcome.UNKNOWN) == 0) {
        state.finish();
        return report;
      }
    }
    console.message(
        state.isSaved()
            ? "not all records were written; to continue, run the command again"
            : "not all records were written; another run starts from the beginning");
    return report;
  }

  /// One pass over the file.
  ///
  /// @param task its name in the progress bar
  /// @param keyLog the file for the keys of the records that were done
  /// @param state which records an earlier run has done
  /// @param namesAll whether it names every record that is left out. One pass of a command does
  private record Pass(
      String task, RecordStep step, Optional<Path> keyLog, LoadState state, boolean namesAll) {}

  /// The key log is created last, so that the log of an earlier load survives if the records cannot
  /// be read. It gets a key before the state does, because a continued load would not add the key.
  private LoadReport run(Pass pass, Path records, RecordPipeline.Settings settings)
      throws IOException, InterruptedException {
    var report = new LoadReport();
    try (Progress progress = Progress.ofBytes(console, pass.task(), Files.size(records));
        RecordSource source = open(records, progress::step);
        KeyLog log = KeyLog.open(pass.keyLog(), pass.state().isContinued())) {
      Consumer<RecordResult> listener =
          result -> {
            log.addIfDone(result);
            pass.state().add(result);
            noticeStall(result, settings.throttle());
            if (pass.namesAll() && result.outcome().isLeftOut() && !report.names(result)) {
              console.message(result.outcome().word() + ": " + result.example());
            }
          };
      new RecordPipeline(
              settings.narrowed(pass.state()::take), pass.step(), progress, listener, report)
          .process(source, () -> isStalled);
      report.finish();
    }
    if (isStalled) {
      console.message(
          "stopped, because no record has succeeded for " + stallTime().toSeconds() + " s");
    }
    return report;
  }

  private void noticeStall(RecordResult result, Throttle throttle) {
    boolean isRetryOver =
        result.outcome() == RecordOutcome.NONE || result.outcome() == RecordOutcome.UNKNOWN;
    if (isRetryOver && throttle.sinceProgress().compareTo(stallTime()) >= 0) {
      isStalled = true;
    }
  }

  private Duration stallTime() {
    return Duration.ofSeconds(Math.max(retryTimeoutSeconds, nodes.timeout().toSeconds()));
  }

  private boolean isSelected(Key key, Set<String> listed, Set<String> unused) {
    unused.remove(key.text());
    return only == null || listed.contains(key.text());
  }

  private void print(Map<String, LoadReport> reports, Optional<ExtraKeys> extra) {
    if (isJson()) {
      ObjectNode json = document();
      reports.forEach((participle, report) -> json.set(participle, report.json(participle)));
      extra.ifPresent(keys -> json.set("onlyInTrefoil", keys.json()));
      leftOut.forEach(each -> json.withArray("notCopied").add(each));
      console.json(json);
    } else {
      reports.forEach((participle, report) -> report.lines(participle).forEach(console::print));
      extra.ifPresent(keys -> keys.lines().forEach(console::print));
      leftOut.forEach(each -> console.print("not copied: " + each));
    }
  }
}
