/**
 * Loads something again and again, while its view is on the page and the tab is visible.
 * The console holds no stream open, because all tabs share six connections to a node.
 */
export class Poll {
  /** The last result; undefined before the first. It outlasts failures. */
  value;
  /** Why the last attempt failed; null if it did not. */
  error = null;

  #host;
  #load;
  #pauseMs;
  #timer;
  #attempt;
  #running = false;

  /**
   * @param host the view that shows the result, or a store, which calls `hostConnected` itself
   * @param {(signal: AbortSignal, previous: any) => Promise<any>} load gives the next value
   * @param {number} pauseMs the time between an answer and the next request
   */
  constructor(host, load, pauseMs = 2000) {
    this.#host = host;
    this.#load = load;
    this.#pauseMs = pauseMs;
    host.addController?.(this);
  }

  hostConnected() {
    this.#running = true;
    document.addEventListener("visibilitychange", this.refresh);
    queueMicrotask(this.refresh);
  }

  hostDisconnected() {
    this.#running = false;
    document.removeEventListener("visibilitychange", this.refresh);
    this.refresh();
  }

  /** Loads now. An answer that is still on its way is dropped. */
  refresh = async () => {
    clearTimeout(this.#timer);
    this.#attempt?.abort();
    if (!this.#running || (document.hidden && this.value !== undefined)) return;
    const { signal } = (this.#attempt = new AbortController());
    try {
      const value = await this.#load(signal, this.value);
      if (signal.aborted) return;
      this.value = value;
      this.error = null;
    } catch (error) {
      if (signal.aborted) return;
      this.error = error;
    }
    this.#timer = setTimeout(this.refresh, this.#pauseMs);
    this.#host.requestUpdate();
  };

  /** Forgets the result and loads now, for when the question has changed. */
  reset() {
    this.value = undefined;
    this.error = null;
    this.#host.requestUpdate();
    return this.refresh();
  }
}
