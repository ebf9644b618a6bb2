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

  /**
   * Whether this is a folder, which stands for all keys that begin with {@link #key}. A folder has
   * an empty version and media type, the size 0, and no value or expiry.
   */
  public boolean isFolder() {
    return json.has("prefix");
  }

  /** The key, or the folder's prefix with the delimiter at its end. */
  public String key() {
    return json.path(isFolder() ? "prefix" : "key").asText();
  }

  /** The version of the value, as in {@link Entry#version}. */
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

  /** When the value expires, by the cluster's time; empty if it never does. */
  public Optional<Instant> expires() {
    return Operation.instant(json.path("expires").asText(""));
  }

  /**
   * Whether this looks like the key of a held {@link Lock} or of a waiter: it begins with {@link
   * Lock#PREFIX}, and has an expiry.
   */
  public boolean isLock() {
    return key().startsWith(Lock.PREFIX) && expires().isPresent();
  }

  /** The value; empty without {@link ListOptions#values}. */
  public Optional<Value> value() {
    return Value.in(json);
  }
}
