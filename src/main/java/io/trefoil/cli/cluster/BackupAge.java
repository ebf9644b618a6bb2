package io.trefoil.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;

/// The field `lastBackup` of `GET /v1/cluster` for people.
final class BackupAge {

  private BackupAge() {}

  /// Empty if the node does not know it.
  static String of(JsonNode lastBackup) {
    if (!lastBackup.hasNonNull("finished")) {
      return lastBackup.isObject() ? "none" : "";
    }
    Duration age = Duration.ofSeconds(lastBackup.path("secondsAgo").asLong());
    String amount =
        age.toDays() >= 2
            ? age.toDays() + " days"
            : age.toHours() >= 2 ? age.toHours() + " hours" : age.toMinutes() + " min";
    return amount + " ago, at " + lastBackup.get("finished").asText();
  }
}
