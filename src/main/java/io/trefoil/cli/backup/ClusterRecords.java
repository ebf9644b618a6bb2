package io.trefoil.cli.backup;

import com.fasterxml.jackson.databind.JsonNode;
import io.trefoil.cli.backup.file.SavedRecord;
import io.trefoil.cli.backup.file.SourceCluster;
import io.trefoil.cli.client.Failures;
import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.console.OneLine;
import io.trefoil.cli.load.RecordOutcome;
import io.trefoil.client.Operation;
import io.trefoil.client.Trefoil;
import io.trefoil.client.http.Answer;
import io.trefoil.client.http.HttpCall;
import io.trefoil.client.http.KeyPath;
import io.trefoil.client.http.KeyResult;
import io.trefoil.client.http.RequestProblem;
import io.trefoil.client.http.Transport;
import io.trefoil.core.model.Key;
import java.net.URI;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// Reads the identity, the keys and the records of a running cluster. The client retries a failed
/// request until its retry timeout; then a method throws a [CommandFailedException]. Safe for many
/// threads.
public final class ClusterRecords {

  private static final String CLUSTER = "/v1/cluster";

  private final Transport client;

  /// One page of a partition's keys.
  ///
  /// @param next the next page starts after this key; empty if this is the last page
  record Keys(List<Key> keys, Optional<Key> next) {}

  /// The cluster's identity and its epoch.
  ///
  /// @param epoch the epoch of the cluster map
  record ClusterState(SourceCluster origin, long epoch) {}

  /// The records of the cluster that a client is connected to.
  public ClusterRecords(Trefoil client) {
    this.client = client.transport();
  }

  /// Checks that the nodes belong to one cluster, as far as they answer.
  ///
  /// @throws CommandFailedException if they belong to several
  void requireOneCluster() {
    Map<String, URI> clusters = new LinkedHashMap<>();
    for (URI endpoint : client.endpoints()) {
      if (client.send(endpoint, HttpCall.get(CLUSTER)) instanceof Answer.Done view
          && view.json().hasNonNull("id")) {
        clusters.putIfAbsent(view.json().path("id").asText(), endpoint);
      }
    }
    if (clusters.size() > 1) {
      throw new CommandFailedException(
          ExitCode.REFUSED,
          "these nodes belong to different clusters: "
              + clusters.values().stream().map(URI::toString).collect(Collectors.joining(", "))
              + ". Nothing was done.");
    }
  }

  /// The number of partitions.
  public int partitions() {
    return state().origin().partitions();
  }

  /// The state of the cluster now.
  ClusterState state() {
    JsonNode view = done(client.send(HttpCall.get(CLUSTER).expecting())).json();
    if (!view.hasNonNull("id")) {
      throw new CommandFailedException(
          ExitCode.NOT_DONE, "the cluster is not founded yet: it has no cluster map");
    }
    SourceCluster origin =
        new SourceCluster(
            view.path("name").asText(),
            view.path("id").asText(),
            view.path("partitions").path("total").asInt());
    return new ClusterState(origin, view.path("epoch").asLong());
  }

  /// One page of a partition's keys.
  Keys keys(int partition, Optional<Key> after) {
    String path = "/v1/cluster/partitions/" + partition + "/keys";
    String query = after.map(key -> "?after=" + KeyPath.parameter(key.text())).orElse("");
    return keys(path + query, "");
  }

  /// One page of the keys with a prefix.
  Keys keys(String prefix, Optional<Key> after) {
    String from = after.map(key -> "&after=" + KeyPath.parameter(key.text())).orElse("");
    return keys("/v1/kv?prefix=" + KeyPath.parameter(prefix) + from, "/key");
  }

  /// @param pointer where an element of the page has its key
  private Keys keys(String path, String pointer) {
    JsonNode json = done(client.send(HttpCall.get(path).expecting("keys"))).json();
    List<Key> keys = new ArrayList<>();
    json.path("keys").forEach(key -> keys.add(new Key(key.at(pointer).asText())));
    return new Keys(
        keys,
        json.hasNonNull("next")
            ? Optional.of(new Key(json.path("next").asText()))
            : Optional.empty());
  }

  /// The records of keys, by linearizable reads; empty for a key that has no value.
  List<Optional<SavedRecord>> read(List<Key> keys) {
    List<KeyResult> results =
        client.batch(keys.stream().map(key -> Operation.get(key.text()).json()).toList(), false);
    List<Optional<SavedRecord>> records = new ArrayList<>(keys.size());
    for (int i = 0; i < keys.size(); i++) {
      Key key = keys.get(i);
      records.add(
          switch (results.get(i)) {
            case KeyResult.Done done -> Optional.of(saved(key, done));
            case KeyResult.Failed(RequestProblem problem, _)
                when problem.name().equals("not-found") ->
                Optional.empty();
            case KeyResult.Failed(RequestProblem problem, _) -> throw failure(problem, key.text());
          });
    }
    return records;
  }

  private static SavedRecord saved(Key key, KeyResult.Done done) {
    JsonNode json = done.outcome();
    return new SavedRecord(
        key,
        json.path("contentType").asText(),
        done.value(),
        json.path("version").asText(),
        json.has("expires") ? Instant.parse(json.path("expires").asText()).toEpochMilli() : 0);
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
    String advice =
        code == ExitCode.REFUSED ? "" : " (to continue, run it again; a backup with --resume)";
    return new CommandFailedException(code, prefix + Failures.of(problem).getMessage() + advice);
  }
}
