package io.trefoil.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;

/**
 * The new state of a watched key. Several quick changes may be one, and one may come twice.
 *
 * @param json as the node sent it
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

  /** The version of the change. */
  public String version() {
    return json.path("version").asText();
  }

  /** The new value; empty if the key has none, and with {@link Watch.Option#KEYS_ONLY}. */
  public Optional<Value> value() {
    return Value.in(json);
  }
}
