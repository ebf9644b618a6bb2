package io.trefoil.core.register.replica;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.OtherVersion;
import io.trefoil.core.model.Record;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The local values that must be saved under another key before they may be replaced.
///
/// A voter that returns to a forced partition may hold a value that the survivors overwrote without
/// knowing it ([ReplicaTable#isUnknownTo]). The replica refuses to replace such a value until it
/// has been saved as an [OtherVersion]. This class queues the values for saving, and remembers
/// which ones are done. It needs no disk: after a crash the value is still in its register, and is
/// queued again.
public final class DisplacedValues {

  /// The limits on the values that are being saved at the same time. A single value may exceed the
  /// byte limit. A value that finds no room is queued the next time it is about to be replaced.
  private static final int MAX_KEYS = 64;

  private static final long MAX_BYTES = 4 << 20;

  /// How many saved values are remembered. A value that is forgotten too early is only checked
  /// again.
  private static final int MAX_REMEMBERED = 1_024;

  /// A value that must be saved.
  ///
  /// @param value its key and version, which determine the key that it is saved under
  /// @param record the local record, with the value's bytes and expiry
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

  /// Whether a record's value may be replaced, because it has been saved or is itself an other
  /// version. If not, this call also queues the value for saving, if there is room.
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

  /// Takes the values that have been queued since the last call. The caller must call [#end] for
  /// each.
  public List<Displaced> take() {
    List<Displaced> taken = added;
    added = List.of();
    return taken;
  }

  /// Records that the attempt to save a value has ended.
  ///
  /// @param isKept whether it succeeded. If not, the next call of [#isKept] queues the value again
  public void end(OtherVersion value, boolean isKept) {
    bytes -= open.remove(value).valueBytes();
    if (isKept) {
      kept.put(value, true);
    }
  }
}
