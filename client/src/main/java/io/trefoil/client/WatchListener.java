package io.trefoil.client;

/**
 * Takes what a {@link Watch} sees, in order, on the watch's own thread. It may block and use the
 * client. An exception ends the watch.
 */
@FunctionalInterface
public interface WatchListener {

  /** A key has changed. Its last state always arrives, unless {@link #onBegin} comes instead. */
  void onChange(Change change);

  /**
   * Every change from now on is reported, but earlier ones may be missing: read the keys now. It is
   * called first, and again whenever the watch could not resume.
   */
  default void onBegin() {}

  /** No node can serve the watch. It goes on trying. */
  default void onOutage(TrefoilException cause) {}

  /** The outage is over. */
  default void onRecovery() {}

  /**
   * The watch has ended, because a node refused it or this listener threw. By default that is
   * logged.
   */
  default void onError(Throwable cause) {
    System.getLogger(Watch.class.getName())
        .log(System.Logger.Level.ERROR, "a watch has ended", cause);
  }
}
