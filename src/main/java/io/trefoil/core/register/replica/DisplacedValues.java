package io.trefoil.core.register.replica;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.OtherVersion;
import io.trefoil.core.model.Record;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Values of this replica that are about to be replaced by records whose writers did not know them.
/// Each is first kept as an [OtherVersion].
public final class DisplacedValues {

  /// How many are written at once, and how many bytes. One alone may have more. The others come
  /// later.
  private static final int MAX_KEYS = 64;

  private static final long MAX_BYTES = 4 << 20;

  private static final int MAX_REMEMBERED = 1_024;

  /// A value that has to be kept.
  public record Displaced(OtherVersion value, Record record) {}

  private final Map<OtherVersion, Record> open = new LinkedHashMap<>();
  private final Map<OtherVersion, Boolean> kept =
      new LinkedHashMap<>() {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<OtherVersion, Boolean> eldest) {
          return size() > MAX_REMEMBERED;
        }
      };
  private List<Displaced> added = List.of();
  private long bytes;

  /// Whether a value is kept, so that it may be replaced. If it is not, that is about to happen.
  public boolean isKept(Key key, Record record) {
    OtherVersion value = new OtherVersion(key, record.version());
    if (OtherVersion.isPlace(key) || kept.containsKey(value)) {
      return true;
    }
    boolean fits = open.size() < MAX_KEYS && bytes + record.valueBytes() <= MAX_BYTES;
    if ((fits || open.isEmpty()) && open.putIfAbsent(value, record) == null) {
      bytes += record.valueBytes();
      added = new ArrayList<>(added);
      added.add(new Displaced(value, record));
    }
    return false;
  }

  /// The values that have to be kept, once each.
  public List<Displaced> take() {
    List<Displaced> taken = added;
    added = List.of();
    return taken;
  }

  /// A value is kept, or could not be. In that case it is tried again when it is about to be
  /// replaced again.
  public void end(OtherVersion value, boolean isKept) {
    bytes -= open.remove(value).valueBytes();
    if (isKept) {
      kept.put(value, true);
    }
  }
}
