package io.trefoil.client;

/**
 * The events of a {@link Watch} other than changes. A listener gets all events one at a time and in
 * order, on the watch's own thread. Its methods may block and use the client.
 *
 * <p>An exception from a listener goes to {@link #onListenerError}, and the watch continues. If
 * {@code onBegin} or {@code onChange} throws a {@link NotDoneException} that is worth repeating, as
 * during an outage, or an exception with such a cause, that method is called again until it
 * succeeds.
 */
public interface WatchLifecycle {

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
   * Called when another method of this listener has thrown, or a value cannot be read as the
   * watch's type. The default logs the cause. To end the watch instead, throw.
   */
  default void onListenerError(Exception cause) {
    System.getLogger(Watch.class.getName())
        .log(
            System.Logger.Level.WARNING,
            "a watch could not deliver an event, and continues",
            cause);
  }

  /**
   * Called when the watch has ended because a node refused it or {@link #onListenerError} threw.
   * The default logs the cause.
   */
  default void onError(Throwable cause) {
    System.getLogger(Watch.class.getName())
        .log(System.Logger.Level.ERROR, "a watch has ended", cause);
  }
}
