package io.trefoil.core.watch.server;

import io.trefoil.core.model.Key;
import io.trefoil.core.watch.protocol.KeyFilter;
import io.trefoil.core.watch.protocol.WatchMessage.Wanted;

/// A voter's copy of the filter of one follower. Questions can be lost or come late, and the voter
/// can restart, so the copy may lack entries. Then it passes all keys, and the follower learns from
/// the answer that it must send the whole filter.
final class FollowerFilter {

  private KeyFilter filter = new KeyFilter();

  /// 0 while there is no usable copy.
  private long generation;

  /// The copy has all entries up to this version.
  private long version;

  /// Brings the copy up to date for a question.
  void update(Wanted wanted) {
    if (wanted.all().isPresent()) {
      filter = new KeyFilter().add(wanted.all().get());
      generation = wanted.generation();
      version = wanted.version();
    } else if (generation == wanted.generation() && version >= wanted.known()) {
      filter.add(wanted.added());
      version = Math.max(version, wanted.version());
    } else {
      generation = 0;
    }
  }

  boolean passes(Key key) {
    return generation == 0 || filter.passes(key);
  }

  /// Adds the entries that the copy has, even if it lacks others.
  void addTo(KeyFilter union) {
    union.addAll(filter);
  }

  long generation() {
    return generation;
  }
}
