package io.trefoil.api.watch;

import io.trefoil.api.kv.ValueJson;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.table.KeyChange;
import io.vertx.core.json.JsonObject;
import java.util.Locale;
import java.util.Optional;

/// A change in JSON.
final class ChangeJson {

  private ChangeJson() {}

  /// The name of the event.
  static String event(KeyChange change) {
    return change.kind().name().toLowerCase(Locale.ROOT);
  }

  /// The change, with the value of its record if there is one.
  static JsonObject of(KeyChange change, Optional<Record> record) {
    JsonObject json = ValueJson.of(change.key(), change.version(), change.expiresAtMillis());
    record.flatMap(Record::value).ifPresent(value -> ValueJson.put(json, value));
    return json;
  }
}
