package io.trefoil.redis.collection;

import io.trefoil.redis.Bytes;
import io.trefoil.redis.KeyType;
import io.trefoil.redis.Slot;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// A set. Its members keep the order in which they were added.
public final class MemberSet extends StoredCollection {
  private final Set<Bytes> members = new LinkedHashSet<>();

  private MemberSet(Slot slot) {
    super(slot, KeyType.SET);
  }

  /// The set of a key. Another type is an error.
  public static MemberSet in(Slot slot) {
    return open(new MemberSet(slot));
  }

  /// A view of all members, which counts as work on each of them.
  public Set<Bytes> members() {
    visit(size());
    return Collections.unmodifiableSet(members);
  }

  /// Whether it has this member.
  public boolean contains(Bytes member) {
    return members.contains(member);
  }

  /// Adds members, and says how many are new.
  public int add(List<Bytes> wanted) {
    List<Bytes> added = wanted.stream().filter(each -> !contains(each)).distinct().toList();
    change(List.of(), added, () -> members.addAll(added));
    return added.size();
  }

  /// Removes members, and says how many there were.
  public int remove(List<Bytes> unwanted) {
    List<Bytes> removed = unwanted.stream().filter(this::contains).distinct().toList();
    change(removed, List.of(), () -> removed.forEach(members::remove));
    return removed.size();
  }

  @Override
  public int size() {
    return members.size();
  }

  @Override
  List<Bytes> flatten() {
    return new ArrayList<>(members);
  }

  @Override
  boolean load(List<Bytes> elements) {
    members.addAll(elements);
    return size() == elements.size();
  }
}
