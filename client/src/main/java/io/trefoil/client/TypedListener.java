package io.trefoil.client;

import java.util.Optional;

/** Receives the changes of a {@link Watch} or a {@link LiveMap}, with the values as objects. */
@FunctionalInterface
public interface TypedListener<T> extends WatchLifecycle {

  /**
   * Called when a key has changed; see {@link WatchListener#onChange}.
   *
   * @param value empty if the value was deleted or has expired
   */
  void onChange(String key, Optional<T> value);
}
