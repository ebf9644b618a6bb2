package io.trefoil.cli.backup.file;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trefoil.core.model.RestoreState;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;

/// What came before a backup. It has a file of its own, because earlier releases refuse a manifest
/// with fields that they do not know.
///
/// @param order sorts the backups of a target as they were made, whatever the clocks said. It is
///   the backup's time, or a moment after the highest order in the target, if that is later
/// @param descent the [descent][RestoreState#descent] of the cluster that was saved
public record BackupHistory(Instant order, List<String> descent) {

  /// The name of the file.
  static final String NAME = "history.json";

  private static final ObjectMapper JSON = new ObjectMapper();

  /// Reads the file in a folder; empty for a backup of an earlier release.
  ///
  /// @throws DamagedBackupException if it is not valid
  static Optional<BackupHistory> in(BackupTarget target, String folder) throws IOException {
    Optional<InputStream> found = target.get(folder + NAME);
    if (found.isEmpty()) {
      return Optional.empty();
    }
    try (InputStream content = found.get()) {
      JsonNode json = JSON.readTree(content);
      List<String> descent = json.path("descent").valueStream().map(JsonNode::asText).toList();
      var history = new BackupHistory(Instant.parse(json.path("order").asText()), descent);
      if (history.json().equals(json) && RestoreState.isDescent(descent)) {
        return Optional.of(history);
      }
    } catch (JacksonException | DateTimeParseException _) {
      // The same message covers all kinds of damage.
    }
    throw new DamagedBackupException(
        target.address(folder + NAME)
            + " is damaged; the backup can be restored without that file");
  }

  /// The same for a backup of this time.
  BackupHistory notBefore(Instant begun) {
    return begun.isAfter(order) ? new BackupHistory(begun, descent) : this;
  }

  /// The content of the file.
  byte[] encode() {
    return json().toPrettyString().getBytes(StandardCharsets.UTF_8);
  }

  private ObjectNode json() {
    ObjectNode json = JSON.createObjectNode().put("order", order.toString());
    descent.forEach(json.putArray("descent")::add);
    return json;
  }
}
