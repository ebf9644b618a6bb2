package io.trefoil.redis.collection;

import io.trefoil.redis.Bytes;
import io.trefoil.redis.KeyType;
import io.trefoil.redis.Slot;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// A list.
public final class ElementList extends StoredCollection {
  private final List<Bytes> elements = new ArrayList<>();

  private ElementList(Slot slot) {
    super(slot, KeyType.LIST);
  }

  /// The list of a key. Another type is an error.
  public static ElementList in(Slot slot) {
    return open(new ElementList(slot));
  }

  /// A copy of a part.
  public List<Bytes> get(IndexRange range) {
    visit(range.to() - range.from());
    return new ArrayList<>(range.in(elements));
  }

  /// Puts elements before the one with this index.
  public void insert(int index, List<Bytes> added) {
    replace(new IndexRange(index, index), added);
  }

  /// Replaces a part by any number of elements, and returns what was there.
  public List<Bytes> replace(IndexRange range, List<Bytes> added) {
    List<Bytes> removed = get(range);
    shift(size() - range.to());
    change(
        removed,
        added,
        () -> {
          range.in(elements).clear();
          elements.addAll(range.from(), added);
        });
    return removed;
  }

  /// Removes at most so many copies of an element, and says how many there were.
  public int remove(Bytes unwanted, long most, boolean fromEnd) {
    List<Bytes> removed = new ArrayList<>();
    List<Bytes> kept = new ArrayList<>(size());
    for (Bytes each : fromEnd ? elements().reversed() : elements()) {
      (removed.size() < most && each.equals(unwanted) ? removed : kept).add(each);
    }
    change(
        removed,
        List.of(),
        () -> {
          elements.clear();
          elements.addAll(fromEnd ? kept.reversed() : kept);
        });
    return removed.size();
  }

  @Override
  public int size() {
    return elements.size();
  }

  @Override
  List<Bytes> flatten() {
    return Collections.unmodifiableList(elements);
  }

  @Override
  boolean load(List<Bytes> stored) {
    elements.addAll(stored);
    return true;
  }
}
