package io.trefoil.client;

/**
 * Receives the events of a {@link Watch}, one at a time and in order, on the watch's own thread.
 * Its methods may block and use the client. An exception from them ends the watch.
 */
@FunctionalInterface
public interface WatchListener {

  /**
   * Called when a key has changed. Intermediate states may be skipped, but the latest state of each
   * key always arrives, unless {@link #onBegin} is called instead.
   */
  void onChange(Change change);

  /**
   * Called at the start, and again whenever the watch could not resume where it was. Changes from
   * now on will be reported, but earlier ones may have been missed. If you keep a copy of the keys,
   * read them again here.
   */
  default void onBegin() {}

  /** Called once when no node can serve the watch. The watch keeps trying. */
  default void onOutage(TrefoilException cause) {}

  /** Called when a node serves the watch again after {@link #onOutage}. */
  default void onRecovery() {}

  /**
   * Called when the watch has ended because a node refused it or this listener threw. The default
   * logs the cause.
   */
  default void onError(Throwable cause) {
    System.getLogger(Watch.class.getName())
        .log(System.Logger.Level.ERROR, "a watch has ended", cause);
  }
}
