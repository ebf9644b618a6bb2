package io.trefoil.core.model.table;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.StoredRegister;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The registers of a node in memory. They can be read by partition, by key over all partitions,
/// and by time of expiry.
public final class RegisterTable {

  private final NavigableMap<Integer, NavigableMap<Key, Register>> partitions = new TreeMap<>();

  /// The partition of every key that has a value, or a deletion that may not be chosen yet.
  private final NavigableMap<String, Integer> listed = new TreeMap<>(Key::compare);

  /// The partition of every record that expires.
  private final NavigableMap<Expiry, Integer> expiries = new TreeMap<>();

  /// The frozen copies, by their number.
  private final Map<Long, RegisterTable> views = new TreeMap<>();

  /// Keeps the present registers as a [view][ViewWrite].
  public void freeze(long view) {
    views.put(view, copy());
  }

  /// Forgets what [#freeze] has kept.
  public void discard(long view) {
    views.remove(view);
  }

  /// An independent copy, without what is frozen.
  public RegisterTable copy() {
    var other = new RegisterTable();
    partitions.forEach((partition, keys) -> other.partitions.put(partition, new TreeMap<>(keys)));
    other.listed.putAll(listed);
    other.expiries.putAll(expiries);
    return other;
  }

  /// The registers of a partition in key order.
  public NavigableMap<Key, Register> partition(int partition) {
    return Collections.unmodifiableNavigableMap(
        partitions.getOrDefault(partition, Collections.emptyNavigableMap()));
  }

  /// The partitions that have registers.
  public List<Integer> occupied() {
    return List.copyOf(partitions.keySet());
  }

  /// How many registers there are.
  public int size() {
    return partitions.values().stream().mapToInt(NavigableMap::size).sum();
  }

  /// A register; [Register#EMPTY] if there is none.
  public Register get(int partition, Key key) {
    return partition(partition).getOrDefault(key, Register.EMPTY);
  }

  /// Replaces a register.
  public void put(int partition, Key key, Register register) {
    Register before =
        partitions.computeIfAbsent(partition, _ -> new TreeMap<>()).put(key, register);
    index(partition, key, before == null ? Register.EMPTY : before, register);
  }

  /// Removes a register.
  public void remove(int partition, Key key) {
    NavigableMap<Key, Register> registers = partitions.get(partition);
    Register before = registers == null ? null : registers.remove(key);
    if (before != null) {
      index(partition, key, before, Register.EMPTY);
    }
  }

  /// The deletion of this key is chosen: a page over several partitions leaves the key out.
  public void unlist(Key key) {
    listed.remove(key.text());
  }

  /// Removes all registers of a partition.
  public void erase(int partition) {
    NavigableMap<Key, Register> registers = partitions.remove(partition);
    if (registers != null) {
      registers.forEach((key, register) -> index(partition, key, register, Register.EMPTY));
    }
  }

  /// Removes everything.
  public void clear() {
    partitions.clear();
    listed.clear();
    expiries.clear();
    views.clear();
  }

  private void index(int partition, Key key, Register before, Register after) {
    Indexed was = Indexed.of(before);
    Indexed is = Indexed.of(after);
    if (is.isRemovedAfter(was)) {
      listed.remove(key.text());
    } else if (is.isAddedAfter(was)) {
      listed.put(key.text(), partition);
    }
    if (was.expiresAtMillis() != is.expiresAtMillis()) {
      expiries.remove(new Expiry(was.expiresAtMillis(), key));
      if (is.expiresAtMillis() != 0) {
        expiries.put(new Expiry(is.expiresAtMillis(), key), partition);
      }
    }
  }

  /// Reads a page of registers.
  ///
  /// @param without partitions that are left out where registers of several are read
  /// @param maxBytes approximate size of the page; a single register may be larger
  public ScanPage page(Selection selection, Set<Integer> without, int maxBytes) {
    return switch (selection) {
      case Selection.OfPartition part -> ScanPage.take(stored(part), maxBytes);
      case Selection.InSnapshot frozen -> ScanPage.take(stored(frozen), frozen.most(), maxBytes);
      case Selection.Sizes sizes -> new ScanPage(views.get(sizes.view()).sums(sizes));
      case Selection.OfKeys(int partition, var keys) ->
          ScanPage.take(
              keys.stream()
                  .filter(partition(partition)::containsKey)
                  .map(key -> new StoredRegister(key, get(partition, key)))
                  .iterator(),
              maxBytes);
      case Selection.ByKey(KeyScope.OfPartition scope, var after, int most) ->
          ScanPage.take(
              stored(new Selection.OfPartition(scope.partition(), after)),
              most,
              maxBytes,
              scope::summarize);
      case Selection.ByKey(KeyScope.WithPrefix scope, var after, int most) ->
          ScanPage.take(listed(scope, after, without), most, maxBytes, scope::summarize);
      case Selection.ByExpiry(long untilMillis, var after, int most, var wanted) ->
          ScanPage.take(
              stored(expired(untilMillis, after).filter(at -> wanted.test(at.getKey())), without),
              most,
              maxBytes,
              StoredRegister::withoutContent);
    };
  }

  private IndexSums sums(Selection.Sizes selection) {
    var sums = new IndexSums(selection.partitions());
    int left = selection.most();
    for (KeyRange.Interval part : selection.keys().toScan(selection.after())) {
      for (var place : listed.subMap(part.lower(), part.upper()).entrySet()) {
        StoredRegister stored = at(place);
        sums.add(place.getValue(), stored.key().bytes(), Indexed.of(stored.register()).size());
        if (--left == 0) {
          sums.endAt(stored.key());
          return sums;
        }
      }
    }
    expired(selection.wallMillis(), Optional.empty())
        .filter(at -> selection.keys().contains(at.getKey()))
        .forEach(
            at ->
                sums.addExpired(
                    at.getValue(),
                    at.getKey(),
                    Indexed.of(get(at.getValue(), at.getKey())).size()));
    return sums;
  }

  private Iterator<StoredRegister> stored(Selection.InSnapshot frozen) {
    Predicate<Key> wanted = key -> key.text().startsWith(frozen.prefix());
    return views
        .get(frozen.part())
        .stored(
            new Selection.OfPartition(
                frozen.partition(), frozen.after(), wanted, Optional.empty()));
  }

  private Iterator<StoredRegister> stored(Selection.OfPartition part) {
    NavigableMap<Key, Register> registers = partition(part.partition());
    return part
        .after()
        .map(key -> registers.tailMap(key, false))
        .orElse(registers)
        .entrySet()
        .stream()
        .takeWhile(
            entry ->
                part.before().map(end -> Key.compare(entry.getKey().text(), end) < 0).orElse(true))
        .filter(entry -> part.wanted().test(entry.getKey()))
        .map(entry -> new StoredRegister(entry.getKey(), entry.getValue()))
        .iterator();
  }

  private Iterator<StoredRegister> stored(
      Stream<Map.Entry<Key, Integer>> places, Set<Integer> without) {
    return places
        .filter(place -> !without.contains(place.getValue()))
        .map(place -> new StoredRegister(place.getKey(), get(place.getValue(), place.getKey())))
        .iterator();
  }

  private Iterator<StoredRegister> listed(
      KeyScope.WithPrefix scope, Optional<Key> after, Set<Integer> without) {
    KeyRange range = scope.level().range();
    KeyRange.Interval interval = range.remaining(scope.level().prefix(), after);
    var ascending = listed.subMap(interval.lower(), true, interval.upper(), false);
    var places = range.isReverse() ? ascending.descendingMap() : ascending;
    return Stream.iterate(
            places.firstEntry(),
            Objects::nonNull,
            place ->
                places.higherEntry(
                    without.contains(place.getValue())
                        ? place.getKey()
                        : scope.skipAfter(at(place)).map(Key::text).orElse(place.getKey())))
        .filter(place -> !without.contains(place.getValue()))
        .map(this::at)
        .iterator();
  }

  private StoredRegister at(Map.Entry<String, Integer> place) {
    var key = new Key(place.getKey());
    return new StoredRegister(key, get(place.getValue(), key));
  }

  private Stream<Map.Entry<Key, Integer>> expired(long untilMillis, Optional<Expiry> after) {
    return after.map(last -> expiries.tailMap(last, false)).orElse(expiries).entrySet().stream()
        .takeWhile(place -> place.getKey().atMillis() <= untilMillis)
        .map(place -> Map.entry(place.getKey().key(), place.getValue()));
  }
}
