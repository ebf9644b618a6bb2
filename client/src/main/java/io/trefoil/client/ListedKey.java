package io.trefoil.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.Optional;

/**
 * A key or a folder in a listing.
 *
 * @param json as the node sent it; a folder is {@code {"prefix": "a/b/"}}
 */
public record ListedKey(JsonNode json) {

  /** Whether it stands for all keys that begin with {@link #key}. It has nothing else then. */
  public boolean isFolder() {
    return json.has("prefix");
  }

  /** The key, or the folder's prefix with the delimiter at its end. */
  public String key() {
    return json.path(isFolder() ? "prefix" : "key").asText();
  }

  /** The version of the value. */
  public String version() {
    return json.path("version").asText();
  }

  /** The size of the value in bytes. */
  public long size() {
    return json.path("size").asLong();
  }

  /** The media type of the value. */
  public String contentType() {
    return json.path("contentType").asText();
  }

  /** When the value ends; empty for never. */
  public Optional<Instant> expires() {
    return Operation.instant(json.path("expires").asText(""));
  }

  /** Whether it belongs to a held {@link Lock} or to a waiter: it has their prefix and expires. */
  public boolean isLock() {
    return key().startsWith(Lock.PREFIX) && expires().isPresent();
  }

  /** The value; empty without {@link ListOptions#values}. */
  public Optional<Value> value() {
    return Value.in(json);
  }
}
