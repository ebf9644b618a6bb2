package io.trefoil.core.model.table;

import io.trefoil.core.model.Key;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// One level of the tree of keys. A key that has the delimiter behind the prefix lies in a
/// *folder*, whose name is the key up to and including that delimiter. On a page, one key that has
/// a value stands for its folder.
///
/// @param prefix the keys begin with this text; empty for all keys
/// @param delimiter any text; if it is empty, there are no folders
/// @param range the bounds and the order of the keys. A key outside the bounds does not make its
///   folder appear
public record Level(String prefix, String delimiter, KeyRange range) {

  /// A whole level, in ascending order.
  public Level(String prefix, String delimiter) {
    this(prefix, delimiter, KeyRange.ALL);
  }

  /// The name of the folder in which a key lies; empty if it lies in none.
  public Optional<Key> folderOf(Key key) {
    String text = key.text();
    int at =
        delimiter.isEmpty() || !text.startsWith(prefix)
            ? -1
            : text.indexOf(delimiter, prefix.length());
    return at < 0
        ? Optional.empty()
        : Optional.of(new Key(text.substring(0, at + delimiter.length())));
  }

  /// Whether a key is the name of a folder.
  public boolean isFolder(Key key) {
    return folderOf(key).filter(key::equals).isPresent();
  }

  /// The last possible key of a key's folder, in the range's order; the key itself if it lies in
  /// none.
  public Key endOf(Key key) {
    return folderOf(key).map(range::lastWithPrefix).orElse(key);
  }

  /// For each folder that is known to have a value, the first key that shows it.
  public Map<Key, ListedKey> witnesses(List<ListedKey> keys) {
    Map<Key, ListedKey> witnesses = new LinkedHashMap<>();
    for (ListedKey each : keys) {
      if (each.version().isPresent()) {
        folderOf(each.key()).ifPresent(folder -> witnesses.putIfAbsent(folder, each));
      }
    }
    return witnesses;
  }

  /// Keeps only one key of each folder that is known to have a value. If the page ends in such a
  /// folder, the next one begins behind it.
  ///
  /// @param most how many keys the result may have, from 1
  public ListedPage fold(ListedPage page, int most) {
    Map<Key, ListedKey> witnesses = witnesses(page.keys());
    List<ListedKey> keys =
        page.keys().stream()
            .filter(each -> folderOf(each.key()).map(witnesses::get).map(each::equals).orElse(true))
            .toList();
    Optional<Key> next = keys.size() > most ? Optional.of(keys.get(most - 1).key()) : page.next();
    return new ListedPage(
        keys.subList(0, Math.min(most, keys.size())),
        next.map(
            key ->
                folderOf(key)
                    .filter(witnesses::containsKey)
                    .map(range::lastWithPrefix)
                    .orElse(key)));
  }
}
