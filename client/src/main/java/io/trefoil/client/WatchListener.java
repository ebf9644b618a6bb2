package io.trefoil.client;

/** Receives the changes of a {@link Watch}. */
@FunctionalInterface
public interface WatchListener extends WatchLifecycle {

  /**
   * Called when a key has changed. Intermediate states may be skipped, but the latest state of each
   * key always arrives, unless {@link #onBegin} is called instead.
   */
  void onChange(Change change);
}
