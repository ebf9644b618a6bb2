package io.trefoil.cli.backup.file;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trefoil.cli.console.OneLine;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;

/// The description of a backup. It is written last, so a backup with a manifest is complete.
///
/// @param format the version of the format
/// @param origin the cluster that was saved
/// @param prefix only keys that begin with this text were saved
/// @param firstEpoch the epoch of the cluster map at the start
/// @param lastEpoch the epoch of the cluster map at the end
/// @param begun the time of the snapshot, as ISO 8601
/// @param finished the time of the end, as ISO 8601
/// @param files the summaries of the files
public record Manifest(
    int format,
    SourceCluster origin,
    String prefix,
    long firstEpoch,
    long lastEpoch,
    String begun,
    String finished,
    List<FileSummary> files) {

  /// The name of the file.
  static final String NAME = "manifest.json";

  private static final ObjectMapper JSON = new ObjectMapper();

  /// The number of records in the backup.
  public long records() {
    return files.stream().mapToLong(FileSummary::records).sum();
  }

  /// The size of their keys and values.
  public long bytes() {
    return files.stream().mapToLong(FileSummary::bytes).sum();
  }

  /// What the backup holds, in words.
  public String description() {
    return "%,d records%s, %,d bytes of cluster '%s', as of %s"
        .formatted(
            records(),
            prefix.isEmpty() ? "" : " under '" + OneLine.of(prefix) + "'",
            bytes(),
            origin.cluster(),
            begun);
  }

  /// The manifest as JSON, as in its file.
  public ObjectNode json() {
    ObjectNode json =
        JSON.createObjectNode()
            .put("format", format)
            .put("cluster", origin.cluster())
            .put("clusterId", origin.clusterId())
            .put("partitions", origin.partitions())
            .put("firstEpoch", firstEpoch)
            .put("lastEpoch", lastEpoch)
            .put("begun", begun)
            .put("finished", finished)
            .put("records", records())
            .put("bytes", bytes());
    if (!prefix.isEmpty()) {
      json.put("prefix", prefix);
    }
    if (!origin.replaces().isEmpty()) {
      json.put("replaces", origin.replaces());
    }
    ArrayNode list = json.putArray("files");
    for (FileSummary file : files) {
      list.addObject()
          .put("name", file.name())
          .put("records", file.records())
          .put("bytes", file.bytes())
          .put("sha256", file.sha256());
    }
    return json;
  }

  /// The content of the manifest's file.
  byte[] encode() throws IOException {
    return JSON.writerWithDefaultPrettyPrinter().writeValueAsBytes(json());
  }

  /// Reads a manifest.
  ///
  /// @param file its address, for messages
  /// @throws DamagedBackupException if it is not a valid manifest
  /// @throws NewerFormatException if a newer program wrote it
  static Manifest read(String file, InputStream content) throws IOException {
    JsonNode json;
    try {
      json = JSON.readTree(content);
    } catch (JacksonException e) {
      throw new DamagedBackupException(file + " is not JSON: " + e.getOriginalMessage());
    }
    if (json.path("format").asInt() > Frames.FORMAT) {
      throw new NewerFormatException(file, json.path("format").asInt());
    }
    Manifest manifest = of(json);
    if (!JSON.readTree(manifest.encode()).equals(json) || !isTime(manifest.begun)) {
      throw new DamagedBackupException(file + " was changed after the backup");
    }
    return manifest;
  }

  private static boolean isTime(String text) {
    try {
      var _ = Instant.parse(text);
      return true;
    } catch (DateTimeParseException _) {
      return false;
    }
  }

  private static Manifest of(JsonNode json) {
    List<FileSummary> files = new ArrayList<>();
    for (JsonNode file : json.path("files")) {
      files.add(
          new FileSummary(
              file.path("name").asText(),
              file.path("records").asLong(),
              file.path("bytes").asLong(),
              file.path("sha256").asText()));
    }
    return new Manifest(
        json.path("format").asInt(),
        new SourceCluster(
            json.path("cluster").asText(),
            json.path("clusterId").asText(),
            json.path("partitions").asInt(),
            json.path("replaces").asText()),
        json.path("prefix").asText(),
        json.path("firstEpoch").asLong(),
        json.path("lastEpoch").asLong(),
        json.path("begun").asText(),
        json.path("finished").asText(),
        files);
  }
}
