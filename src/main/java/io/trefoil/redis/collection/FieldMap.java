package io.trefoil.redis.collection;

import io.trefoil.redis.Bytes;
import io.trefoil.redis.KeyType;
import io.trefoil.redis.Slot;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A hash. Its fields keep the order in which they were added.
public final class FieldMap extends StoredCollection {
  private final Map<Bytes, Bytes> values = new LinkedHashMap<>();

  private FieldMap(Slot slot) {
    super(slot, KeyType.HASH);
  }

  /// The hash of a key. Another type is an error.
  public static FieldMap in(Slot slot) {
    return open(new FieldMap(slot));
  }

  /// The value of a field.
  public Optional<Bytes> get(Bytes field) {
    return Optional.ofNullable(values.get(field));
  }

  /// Sets fields, and says how many are new.
  ///
  /// @param pairs field, value, field, value; of a repeated field the last value counts
  public int put(List<Bytes> pairs) {
    Map<Bytes, Bytes> next = new LinkedHashMap<>();
    putPairs(pairs, next);
    Map<Bytes, Bytes> old = select(next.keySet());
    change(flat(old), flat(next), () -> values.putAll(next));
    return next.size() - old.size();
  }

  /// Removes fields, and says how many there were.
  public int remove(List<Bytes> fields) {
    Map<Bytes, Bytes> old = select(fields);
    change(flat(old), List.of(), () -> fields.forEach(values::remove));
    return old.size();
  }

  @Override
  public int size() {
    return values.size();
  }

  @Override
  List<Bytes> flatten() {
    return flat(values);
  }

  @Override
  boolean load(List<Bytes> elements) {
    putPairs(elements, values);
    return 2 * size() == elements.size();
  }

  private Map<Bytes, Bytes> select(Collection<Bytes> fields) {
    Map<Bytes, Bytes> found = new LinkedHashMap<>();
    fields.forEach(field -> get(field).ifPresent(value -> found.put(field, value)));
    return found;
  }

  private static void putPairs(List<Bytes> pairs, Map<Bytes, Bytes> target) {
    for (int i = 0; i < pairs.size(); i += 2) {
      target.put(pairs.get(i), pairs.get(i + 1));
    }
  }

  private static List<Bytes> flat(Map<Bytes, Bytes> map) {
    List<Bytes> pairs = new ArrayList<>(2 * map.size());
    map.forEach((field, value) -> Collections.addAll(pairs, field, value));
    return pairs;
  }
}
