package io.trefoil.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;

/**
 * The new state of a watched key. Several changes in quick succession may arrive as one, and the
 * same change may arrive twice.
 *
 * @param kind what happened to the key
 * @param json the event as the node sent it ("Watching keys" in docs/reference/http.md)
 */
public record Change(Kind kind, JsonNode json) {

  /** What happened to the key. */
  public enum Kind {
    /** It has a new value, or a new expiry. */
    PUT,
    /** Its value was deleted. */
    DELETE,
    /** Its value has expired. */
    EXPIRE
  }

  /** The key. */
  public String key() {
    return json.path("key").asText();
  }

  /** The version of the change. It is opaque: compare it only for equality. */
  public String version() {
    return json.path("version").asText();
  }

  /** The new value; empty if the key has none, and with {@link Watch.Option#KEYS_ONLY}. */
  public Optional<Value> value() {
    return Value.in(json);
  }
}
