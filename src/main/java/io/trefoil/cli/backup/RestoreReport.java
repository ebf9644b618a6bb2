package io.trefoil.cli.backup;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.trefoil.cli.console.Console;
import io.trefoil.cli.console.OneLine;
import java.util.function.Consumer;

/// The result of a restore: lines of text as they come, or one JSON document at the end. Safe for
/// many threads.
final class RestoreReport {

  /// The document is built in memory, so it names only this many keys of each kind.
  private static final int MAX_KEYS_IN_JSON = 10_000;

  private final Console console;
  private final boolean isJson;

  @GuardedBy("this")
  private final ObjectNode json = JsonNodeFactory.instance.objectNode();

  RestoreReport(Console console, boolean isJson) {
    this.console = console;
    this.isJson = isJson;
  }

  /// Names a key.
  ///
  /// @param kind one word, such as `missing`
  synchronized void key(String kind, String key) {
    if (!isJson) {
      console.out().println(kind + " " + OneLine.of(key));
    } else if (json.path("keys").path(kind).size() < MAX_KEYS_IN_JSON) {
      json.withObjectProperty("keys").withArrayProperty(kind).add(key);
    }
  }

  /// Names a key that was not restored. As text it is a message, because it is no result.
  ///
  /// @param kind one word, such as `lock`
  void skipped(String kind, String key) {
    if (isJson) {
      key(kind, key);
    } else {
      console.message("skipped (" + kind + "): " + OneLine.of(key));
    }
  }

  /// Adds a result.
  ///
  /// @param fields puts the same into the document
  synchronized void add(String line, Consumer<ObjectNode> fields) {
    fields.accept(json);
    if (!isJson) {
      console.print(line);
    }
  }

  /// Prints the document.
  synchronized void finish() {
    if (isJson) {
      console.json(json);
    }
  }
}
