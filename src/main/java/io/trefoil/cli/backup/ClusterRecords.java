package io.trefoil.cli.backup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.UnsafeByteOperations;
import com.google.protobuf.WireFormat;
import io.trefoil.cli.backup.file.EncodedRecord;
import io.trefoil.cli.backup.file.SavedRecord;
import io.trefoil.cli.backup.file.SourceCluster;
import io.trefoil.cli.client.Failures;
import io.trefoil.cli.cluster.OpenCommand;
import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.console.OneLine;
import io.trefoil.cli.load.RecordOutcome;
import io.trefoil.client.RequestProblem;
import io.trefoil.client.Trefoil;
import io.trefoil.client.http.Answer;
import io.trefoil.client.http.HttpCall;
import io.trefoil.client.http.KeyPath;
import io.trefoil.client.http.Transport;
import io.trefoil.core.model.InitialValue;
import io.trefoil.core.model.RestoreState;
import io.trefoil.core.model.Value;
import io.trefoil.core.operation.IngestRequest;
import io.trefoil.core.operation.SnapshotRequest;
import io.trefoil.service.proto.BackupProto.SavedPage;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Reads the identity and the snapshots of a running cluster, and sends it the pages of a restore.
/// The client retries a failed request until its retry timeout; then a method throws a
/// [CommandFailedException]. Safe for many threads.
public final class ClusterRecords {

  private static final String CLUSTER = "/v1/cluster";
  private static final String SNAPSHOTS = "/v1/snapshots";
  private static final String BINARY = "application/x-protobuf";
  private static final Duration NODE_TIME = Duration.ofMillis(SnapshotRequest.TIMEOUT_MILLIS);

  private final Transport client;

  /// A snapshot of the cluster.
  ///
  /// @param prefix only the keys that begin with this text are read
  /// @param owner the node that took it. It usually reads the records from its own disk
  record Snapshot(String id, Instant time, String prefix, URI owner) {}

  /// One page of a snapshot.
  ///
  /// @param next the query parameters that say where the next page starts; empty after the last
  ///   page
  record Page(List<EncodedRecord> records, Optional<String> next) {}

  /// The cluster no longer has the whole snapshot.
  static final class SnapshotGoneException extends IOException {
    private static final long serialVersionUID = 1L;
  }

  /// The cluster's identity, its epoch, and whether it waits for its restore.
  ///
  /// @param epoch the epoch of the cluster map
  /// @param descent as in [RestoreState]
  /// @param clock goes on telling the cluster's time
  record ClusterState(
      SourceCluster origin,
      long epoch,
      RestoreState.Phase phase,
      List<String> descent,
      InstantSource clock) {}

  /// The records of the cluster that a client is connected to.
  public ClusterRecords(Trefoil client) {
    this.client = client.unwrap(Transport.class);
  }

  /// The state of the cluster now.
  ClusterState state() {
    Answer.Done answer = done(client.send(HttpCall.get(CLUSTER).expecting()));
    JsonNode view = answer.json();
    if (!view.hasNonNull("id")) {
      throw new CommandFailedException(
          ExitCode.NOT_DONE, "the cluster is not founded yet: it has no cluster map");
    }
    SourceCluster origin =
        new SourceCluster(
            view.path("name").asText(),
            view.path("id").asText(),
            view.path("partitions").path("total").asInt(),
            view.path("replaces").asText(""));
    RestoreState.Phase phase =
        switch (view.path("state").asText()) {
          case "closed" -> RestoreState.Phase.CLOSED;
          case "opened" -> RestoreState.Phase.OPENED;
          default -> RestoreState.Phase.NEVER_CLOSED;
        };
    return new ClusterState(
        origin,
        view.path("epoch").asLong(),
        phase,
        Stream.of(answer.header("Trefoil-Descent").split(","))
            .map(String::strip)
            .filter(entry -> !entry.isEmpty())
            .toList(),
        clockFrom(answer.header("Trefoil-Time")));
  }

  private static InstantSource clockFrom(String time) {
    if (time.isEmpty()) {
      throw new CommandFailedException(
          ExitCode.NOT_DONE,
          "the answer lacks the header Trefoil-Time. A proxy has removed it, or the node is too old for this command");
    }
    Instant told = Instant.parse(time);
    long nanos = System.nanoTime();
    return () -> told.plusNanos(System.nanoTime() - nanos);
  }

  /// Opens the cluster for clients.
  ///
  /// @param replaces the id of the cluster whose clients should move to it
  /// @param descent as in [RestoreState]
  void open(Optional<String> replaces, List<String> descent) {
    ObjectNode body = JsonNodeFactory.instance.objectNode();
    replaces.ifPresent(id -> body.put("replaces", id));
    descent.forEach(entry -> body.withArrayProperty("descent").add(entry));
    done(
        client.send(
            HttpCall.post(OpenCommand.PATH, body.toString()).repeated(HttpCall.Repeat.ALWAYS)));
  }

  /// Tells the cluster's audit log of a backup or a restore, before it begins.
  ///
  /// @param action `backup` or `restore`
  void announce(String action, String prefix) {
    done(client.send(HttpCall.announcement(action, prefix)));
  }

  /// Tells the cluster that a backup of all keys has finished.
  ///
  /// @return why that has failed; empty if it has not
  Optional<String> recordBackup() {
    HttpCall call = HttpCall.post(CLUSTER + "/last-backup", "").repeated(HttpCall.Repeat.ALWAYS);
    return client.send(call) instanceof Answer.Failed(var problem)
        ? Optional.of(Failures.of(problem).getMessage())
        : Optional.empty();
  }

  /// Takes a snapshot. If an answer is lost, the cluster frees that snapshot after a while.
  Snapshot takeSnapshot(String prefix) {
    HttpCall call = HttpCall.post(SNAPSHOTS, "").repeated(HttpCall.Repeat.READ);
    Answer.Done answer = done(client.send(call.expecting("id", "time")));
    JsonNode json = answer.json();
    return new Snapshot(
        json.path("id").asText(),
        Instant.parse(json.path("time").asText()),
        prefix,
        answer.endpoint());
  }

  /// Tries to free a snapshot. If that fails, the cluster frees it after a while.
  void free(String snapshot) {
    client
        .withTimeout(NODE_TIME)
        .send(HttpCall.delete(SNAPSHOTS + "/" + snapshot).repeated(HttpCall.Repeat.ALWAYS));
  }

  /// Reads a page of a snapshot.
  ///
  /// @param from the first partition
  /// @param to the number after the last partition
  /// @param position the [Page#next] of the page before; empty for the first page
  /// @throws SnapshotGoneException if the cluster no longer has it
  Page read(Snapshot snapshot, int from, int to, Optional<String> position) throws IOException {
    String path =
        "%s/%s?prefix=%s&to=%s&%s"
            .formatted(
                SNAPSHOTS,
                snapshot.id(),
                KeyPath.parameter(snapshot.prefix()),
                to,
                position.orElse("from=" + from));
    HttpCall call =
        HttpCall.get(path).with("Accept", BINARY).taking(NODE_TIME).expecting("records", "next");
    Answer answer = client.send(call.preferring(snapshot.owner()));
    if (answer instanceof Answer.Failed(var problem) && problem.name().equals("snapshot-gone")) {
      throw new SnapshotGoneException();
    }
    Answer.Done page = done(answer);
    if (!page.header("Content-Type").equals(BINARY)) {
      throw new CommandFailedException(
          ExitCode.NOT_DONE,
          page.endpoint()
              + " is too old for this command. Upgrade the nodes, or use the command of their release.");
    }
    return page(page.body());
  }

  /// Splits a [SavedPage] into its records, which are neither decoded nor copied.
  private static Page page(byte[] body) throws IOException {
    CodedInputStream in = UnsafeByteOperations.unsafeWrap(body).newCodedInput();
    in.enableAliasing(true);
    List<EncodedRecord> records = new ArrayList<>();
    int from = -1;
    String after = "";
    for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
      switch (WireFormat.getTagFieldNumber(tag)) {
        case SavedPage.RECORDS_FIELD_NUMBER -> records.add(EncodedRecord.of(in.readBytes()));
        case SavedPage.NEXT_FROM_FIELD_NUMBER -> from = in.readUInt32();
        case SavedPage.NEXT_AFTER_FIELD_NUMBER -> after = in.readStringRequireUtf8();
        default -> in.skipField(tag);
      }
    }
    return new Page(records, from < 0 ? Optional.empty() : position(from, after));
  }

  private static Optional<String> position(int from, String after) {
    return Optional.of(
        "from=" + from + (after.isEmpty() ? "" : "&after=" + KeyPath.parameter(after)));
  }

  /// What has become of a page of a restore.
  enum PageResult {
    /// Some voter may lack it, so its records must be written one by one.
    REFUSED,
    /// All voters hold exactly its records.
    STORED,
    /// The same, and they have stored nothing else but pages of this restore.
    STORED_ALONE
  }

  /// Sends a page of a restore to a closed cluster. Any failure counts as a refusal, because the
  /// writes that follow show its cause.
  ///
  /// @param restore the same random number for all pages of a restore
  PageResult ingest(long restore, List<SavedRecord> records) {
    var body =
        SavedPage.newBuilder().addAllRecords(records.stream().map(SavedRecord::message).toList());
    HttpCall call =
        HttpCall.of("POST", "/v1/kv:ingest?restore=" + restore, body.build().toByteArray())
            .with("Content-Type", BINARY)
            .on(records.stream().limit(1).map(record -> record.key().text()).toList())
            .taking(Duration.ofMillis(IngestRequest.TIMEOUT_MILLIS))
            .expecting("stored");
    List<InitialValue> values =
        records.stream()
            .map(
                each ->
                    new InitialValue(
                        each.key(),
                        new Value(each.value(), each.contentType()),
                        each.expiresAtMillis()))
            .toList();
    if (client.send(call) instanceof Answer.Done answer
        && answer.json().path("stored").asBoolean()
        && answer.json().path("checksum").asInt() == InitialValue.checksum(values)) {
      return answer.json().path("alone").asBoolean() ? PageResult.STORED_ALONE : PageResult.STORED;
    }
    return PageResult.REFUSED;
  }

  /// Why the replicas may differ; empty if all have been compared, and are equal.
  Optional<String> inequality() {
    JsonNode view = done(client.send(HttpCall.get(CLUSTER).expecting())).json();
    String away =
        view.path("members")
            .valueStream()
            .filter(each -> !each.path("state").asText().equals("alive"))
            .map(each -> OneLine.of(each.path("name").asText()))
            .collect(Collectors.joining(", "));
    return Optional.of(away.isEmpty() ? "the cluster is not stable" : "the cluster lacks " + away)
        .filter(_ -> !view.path("stable").asBoolean());
  }

  private static Answer.Done done(Answer answer) {
    return switch (answer) {
      case Answer.Done done -> done;
      case Answer.Failed(RequestProblem problem) -> throw failure(problem, "");
    };
  }

  /// The exception that ends a backup or a restore after a failed request.
  ///
  /// @param key the key of the failed operation; empty text if there is none
  static CommandFailedException failure(RequestProblem problem, String key) {
    ExitCode code = RecordOutcome.of(problem).exitCode();
    String prefix = key.isEmpty() ? "" : "key '" + OneLine.of(key) + "': ";
    String advice = code == ExitCode.REFUSED ? "" : " (run the command again)";
    if (problem.name().equals("already-open")) {
      return new CommandFailedException(
          code, "the cluster was opened meanwhile, so this restore has stopped");
    }
    return new CommandFailedException(code, prefix + Failures.of(problem).getMessage() + advice);
  }
}
