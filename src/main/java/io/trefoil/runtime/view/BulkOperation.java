package io.trefoil.runtime.view;

import java.util.Optional;

/// A client's work on many keys, for the audit log and the timeline.
///
/// @param prefix of the keys; empty for all keys, and for a flush
/// @param database the Redis database that is flushed, or `all`; empty for other actions
/// @param by the name of the client, or its address
/// @param address where the client is
public record BulkOperation(
    Action action,
    String prefix,
    Optional<String> database,
    String by,
    String address,
    boolean isOfOperator) {

  /// What is done. Its name in lower case is its name in the API.
  public enum Action {
    DELETE("delete"),
    RESTORE("restore"),
    BACKUP("back up"),
    FLUSH("flush");

    private final String verb;

    Action(String verb) {
      this.verb = verb;
    }
  }

  /// What the client does, such as `delete the keys under 'a/'`.
  ///
  /// @param namesPrefix whether the reader may know the prefix
  public String wish(boolean namesPrefix) {
    String keys =
        prefix.isEmpty()
            ? "all keys"
            : "the keys under " + (namesPrefix ? "'" + prefix + "'" : "a prefix");
    return action.verb
        + " "
        + database
            .map(name -> name.equals("all") ? "all databases" : "database " + name)
            .orElse(keys);
  }
}
