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
import java.util.Set;

/// A sorted set.
public final class ScoredSet extends StoredCollection {
  /// For more changes than these, one pass over all members is cheaper than a move for each.
  private static final int FEW = 64;

  private final Map<Bytes, ScoredMember> byName = new LinkedHashMap<>();
  private final List<ScoredMember> ranked = new ArrayList<>();

  private ScoredSet(Slot slot) {
    super(slot, KeyType.ZSET);
  }

  /// The sorted set of a key. Another type is an error.
  public static ScoredSet in(Slot slot) {
    return open(new ScoredSet(slot));
  }

  /// The member of this name.
  public Optional<ScoredMember> get(Bytes name) {
    return Optional.ofNullable(byName.get(name));
  }

  /// A view of the names of all members, which counts as work on each of them.
  public Set<Bytes> names() {
    visit(size());
    return Collections.unmodifiableSet(byName.keySet());
  }

  /// A view of all members, from the lowest or from the highest on.
  public List<ScoredMember> ranked(boolean isReversed) {
    return Collections.unmodifiableList(isReversed ? ranked.reversed() : ranked);
  }

  /// How many members are lower.
  public int rank(ScoredMember member) {
    int found = Collections.binarySearch(ranked, member);
    return found < 0 ? -found - 1 : found;
  }

  /// Adds members with different names, in place of those that had these names.
  public void put(Collection<ScoredMember> members) {
    replace(members.stream().flatMap(member -> get(member.name()).stream()).toList(), members);
  }

  /// Removes different members that it has, and returns them.
  public List<ScoredMember> remove(List<ScoredMember> members) {
    List<ScoredMember> removed = List.copyOf(members);
    replace(removed, List.of());
    return removed;
  }

  private void replace(Collection<ScoredMember> removed, Collection<ScoredMember> added) {
    long changes = (long) removed.size() + added.size();
    shift(Math.min(changes, FEW) * size());
    change(
        flat(removed),
        flat(added),
        () -> {
          removed.forEach(member -> byName.remove(member.name()));
          if (changes <= FEW) {
            removed.forEach(member -> ranked.remove(rank(member)));
            added.forEach(member -> ranked.add(rank(member), member));
          } else {
            ranked.removeIf(member -> !byName.containsKey(member.name()));
            ranked.addAll(added);
            Collections.sort(ranked);
          }
          added.forEach(member -> byName.put(member.name(), member));
        });
  }

  @Override
  public int size() {
    return ranked.size();
  }

  @Override
  List<Bytes> flatten() {
    return flat(ranked);
  }

  @Override
  boolean load(List<Bytes> elements) {
    for (int i = 0; i < elements.size(); i += 2) {
      ranked.add(ScoredMember.stored(elements.get(i), elements.get(i + 1)));
      byName.put(elements.get(i), ranked.getLast());
    }
    Collections.sort(ranked);
    return byName.size() == size();
  }

  private static List<Bytes> flat(Collection<ScoredMember> members) {
    List<Bytes> pairs = new ArrayList<>(2 * members.size());
    members.forEach(member -> Collections.addAll(pairs, member.name(), member.digits()));
    return pairs;
  }
}
