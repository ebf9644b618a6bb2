package io.trefoil.core.watch.protocol;

import io.trefoil.core.model.Key;

/// Has the voters of a key accept its current record again, under a new ballot. This settles a
/// write that only some voters have accepted: afterwards it has either taken effect or been
/// replaced.
@FunctionalInterface
public interface KeyRewriter {

  /// Starts the rewrite. There is no reply; the result shows up in the voters' change logs.
  void rewrite(Key key);
}
