package io.trefoil.redis.collection;

import io.trefoil.redis.Bytes;
import io.trefoil.redis.KeyType;
import io.trefoil.redis.Slot;
import io.trefoil.redis.Structure;
import java.util.Collection;
import java.util.List;

/// The collection in a slot; an empty one if the key has no value. Every change goes to the slot at
/// once. It knows its stored size, so a change that does not fit is an error and changes nothing.
public abstract sealed class StoredCollection implements Structure
    permits FieldMap, ElementList, MemberSet, ScoredSet {
  /// The work of looking at one element, or of putting it into a reply.
  public static final int ELEMENT_WORK = 30;

  private Slot slot;
  private final KeyType type;
  private long storedBytes = 1;
  private CollectionJson.Encoding last = CollectionJson.Encoding.NONE;

  StoredCollection(Slot slot, KeyType type) {
    this.slot = slot;
    this.type = type;
  }

  /// What the slot of an empty collection holds. Another type, or a malformed value, is an error.
  static <T extends StoredCollection> T open(T empty) {
    StoredCollection self = empty;
    return self.slot
        .structure(
            self.type,
            json -> {
              self.decode(json);
              return empty;
            })
        .orElse(empty);
  }

  private void decode(byte[] json) {
    List<Bytes> elements = CollectionJson.read(type, json);
    slot.countElements(elements.size());
    visit(elements.size());
    if (!load(elements)) {
      throw CollectionJson.malformed(type, "it repeats a field or member");
    }
    storedBytes += CollectionJson.size(type, elements);
    // An HTTP client may have found a shorter spelling.
    if (storedBytes > json.length) {
      slot.requireRoom(storedBytes);
    }
  }

  /// Takes the stored elements. False if one that must be unique is not.
  abstract boolean load(List<Bytes> elements);

  /// The number of fields, elements or members.
  public abstract int size();

  /// All in their order, each field followed by its value, and each member by its score if any.
  public final List<Bytes> elements() {
    visit(size());
    return flatten();
  }

  /// The same without counting work.
  abstract List<Bytes> flatten();

  /// Runs an edit that removes and adds these elements, if there are any and the result fits.
  final void change(Collection<Bytes> removed, Collection<Bytes> added, Runnable edit) {
    if (removed.isEmpty() && added.isEmpty()) {
      return;
    }
    long more = CollectionJson.size(type, added);
    long less = CollectionJson.size(type, removed);
    slot.charge(more + less);
    visit(removed.size() + added.size());
    if (more > less) {
      slot.requireRoom(storedBytes + more - less);
    }
    slot.requireWorkToEncode();
    storedBytes += more - less;
    edit.run();
    slot.store(this);
  }

  /// Counts the work of looking at so many elements.
  public final void visit(long elements) {
    slot.charge(elements * ELEMENT_WORK);
  }

  /// Counts the work of moving so many elements of an array by one copy.
  final void shift(long elements) {
    slot.charge(elements / 4);
  }

  @Override
  public final KeyType type() {
    return type;
  }

  @Override
  public final boolean isEmpty() {
    return size() == 0;
  }

  @Override
  public final byte[] encode() {
    last = CollectionJson.write(type, flatten(), (int) storedBytes, last);
    slot.countEncoded(last.newBytes());
    return last.json();
  }

  @Override
  public final int elementCount() {
    return CollectionJson.hasPairs(type) ? 2 * size() : size();
  }

  @Override
  public final void attach(Slot next) {
    slot = next;
  }
}
