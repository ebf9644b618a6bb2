package io.trefoil.runtime.view;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.table.ListedKey;
import io.trefoil.core.model.table.Unavailable;
import io.trefoil.core.operation.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// One page of a listing.
///
/// @param partitions how many partitions there are; 0 while no map is known
/// @param failure why nothing is listed; empty if the page is complete
/// @param keys in the order of their bytes, each as it was at some moment of the listing
/// @param next the next page starts after this key; empty if this is the last page
/// @param unavailable what a partial listing has left out
public record KeysView(
    int partitions,
    Optional<Outcome.Reason> failure,
    List<ListedKey> keys,
    Optional<Key> next,
    Unavailable unavailable) {

  /// A page that leaves nothing out.
  public KeysView(
      int partitions, Optional<Outcome.Reason> failure, List<ListedKey> keys, Optional<Key> next) {
    this(partitions, failure, keys, next, Unavailable.NONE);
  }

  /// A listing without an answer.
  public static KeysView failed(int partitions, Outcome.Reason failure) {
    return new KeysView(partitions, Optional.of(failure), List.of(), Optional.empty());
  }

  /// The keys that must be read, because their voters do not agree about them.
  public List<Key> disputed() {
    return keys.stream().filter(each -> each.version().isEmpty()).map(ListedKey::key).toList();
  }

  /// The page up to and including one of its keys.
  public KeysView endingAt(Key last) {
    int count = keys.stream().map(ListedKey::key).toList().indexOf(last) + 1;
    return new KeysView(
        partitions, failure, keys.subList(0, count), Optional.of(last), unavailable);
  }

  /// The page after these keys were read. One without a value is left out. If one could not be
  /// read, the whole page fails.
  public KeysView after(Map<Key, Outcome> reads) {
    List<ListedKey> left = new ArrayList<>(keys.size());
    for (ListedKey each : keys) {
      switch (reads.get(each.key())) {
        case null -> left.add(each);
        case Outcome.Found(var record, _) ->
            record.ifPresent(found -> left.add(ListedKey.of(each.key(), found)));
        case Outcome.NotDone(var reason) -> {
          return failed(partitions, reason);
        }
        case Outcome.Unknown(var reason) -> {
          return failed(partitions, reason);
        }
        case Outcome.Done _,
            Outcome.Refused _,
            Outcome.Unchanged _,
            Outcome.Invalid _,
            Outcome.Inspected _,
            Outcome.Transacted _,
            Outcome.Listed _,
            Outcome.OfStore _ ->
            throw new IllegalStateException("A read ended as another operation does.");
      }
    }
    return new KeysView(partitions, failure, left, next, unavailable);
  }
}
