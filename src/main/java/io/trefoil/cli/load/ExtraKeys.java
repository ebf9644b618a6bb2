package io.trefoil.cli.load;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trefoil.cli.console.OneLine;
import io.trefoil.client.ListedKey;
import io.trefoil.core.model.Key;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;

/// The keys that a cluster has and a source lacks, such as those that were deleted at the source
/// since an earlier load. Held locks do not count, because no load writes them.
record ExtraKeys(long count, List<String> examples) {

  /// Reads a source, and then the cluster's keys.
  ///
  /// @param listings have the keys that the source could have
  static ExtraKeys in(List<Stream<ListedKey>> listings, RecordSource source) throws IOException {
    try (var loaded = new SeenKeys()) {
      for (var line = source.next(); line.isPresent(); line = source.next()) {
        if (line.get() instanceof RecordLine.Entry entry) {
          loaded.add(entry.key(), entry.number());
        }
      }
      long count = 0;
      List<String> examples = new ArrayList<>();
      for (Stream<ListedKey> listing : listings) {
        for (Iterator<ListedKey> keys = listing.iterator(); keys.hasNext(); ) {
          ListedKey key = keys.next();
          // With the line 0, `add` only looks the key up.
          boolean isExtra = !key.isLock() && loaded.add(new Key(key.key()), 0).isEmpty();
          if (isExtra && count++ < LoadReport.EXAMPLES) {
            examples.add(key.key());
          }
        }
      }
      return new ExtraKeys(count, examples);
    }
  }

  /// The report as text; nothing if there are no such keys.
  List<String> lines() {
    List<String> lines = new ArrayList<>();
    if (count > 0) {
      List<String> named = examples.stream().map(OneLine::of).toList();
      LoadReport.addExamples(lines, "keys only in Trefoil", count, named);
    }
    return lines;
  }

  /// The report as JSON.
  ObjectNode json() {
    ObjectNode json = JsonNodeFactory.instance.objectNode().put("count", count);
    examples.forEach(json.putArray("examples")::add);
    return json;
  }
}
