package io.trefoil.api.watch;

import io.trefoil.core.model.Record;
import io.trefoil.core.model.table.KeyChange;
import io.trefoil.core.operation.WatchEvent;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// Writes watch events as server-sent events. Many watchers get the same events one after another,
/// so the last text is kept.
final class EventText {

  /// Shows that the connection is alive.
  static final String ALIVE = ":alive\n\n";

  /// A text of changes without values ends when it has more bytes. With values there are few
  /// changes already.
  private static final int MAX_BYTES = 4 << 20;

  /// What JSON leaves unescaped, although Python's `splitlines` takes it for the end of a line.
  private static final Pattern LINE_END = Pattern.compile("[\\x{85}\\x{2028}\\x{2029}]");

  private volatile Last last = new Last(null, new Part(Buffer.buffer(), 0));

  private record Last(WatchEvent event, Part part) {}

  /// The events of the first changes of some.
  ///
  /// @param changes how many they are
  record Part(Buffer text, int changes) {}

  /// The first event of a watch.
  static Buffer begin(WatchEvent.Began began) {
    return event(
        "begin", new JsonObject().put("resumed", began.isResumed()), Optional.of(began.position()));
  }

  /// A new position without an event. Browsers remember it, too.
  static String id(String position) {
    return "id:" + position + "\n\n";
  }

  /// The last event of a watch that broke off.
  static Buffer end(JsonObject problem) {
    return event("end", problem, Optional.empty());
  }

  /// As many of the changes as fit into one text. The last of all has the position.
  Part of(WatchEvent.Changed changed) {
    Last known = last;
    if (known.event == changed) {
      return known.part;
    }
    Buffer text = Buffer.buffer();
    List<KeyChange> changes = changed.changes();
    int most = changed.records().isEmpty() ? MAX_BYTES : Integer.MAX_VALUE;
    int i = 0;
    for (; i < changes.size() && text.length() < most; i++) {
      KeyChange change = changes.get(i);
      Optional<Record> record = Optional.ofNullable(changed.records().get(change.key()));
      boolean isLast = i == changes.size() - 1 && !changed.position().isEmpty();
      text.appendBuffer(
          event(
              ChangeJson.event(change),
              ChangeJson.of(change, record),
              isLast ? Optional.of(changed.position()) : Optional.empty()));
    }
    Part part = new Part(text, i);
    last = new Last(changed, part);
    return part;
  }

  private static Buffer event(String name, JsonObject data, Optional<String> id) {
    String json =
        LINE_END
            .matcher(data.encode())
            .replaceAll(end -> "\\\\u%04X".formatted((int) end.group().charAt(0)));
    Buffer text = Buffer.buffer("event:" + name + "\ndata:" + json + "\n");
    id.ifPresent(position -> text.appendString("id:" + position + "\n"));
    return text.appendString("\n");
  }
}
